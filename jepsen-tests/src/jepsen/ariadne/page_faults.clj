(ns jepsen.ariadne.page-faults
  "Converts the nemesis's operations to the faults, downtimes and clock offsets of the lab's report.
  Needs no Jepsen."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.effects :as effects])
  (:import
   (ariadne.chaos.report FaultLook FaultRecord NodeFacts NodeFacts$Downtime NodeFacts$MeasuredOffset)
   (ariadne.faults FaultKind)))

(defn- look
  "The letter and colour that the lab gives to the same kind of fault."
  [kind]
  (let [traits (.traits (FaultKind/of (case kind
                                        :packet "delay"
                                        :damage "corruption"
                                        (name kind))))]
    (FaultLook. (.letter traits) (.toLowerCase (.name (.colour traits)) java.util.Locale/ROOT))))

(defn- listed [nodes]
  (str/join ", " (sort nodes)))

(defn- by-node
  "Describes each value of a map by node. Nodes with the same description share it."
  [describe values]
  (->> (group-by (comp describe values) (keys values))
       (keep (fn [[text nodes]] (when text (str (listed nodes) " " text))))
       sort
       (str/join "; ")))

(defn- offset [millis]
  (format "%+,d ms" (Math/round (double millis))))

(defn- shape [{:keys [f value]}]
  (case f
    :start-partition (str/join ", " (map name (filter keyword? value)))
    :start-packet    (str/join " " (map #(cond-> % (keyword? %) name) (last value)))
    (:kill :pause :damage) ""
    (first (str/split (name f) #"-"))))

(defn- target [{:keys [f value effect]}]
  (case f
    :start-partition (by-node #(some->> (seq %) listed (str "cannot hear ")) (last value))
    :start-packet    (listed (keys effect))
    :bump-clock      (by-node offset value)
    :strobe-clock    (by-node #(str (offset (:delta %)) " every " (:period %) " ms") value)
    :drift-clock     (by-node #(str "×" %) value)
    (if (map? value) (listed (keys value)) (str value))))

(defn- measurement [kind {:keys [dropped shift after] :as measured}]
  (case kind
    :partition (when (effects/cut? measured)
                 (str "dropped " dropped (if (= 1 dropped) " packet" " packets")))
    :kill      (when (effects/killed? measured) "died")
    :pause     (when (effects/paused? measured) "stopped")
    :damage    (when (effects/corrupted? measured) "has a changed byte")
    :clock     (when (effects/shifted? measured) (str "moved by " (offset shift)))
    :packet    (when-let [millis (:millis after)]
                 (str "ping " millis " ms, " (:lost after) " lost, "
                      (:duplicates after) " duplicated"))
    nil))

(defn- stopped-nodes [{:keys [kind op]}]
  (when-let [stopped? ({:kill effects/killed?, :pause effects/paused?} kind)]
    (sort (for [[node measured] (:effect op) :when (stopped? measured)] node))))

(defn records
  "All injected faults. Those without an observed effect say so, and the page does not count them."
  [history]
  (for [{:keys [kind op start end observed?] :as fault} (coverage/injected-faults history)]
    (FaultRecord. (name kind) (shape op) (target op) (vec (stopped-nodes fault)) "" start end
                  (if observed? "" "no effect was observed")
                  (look kind)
                  (by-node #(measurement kind %) (:effect op)))))

(defn node-facts
  "When each node was dead or stopped, and the measured offsets of its clock."
  [history]
  (NodeFacts. [] []
              (vec (for [{:keys [kind start end] :as fault} (coverage/windows history)
                         node (stopped-nodes fault)]
                     (NodeFacts$Downtime. node start end (name kind) (look kind))))
              (vec (distinct
                     (for [op (coverage/plotted history)
                           [node seconds] (:clock-offsets op)]
                       (NodeFacts$MeasuredOffset. node (:time op) (Math/round (* 1e3 seconds))))))))
