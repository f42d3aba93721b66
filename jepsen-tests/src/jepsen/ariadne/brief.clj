(ns jepsen.ariadne.brief
  "The essentials of a verdict: what failed and where, in the lab's words, or what a pass omits.
  Needs no Jepsen."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.exits :as exits]
   [jepsen.ariadne.faults :as faults]
   [jepsen.ariadne.scenarios :as scenarios])
  (:import
   (ariadne.chaos.evidence InjectedFault)
   (ariadne.chaos.results FailureLead)
   (ariadne.faults FaultKind Grudge)))

(defn lab-kind
  "The lab's FaultKind for an operation. The lab calls a fault that it does not know a program."
  [op]
  (try (FaultKind/of (faults/ask :lab-kind op))
       (catch IllegalArgumentException _ FaultKind/PROGRAM)))

(defn- affected-nodes [{:keys [op]}]
  (faults/ask :nodes op))

(defn- lab-fault [{:keys [op requested healed] :as fault}]
  (InjectedFault. (lab-kind op) (vec (affected-nodes fault)) requested healed "" "" []))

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
  "Lines that name the anomaly, the node that answered, and the faults on that node. Without a
  counterexample from Ariadne's checker, the first alarm or unexplained exit; or nil."
  [ops results]
  (let [found (:counterexample (meta (:ariadne results)))
        faults (coverage/windows ops)]
    (if-let [lead (failure-lead ops results)]
      (concat (.lines lead)
              (take 1 (for [fault faults
                            call (if-let [wrong (.culprit found)] [wrong] (.operations found))
                            :when (and (some (set (.nodes lead)) (affected-nodes fault))
                                       (changing-during? fault call))]
                        "A fault was just starting or ending, so it may have been inactive.")))
      (or (seq (for [[node alarm] (take 1 (sort (some :alarms ops)))]
                 (str "Divergence: " node " raised the alarm, because " alarm ".")))
          (seq (map exits/sentence (take 1 (exits/unexplained ops))))))))

(defn limits
  "Pairs of a label and a text: what a pass did not test, and a stronger test."
  [test ops results]
  (when (true? (:valid? results))
    (let [tested (set (map :kind (coverage/windows ops)))
          untested (map name (sort (remove tested faults/kinds)))
          requested (set (keys (:by-fault (:coverage results))))
          idle (coverage/without-successes (:coverage results))
          gaps (concat (map #(str % " (no operation succeeded meanwhile)") idle)
                       (:ineffective (:coverage results))
                       (scenarios/untested test requested ops))
          partitioned? (and (tested :partition) (not-any? #{"partition"} idle))]
      [["not tested" (str (str/join (map #(str % "; ") gaps))
                          (when (seq untested) (str "--nemesis " (str/join "," untested) "; "))
                          (when (:cluster-file test) "the nodes' logs and exits; ")
                          "I/O errors")]
       ["next" (str (cond (:cluster-file test)         "lein run test, on deployed nodes; "
                          (not (requested :partition)) "the command with partition in --nemesis; "
                          (not partitioned?)           "the command with a longer --time-limit; "
                          (and (not= :classic (:pace test)) (< 2 (count (:nodes test))))
                          "the command without --pace, for the classic scenarios; ")
                    (when-not (tested :power) "../ariadne test, for fsync bugs; ")
                    "../ariadne sim --seeds 2000, for rare interleavings")]])))

(defn lines
  "The failure or the limits, for the terminal."
  [test ops results]
  (concat (failure ops results)
          (for [[label text] (limits test ops results)]
            (str (str/capitalize label) ": " text))))
