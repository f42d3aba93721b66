(ns jepsen.ariadne.deployment
  "Config and unit of a test's own cluster on the deployed machines. Its files are separate from
  those of the deployed cluster. During the test, the deployed unit runs the node of the test.
  This namespace only converts texts and needs no Jepsen."
  (:require [clojure.string :as str]
            [jepsen.ariadne.database :as database]))

(def unit-file "/etc/systemd/system/ariadne.service")
(def deployed-config "/etc/ariadne/node.properties")
(def config "/etc/ariadne/jepsen.properties")
(def home "/var/lib/ariadne/jepsen")
(def disks "The mount point of jepsen.ariadne.disk." (str home "/disks"))
(def disk-name "node")
(def log-file "/var/log/ariadne/jepsen.log")
(def exits-file "The journal of jepsen.ariadne.exits." (str home "/exits"))
(def drop-in-file "/run/systemd/system/ariadne.service.d/jepsen.conf")
(def backup-drop-in-file "/run/systemd/system/ariadne-backup.service.d/jepsen.conf")
(def environment-file "It is in /run, so that a reboot removes it." "/run/ariadne-lab/environment")

(def backup-drop-in
  "Makes systemd skip backups during the test."
  (str "[Unit]\nConditionPathExists=!" drop-in-file "\n"))

(defn node-directory
  "It has the node's data directories and its secret."
  [{:keys [lab-disk?]}]
  (if lab-disk? (str disks "/" disk-name) home))

(defn data-directory
  "A new member gets a new directory, because the old process may still write to the old one."
  [test id]
  (str (node-directory test) "/data" (when id (str "-" id))))

(defn log-mode
  "What a node does with its log below a snapshot. With an archive, a node that lags needs a
  snapshot, and the checker still gets the whole chain. A corruption needs a long segment, so that
  it misses the last record."
  [{:keys [short-log faults]}]
  (cond short-log "drop", (:damage faults) "keep", :else "archive"))

(defn test-config
  "Makes the config of the test from the deployed one. `id` is nil for a first member."
  [deployed {:keys [nodes snapshot-blocks] :as test} id]
  (let [deployed-properties (database/properties deployed)
        line (fn [k v] (str k "=" v "\n"))]
    ;; The name makes each of the two clusters reject the clients of the other.
    (str (line "cluster" (if (= "jepsen" (deployed-properties "cluster")) "jepsen-test" "jepsen"))
         (apply str (for [key ["node" "listen" "admin" "tls.ca" "tls.cert" "tls.key"
                               "administrators" "insecure"]
                          :when (deployed-properties key)]
                      (line key (deployed-properties key))))
         (line "data" (data-directory test id))
         (line "log" (log-mode test))
         (when (not= "keep" (log-mode test)) (line "log.limits" "small"))
         (line "snapshot.blocks" snapshot-blocks)
         (when id (line "id" id))
         (apply str (for [node nodes
                          :let [key (str "member." node)]]
                      (line key (deployed-properties key)))))))

(defn secret
  "A new secret. The two clusters need different ones, so that their nodes never connect."
  []
  (let [hex #(str/replace (str (random-uuid)) "-" "")]
    (str "id=" (hex) "\nkey=" (hex) (hex) "\n")))

(defn- start-line [unit]
  (second (re-find #"(?m)^ExecStart=(.+)$" unit)))

(defn drop-in
  "Makes the unit run the node of the test. systemd does not restart it: the nemesis starts the
  nodes that it killed. Each exit is recorded, since a process may die without a log line."
  [unit]
  (str "[Service]\nRestart=no\nStandardOutput=append:" log-file
       "\nEnvironmentFile=-" environment-file
       "\nExecStopPost=-/bin/sh -c 'read up idle < /proc/uptime;"
       " echo exit $$INVOCATION_ID $$up $$EXIT_STATUS >> " exits-file "'"
       "\nExecStart=\nExecStart=" (str/replace (start-line unit) deployed-config config) "\n"))

(defn tested
  "What runs on a machine: :version, :sha256 of the archive, :commit, the fingerprint of its
  :sources, and :mutant, if known. `unit` is the text of the unit file, `release` that of
  release.properties."
  [unit release]
  (let [properties (database/properties release)
        mutant (second (re-find #" --mutant (\S+)" (or (start-line unit) "")))]
    (into (cond-> {} mutant (assoc :mutant mutant))
          (for [k ["version" "sha256" "commit" "sources"] :when (not (str/blank? (properties k)))]
            [(keyword k) (properties k)]))))

(defn builds
  "The different builds among results of `tested`. Several commits may give the same archive."
  [all-tested]
  (map first (vals (group-by #(dissoc % :commit) all-tested))))

(defn describe
  "What was tested, in one line."
  [{:keys [version sha256 commit mutant cluster-file]}]
  (if cluster-file
    (str "the cluster of " cluster-file)
    (str "Ariadne " (or version "of unknown version") (when mutant (str ", mutant " mutant))
         (when commit (str ", commit " commit)) (when sha256 (str ", archive " sha256)))))

(defn signal-command
  "Sends a signal to the main process of the unit, if it runs. It fails if the signal was not sent
  and that process is still there. Each call of systemctl takes 10 ms, so there is only one."
  [unit signal]
  (str "shown=$(systemctl show -p MainPID -p InvocationID " unit ") || exit; eval \"$shown\"; "
       "[ \"$MainPID\" != 0 ] || exit 0; "
       (when (#{"KILL" "TERM"} signal)
         (str "echo " (str/lower-case signal) " $InvocationID >> " exits-file "; "))
       "why=$(kill -s " signal " $MainPID 2>&1) || [ ! -e /proc/$MainPID ]"
       " || { echo \"SIG" signal " was not sent: $why\" >&2; exit 1; }"))

(defn start-command
  "Starts the unit, and prints started or did-not-start. It first waits until systemd has noticed the
  exit of a killed process, because systemd ignores a start while it considers the unit active."
  [unit]
  (str "for try in $(seq 500); do eval \"$(systemctl show -p MainPID -p InvocationID " unit ")\"; "
       "[ \"$MainPID\" != 0 ] && grep -qsxE \"(kill|term) $InvocationID\" " exits-file
       " || break; sleep 0.02; done; "
       "for try in 1 2 3; do systemctl start " unit " 2>/dev/null && echo started && exit 0; "
       "sleep 1; done; echo did-not-start"))
