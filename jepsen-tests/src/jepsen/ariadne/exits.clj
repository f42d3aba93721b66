(ns jepsen.ariadne.exits
  "Compares the exits of the nodes' processes with the faults. Needs no Jepsen.

  On each machine, systemd appends a line to a journal whenever the node's process has ended, and
  the suite appends one before SIGKILL or SIGTERM. The last operation of a test has the :exits, each
  {:node :time :status :killed?}. :status is an exit code or the name of a signal, and :killed? says
  that the suite sent that signal to that very process."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.faults :as faults]
   [jepsen.ariadne.timeouts :as timeouts]))

(defn parse
  "The exits in a node's journal. Its times are the machine's uptime, which no clock fault changes.
  `uptime` is in seconds, and was read between the history's times `sent` and `received`. So an
  exit's :time may be too late by its :error."
  [node journal uptime sent received]
  (let [lines (set (str/split-lines journal))]
    (vec (for [[_ process at code] (re-seq #"(?m)^exit (\w+) ([\d.]+) ?(\S*)$" journal)
               ;; A JVM handles SIGTERM, and then exits with 143.
               :let [status (case code "143" "TERM", "" "unknown" (or (parse-long code) code))]]
           {:node    node
            :time    (- received (Math/round (* 1e9 (- uptime (parse-double at)))))
            :error   (- received sent)
            :status  status
            :killed? (contains? lines (str (str/lower-case (str status)) " " process))}))))

(def ^:private tick-nanos "The resolution of the uptime." 10000000)
(def ^:private lag-nanos "systemd writes the line after the exit." (timeouts/scaled 500000000))

(defn- explains?
  "A node may exit with an error on corrupted data at any later time. A standard package may end
  processes in its own way, but only with a signal, on its nodes, and during one of its operations."
  [{:keys [op requested start end healed] :as fault} {:keys [node time error status]}]
  (let [during? (fn [from to] (<= (- from tick-nanos) time (+ to lag-nanos (or error 0))))]
    (and (some #{node} (faults/ask :nodes op))
         (if (:fault op)
           (and (#{"TERM" "KILL"} status)
                (or (during? requested start) (and (< end healed) (during? end healed))))
           (and (= :damage (:kind fault)) (#{254 255} status) (<= requested time))))))

(defn all
  "The exits of a history in order. One that the suite did not cause has the :fault that explains
  it, if there is one."
  [history]
  (let [windows (reverse (coverage/windows history))]
    (for [exit (sort-by :time (mapcat :exits history))]
      (cond-> exit
        (not (:killed? exit)) (assoc :fault (first (filter #(explains? % exit) windows)))))))

(defn unexplained [history]
  (remove (some-fn :killed? :fault) (all history)))

(defn ending
  "How a process ended, as a predicate of a sentence."
  [{:keys [status]}]
  (cond (integer? status)    (str "exited with code " status)
        (= "unknown" status) "failed to start"
        :else                (str "was ended by SIG" status)))

(defn sentence [{:keys [node time status] :as exit}]
  (str node " " (ending exit)
       (String/format java.util.Locale/ROOT " at %.1f s" (object-array [(/ time 1e9)]))
       ". No fault explains that."
       (when (= "KILL" status) " Look for the OOM killer in the kernel's log.")))

(defn check
  "Invalid if no fault explains an exit, and unknown if a node's journal could not be read. Tests
  without SSH, and those of releases up to 0.7.0, have no journals."
  [history]
  (let [found (map #(dissoc % :killed? :fault) (unexplained history))
        unread (mapcat :unread-exits history)]
    (cond (seq found)  {:valid? false, :unexplained (vec found)
                        :why (str "no fault explains an exit of "
                                  (str/join ", " (distinct (map :node found))))}
          (seq unread) {:valid? :unknown
                        :why (str "could not read the exits of " (str/join ", " unread))}
          :else        {:valid? true})))
