(ns jepsen.ariadne.db
  "The node that Ansible deployed. During a test its systemd unit runs with another config, data
  directory and log."
  (:require [clojure.string :as str]
            [jepsen.ariadne.chains :as chains]
            [jepsen.ariadne.clock :as clock]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.deployment :as deployment]
            [jepsen.ariadne.disk :as disk]
            [jepsen.ariadne.exits :as exits]
            [jepsen.ariadne.machines :as machines]
            [jepsen.ariadne.remote :as remote]
            [jepsen.ariadne.terminal :as terminal]
            [jepsen.ariadne.timeouts :as timeouts]
            [jepsen.control :as c]
            [jepsen.control.util :as cu]
            [jepsen.core :as jepsen]
            [jepsen.db :as db]
            [jepsen.util :as util]))

(def unit "ariadne.service")
(def program "/opt/ariadne/current/bin/ariadne-node")

(def ^:private setup-seconds (timeouts/scaled 60))

(defn- systemctl [& args] (remote/as-root (str/join " " (cons "systemctl" (map name args)))))

(def ^:private next-config (str deployment/config ".new"))

(defn- write-next-config! [test id]
  (let [deployed (c/exec :cat deployment/deployed-config)]
    (c/su (cu/write-file! (deployment/test-config deployed test id) next-config)
          (c/exec :chmod "644" next-config))))

(defn- switch-config!
  "Replaces the config atomically, because the node may start at any time."
  []
  (c/su (c/exec :mv :-f next-config deployment/config)))

(defn- install-test-node!
  "Makes the unit run the node of the test, without any data. The config and the drop-in come first,
  because they tell the script end-test what to undo."
  [test secret]
  (let [own-secret (str (deployment/node-directory test) "/cluster.secret")]
    (write-next-config! test nil)
    (switch-config!)
    (c/su (doseq [[file text] [[deployment/drop-in-file
                                (deployment/drop-in (c/exec :cat deployment/unit-file))]
                               [deployment/backup-drop-in-file deployment/backup-drop-in]]]
            (c/exec :mkdir :-p (str/replace file #"/[^/]*$" ""))
            (cu/write-file! text file))
          (c/exec :rm :-f deployment/log-file)
          (c/exec :install :-d :-o :ariadne :-g :ariadne :-m "750" deployment/home)
          (when (:lab-disk? test) (disk/mount!))
          (cu/write-file! secret own-secret)
          (c/exec :chown "ariadne:ariadne" own-secret)
          (c/exec :chmod "600" own-secret)
          (systemctl :daemon-reload)
          (c/exec :sh :-c "systemctl stop ariadne-backup.service || [ $? = 5 ]"))
    (when-not (str/includes? (systemctl :show :-p :ExecStart unit) deployment/config)
      (throw (ex-info (str "another drop-in overrides ExecStart, so the test would use the deployed"
                           " data; see systemctl cat " unit)
                      {})))))

(defn- format! [config]
  (c/su (c/exec :sudo :-u :ariadne program :format :--config config)))

(defn signal!
  "Sends a signal to the main process only. Containers on one host may share a control group, and
  a signal to the whole group would hit all of them."
  [signal]
  (remote/as-root (deployment/signal-command unit signal)))

(defn process
  "The :pid and the :state letter of a process on the current machine; nil if there is none. The
  default is the node's process."
  ([] (process (str "$(systemctl show -p MainPID --value " unit ")")))
  ([pid]
   (let [stat (remote/as-root (str "cat /proc/" pid "/stat 2>/dev/null || true"))]
     (when-let [[_ pid state] (re-find #"^(\d+) .*\) (\S)" stat)]
       {:pid pid, :state state}))))

(defn- begin-exits!
  "Call this after the deployed node has stopped: its exit is not one of the test."
  []
  (c/su (c/exec :install :-o :ariadne :-g :ariadne :-m "644" "/dev/null" deployment/exits-file)))

(defn exits
  "The exits of the node on the current machine. Throws if they can't be read."
  [node]
  (let [sent (util/relative-time-nanos)
        text (c/su (c/exec :cat deployment/exits-file "/proc/uptime"))
        [_ uptime] (re-find #"(?m)^([\d.]+) [\d.]+$" text)]
    (exits/parse node text (parse-double uptime) sent (util/relative-time-nanos))))

(defn leaders
  "The nodes that report that they lead."
  [cluster nodes]
  (filterv some? (util/real-pmap #(when (chains/leads? (chains/status cluster %)) %) nodes)))

(defn- await-leader! [cluster nodes]
  (util/await-fn (fn [] (or (seq (leaders cluster nodes))
                            (throw (ex-info "no node is the leader; see each node's node.log" {}))))
                 {:timeout (* 1000 setup-seconds), :log-message "Waiting for a leader"
                  :log-interval 5000}))

;; db/Process is an alias of db/Kill. The record must implement it here: if it is extended
;; elsewhere, Jepsen finds only one of the two and skips kill faults without a message.
(defrecord Ariadne [cluster faults secret]
  db/DB
  (setup! [_ test node]
    (when (= node (jepsen/primary test))
      (terminal/say (str "Setting up " (:name test) " on " (str/join ", " (:nodes test))
                         "; the deployed nodes stop until it ends")))
    (machines/claim! test node)
    (install-test-node! test secret)
    (signal! "CONT")
    (systemctl :stop unit)
    (begin-exits!)
    (when (:clock faults) (clock/prepare!))
    (format! deployment/config)
    (when (:lab-disk? test) (disk/sync!))
    (when (= node (jepsen/primary test))
      (reset! cluster (database/cluster-of (c/exec :cat deployment/config) (:client-file test))))
    (jepsen/synchronize test setup-seconds)
    (systemctl :start unit)
    (when (= node (jepsen/primary test))
      (await-leader! @cluster (:nodes test)))
    ;; Longer than the wait for a leader, whose error says more than that of a barrier.
    (jepsen/synchronize test (* 2 setup-seconds)))

  (teardown! [_ test node] (machines/release! test node))

  db/Kill
  (kill! [_ _ _]
    (signal! "KILL")
    :killed)
  (start! [_ _ _]
    ;; An exception would end the nemesis. Whether the node runs is checked at the end of the test.
    (keyword (remote/as-root (deployment/start-command unit))))

  db/Pause
  (pause! [_ _ _]
    (signal! "STOP")
    :paused)
  (resume! [_ _ _]
    (signal! "CONT")
    :resumed)

  db/Primary
  (primaries [_ test] (leaders @cluster (:nodes test)))
  (setup-primary! [_ _ _])

  db/LogFiles
  (log-files [_ _ _] {deployment/log-file "node.log"}))

(defn ariadne
  "`cluster` is an atom that setup! sets for the clients."
  [cluster {:keys [faults]}]
  (->Ariadne cluster (set faults) (deployment/secret)))

(defn replace-node!
  "Restarts a node with an empty directory, as a new member `id`. The old process uses the old
  directory until it is killed. The new directory is formatted before the config names it, since a
  process that another fault has just started would otherwise exit."
  [db test node id]
  (write-next-config! test id)
  (format! next-config)
  (switch-config!)
  (db/kill! db test node)
  (db/start! db test node))
