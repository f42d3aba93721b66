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
   (ariadne.chaos.report TimeSpan)
   (ariadne.chaos.results FailureLead NodeFault NodeFaults)
   (ariadne.faults.kinds FaultKind Grudge)
   (java.util Optional)))

(defn lab-kind
  "The lab's FaultKind for an operation. The lab calls a fault that it does not know a program."
  [op]
  (try (FaultKind/of (faults/ask :lab-kind op))
       (catch IllegalArgumentException _ FaultKind/PROGRAM)))

(defn- affected-nodes [{:keys [op skewed]}]
  (into (set (faults/ask :nodes op)) skewed))

(defn- grudge [op]
  (reduce (fn [cuts [node unheard]] (.plus cuts (Grudge/oneWay (vec unheard) [node])))
          (Grudge/oneWay [] [])
          (last (:value op))))

(defn lanes
  "The nodes on which the page draws a fault. One without an effect is drawn on its targets."
  [{:keys [kind op observed?] :as fault}]
  (if (= :partition kind)
    (.isolated (grudge op))
    (vec (sort (affected-nodes (cond-> fault (not observed?) (update :op dissoc :effect)))))))

(defn- cut-links
  "The links of a partition, unless a ping crossed it."
  [{:keys [kind op]}]
  (when (and (= :partition kind) (every? (comp zero? :replies) (vals (:effect op))))
    (grudge op)))

(defn- unmeasured-nodes
  "The targets of a clock fault that were down when it began. It holds for them if they restart."
  [{:keys [kind], {:keys [value effect]} :op} affected]
  (when (and (= :clock kind) effect)
    (remove (some-fn effect affected) (keys value))))

(defn- on-node
  "A fault with the times of one node. A pause ends with the process that it stopped."
  [{:keys [kind start] :as fault} node all]
  (reduce (fn [own kill] (merge-with min own {:end (:requested kill), :healed (:start kill)}))
          (merge fault (get-in fault [:by-node node]))
          (filter #(and (= :pause kind) (#{:kill :power} (:kind %)) (< start (:start %))
                        (contains? (affected-nodes %) node))
                  all)))

(defn- node-faults
  "The NodeFault of each observed fault on each of its nodes."
  [all]
  (for [{:keys [op requested healed] :as fault} all
        :let [nodes (affected-nodes fault)
              injected (InjectedFault. (lab-kind op) (vec nodes) requested healed "" "" [])]
        node (concat (sort nodes) (unmeasured-nodes fault nodes))
        :let [{:keys [start end healed]} (on-node fault node all)]]
    (NodeFault. node injected (TimeSpan. requested (max start end healed))
                (Optional/ofNullable (when (nodes node) (TimeSpan. start (max start end))))
                (Optional/ofNullable (cut-links fault)))))

(defn- lab-faults [ops]
  (let [faults (coverage/windows ops)]
    (NodeFaults. (vec (node-faults faults)) (boolean (seq faults)))))

(defn- divergence
  "The first alarm, and the faults before it. Tests up to release 0.9.0 did not record which
  that was."
  [ops]
  (when-let [{:keys [alarms first-alarm time]} (first (filter :alarms ops))]
    (if-let [node (:node first-alarm)]
      (conj (vec (.lines (FailureLead/ofAlarm node (or (:time first-alarm) time) (lab-faults ops))))
            (str "It reported that " (alarms node) "."))
      (let [[node alarm] (first (sort alarms))]
        [(str "Divergence: " node " raised the alarm, because " alarm ".")]))))

(defn failure-lead
  "The FailureLead of the counterexample from Ariadne's checker, or nil."
  [ops results]
  (let [{found :counterexample, :keys [history model]} (meta (:ariadne results))]
    (some-> found (FailureLead/ofCounterexample history model (lab-faults ops)) (.orElse nil))))

(defn failure
  "Lines that name the anomaly, the node that answered, and the faults on that node. Without a
  counterexample from Ariadne's checker, the first alarm or unexplained exit; or nil."
  [ops results]
  (or (some-> (failure-lead ops results) .lines seq)
      (divergence ops)
      (seq (map exits/sentence (take 1 (exits/unexplained ops))))))

(defn limits
  "Pairs of a label and a text: what a pass did not test, and a stronger test."
  [test ops results]
  (when (true? (:valid? results))
    (let [tested (set (map :kind (coverage/windows ops)))
          untested (map name (sort (remove tested faults/kinds)))
          requested (set (keys (:by-fault (:coverage results))))
          idle (coverage/without-successes (:coverage results))
          gaps (concat (scenarios/missed ops)
                       (map #(str % " (no operation succeeded meanwhile)") idle)
                       (:ineffective (:coverage results))
                       (when (= 0 (:transfers (:snapshots results)))
                         ["snapshot transfers (no node installed a snapshot)"])
                       (scenarios/untested test requested ops))
          partitioned? (and (tested :partition) (not-any? #{"partition"} idle))]
      [["not tested" (str (str/join (map #(str % "; ") gaps))
                          (when (seq untested) (str "--nemesis " (str/join "," untested) "; "))
                          (when (:cluster-file test) "the nodes' logs and exits; ")
                          "I/O errors")]
       ["next" (str (cond (:cluster-file test)         "lein run test, on deployed nodes; "
                          (not (requested :partition)) "the command with partition in --nemesis; "
                          (not partitioned?)           "the command with a longer --time-limit; "
                          (scenarios/needed ops :all)  "the command without --time-limit; "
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
