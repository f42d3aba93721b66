(ns jepsen.ariadne.machines
  "Reserves the machines for a test, and restores their deployment however the test ends."
  (:require
   [clojure.string :as str]
   [clojure.tools.logging :refer [info]]
   [jepsen.ariadne.checkout :as checkout]
   [jepsen.ariadne.deployment :as deployment]
   [jepsen.ariadne.remote :as remote]
   [jepsen.ariadne.terminal :as terminal]
   [jepsen.ariadne.timeouts :as timeouts]
   [jepsen.control :as c]
   [jepsen.store :as store]
   [jepsen.util :as util])
  (:import
   (sun.misc Signal SignalHandler)))

(def ^:private end-test-script
  "site.yml runs the same script."
  (slurp (checkout/file "ansible/roles/ariadne/files/end-test")))

(def ^:private restore-timeout-millis (timeouts/scaled 60000))
(def ^:private max-saved-log-bytes "The restoration must not wait for a huge log." 4000000)

(def ^:private changed "Maps each node that needs restoring to its test." (atom {}))

(defn- connected
  "Calls f with a new connection to the node, which an interruption does not block."
  [{:keys [machines ssh]} node f]
  (c/with-remote (remote/remote machines)
    (c/with-ssh ssh (c/on node (f)))))

(defn- lock!
  "Takes the lock of `--lab ssh` and site.yml until this process ends. Returns false if the machine
  is in use. The holder keeps writing, so that it also notices a connection that was not closed."
  [options node]
  (let [token (str "/run/ariadne-lock-" (random-uuid))
        hold #(c/su (c/exec :flock :-w 10 :-E 0 "/run/systemd/system" :sh :-c
                            (str "touch " token "; while echo; do sleep 1; done")))
        holder (future (connected options node hold))]
    (connected options node
               #(loop []
                  (cond (seq (c/su (c/exec :rm :-fv token))) true
                        (realized? holder) (do @holder false)
                        :else (do (Thread/sleep 200) (recur)))))))

(defn reserve!
  "Locks all machines. Returns an error for each that is in use."
  [{:keys [nodes] :as options}]
  (->> nodes
       (util/real-pmap #(when-not (lock! options %)
                          (str % " is in use by another test; wait for that to end")))
       (remove nil?)))

(defn end-test!
  "Undoes the changes of any test on the current machine. Returns what it restored, or nil."
  []
  (->> (c/su (c/exec :bash :-c end-test-script))
       str/split-lines
       distinct
       (str/join ", ")
       not-empty))

(defn claim!
  "Call this before a test changes the current machine. Removes the leftovers of an earlier test."
  [test node]
  (swap! changed assoc node test)
  (when-let [restored (end-test!)]
    (terminal/say (str node ": an earlier test did not clean up; restored " restored))))

(defn- cause [e]
  (or (some-> (:err (ex-data e)) str/trim not-empty) (str (util/ex-root-cause e))))

(defn- restore-node!
  "Returns a line for the user. Uses a new connection, since that of the test may be broken."
  [test node save-log?]
  (let [save-log! #(spit (store/path! test (name node) "node.log")
                         (c/exec :tail :-c max-saved-log-bytes deployment/log-file))
        restore! (fn []
                   (when save-log? (util/meh (save-log!))) ; During the setup there is none yet.
                   (let [restored (end-test!)]
                     (swap! changed dissoc node)
                     (if restored (str "restored " restored) "nothing to restore")))]
    (str node ": " (deref (future (try (connected test node restore!)
                                       (catch Exception e
                                         (future (info e "could not restore" node))
                                         (str "NOT restored: " (cause e)))))
                          restore-timeout-millis "NOT restored: the machine does not answer"))))

(defn release!
  "Restores a machine that was claimed. Does not throw, which would interrupt the other machines."
  [test node]
  (when (@changed node)
    (terminal/say (restore-node! test node false))))

(defn- advice []
  (when-let [nodes (keys @changed)]
    (str "The deployed node is not back on " (str/join ", " (sort nodes))
         ". To restore it: cd ../ansible && ansible-playbook site.yml")))

(defn- say-briefly
  "Does not wait for a terminal that is blocked, as by a pager."
  [lines]
  (deref (future (run! terminal/say (remove nil? lines))) 1000 nil))

(def ^:private interruption (Object.))

(defn- interrupt!
  "Halts instead of exiting: Jepsen's shutdown hook would kill the nodes that were just restored."
  [^Signal signal]
  (locking interruption
    (try
      (remote/close-gate!)
      (say-briefly [(str "Interrupted by SIG" (.getName signal) "; there is no verdict. "
                         (if (seq @changed)
                           "Restoring the deployment ..."
                           "No machine needs restoring."))])
      (remote/await-commands)
      (let [lines (util/real-pmap (fn [[node test]] (restore-node! test node true)) @changed)]
        (say-briefly (conj (vec (sort lines)) (advice))))
      (finally (.halt (Runtime/getRuntime) (+ 128 (.getNumber signal)))))))

(defn restore-on-signals!
  "Handles Ctrl-C, SIGTERM and a closed terminal. A further signal waits for the first."
  []
  (doseq [signal ["INT" "TERM" "HUP"]]
    (Signal/handle (Signal. signal) (reify SignalHandler (handle [_ s] (interrupt! s))))))

(defn report-at-exit!
  "Names the machines that were not restored. Unless that was requested, the exit code is 255."
  []
  (locking interruption
    (say-briefly [(advice)])
    (when-not (every? :leave-db-running? (vals @changed))
      (.halt (Runtime/getRuntime) 255))))
