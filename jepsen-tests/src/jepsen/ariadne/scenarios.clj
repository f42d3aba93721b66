(ns jepsen.ariadne.scenarios
  "Finds the scenarios that a test planned, but that never happened. Needs no Jepsen."
  (:require
   [jepsen.ariadne.conversions :as conversions]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.effects :as effects]
   [jepsen.ariadne.fault-text :as fault-text]
   [jepsen.ariadne.faults :as faults]))

(defn- isolated-leaders
  "The leaders that a partition cut off from a quorum. Histories before 0.6.0 have no :leaders."
  [nodes {[shape direction grudge] :value, :keys [leaders effect]}]
  (for [node (or leaders (when (= :primaries shape) nodes))
        :when (and (= :symmetric direction)
                   (<= (count nodes) (* 2 (count (get grudge node))))
                   (some-> (get effect node) effects/cut?))]
    node))

(def ^:private min-rewind-millis "A smaller jump hardly prolongs a lease." 1000)

(defn- rewound? [{{:keys [f effect]} :op, :keys [start end]} node nanos]
  (when-let [measured (and (= :bump-clock f) (<= start nanos end) (get effect node))]
    (and (effects/shifted? measured) (<= (:expected measured) (- min-rewind-millis)))))

(defn- updated-during?
  "An isolated leader can only become stale if the other nodes accept an update."
  [fault history]
  (some (fn [[_ {:keys [type f]} :as call]]
          (and (= :ok type) (not= :read f) (coverage/during? fault call)))
        (conversions/calls history)))

(defn- while-running
  "Ends a partition where the node was killed or paused."
  [cut node faults]
  (reduce #(update %1 :end min (:requested %2)) cut
          (filter (fn [{:keys [kind op end]}]
                    (and (#{:kill :pause} kind) (get (:value op) node) (< (:start cut) end)))
                  faults)))

(defn- rewound-leader-isolated? [nodes faults history]
  (seq (for [{:keys [kind op start] :as fault} faults
             :when (= :partition kind)
             leader (isolated-leaders nodes op)
             :when (and (some #(rewound? % leader start) faults)
                        (updated-during? (while-running fault leader faults) history))]
         leader)))

(defn- postponed
  "The plans that were postponed every time, unless another fault happened to hit such targets."
  [nodes windows history]
  (sort (for [[plan calls] (group-by fault-text/plan (coverage/nemesis-calls history))
              :let [[[request]] calls
                    same? #(and (= (:f request) (:f %))
                                (some #{(fault-text/choice request)}
                                      (faults/ask :choices % nodes)))]
              :when (and plan
                         (every? #(= :not-now (:value (second %))) calls)
                         (not-any? (comp same? :op) windows))]
          plan)))

(defn- unmeasured [windows]
  (for [{:keys [kind op]} windows :when (faults/unmeasured? op)]
    (str "whether " (name kind) " had an effect")))

(defn untested
  "A phrase for each such scenario. `requested` is the set of the test's kinds of faults."
  [{:keys [nodes]} requested history]
  (let [faults (coverage/windows history)
        tested (set (map coverage/mechanism faults))]
    (distinct
      (concat (when (and (requested :clock) (requested :partition)
                         (not (rewound-leader-isolated? nodes faults history)))
                ["isolating the leader with its clock set back"])
              (when (and (tested :drift) (not (tested :jump))) ["clock jumps"])
              (when (and (tested :jump) (not (tested :drift))) ["clock drift"])
              (postponed nodes faults history)
              (unmeasured faults)))))
