(ns jepsen.ariadne.terminal
  "Shows faults, progress and the verdict on the terminal. All other messages go only to jepsen.log,
  unless the test is --verbose."
  (:require
   [clojure.string :as str]
   [clojure.tools.logging :refer [info]]
   [jepsen.ariadne.fault-text :as fault-text]
   [jepsen.ariadne.remote :as remote]
   [jepsen.generator :as gen]
   [jepsen.store :as store]
   [unilog.config :as unilog])
  (:import
   (ch.qos.logback.classic.spi ILoggingEvent)
   (ch.qos.logback.core ConsoleAppender)
   (ch.qos.logback.core.filter Filter)
   (ch.qos.logback.core.spi FilterReply)))

(defn say
  "Writes a message to the terminal and to jepsen.log."
  [message]
  (info message))

(defn shown?
  "Whether the terminal shows a log message. Warnings of workers end up in the history."
  [logger level]
  (or (= "jepsen.ariadne.terminal" logger)
      (and (contains? #{"WARN" "ERROR"} level)
           (or (str/starts-with? logger "jepsen.ariadne.") (= "jepsen.cli" logger)))))

(defmethod unilog/build-appender ::brief [config]
  (assoc config :appender
         (doto (ConsoleAppender.)
           (.addFilter (proxy [Filter] []
                         (decide [^ILoggingEvent event]
                           (if (shown? (.getLoggerName event) (str (.getLevel event)))
                             FilterReply/ACCEPT
                             FilterReply/DENY)))))))

(defn be-brief!
  "Replaces Jepsen's console appender, for which a test has no option."
  []
  (alter-var-root #'store/console-appender
                  (constantly {:appender ::brief, :encoder :pattern, :pattern "%m%n"}))
  (store/stop-logging!))

(def ^:private progress-nanos 10000000000)

(defn- say-at [event text]
  (when (and text (remote/gate-open?))
    (say (format "%6.1f s  %s" (/ (:time event) 1e9) text))))

(defn- after-nemesis [{:keys [request] :as progress} event]
  (when request (say-at event (fault-text/progress request event)))
  (assoc progress :request (when-not request event)))

(defn- after-client [{:keys [counts due reading?] :as progress} {:keys [last-read?] :as event}]
  (let [due? (<= due (:time event))]
    (when (and last-read? (not reading?))
      (say-at event "final reads: each node reads all keys"))
    (when due?
      (say-at event (format "operations: %d ok, %d failed, %d indeterminate"
                            (counts :ok 0) (counts :fail 0) (counts :info 0))))
    (cond-> (update-in progress [:counts (:type event)] (fnil inc 0))
      last-read? (assoc :reading? true)
      due?       (assoc :due (+ (:time event) progress-nanos)))))

;; request: the nemesis's operation in progress. due: when to show the counts next.
(defrecord Progress [inner counts due request reading?]
  gen/Generator
  (op [this test ctx]
    (when-let [[operation inner] (gen/op inner test ctx)]
      [operation (assoc this :inner inner)]))
  (update [this test ctx event]
    (-> (if (= :nemesis (:process event)) (after-nemesis this event) (after-client this event))
        (assoc :inner (gen/update inner test ctx event)))))

(defn with-progress
  "Wraps the generator of a whole test."
  [generator]
  (->Progress generator {} progress-nanos nil false))
