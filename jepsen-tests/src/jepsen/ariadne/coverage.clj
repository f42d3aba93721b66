(ns jepsen.ariadne.coverage
  "Derives from a history what a test covered: when each fault was active, which operations
  succeeded meanwhile, and which chains were compared. Needs no Jepsen."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.conversions :as conversions]))

(def ^:private kind-started-by
  {:start-partition :partition, :kill :kill, :pause :pause, :start-packet :packet
   :bump-clock :clock, :strobe-clock :clock, :drift-clock :clock, :damage :damage
   :replace-member :membership, :remove-member :membership, :add-member :membership})

(def kinds "All kinds of faults." (set (vals kind-started-by)))

(def ^:private kind-stopped-by
  {:stop-partition :partition, :start :kill, :resume :pause, :stop-packet :packet
   :reset-clock :clock})

(def ^:private aftermath-nanos
  "No operation ends a corruption or a membership change, so each counts as active for this long."
  5000000000)

(defn- nemesis-calls [history]
  (partition 2 (filter #(= :nemesis (:process %)) history)))

(defn injected?
  "Whether a completed nemesis operation ran its commands. They may have had no effect."
  [{:keys [value exception]}]
  (not (or exception (contains? #{nil :not-now {}} value))))

(defn- ending-call
  "The first of the later calls that ends a fault. A partition replaces the previous one, and a
  clock fault lasts until each of its nodes was reset."
  [kind fault later]
  (loop [skewed (when (= :clock kind) (keys (:value fault)))
         [[_ {:keys [f value] :as op} :as call] & more] later]
    (let [skewed (if (= :reset-clock f) (remove (set value) skewed) skewed)]
      (cond (nil? call)                                             nil
            (and (= kind (kind-stopped-by f)) (empty? skewed))      call
            (and (= :start-partition f (:f fault)) (injected? op))  call
            :else                                                   (recur skewed more)))))

(defn- observed?
  "Whether the effect of an injected fault was observed. One of the `later` calls confirms a
  membership change. Faults in histories from before 0.5.0 have no measurements, and all count."
  [fault later]
  (if-let [change (:change fault)]
    (boolean (some #(contains? (:confirmed-changes (second %)) change) later))
    (:observed? fault true)))

(defn injected-faults
  "As `windows`, but also the faults that are not :observed?."
  [history]
  (for [[[request fault] & later] (take-while seq (iterate rest (nemesis-calls history)))
        :let [kind (kind-started-by (:f fault))]
        :when (and kind (injected? fault))
        :let [[end healed] (if (#{:damage :membership} kind)
                             (repeat (+ (:time fault) aftermath-nanos))
                             (map :time (or (ending-call kind fault later)
                                            (repeat (last history)))))]]
    {:kind      kind
     :op        fault
     :observed? (observed? fault later)
     :requested (:time request)
     :start     (:time fault)
     :end       end
     :healed    healed}))

(defn windows
  "The faults whose effect was observed, as {:kind :op :start :end}, in nanoseconds. A fault is
  active from :op, the completion of its operation, to the invocation of the one that ends it.
  It may also be active during those two operations: from :requested, and until :healed."
  [history]
  (filter :observed? (injected-faults history)))

(defn- clock-measurements [history]
  (for [[invocation op] (nemesis-calls history)
        [nanos offsets] [[(:time invocation) (:clock-offsets-before op)]
                         [(:time op) (:clock-offsets op)]]
        :when (seq offsets)]
    {:type :info, :process :nemesis, :f :check-clock-offsets, :time nanos, :clock-offsets offsets}))

(defn plotted
  "The history for charts: one start and one stop operation for each fault that was observed, named
  as :kill/start, in place of the nemesis's operations. Measured clock offsets stay."
  [history]
  (->> (for [{:keys [kind start end]} (windows history)
             [f nanos] [["start" start] ["start" start] ["stop" end] ["stop" end]]]
         {:type :info, :process :nemesis, :f (keyword (name kind) f), :time nanos})
       (concat (remove #(= :nemesis (:process %)) history)
               (mapcat #(repeat 2 %) (clock-measurements history)))
       (sort-by :time)
       (map-indexed #(assoc %2 :index %1))
       vec))

(defn- during? [{:keys [start end]} [invocation completion]]
  (<= start (:time invocation) (:time completion) end))

(defn- no-effect [kind]
  (str (name kind) " faults were injected, but "
       (case kind
         :clock      "no node's clock moved measurably (is a time service running?)"
         :partition  "no link was cut (does a firewall rule accept the packets first?)"
         :packet     "pings showed no effect (is ping missing, or ICMP blocked?)"
         :kill       "no process died"
         :pause      "no process stopped"
         :damage     "no byte changed"
         :membership "the member list never changed")))

(defn successes
  "Counts the operations that began and succeeded during a fault. For each requested kind,
  :by-fault has their number, :ok, and that of each single fault, :ok-per-fault. Faults without
  an observed effect count only as :unobserved. The result is unknown if a kind has only those, or
  if faults were requested and nothing succeeded during any."
  [requested history]
  (let [ok (filter (fn [[_ op]] (and (= :ok (:type op)) (not (:last-read? op))))
                   (conversions/calls history))
        ok-during (fn [faults] (count (filter (fn [call] (some #(during? % call) faults)) ok)))
        by-kind (group-by :kind (windows history))
        unobserved (frequencies (map :kind (remove :observed? (injected-faults history))))
        ineffective (sort (remove by-kind (filter unobserved requested)))
        by-fault (into (sorted-map)
                       (for [kind requested]
                         [kind {:ok           (ok-during (by-kind kind))
                                :ok-per-fault (mapv #(ok-during [%]) (by-kind kind))
                                :unobserved   (unobserved kind 0)}]))
        why (cond (empty? requested) nil
                  (seq ineffective)  (str/join "; " (map no-effect ineffective))
                  (empty? by-kind)   "no fault was injected; raise --time-limit"
                  (every? (comp zero? :ok) (vals by-fault))
                  "no operation succeeded during any fault")]
    (cond-> {:valid? true, :ok (count ok), :by-fault by-fault}
      why (assoc :valid? :unknown, :why why))))

(defn- failure [{:keys [exception error value]}]
  (cond exception    (str error)
        (map? value) (some (fn [[k v]]
                             (cond (= :not-done k)      v
                                   (= :did-not-start v) (str k " did not start")))
                           value)))

(defn nemesis-failures
  "Unknown if an operation of the nemesis failed. Jepsen continues after that."
  [history]
  (if-let [op (first (filter failure (map second (nemesis-calls history))))]
    {:valid? :unknown, :why (str (name (:f op)) " failed: " (failure op))}
    {:valid? true}))

(defn damaged-nodes
  "The nodes whose disks the nemesis corrupted. They may stay down."
  [history]
  (set (for [[_ op] (nemesis-calls history)
             :when (and (= :damage (:f op)) (injected? op) (observed? op nil))
             node (keys (:value op))]
         node)))

(defn chains
  "Reports the :heights [first last] of each chain in `blocks-by-node`. The result is unknown if the
  chain of an undamaged node is missing, or if nodes `keep-log?` but no chain is complete."
  [nodes keep-log? blocks-by-node history]
  (let [heights (into (sorted-map)
                      (for [[node blocks] blocks-by-node :when (seq blocks)]
                        [node (mapv :height [(first blocks) (last blocks)])]))
        complete? (boolean (some #(= 1 (first %)) (vals heights)))
        missing (remove (some-fn blocks-by-node (damaged-nodes history)) nodes)
        why (cond (seq missing) (str "could not read the chain of " (str/join ", " missing))
                  (and keep-log? (not complete?)) "no node returned a complete chain")]
    (cond-> {:valid? true, :nodes (count nodes), :heights heights, :complete? complete?}
      why (assoc :valid? :unknown, :why why))))

(defn- fault-line [[kind {:keys [ok ok-per-fault unobserved], :or {unobserved 0}}]]
  (str "  under " (name kind) ": "
       (cond (seq ok-per-fault)
             (str ok ", in " (count (filter pos? ok-per-fault)) " of " (count ok-per-fault)
                  " faults"
                  (when (pos? unobserved) (str "; " unobserved " more had no observed effect")))
             (pos? unobserved) (str "none; " unobserved " injected, with no observed effect")
             :else "none; this fault was never injected")))

(defn- chain-lines [{:keys [nodes heights complete?]}]
  (concat [(str "Chains compared: " (count heights) " of " nodes)]
          (for [[[from to] entries] (sort-by key (group-by val heights))]
            (str "  blocks " from " to " to ": " (str/join ", " (keys entries))))
          (when-not complete?
            ["  no chain is complete, so only reads can reveal a lost write"])))

(defn lines
  "The coverage in a test's results, for people."
  [{:keys [coverage snapshots], compared :chains}]
  (concat (when (:by-fault coverage)
            (cons (str "Successful operations: " (:ok coverage))
                  (map fault-line (:by-fault coverage))))
          (when (:heights compared) (chain-lines compared))
          (when (:transfers snapshots) [(str "Snapshot transfers: " (:transfers snapshots))])))
