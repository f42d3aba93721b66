(ns jepsen.ariadne.statuses
  "Polls the nodes during a test, for the report's leaders and downtimes. A sample is a map with a
  :node, a :time, whether the node is :up?, its clock's :offset in milliseconds, and its :ballot if
  it leads. Needs no Jepsen."
  (:require
   [clojure.java.io :as io]
   [jepsen.ariadne.chains :as chains]
   [jepsen.ariadne.effects :as effects]))

(def file-name "statuses.edn")
(def ^:private poll-millis 250)
(def ^:private max-error-millis "A slower answer, as after a pause, would look like skew." 10)

(defn- sample [cluster node now]
  (let [sent (System/currentTimeMillis)
        {:strs [wall-millis] :as status} (chains/status cluster node)
        reading (when wall-millis
                  (effects/clock-reading sent (parse-long wall-millis) (System/currentTimeMillis)))
        precise? (some-> reading :error (<= max-error-millis))]
    (cond-> {:node node, :time (now), :up? (some? status)}
      precise?               (assoc :offset (long (:offset reading)))
      (chains/leads? status) (assoc :ballot (status "leads")))))

(defn record!
  "Writes samples to a file in the background, with times from the function `now`. Returns a
  function that stops this, and blocks until the file is complete."
  [cluster nodes now file]
  (let [out (io/writer file)
        stopped (promise)
        poll (fn [node]
               (.write out (prn-str (sample cluster node now)))
               (when-not (deref stopped poll-millis false) (recur node)))
        pollers (mapv #(future (poll %)) nodes)]
    (fn []
      (deliver stopped true)
      (try (run! deref pollers)
           (finally (.close out))))))

(defn stored
  "The samples of each node in a test's directory. Tests before 0.6.0 have none."
  [directory]
  (let [file (io/file directory file-name)]
    (group-by :node (when (.isFile file) (chains/read-file file)))))

(defn leaderships
  "Each unbroken series of samples in which a node led, as {:node :ballot :start :end}."
  [samples-by-node]
  (for [[node samples] samples-by-node
        [{:keys [ballot time]} :as series] (partition-by :ballot samples)
        :when ballot]
    {:node node, :ballot ballot, :start time, :end (:time (last series))}))

(defn roles
  "Maps each role to the nodes that had it at their last sample before `nanos`, or at their first."
  [samples-by-node nanos]
  (->> (sort (keys samples-by-node))
       (group-by (fn [node]
                   (let [samples (samples-by-node node)
                         {:keys [up? ballot]} (or (last (take-while #(<= (:time %) nanos) samples))
                                                  (first samples))]
                     (cond ballot "leader", up? "follower", :else "down"))))))

(defn down-until
  "When a node answered again after a fault that ended at `end`; else the end of its samples."
  [samples end]
  (let [later (drop-while #(< (:time %) end) samples)]
    (:time (or (first (filter :up? later)) (last later)) end)))
