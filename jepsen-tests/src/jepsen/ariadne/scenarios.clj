(ns jepsen.ariadne.scenarios
  "Says which scenarios of a test happened, and finds what it planned in vain. Needs no Jepsen."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.conversions :as conversions]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.effects :as effects]
   [jepsen.ariadne.fault-text :as fault-text]
   [jepsen.ariadne.faults :as faults])
  (:import
   (ariadne.chaos.report ReportFormatter ScenarioAttempt TimeSpan)
   (ariadne.faults.steps LeaderFinding$Succession ScenarioDemand ScenarioPurposes ScenarioResult ScenarioResult$ScenarioOutcome)
   (java.util Optional)))

(defn stored-name [constant] (keyword (str/replace (str/lower-case constant) "_" "-")))
(defn- lab-name [stored] (str/replace (str/upper-case (name stored)) "-" "_"))

(defn stored
  "An attempt at a classic scenario, for the history. `nanos` converts its times."
  [^ScenarioResult attempt nanos]
  {:name    (.name attempt)
   :outcome (stored-name (.outcome attempt))
   :start   (nanos (.startMillis attempt))
   :end     (nanos (.endMillis attempt))})

(defn attempts
  "The stored attempts. One does not count if a fault of it was skipped, failed or had no effect."
  [history]
  (let [observed (set (map :op (coverage/windows history)))
        in-vain (for [[request done] (coverage/nemesis-calls history)
                      :when (and (faults/started-by request) (not (observed done)))]
                  request)]
    (for [{:keys [name outcome start end] :as attempt} (:scenarios (coverage/workload-end history))]
      (cond-> attempt
        (and (#{:happened :estimated} outcome)
             (some #(and (= name (:scenario %)) (<= start (:time %) end)) in-vain))
        (assoc :outcome :ineffective)))))

(defn- lab-outcome [outcome] (ScenarioResult$ScenarioOutcome/valueOf (lab-name outcome)))

(defn- results [history]
  (vec (for [{:keys [name outcome]} (attempts history)]
         (ScenarioResult. name (lab-outcome outcome) 0 0))))

(defn band
  "The attempts for the report page. A scenario that was not played starts and ends at one time. An
  attempt that was still running when the workload ended has an :end before its :start."
  [history]
  (let [workload-end (:end (coverage/workload-end history))]
    (vec (for [{:keys [name outcome start end]} (attempts history)]
           (ScenarioAttempt. name (ScenarioPurposes/of name)
                             (if (= :happened outcome) "" (.phrase (lab-outcome outcome)))
                             (Optional/ofNullable
                               (cond (< start end) (TimeSpan. start end)
                                     (> start end) (TimeSpan. start (max start workload-end)))))))))

(defn missed
  "A phrase for each reason why scenarios did not happen."
  [history]
  (ScenarioResult/untested (results history)))

(defn needed
  "The scenarios that a pass lacks if it needs :one or :all. Tests up to 0.9.0 needed none."
  [history demand]
  (when-let [succession (:succession (coverage/workload-end history))]
    (seq (.missing (ScenarioDemand/valueOf (lab-name demand)) (results history)
                   (LeaderFinding$Succession/valueOf (lab-name succession))))))

(defn check
  "Unknown if the test lacks scenarios that a pass needs. An alarm ends them, and fails the test."
  [history]
  (let [{:keys [demand succession]} (coverage/workload-end history)
        missing (needed history demand)
        remedy (if (= :one demand) "raise --time-limit or leave it out" "see the nodes' logs")
        why (cond (= :never-replaced succession) "no other node ever replaced the leader"
                  (seq missing) (str "a pass needed " (when (= :one demand) "one of ")
                                     (str/join ", " (ScenarioResult/untested missing))))]
    (if (and why (not-any? :alarms history))
      {:valid? :unknown, :why (str why "; " remedy ". On slow machines, set ARIADNE_TIMEOUT_SCALE")}
      {:valid? true})))

(defn acknowledged?
  "Whether an operation completes a write. A refused transfer has no id, since it wrote nothing."
  [{:keys [type f value id]}]
  (and (= :ok type) id (if (= :txn f) (not-every? #(= :r (first %)) value) (not= :read f))))

(defn strength
  "A sentence with the scenarios, failovers and acknowledged writes; nil for a test without steps."
  [history]
  (let [{:keys [end failovers scenarios load-share] :or {load-share 1}}
        (coverage/workload-end history)
        writes (filter #(and (acknowledged? %) (<= (:time %) end)) history)]
    (when failovers
      (str (if scenarios (ScenarioResult/count (results history)) "The test had ")
           (when scenarios " happened, with ") (ReportFormatter/counted failovers "failover")
           " and " (ReportFormatter/counted (count writes) "acknowledged write")
           (if (< load-share 1) (str ", at 1/" (long (/ load-share)) " of the usual load.") ".")))))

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
          (filter (fn [{:keys [op end]}]
                    (and (:downtime? (faults/started-by op)) (get (:value op) node)
                         (< (:start cut) end)))
                  faults)))

(defn- rewound-leader-isolated? [nodes faults history]
  (seq (for [{:keys [kind op start] :as fault} faults
             :when (= :partition kind)
             leader (isolated-leaders nodes op)
             :when (and (some #(rewound? % leader start) faults)
                        (updated-during? (while-running fault leader faults) history))]
         leader)))

(defn- fulfils?
  "Whether the completed `op` did what `request` asked for. Any fault of the same function does,
  unless the request chose targets and the history shows that `op` had others."
  [nodes request op]
  (let [choice (fault-text/choice request)
        choices (faults/ask :choices op nodes)]
    (and (= (:f request) (:f op))
         (or (nil? choice) (empty? choices) (some #{choice} choices)))))

(defn- postponed
  "The plans that were postponed every time, unless an observed fault did the same."
  [nodes windows history]
  (sort (for [[plan calls] (group-by fault-text/plan (coverage/nemesis-calls history))
              :when (and plan
                         (every? #(= :not-now (:value (second %))) calls)
                         (not-any? #(fulfils? nodes (ffirst calls) (:op %)) windows))]
          plan)))

(defn untested
  "A phrase for each fault that was planned in vain; `missed` covers the classic scenarios.
  `requested` is the set of the test's kinds of faults."
  [{:keys [nodes]} requested history]
  (let [faults (coverage/windows history)
        tested (set (map coverage/mechanism faults))]
    (distinct
      (concat (when (and (requested :clock) (requested :partition) (empty? (attempts history))
                         (not (rewound-leader-isolated? nodes faults history)))
                ["isolating the leader with its clock set back"])
              (when (and (tested :drift) (not (tested :jump))) ["clock jumps"])
              (when (and (tested :jump) (not (tested :drift))) ["clock drift"])
              (postponed nodes faults history)
              (for [{:keys [kind op]} faults :when (faults/unmeasured? op)]
                (str "whether " (name kind) " had an effect"))))))
