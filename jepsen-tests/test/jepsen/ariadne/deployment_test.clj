(ns ^:plain jepsen.ariadne.deployment-test
  (:require [clojure.string :as str]
            [clojure.java.shell :refer [sh]]
            [clojure.test :refer [are deftest is testing]]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.deployment :as deployment]))

(def deployed
  (str "# Ansible managed\ncluster=ariadne\nnode=n2\ndata=/var/lib/ariadne/data\n"
       "listen=10.0.0.2:7001\nadmin=10.0.0.2:7101\nsnapshot.blocks=10000\nlog=archive\n"
       "rejoin=never\nmember.n1=10.0.0.1:7001\nmember.n2=10.0.0.2:7001\n"
       "member.n3=10.0.0.3:7001\nmember.n4=10.0.0.4:7001\n"))

(def options {:nodes ["n1" "n2" "n3"], :snapshot-blocks 50})

(deftest the-log-is-short-unless-it-may-be-corrupted
  (are [log more] (= log (-> (deployment/test-config deployed (merge options more) nil)
                             database/properties
                             (map ["log" "log.limits"])))
    ["archive" "small"] {:faults #{:kill}}
    ["drop" "small"]    {:short-log true}
    ["keep" nil]        {:faults #{:damage}}))

(deftest a-test-is-insecure-only-if-the-deployment-is
  (is (str/includes? (deployment/test-config (str deployed "insecure=yes\n") options nil)
                     "insecure=yes\n"))
  (is (not (str/includes? (deployment/test-config deployed options nil) "insecure"))))

(deftest a-test-uses-tls-if-the-deployment-does
  (let [tls "tls.ca=/ca.pem\ntls.cert=/node.pem\ntls.key=/node-key.pem\nadministrators=admin\n"
        config (deployment/test-config (str deployed tls) options nil)]
    (is (str/includes? config tls))
    (is (= "client" (:tls-file (database/cluster-of config "client"))))
    (is (nil? (:tls-file (database/cluster-of deployed "client"))))))

(deftest a-test-has-its-own-cluster
  (let [own #(database/properties (deployment/test-config deployed options %))]
    (is (= {"cluster" "jepsen", "node" "n2", "listen" "10.0.0.2:7001", "admin" "10.0.0.2:7101"
            "data" "/var/lib/ariadne/jepsen/data", "log" "archive", "log.limits" "small"
            "snapshot.blocks" "50"
            "member.n1" "10.0.0.1:7001", "member.n2" "10.0.0.2:7001", "member.n3" "10.0.0.3:7001"}
           (own nil)))
    (testing "on the lab's disk"
      (is (str/includes? (deployment/test-config deployed (assoc options :lab-disk? true) nil)
                         "data=/var/lib/ariadne/jepsen/disks/node/data\n")))
    (testing "a replaced node has a new directory"
      (is (= {"id" "5", "data" "/var/lib/ariadne/jepsen/data-5"}
             (select-keys (own 5) ["id" "data"])))))
  (is (re-matches #"id=[0-9a-f]{32}\nkey=[0-9a-f]{64}\n" (deployment/secret))))

(def unit
  (str "[Service]\nExecStart=/opt/ariadne-mutants/current/bin/ariadne-node mutant "
       "server --mutant stale-reads --config /etc/ariadne/node.properties\nRestart=on-failure\n"))

(deftest the-unit-runs-the-node-of-the-test
  (is (str/ends-with? (deployment/drop-in unit)
                      (str "\nExecStart=\nExecStart=/opt/ariadne-mutants/current/bin/"
                           "ariadne-node mutant server --mutant stale-reads"
                           " --config /etc/ariadne/jepsen.properties\n"))))

(deftest the-tested-version-is-described
  (let [tested (deployment/tested unit "version=0.1.0\nsha256=abc\ncommit=\n")]
    (is (= {:version "0.1.0", :sha256 "abc", :mutant "stale-reads"} tested))
    (is (= "Ariadne 0.1.0, mutant stale-reads, archive abc" (deployment/describe tested))))
  (testing "older deployments have less information"
    (is (= {} (deployment/tested "" nil)))
    (is (= "Ariadne of unknown version" (deployment/describe {})))))

(deftest one-archive-is-one-build-whichever-commit-deployed-it
  (is (= 1 (count (deployment/builds [{:sha256 "a", :commit "1"} {:sha256 "a", :commit "2"}]))))
  (is (= 2 (count (deployment/builds [{:sha256 "a", :commit "1"} {:sha256 "b", :commit "1"}])))))

(defn- signalled
  "What happens if systemctl shows this process id, and kill does this."
  [signal pid kill]
  (sh "bash" "-c" (str "systemctl() { echo MainPID=" pid "; echo InvocationID=abc; }; "
                       "kill() { echo kill \"$@\" >&3; " kill "; }; exec 3>&1; "
                       (deployment/signal-command "a.service" signal))))

(deftest a-signal-that-was-not-sent-is-an-error
  (testing "it is sent"
    (is (= {:exit 0, :out "kill -s STOP 7\n", :err ""} (signalled "STOP" 7 "true"))))
  (testing "nothing runs"
    (is (= {:exit 0, :out "", :err ""} (signalled "STOP" 0 "false"))))
  (testing "the process ended meanwhile"
    (is (= 0 (:exit (signalled "STOP" 99999999 "false")))))
  (testing "the kernel refuses"
    (when (.exists (java.io.File. "/proc/1"))
      (is (= {:exit 1, :err "SIGSTOP was not sent: not permitted\n"}
             (select-keys (signalled "STOP" 1 "echo not permitted; false") [:exit :err]))))))

(deftest only-the-kill-of-a-running-process-is-recorded
  (let [file (java.io.File/createTempFile "exits" "")]
    (try
      (doseq [[signal pid journal] [["KILL" 7 "kill abc\n"] ["KILL" 0 ""] ["STOP" 7 ""]
                                    ["TERM" 7 "term abc\n"]]]
        (spit file "")
        (with-redefs [deployment/exits-file (str file)]
          (signalled signal pid "true"))
        (is (= journal (slurp file))))
      (finally (.delete file)))))

(deftest a-start-waits-until-systemd-has-noticed-a-kill
  (let [file (java.io.File/createTempFile "exits" "")
        ;; The process is there until the third sleep.
        machine (str "pid=7; sleeps=0; sleep() { [ $((++sleeps)) != 3 ] || pid=0; }; "
                     "systemctl() { if [ $1 = show ]; then echo MainPID=$pid InvocationID=abc; "
                     "else echo $1 with $pid; fi; }; ")]
    (try
      (doseq [[journal pid] [["kill abc\n" 0] ["term abc\n" 0] ["kill earlier\n" 7]]]
        (spit file journal)
        (with-redefs [deployment/exits-file (str file)]
          (is (= (str "start with " pid "\nstarted\n")
                 (:out (sh "bash" "-c" (str machine (deployment/start-command "a.service"))))))))
      (finally (.delete file)))))

(deftest the-test-never-has-the-name-of-the-deployed-cluster
  (is (str/starts-with? (deployment/test-config "cluster=jepsen\n" {} nil) "cluster=jepsen-test")))
