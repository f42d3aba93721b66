(ns jepsen.ariadne.db
  "The node that Ansible deployed. During a test its systemd unit runs with another config, data
  directory and log."
  (:require [clojure.string :as str]
            [clojure.tools.logging :refer [info]]
            [jepsen.ariadne.chains :as chains]
            [jepsen.ariadne.clock :as clock]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.deployment :as deployment]
            [jepsen.ariadne.net :as net]
            [jepsen.control :as c]
            [jepsen.control.util :as cu]
            [jepsen.core :as jepsen]
            [jepsen.db :as db]
            [jepsen.util :as util]))

(def unit "ariadne.service")
(def program "/opt/ariadne/current/bin/ariadne-node")
(def drop-in "/run/systemd/system/ariadne.service.d/jepsen.conf")

(defn- systemctl [& args] (c/su (apply c/exec :systemctl args)))

(defn- write-config!
  "Replaces the config atomically, because the node may start at any time."
  [test id]
  (let [deployed (c/exec :cat deployment/deployed-config)
        new (str deployment/config ".new")]
    (c/su (cu/write-file! (deployment/test-config deployed test id) new)
          (c/exec :chmod "644" new)
          (c/exec :mv :-f new deployment/config))))

(defn- install-test-node!
  "Makes the unit run the node of the test, without any data."
  [test secret]
  (let [own-secret (str deployment/home "/cluster.secret")]
    (c/su (c/exec :rm :-rf deployment/home deployment/log-file)
          (c/exec :install :-d :-o :ariadne :-g :ariadne :-m "750" deployment/home)
          (cu/write-file! secret own-secret)
          (c/exec :chown "ariadne:ariadne" own-secret)
          (c/exec :chmod "600" own-secret)
          (c/exec :mkdir :-p (str/replace drop-in #"/[^/]*$" ""))
          (cu/write-file! (deployment/drop-in (c/exec :cat deployment/unit-file)) drop-in))
    (write-config! test nil)
    (systemctl :daemon-reload)))

(defn- remove-test-node! []
  (c/su (c/exec :rm :-rf drop-in deployment/config deployment/home deployment/log-file))
  (systemctl :daemon-reload))

(defn- format! []
  (c/su (c/exec :sudo :-u :ariadne program :format :--config deployment/config)))

(defn- signal!
  "Sends a signal to the main process only. Containers on one host may share a control group, and
  a signal to the whole group would hit all of them."
  [signal]
  (c/su (c/exec :sh :-c (deployment/signal-command unit signal))))

(defn process
  "The :pid and the :state letter of a process on the current machine; nil if there is none. The
  default is the node's process."
  ([] (process (str "$(systemctl show -p MainPID --value " unit ")")))
  ([pid]
   (let [stat (c/su (c/exec :sh :-c (str "cat /proc/" pid "/stat 2>/dev/null || true")))]
     (when-let [[_ pid state] (re-find #"^(\d+) .*\) (\S)" stat)]
       {:pid pid, :state state}))))

(defn- stop! []
  (signal! "CONT")
  (systemctl :stop unit))

(defn leaders
  "The nodes that report that they lead."
  [cluster nodes]
  (->> nodes
       (util/real-pmap (fn [node] [node (chains/status cluster node)]))
       (filter (fn [[_ status]] (chains/leads? status)))
       (mapv first)))

(defn- await-leader! [cluster nodes]
  (util/await-fn (fn [] (or (seq (leaders cluster nodes))
                            (throw (ex-info "no node is the leader" {}))))
                 {:timeout 60000, :log-message "Waiting for a leader", :log-interval 5000}))

;; db/Process is an alias of db/Kill. The record must implement it here: if it is extended
;; elsewhere, Jepsen finds only one of the two and skips kill faults without a message.
(defrecord Ariadne [cluster faults secret installed]
  db/DB
  (setup! [_ test node]
    (swap! installed conj node)
    (stop!)
    (net/remove!)
    (install-test-node! test secret)
    (when (:clock faults) (clock/prepare!))
    (format!)
    (when (= node (jepsen/primary test))
      (reset! cluster (database/cluster-of (c/exec :cat deployment/config) (:client-file test))))
    (jepsen/synchronize test)
    (systemctl :start unit)
    (when (= node (jepsen/primary test))
      (await-leader! @cluster (:nodes test)))
    (jepsen/synchronize test))

  (teardown! [_ _ node]
    ;; Jepsen also calls this before setup!, when nothing is installed yet.
    (when (contains? @installed node)
      (swap! installed disj node)
      (stop!)
      (net/remove!)
      (clock/clear!)
      (remove-test-node!)
      (info "healed;" unit "runs the deployed node again")
      (systemctl :start unit)))

  db/Kill
  (kill! [_ _ _]
    (signal! "KILL")
    :killed)
  (start! [_ _ _]
    ;; An exception would end the nemesis. Whether the node runs is checked at the end of the test.
    (keyword (c/su (c/exec :sh :-c (str "for try in 1 2 3; do systemctl start " unit
                                        " 2>/dev/null && echo started && exit 0; sleep 1; done; "
                                        "echo did-not-start")))))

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
  (->Ariadne cluster (set faults) (deployment/secret) (atom #{})))

(defn replace-node!
  "Restarts a node with an empty directory, as a new member `id`. The old process uses the old
  directory until it is killed."
  [db test node id]
  (write-config! test id)
  (format!)
  (db/kill! db test node)
  (db/start! db test node))
