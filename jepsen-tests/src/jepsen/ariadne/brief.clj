(ns jepsen.ariadne.brief
  "The essentials of a verdict: what failed and where, in the lab's words, or what a pass omits.
  Needs no Jepsen."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.effects :as effects]
   [jepsen.ariadne.scenarios :as scenarios])
  (:import
   (ariadne.chaos.evidence InjectedFault)
   (ariadne.chaos.results FailureLead)
   (ariadne.faults FaultKind Grudge)))

(defn- lab-kind [{:keys [kind op]}]
  (case kind
    :packet (if (some #{:delay :reorder} (last (:value op))) FaultKind/DELAY FaultKind/LOSS)
    :damage FaultKind/CORRUPTION
    (FaultKind/of (name kind))))

(defn- affected-nodes
  "Histories from before 0.5.0 have no measurements, so all targets of their faults count."
  [{:keys [kind], {:keys [value effect]} :op}]
  (let [measured #(if effect (keys (filter (comp % val) effect)) (keys value))]
    (case kind
      :partition  (mapcat (fn [[node unheard]] (when (seq unheard) (cons node unheard)))
                          (last value))
      :packet     (mapcat (fn [[node peers]] (when peers (cons node peers))) (second value))
      :membership (filter string? [value])
      :kill       (measured effects/killed?)
      :pause      (measured effects/paused?)
      :clock      (measured effects/shifted?)
      :damage     (measured effects/corrupted?))))

(defn- lab-fault [{:keys [requested healed] :as fault}]
  (InjectedFault. (lab-kind fault) (vec (affected-nodes fault)) requested healed "" "" []))

(defn- grudge [op]
  (reduce (fn [cuts [node unheard]] (.plus cuts (Grudge/oneWay (vec unheard) [node])))
          (Grudge/oneWay [] [])
          (last (:value op))))

(defn lanes
  "The nodes on which the page draws a fault. One without an effect is drawn on its targets."
  [{:keys [kind op observed?] :as fault}]
  (if (= :partition kind)
    (.isolated (grudge op))
    (vec (sort (set (affected-nodes (cond-> fault (not observed?) (update :op dissoc :effect))))))))

(defn- cut-links
  "The links of each partition, unless a ping crossed it."
  [faults]
  (into {} (for [{:keys [kind op] :as fault} faults
                 :when (and (= :partition kind) (every? (comp zero? :replies) (vals (:effect op))))]
             [(lab-fault fault)
              (grudge op)])))

(defn- changing-during?
  "Whether a fault was being injected or healed during a call. That takes many ssh commands."
  [{:keys [requested start end healed]} call]
  (let [from (.invokedNanos call), to (max from (.returnedNanos call))]
    (or (and (<= requested to) (< from start))
        (and (< end to) (<= from healed)))))

(defn failure-lead
  "The FailureLead of the counterexample from Ariadne's checker, or nil."
  [ops results]
  (let [{found :counterexample, :keys [history model]} (meta (:ariadne results))
        faults (coverage/windows ops)]
    (some-> found
            (FailureLead/ofCounterexample history model (mapv lab-fault faults) (cut-links faults))
            (.orElse nil))))

(defn failure
  "Lines that name the anomaly, the node that answered, and the faults on that node. Nil without a
  counterexample from Ariadne's checker."
  [ops results]
  (let [found (:counterexample (meta (:ariadne results)))
        faults (coverage/windows ops)]
    (when-let [lead (failure-lead ops results)]
      (concat (.lines lead)
              (take 1 (for [fault faults
                            call (if-let [wrong (.culprit found)] [wrong] (.operations found))
                            :when (and (some (set (.nodes lead)) (affected-nodes fault))
                                       (changing-during? fault call))]
                        "A fault was just starting or ending, so it may have been inactive."))))))

(defn limits
  "Pairs of a label and a text: what a pass did not test, and a stronger test."
  [test ops results]
  (when (true? (:valid? results))
    (let [tested (set (map :kind (coverage/windows ops)))
          untested (map name (sort (remove tested coverage/kinds)))
          requested (set (keys (:by-fault (:coverage results))))]
      [["not tested" (str (str/join (map #(str % "; ") (scenarios/untested test requested ops)))
                          (when (seq untested) (str "--nemesis " (str/join "," untested) "; "))
                          "power cuts; I/O errors")]
       ["next" (cond (not (tested :partition))     "lein run test, on deployed nodes"
                     (not= :failover (:pace test)) "repeat the command with --pace failover"
                     :else                         "../ariadne crash-test --nodes 3")]])))

(defn lines
  "The failure or the limits, for the terminal."
  [test ops results]
  (concat (failure ops results)
          (for [[label text] (limits test ops results)]
            (str (str/capitalize label) ": " text))))
