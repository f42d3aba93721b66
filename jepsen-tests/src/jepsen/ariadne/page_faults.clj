(ns jepsen.ariadne.page-faults
  "Converts the nemesis's operations to the faults, downtimes and clock offsets of the lab's report.
  Needs no Jepsen."
  (:require
   [jepsen.ariadne.brief :as brief]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.exits :as exits]
   [jepsen.ariadne.fault-text :as text]
   [jepsen.ariadne.faults :as faults]
   [jepsen.ariadne.statuses :as statuses])
  (:import
   (ariadne.chaos.report FaultLook FaultRecord Leadership NodeFacts NodeFacts$Downtime NodeFacts$MeasuredOffset ReportFormatter)))

(defn- look
  "The letter and colour that the lab gives to the same kind of fault."
  [op]
  (let [traits (.traits (brief/lab-kind op))]
    (FaultLook. (.letter traits) (.toLowerCase (.name (.colour traits)) java.util.Locale/ROOT))))

(def ^:private no-fault "As the lab draws a downtime without a fault." (FaultLook. "!" "pink"))

(defn- stopped-nodes [{:keys [op]}]
  (when (and (:downtime? (faults/started-by op)) (:effect op))
    (sort (faults/ask :nodes op))))

(defn- fault-record [{:keys [kind op observed?] :as fault} from to remark]
  (FaultRecord. (name kind) (faults/ask :shape op) (str (faults/ask :target op) remark)
                (vec (stopped-nodes fault)) "" from to (if observed? "" "no effect was observed")
                (look op) (text/effect op) (brief/lanes fault)))

(defn records
  "All injected faults, for the time in which they were certainly active. Those without an observed
  effect say so, and the page does not count them."
  [history]
  (for [{:keys [start end] :as fault} (coverage/injected-faults history)]
    (fault-record fault start end "")))

(defn timeline-records
  "The same, from the request to inject until the healing was complete. Both take several SSH
  commands, so with the times of `records` an effect could precede its cause."
  [history]
  (for [{:keys [requested start end healed] :as fault} (coverage/injected-faults history)
        :let [at #(ReportFormatter/time % 3)]]
    (fault-record fault requested healed
                  (str " (injected by " (at start)
                       (when (< end healed) (str ", healing from " (at end))) ")"))))

(defn- offsets
  "The nemesis's clock readings. For a node that it could not read after a reset, the next sample
  shows when the skew was over."
  [history samples-by-node]
  (->> (for [[_ {:keys [f value time clock-offsets]}] (coverage/nemesis-calls history)
             node (when (= :reset-clock f) (remove (set (keys clock-offsets)) value))
             sample (take 1 (filter #(and (:offset %) (< time (:time %))) (samples-by-node node)))]
         (NodeFacts$MeasuredOffset. node (:time sample) (:offset sample)))
       (concat (for [op (coverage/plotted history)
                     [node seconds] (:clock-offsets op)]
                 (NodeFacts$MeasuredOffset. node (:time op) (Math/round (* 1e3 seconds)))))
       distinct
       (sort-by #(.timeNanos %))))

(defn- of-faults
  "A kill or a pause may take effect as soon as it is requested."
  [history samples-by-node]
  (for [{:keys [kind op requested end] :as fault} (coverage/windows history)
        node (stopped-nodes fault)]
    {:node node, :start requested, :end (statuses/down-until (samples-by-node node) end)
     :cause (name kind), :look (look op)}))

(defn- covered? [downtimes node nanos]
  (some #(and (= node (:node %)) (<= (:start %) nanos (:end %))) downtimes))

(defn- of-exits
  "The exits outside the `known` downtimes. The suite also kills a node to corrupt or replace it."
  [history samples-by-node known]
  (let [windows (reverse (coverage/windows history))]
    (for [{:keys [node time killed? fault] :as exit} (exits/all history)
          :when (not (and killed? (covered? known node time)))
          :let [{:keys [kind op]} (or fault
                                      (first (filter #(and killed?
                                                           (#{:damage :membership} (:kind %))
                                                           (<= (:requested %) time)
                                                           (some #{node} (brief/lanes %)))
                                                     windows)))]]
      {:node node, :start (max 0 time), :end (statuses/down-until (samples-by-node node) time)
       :cause (if op (name kind) (exits/ending exit)), :look (if op (look op) no-fault)})))

(defn- of-silences
  "The other times in which a node did not answer."
  [samples-by-node known]
  (for [[node samples] samples-by-node
        :let [silent? #(not (or (:up? %) (covered? known node (:time %))))]
        [series later] (partition-all 2 1 (partition-by silent? samples))
        :when (silent? (first series))]
    {:node node, :start (:time (first series)), :end (:time (or (first later) (last series)))
     :cause "no answer", :look no-fault}))

(defn- downtimes [history samples-by-node]
  (let [ordered (of-faults history samples-by-node)
        known (concat ordered (of-exits history samples-by-node ordered))]
    (for [{:keys [node start end cause look]} (concat known (of-silences samples-by-node known))]
      (NodeFacts$Downtime. node start end cause look))))

(defn node-facts
  "When each node was down or led, and the measured offsets of its clock."
  [history samples-by-node]
  (NodeFacts. [] []
              (vec (downtimes history samples-by-node))
              (vec (offsets history samples-by-node))
              (vec (for [{:keys [node start end ballot]} (statuses/leaderships samples-by-node)]
                     (Leadership. node start end ballot)))))
