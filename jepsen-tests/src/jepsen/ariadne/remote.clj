(ns jepsen.ariadne.remote
  "Jepsen's SSH with the addresses, logins and known hosts of the inventory. So the control machine
  need not resolve the names of the nodes. Files travel over the open connection: Jepsen would run
  scp, which offers the keys of the user's agent first, and writes to ~/.ssh/known_hosts."
  (:require [clojure.java.io :as io]
            [jepsen.ariadne.inventory :as inventory]
            [jepsen.ariadne.shell :as shell]
            [jepsen.ariadne.timeouts :as timeouts]
            [jepsen.control :as c]
            [jepsen.control.core :as core]
            [jepsen.control.retry :as retry]
            [jepsen.control.sshj :as sshj]
            [jepsen.util :as util])
  (:import (java.io IOException)
           (java.nio.file Files)
           (java.util Base64)
           (java.util.concurrent ExecutionException FutureTask Semaphore TimeUnit)
           (java.util.concurrent.locks ReentrantReadWriteLock)
           (net.schmizz.sshj SSHClient)
           (net.schmizz.sshj.common DisconnectReason SSHException)))

;; The threads of an interrupted test go on running. The gate keeps them off the machines.
(def ^:private open? (atom true))
(def ^:private commands "Each running command has the read lock." (ReentrantReadWriteLock.))
(def ^:private max-command-seconds (timeouts/scaled 30))

(defn gate-open? [] @open?)

(defn close-gate!
  "Makes all further commands of gated remotes block forever."
  []
  (reset! open? false))

(defn await-commands
  "Blocks until the commands that passed the gate have ended, or for `max-command-seconds`."
  []
  (.tryLock (.writeLock commands) max-command-seconds TimeUnit/SECONDS))

(defn through-gate
  "Calls f if the gate is open, and returns only if it still is afterwards."
  [f]
  (.lock (.readLock commands))
  (try (when @open? (f))
       (finally (.unlock (.readLock commands))
                (when-not @open? @(promise)))))

(defn- execute [remote context action]
  (let [action (core/wrap-sudo context action)]
    (core/throw-on-nonzero-exit (assoc (core/execute! remote context action) :action action))))

(defn- upload-files!
  "Copies files, but no directories. `to` may be a directory."
  [remote context from to]
  (doseq [file (map io/file (util/coll from))]
    (execute remote context
             {:cmd (str "to=" (core/escape to) "; [ ! -d \"$to\" ] || to=$to/"
                        (core/escape (.getName file)) "; base64 -d > \"$to\""
                        (when (.canExecute file) " && chmod +x \"$to\""))
              :in  (.encodeToString (Base64/getEncoder) (Files/readAllBytes (.toPath file)))})))

(defn- download-files!
  "The same in the other direction."
  [remote context from to]
  (doseq [path (util/coll from)
          :let [{:keys [out]} (execute remote context {:cmd (str "base64 < " (core/escape path))})]]
    (io/copy (.decode (Base64/getMimeDecoder) ^String out)
             (if (.isDirectory (io/file to)) (io/file to (.getName (io/file path))) (io/file to)))))

(defn- host-key-error [host why]
  (ex-info (str "the host key of " host " " why) {:type ::host-key}))

(defn- open-client
  "Connects and logs in, if the machine has the host key that its known-hosts file lists."
  ^SSHClient [{:keys [^String host port known-hosts] :as spec}]
  (let [file (io/file (or known-hosts (str (System/getProperty "user.home") "/.ssh/known_hosts")))
        _ (when-not (.canRead file)
            (throw (host-key-error host (str "can't be checked: there is no known-hosts file " file))))
        client (doto (SSHClient.) (.loadKnownHosts file))]
    (try (.connect client host (int port))
         (.setTcpNoDelay (.getSocket client) true) ; Nagle's algorithm delays each command by 40 ms.
         (sshj/auth! client spec)
         client
         (catch Exception e
           (util/meh (.close client))
           (throw
             (cond (instance? InterruptedException (util/ex-root-cause e)) (util/ex-root-cause e)
                   (and (instance? SSHException e)
                        (= DisconnectReason/HOST_KEY_NOT_VERIFIABLE
                           (.getDisconnectReason ^SSHException e)))
                   (host-key-error host (str "is not in " file ": the machine is new or was"
                                             " reinstalled, or another one answers"))
                   :else (ex-info (str "Error opening SSH session to " host ": " (ex-message e))
                                  {:type :jepsen.control/session-error, :host host} e)))))))

(def ^:private plain-ssh
  "Jepsen's own connect can check host keys only against ~/.ssh/known_hosts."
  (reify core/Remote
    (connect [_ spec]
      (sshj/->SSHJRemote sshj/concurrency-limit spec (when-not (:dummy spec) (open-client spec))
                         (Semaphore. sshj/concurrency-limit true)))))

(def ^:private ssh (retry/remote plain-ssh))

(def ^:private main-group (.getThreadGroup (Thread/currentThread)))

(defn- in-main-group
  "Calls f on another thread. After an exception, Jepsen's real-pmap interrupts its whole thread
  group. That would silently end the reader of a connection that one of its threads has opened."
  [f]
  (let [task (FutureTask. ^Callable f)]
    (.start (Thread. ^ThreadGroup main-group task))
    (try (.get task)
         (catch ExecutionException e (throw (ex-cause e))))))

(defn- open-shell
  "A root shell with a :connection of its own."
  [spec]
  (let [connection (in-main-group #(core/connect plain-ssh spec))
        command (.exec (.startSession ^SSHClient (:client connection)) "cd / && exec sudo -n sh")]
    {:connection connection
     :input      (io/writer (.getOutputStream command))
     :output     (io/reader (.getInputStream command))}))

(defn- close-shell! [root-shell]
  (some-> (first (reset-vals! root-shell nil)) :connection core/disconnect!))

(defn- run-in-shell
  "A script is never repeated, since it may have run. The next one gets a new shell."
  [{:keys [spec root-shell]} script]
  (locking root-shell
    (try (shell/run (or @root-shell (reset! root-shell (open-shell spec))) script)
         (catch IOException e
           (util/meh (close-shell! root-shell))
           (throw e)))))

(defn as-root
  "Runs a script on the current machine, within a few milliseconds, and returns its output and
  errors. Throws if it fails. Scripts on one machine wait for each other, so they must be short."
  [script]
  (let [{:keys [exit out]} ((:call c/*session*) #(run-in-shell c/*session* script))]
    (when-not (zero? exit)
      (throw (ex-info (str "a command on " c/*host* " exited with " exit ": " out)
                      {:script script, :exit exit, :err out})))
    out))

(defrecord ByInventory [remote machines call]
  core/Remote
  (connect [this {:keys [host] :as spec}]
    (let [spec (inventory/ssh-spec spec (machines host))]
      (assoc this :remote (core/connect remote spec), :spec spec, :root-shell (atom nil))))
  (disconnect! [this]
    (try (close-shell! (:root-shell this))
         (finally (core/disconnect! remote))))
  (execute! [_ context action] (call #(core/execute! remote context action)))
  (upload! [_ context from to _] (call #(upload-files! remote context from to)))
  (download! [_ context from to _] (call #(download-files! remote context from to))))

(defn remote
  "`machines` is a map of names to machines of the inventory."
  [machines]
  (->ByInventory ssh machines #(%)))

(defn gated
  "The remote of a test."
  [machines]
  (->ByInventory ssh machines through-gate))
