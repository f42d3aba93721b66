(ns jepsen.ariadne.page-faults
  "Converts the nemesis's operations to the faults, downtimes and clock offsets of the lab's report.
  Needs no Jepsen."
  (:require
   [jepsen.ariadne.brief :as brief]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.effects :as effects]
   [jepsen.ariadne.fault-text :as text]
   [jepsen.ariadne.statuses :as statuses])
  (:import
   (ariadne.chaos.report FaultLook FaultRecord Leadership NodeFacts NodeFacts$Downtime NodeFacts$MeasuredOffset)
   (ariadne.faults FaultKind)))

(defn- look
  "The letter and colour that the lab gives to the same kind of fault."
  [kind]
  (let [traits (.traits (FaultKind/of (case kind
                                        :packet "delay"
                                        :damage "corruption"
                                        (name kind))))]
    (FaultLook. (.letter traits) (.toLowerCase (.name (.colour traits)) java.util.Locale/ROOT))))

(defn- stopped-nodes [{:keys [kind op]}]
  (when-let [stopped? ({:kill effects/killed?, :pause effects/paused?} kind)]
    (sort (for [[node measured] (:effect op) :when (stopped? measured)] node))))

(defn records
  "All injected faults. Those without an observed effect say so, and the page does not count them."
  [history]
  (for [{:keys [kind op start end observed?] :as fault} (coverage/injected-faults history)]
    (FaultRecord. (name kind) (text/shape op) (text/target op) (vec (stopped-nodes fault)) ""
                  start end
                  (if observed? "" "no effect was observed")
                  (look kind)
                  (text/effect kind op)
                  (brief/lanes fault))))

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

(defn node-facts
  "When each node was down or led, and the measured offsets of its clock."
  [history samples-by-node]
  (NodeFacts. [] []
              (vec (for [{:keys [kind start end] :as fault} (coverage/windows history)
                         node (stopped-nodes fault)]
                     (NodeFacts$Downtime. node start
                                          (statuses/down-until (samples-by-node node) end)
                                          (name kind) (look kind))))
              (vec (offsets history samples-by-node))
              (vec (for [{:keys [node start end ballot]} (statuses/leaderships samples-by-node)]
                     (Leadership. node start end ballot)))))
