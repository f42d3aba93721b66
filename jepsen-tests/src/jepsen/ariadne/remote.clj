(ns jepsen.ariadne.remote
  "Jepsen's SSH with the addresses and ports of the inventory. So the control machine need not
  resolve the names of the nodes."
  (:require [jepsen.control :as c]
            [jepsen.control.core :as core])
  (:import (java.util.concurrent TimeUnit)
           (java.util.concurrent.locks ReentrantReadWriteLock)))

;; The threads of an interrupted test go on running. The gate keeps them off the machines.
(def ^:private open? (atom true))
(def ^:private commands "Each running command has the read lock." (ReentrantReadWriteLock.))
(def ^:private max-command-seconds 30)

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

(defrecord ByInventory [remote machines call]
  core/Remote
  (connect [this {:keys [host] :as spec}]
    (let [{:keys [address port]} (machines host)]
      (assoc this :remote (core/connect remote (cond-> spec
                                                 address (assoc :host address)
                                                 port    (assoc :port port))))))
  (disconnect! [_] (core/disconnect! remote))
  (execute! [_ context action] (call #(core/execute! remote context action)))
  (upload! [_ context from to opts] (call #(core/upload! remote context from to opts)))
  (download! [_ context from to opts] (call #(core/download! remote context from to opts))))

(defn remote
  "`machines` is a map of names to machines of the inventory."
  [machines]
  (->ByInventory c/ssh machines #(%)))

(defn gated
  "The remote of a test."
  [machines]
  (->ByInventory c/ssh machines through-gate))
