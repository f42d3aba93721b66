(ns jepsen.ariadne.faults
  "The kinds of faults, one map each. Needs no Jepsen.

  A standard nemesis package needs only the first two keys; see jepsen.ariadne.standard-package.

    :kind       its name in --nemesis
    :package    names the function that makes the package from the nemesis's options
    :starts     the :f of each operation that injects a fault
    :stop       the :f that heals it. Without one, a fault counts as active for a fixed time
    :per-node?  whether that operation heals only the nodes in its value
    :replaces?  whether a fault ends the previous one of its kind
    :downtime?  whether its nodes are down while it lasts
    :last?      whether it is healed after all other kinds
    :color      of its bands in Jepsen's charts
    :no-effect  for each mechanism, what it means if no fault had an observed effect

  These are functions of a completed operation:

    :mechanism  the part of the kind whose effect is judged separately
    :lab-kind   the name of the lab's kind of fault that the page draws
    :nodes      the nodes that it affected
    :shape      its variant, in words
    :target     its nodes or links, in words
    :choices    the choices of targets that it is an instance of. Also takes the test's nodes

  :measured describes one node's measurement in :effect; it returns nil if that shows no effect."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.effects :as effects]))

(defn- listed [nodes]
  (str/join ", " (sort nodes)))

(defn by-node
  "Describes each value of a map by node. Nodes with the same description share it."
  [describe values]
  (->> (group-by (comp describe values) (keys values))
       (keep (fn [[text nodes]] (when text (str (listed nodes) " " text))))
       sort
       (str/join "; ")))

(defn- offset [millis]
  (format "%+,d ms" (Math/round (double millis))))

(defn- verb [{:keys [f]}]
  (first (str/split (name f) #"-")))

(defn- showing
  "The nodes with that effect. Histories before 0.5.0 have no measurements, so all targets count."
  [shows-effect? {:keys [value effect]}]
  (if effect (keys (filter (comp shows-effect? val) effect)) (keys value)))

(defn- link-ends [peers-by-node]
  (mapcat (fn [[node peers]] (when (seq peers) (cons node peers))) peers-by-node))

(defn- isolations
  "A node is isolated if it does not hear a quorum."
  [{[shape _ grudge] :value, :keys [leaders]} nodes]
  (let [isolated (filter #(<= (count nodes) (* 2 (count (get grudge %)))) nodes)]
    (cond-> [shape]
      (= 1 (count isolated))        (conj :one)
      (some (set leaders) isolated) (conj :primaries))))

(defn- signal [shows-effect? word]
  {:package   'jepsen.ariadne.nemesis/process-package
   :per-node? true
   :downtime? true
   :nodes     #(showing shows-effect? %)
   :measured  #(when (shows-effect? %) word)
   :choices   (fn [op nodes]
                (let [hit (showing shows-effect? op), n (count hit)]
                  (cond-> [(cond (= n (count nodes))       :all
                                 (< (count nodes) (* 2 n)) :majority
                                 (= 1 n)                   :one
                                 :else                     :minority)]
                    (some (set (:leaders op)) hit) (conj :primaries))))})

(def all
  [{:kind      :partition
    :package   'jepsen.ariadne.nemesis/partition-package
    :starts    #{:start-partition}
    :stop      :stop-partition
    :replaces? true
    :color     "#E9DCA0"
    :no-effect {:partition "no link was cut (does a firewall rule accept the packets first?)"}
    :nodes     #(link-ends (last (:value %)))
    :shape     #(str/join ", " (map name (filter keyword? (:value %))))
    :target    (fn [op] (by-node #(some->> (seq %) listed (str "cannot hear ")) (last (:value op))))
    :choices   isolations
    :measured  (fn [{:keys [dropped] :as measured}]
                 (when (effects/cut? measured)
                   (str "dropped " dropped (if (= 1 dropped) " packet" " packets"))))}

   (assoc (signal effects/killed? "died")
          :kind      :kill
          :starts    #{:kill}
          :stop      :start
          :color     "#E9A4A0"
          :no-effect {:kill "no process died"})

   (assoc (signal effects/paused? "stopped")
          :kind      :pause
          :starts    #{:pause}
          :stop      :resume
          :color     "#A0B1E9"
          :no-effect {:pause "no process stopped"})

   (assoc (signal effects/killed? "died")
          :kind      :power
          :package   'jepsen.ariadne.power/package
          :starts    #{:cut-power}
          :stop      :restore-power
          :color     "#B5BCC4"
          :no-effect {:power "no process died"}
          :measured  #(when (effects/killed? %)
                        (str "died and lost " (:lost-bytes %) " unsynced bytes")))

   (assoc (signal effects/killed? "exited")
          :kind      :restart
          :package   'jepsen.ariadne.nemesis/restart-package
          :starts    #{:terminate}
          :stop      :restart
          :color     "#D9B38C"
          :no-effect {:restart "no process exited after SIGTERM"})

   {:kind      :transfer
    :package   'jepsen.ariadne.members/transfer-package
    :starts    #{:hand-over}
    :color     "#E6B3DC"
    :no-effect {:transfer "no node campaigned when it was asked to"}
    :nodes     #(filter string? [(:value %)])
    :measured  #(when (:campaigns? %) "campaigned")}

   {:kind      :disk
    :package   'jepsen.ariadne.power/slow-disk-package
    :starts    #{:slow-disk}
    :stop      :fast-disk
    :per-node? true
    :color     "#D9C7B8"
    :no-effect {:disk "no fsync was delayed"}
    :nodes     #(keys (:value %))
    :shape     (constantly "slow")
    :target    (fn [op] (by-node #(str % " ms for each fsync") (:value op)))}

   {:kind      :packet
    :package   'jepsen.ariadne.nemesis/packet-package
    :starts    #{:start-packet}
    :stop      :stop-packet
    :color     "#D1E8A0"
    :no-effect {:packet "pings showed no effect (is ping missing, or ICMP blocked?)"}
    :lab-kind  #(if (some #{:delay :reorder} (last (:value %))) "delay" "loss")
    :nodes     #(link-ends (second (:value %)))
    :shape     (fn [op] (str/join " " (map #(cond-> % (keyword? %) name) (last (:value op)))))
    :target    #(listed (keys (:effect %)))
    :measured  (fn [{{:keys [millis lost duplicates]} :after}]
                 (when millis
                   (str "ping " millis " ms, " lost " lost, " duplicates " duplicated")))}

   {:kind      :damage
    :package   'jepsen.ariadne.nemesis/damage-package
    :starts    #{:damage}
    :color     "#99F2E2"
    :no-effect {:damage "no byte changed"}
    :lab-kind  (constantly "corruption")
    :nodes     #(showing effects/corrupted? %)
    :measured  #(when (effects/corrupted? %) "has a changed byte")}

   {:kind      :clock
    :package   'jepsen.ariadne.clock/package
    :starts    #{:bump-clock :strobe-clock :drift-clock}
    :stop      :reset-clock
    :per-node? true
    :color     "#A0E9E3"
    ;; The node simulates a drift itself, so that works even where no jump does.
    :mechanism #(if (= :drift-clock (:f %)) :drift :jump)
    :no-effect {:jump  "no jump moved a node's clock measurably (is a time service running?)"
                :drift "no drift changed the rate of a node's clock measurably"}
    :nodes     #(showing effects/shifted? %)
    :shape     verb
    :target    (fn [{:keys [f value]}]
                 (by-node (case f
                            :bump-clock   offset
                            :strobe-clock #(str (offset (:delta %)) " every " (:period %) " ms")
                            :drift-clock  #(str "×" %))
                          value))
    :measured  #(when (effects/shifted? %) (str "moved by " (offset (:shift %))))}

   {:kind      :membership
    :package   'jepsen.ariadne.members/package
    :starts    #{:replace-member :remove-member :add-member}
    :last?     true ; Other faults may prevent a change of the members.
    :color     "#C9B3E6"
    :no-effect {:membership "the member list never changed"}
    :nodes     #(filter string? [(:value %)])
    :shape     verb}])

(def kinds "The names of all kinds." (set (map :kind all)))

(defn- defaults [kind]
  {:kind      kind
   :mechanism (constantly kind)
   :lab-kind  (constantly (name kind))
   :shape     (constantly "")
   :target    (fn [{:keys [value]}] (if (map? value) (listed (keys value)) (str value)))
   :choices   (constantly [])
   :measured  (constantly nil)})

(defn- of-standard-package
  "The map of a kind that only the history describes, so that it can be read without its package."
  [{:keys [kind band color lasts? nodes]}]
  (merge (defaults kind)
         {:band     band
          :color    color
          :stop     lasts?
          :nodes    (constantly nodes)
          :shape    #(if (= kind (:f %)) "" (name (:f %)))
          :target   (constantly (listed nodes))
          :measured pr-str}))

(defn- of-operation [role matches? {:keys [fault]}]
  (if fault
    (when (= role (:role fault)) (of-standard-package fault))
    (when-let [{:keys [kind] :as found} (first (filter matches? all))]
      (merge (defaults kind) {:band (name kind)} found))))

(defn started-by
  "The map of the kind of fault that an operation injects, with all defaults; or nil. Its :band is
  its name in Jepsen's charts."
  [op]
  (of-operation :start #(contains? (:starts %) (:f op)) op))

(defn stopped-by
  "The same for the kind that an operation heals."
  [op]
  (of-operation :stop #(some-> (:stop %) (= (:f op))) op))

(defn unmeasured?
  "Whether a standard package did not say if its operation had an effect."
  [op]
  (and (contains? op :fault) (not (contains? op :observed?))))

(defn ask
  "Calls one of the functions of the kind of fault that `op` injects."
  [function op & more]
  (apply (function (started-by op)) op more))
