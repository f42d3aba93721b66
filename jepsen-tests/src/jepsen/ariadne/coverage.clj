(ns jepsen.ariadne.coverage
  "Derives from a history what a test covered: when each fault was active, which operations
  succeeded meanwhile, and which chains were compared. Needs no Jepsen."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.conversions :as conversions]
   [jepsen.ariadne.faults :as faults]))

(def ^:private aftermath-nanos
  "A fault that no operation ends, such as a corruption, counts as active for this long."
  5000000000)

(defn nemesis-calls
  "Pairs of an invocation and its completion."
  [history]
  (partition 2 (filter #(= :nemesis (:process %)) history)))

(defn injected?
  "Whether a completed nemesis operation ran its commands. They may have had no effect."
  [{:keys [value exception fault]}]
  (not (or exception (contains? (if fault #{:not-now} #{nil :not-now {}}) value))))

(defn- healed-nodes
  "An operation that has failed still has a value such as :all."
  [{:keys [value]} all]
  (cond (map? value) (keys value), (coll? value) value, :else all))

(defn- ending-call
  "The first of the later calls that ends a fault."
  [fault later]
  (let [{:keys [kind band per-node? replaces?]} (faults/started-by fault)]
    (loop [left (when per-node? (keys (:value fault)))
           [[_ {:keys [f] :as op} :as call] & more] later]
      (let [heals? (= [kind band] ((juxt :kind :band) (faults/stopped-by op)))
            left (if (and heals? per-node?) (remove (set (healed-nodes op left)) left) left)]
        (cond (nil? call)                                     nil
              (and heals? (empty? left))                      call
              (and replaces? (= f (:f fault)) (injected? op)) call
              :else                                           (recur left more))))))

(defn- observed?
  "Whether the effect of an injected fault was observed. One of the `later` calls confirms a
  membership change or a slow disk. Faults in histories from before 0.5.0 have no measurements, and
  all count."
  [fault later]
  (if-let [change (:change fault)]
    (boolean (some #(contains? (:confirmed-changes (second %)) change) later))
    (:observed? fault true)))

(defn- ending
  "When a fault's healing began, as :end, and when it was :healed, given the call that ends it."
  [[stop stopped] history]
  {:end    (:replaced-at stopped (:time (or stop (last history))))
   :healed (:time (or stopped (last history)))})

(def ^:private min-skew-seconds "A smaller offset may be an error of the reading." 0.05)

(defn- skewed-later
  "The targets of a clock fault that were down when it began, and had a wrong clock before its end."
  [{:keys [value effect clock-offsets]} end later]
  (let [readings (for [[call done] later
                       :while (<= (:time call) end)
                       reading (concat (:clock-offsets-before done)
                                       (when (< (:time done) end) (:clock-offsets done)))]
                   reading)]
    (when (and clock-offsets (map? effect) (map? value))
      (set (for [[node seconds] readings
                 :when (and (contains? value node) (not (effect node))
                            (<= min-skew-seconds (abs seconds)))]
             node)))))

(defn injected-faults
  "As `windows`, but also the faults that are not :observed?."
  [history]
  (for [[[request fault] & later] (take-while seq (iterate rest (nemesis-calls history)))
        :let [{:keys [kind per-node?], lasts? :stop} (faults/started-by fault)]
        :when (and kind (injected? fault))
        :let [end-of #(ending (ending-call % later) history)
              aftermath (+ (:time fault) aftermath-nanos)
              ends (if lasts? (end-of fault) {:end aftermath, :healed aftermath})]]
    (assoc ends
           :kind      kind
           :op        fault
           :observed? (observed? fault later)
           :requested (:time request)
           :start     (:replaced-at fault (:time fault))
           :skewed    (skewed-later fault (:end ends) later)
           :by-node   (into {} (for [[node :as target] (when per-node? (:value fault))]
                                 [node (end-of (assoc fault :value (conj {} target)))])))))

(defn windows
  "The faults whose effect was observed, as {:kind :op :start :end}, in nanoseconds. A fault is
  active from :op, the completion of its operation, to the invocation of the one that ends it.
  It may also be active during those two operations: from :requested, and until :healed. A
  partition that replaces another takes over from it at the time :replaced-at. If the nodes are
  healed one by one, :by-node has the :end and :healed of each. :skewed is from `skewed-later`."
  [history]
  (filter :observed? (injected-faults history)))

(defn- reset-measurements
  "If the nemesis could not read a clock after a reset, the next poll shows when the skew was over."
  [history polls-by-node]
  (for [[_ {:keys [f value time clock-offsets]}] (nemesis-calls history)
        node (when (= :reset-clock f) (remove (set (keys clock-offsets)) value))
        poll (take 1 (filter #(and (:offset %) (< time (:time %))) (polls-by-node node)))]
    [(:time poll) {node (/ (:offset poll) 1e3)}]))

(defn- clock-measurements [history polls-by-node]
  (for [[nanos offsets] (concat (mapcat (fn [[invocation op]]
                                          [[(:time invocation) (:clock-offsets-before op)]
                                           [(:time op) (:clock-offsets op)]])
                                        (nemesis-calls history))
                                (reset-measurements history polls-by-node))
        :when (seq offsets)]
    {:type :info, :process :nemesis, :f :check-clock-offsets, :time nanos, :clock-offsets offsets}))

(defn plotted
  "The history for charts: one start and one stop operation for each fault that was observed, named
  as :kill/start, in place of the nemesis's operations. Measured clock offsets stay."
  [history & [polls-by-node]]
  (->> (for [{:keys [op start end]} (windows history)
             [f nanos] [["start" start] ["start" start] ["stop" end] ["stop" end]]]
         {:type :info, :process :nemesis, :f (keyword (:band (faults/started-by op)) f)
          :time nanos})
       (concat (remove #(= :nemesis (:process %)) history)
               (mapcat #(repeat 2 %) (clock-measurements history (or polls-by-node {}))))
       (sort-by :time)
       (map-indexed #(assoc %2 :index %1))
       vec))

(defn bands
  "Tells Jepsen's charts how to draw the history of `plotted`."
  [history]
  (into #{{:name "offsets", :fs #{:check-clock-offsets}, :start #{}, :stop #{}, :hidden? true}}
        (for [[band [{:keys [color]}]] (group-by :band (map (comp faults/started-by :op)
                                                            (windows history)))]
          {:name band, :color color
           :start #{(keyword band "start")}, :stop #{(keyword band "stop")}})))

(defn during? [{:keys [start end]} [invocation completion]]
  (<= start (:time invocation) (:time completion) end))

(defn mechanism
  "The kind of a fault, but :jump or :drift for a clock."
  [{:keys [op]}]
  (faults/ask :mechanism op))

(def ^:private measurable-jump-millis 1000)

(defn- jumps-undone?
  "Whether no single jump lasted, not even a large one. A strobe does not disprove that: it sets the
  clock again after a time service has corrected it."
  [faults]
  (let [bumps (filter #(= :bump-clock (:f (:op %))) faults)]
    (and (not-any? :observed? bumps)
         (some #(<= measurable-jump-millis (abs (:expected %)))
               (mapcat (comp vals :effect :op) bumps)))))

(defn- no-effects
  "A pair of a kind and a sentence for each mechanism that never worked."
  [injected]
  (for [[used [{:keys [kind op]} :as same]] (sort-by key (group-by mechanism injected))
        :when (or (not-any? :observed? same) (jumps-undone? same))]
    [kind (str (name kind) " faults were injected, but "
               (get-in (faults/started-by op) [:no-effect used] "none had an observed effect"))]))

(defn- with-aftermath
  "A step may crash a quorum, and restart it at once. The aftermath of a step's crash therefore
  begins with the next of the successful calls `ok`."
  [ok {:keys [kind op end] :as fault}]
  (if (and (:step op) (#{:kill :restart :power} kind))
    (let [recovered (some (fn [[call done]] (when (< end (:time call)) (:time done))) ok)]
      (assoc fault :end (+ (or recovered end) aftermath-nanos)))
    fault))

(defn- why-unearned
  "Why the faults of a test do not justify a pass, or nil. The user has `named` those kinds."
  [named injected by-fault]
  (let [ineffective (no-effects injected)
        decisive (cond->> ineffective (some :observed? injected) (filter (comp (set named) first)))
        absent (sort (remove (set (map :kind injected)) named))]
    (cond (seq decisive)    (str/join "; " (map second decisive))
          (empty? injected) "no fault was injected; raise --time-limit"
          (seq absent)      (str "no " (str/join " or " (map name absent))
                                 " fault was injected; raise --time-limit")
          (every? (comp zero? :ok) (vals by-fault)) "no operation succeeded during any fault")))

(defn successes
  "Counts the operations that succeeded, as :ok, and the :final-reads among them. For each requested
  kind, :by-fault has the number that began and succeeded during its faults, :ok, and that of each
  single fault, :ok-per-fault. Faults without an observed effect count only as :unobserved, and
  :ineffective describes each mechanism that has only those. :by-clock-fault has the same counts
  for jumps and for drift.

  The result is unknown if a kind that the user has `named` never took effect, or if faults were
  requested and nothing succeeded during any."
  [requested named history]
  (let [all (filter #(= :ok (:type (second %))) (conversions/calls history))
        ok (remove (comp :last-read? second) all)
        ok-during (fn [faults] (count (filter (fn [call] (some #(during? % call) faults)) ok)))
        injected (filter (comp (set requested) :kind) (injected-faults history))
        counts (fn [faults]
                 (let [observed (map #(with-aftermath ok %) (filter :observed? faults))]
                   {:ok           (ok-during observed)
                    :ok-per-fault (mapv #(ok-during [%]) observed)
                    :unobserved   (- (count faults) (count observed))}))
        counts-by (fn [classify classes]
                    (into (sorted-map)
                          (for [c classes] [c (counts (filter #(= c (classify %)) injected))])))
        by-fault (counts-by :kind requested)
        why (when (seq requested) (why-unearned named injected by-fault))]
    (cond-> {:valid? true, :ok (count all), :final-reads (- (count all) (count ok))
             :by-fault by-fault
             :ineffective (mapv second (no-effects injected))}
      (:clock by-fault) (assoc :by-clock-fault (counts-by mechanism [:jump :drift]))
      why (assoc :valid? :unknown, :why why))))

(defn workload-end
  "The value of pace/end-of-workload. Tests of releases up to 0.8.0 have none."
  [history]
  (some #(when (= :end-workload (:f %)) (:value %)) history))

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
  chain of a node without damage or an alarm is missing, or if nodes `keep-log?` but no chain is
  complete."
  [nodes keep-log? blocks-by-node history]
  (let [heights (into (sorted-map)
                      (for [[node blocks] blocks-by-node :when (seq blocks)]
                        [node (mapv :height [(first blocks) (last blocks)])]))
        complete? (boolean (some #(= 1 (first %)) (vals heights)))
        alarms (or (some :alarms history) {})
        missing (remove (some-fn blocks-by-node (damaged-nodes history) alarms) nodes)
        why (cond (seq missing) (str "could not read the chain of " (str/join ", " missing))
                  (and keep-log? (not complete?) (empty? alarms))
                  "no node returned a complete chain")]
    (cond-> {:valid? true, :nodes (count nodes), :heights heights, :complete? complete?}
      why (assoc :valid? :unknown, :why why))))

(defn- counts-by-name [{:keys [by-fault by-clock-fault]}]
  (for [[kind counts] (concat by-clock-fault (cond-> by-fault by-clock-fault (dissoc :clock)))]
    [({:jump "clock jumps", :drift "clock drift"} kind (name kind)) counts]))

(defn without-successes
  "The names of the faults that had an effect, but under which no operation succeeded. `coverage` is
  the result of `successes`."
  [coverage]
  (for [[fault {:keys [ok ok-per-fault]}] (counts-by-name coverage)
        :when (and (seq ok-per-fault) (zero? ok))]
    fault))

(defn- fault-line [[fault {:keys [ok ok-per-fault unobserved], :or {unobserved 0}}]]
  (str "  under " fault ": "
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
            (cons (str "Successful operations: " (:ok coverage)
                       (when (pos? (:final-reads coverage 0))
                         (str ", including " (:final-reads coverage) " in the final reads")))
                  (map fault-line (counts-by-name coverage))))
          (when (:heights compared) (chain-lines compared))
          (when (:transfers snapshots) [(str "Snapshot transfers: " (:transfers snapshots))])))
