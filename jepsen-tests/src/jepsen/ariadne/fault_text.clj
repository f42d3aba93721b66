(ns jepsen.ariadne.fault-text
  "Describes the nemesis's operations for the report and the terminal. Needs no Jepsen."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.effects :as effects]))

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

(defn shape [{:keys [f value]}]
  (case f
    :start-partition (str/join ", " (map name (filter keyword? value)))
    :start-packet    (str/join " " (map #(cond-> % (keyword? %) name) (last value)))
    (:kill :pause :damage) ""
    (first (str/split (name f) #"-"))))

(defn target [{:keys [f value effect]}]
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

(defn effect [kind op]
  (by-node #(measurement kind %) (:effect op)))

(defn plan
  "Names the fault that an invocation asks for; nil if it starts none."
  [{:keys [f value] :as op}]
  (when-let [kind (coverage/kind-started-by f)]
    (let [choice (if (vector? value) (first value) value)]
      (str (name kind)
           (when (#{:clock :membership} kind) (str " " (shape op)))
           (when (keyword? choice) (str " (" (name choice) ")"))))))

(defn progress
  "A line for the terminal about a completed operation, or nil."
  [request {:keys [f value] :as op}]
  (let [planned (plan request)
        ended (coverage/kind-stopped-by f)]
    (cond (:exception op)     (str (name f) " failed: " (first (str/split-lines (str (:error op)))))
          (= :log (:type op)) value
          (= :not-now value)  (str planned " postponed")
          ended               (str (name ended) (if (= :clock ended) " reset" " healed"))
          planned             (str planned ": " (target op)
                                   (when (false? (:observed? op)) "; no effect was observed")))))
