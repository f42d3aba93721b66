(ns jepsen.ariadne.disk
  "The lab's fault-injecting disk on the current machine: a FUSE file system that holds the data of
  the test's node. The script end-test removes it."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.checkout :as checkout]
   [jepsen.ariadne.deployment :as deployment]
   [jepsen.ariadne.remote :as remote]
   [jepsen.ariadne.shell :as shell]
   [jepsen.ariadne.timeouts :as timeouts]
   [jepsen.control :as c]))

(def ^:private unit "ariadne-lab-disk.service")
(def ^:private program (str deployment/home "/disk.jar"))
(def ^:private socket (str deployment/home "/disks.socket"))
(def ^:private log (str deployment/home "/disks.log"))

(defn supported?
  "Whether the machine has FUSE, and netcat for the disk's commands."
  []
  (= "yes" (c/su (c/exec :sh :-c (str "[ -c /dev/fuse ] && (: <>/dev/fuse) 2>/dev/null"
                                      " && nc -h 2>&1 | grep -q -e -U && echo yes || true")))))

(defn- built-program []
  (first (filter #(re-matches #"ariadne-disk-.*[.]jar" (.getName %))
                 (.listFiles (checkout/file "chaos-java/databases/target/lib")))))

(def ^:private server
  "The server gets the kernel's requests on its standard input."
  (str "exec 0<>/dev/fuse >" log " 2>&1; mount -i -t fuse -o"
       " fd=0,rootmode=40000,user_id=0,group_id=0,allow_other,default_permissions ariadne "
       deployment/disks "; exec java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp " program
       " ariadne.disk.DiskServer " deployment/disks " " deployment/home "/disks.store " socket))

(defn mount!
  "Blocks until the node can use the disk. Throws if it does not start."
  []
  (c/su (c/upload (str (built-program)) program))
  (remote/as-root
    (str "set -e; mkdir " deployment/disks "; "
         "systemd-run --quiet --collect --unit " unit " sh -ec " (shell/quoted server) "; "
         "timeout " (timeouts/scaled 30) " sh -c 'until [ -S " socket " ]; do sleep 0.05; done'"
         " || { echo the disk did not start:; cat " log "; exit 1; }; "
         "install -d -o ariadne -g ariadne -m 750 "
         (deployment/node-directory {:lab-disk? true}))))

(defn- ask!
  "Sends a command of the class DiskControl, and returns the words of its answer."
  [command & arguments]
  (let [line (str/join " " (list* command deployment/disk-name arguments))
        answer (remote/as-root (str "echo " line " | nc -U " socket))
        [status & words] (str/split answer #" ")]
    (if (= "ok" status)
      words
      (throw (ex-info (str "the disk of " c/*host* " refused \"" line "\": " answer) {})))))

(defn sync!
  "Makes all that was written durable."
  []
  (ask! "sync"))

(defn lose-unsynced!
  "Reverts the disk to its durable state, and returns the number of bytes lost. The node's process
  must be dead."
  []
  (parse-long (first (ask! "cut" "ALL" 0))))

(defn replacements
  "How many calls so far were to rename, shorten or delete a file."
  []
  (parse-long (first (ask! "replacements"))))

(defn arm!
  "Sets whether the disk fails in the next such call. It then answers none until `lose-unsynced!`."
  [armed?]
  (ask! "cut-at-replacement" armed?))

(defn slow!
  "Makes each fsync take this long; 0 ends that."
  [millis]
  (ask! "slow" millis))

(defn delayed-fsyncs
  "How many fsyncs `slow!` has delayed so far."
  []
  (parse-long (first (ask! "affected" "DELAYED_FSYNC"))))
