(ns jepsen.ariadne.inventory
  "Reads the machines of an Ansible inventory, with the reader of `./ariadne test --lab ssh`."
  (:require [clojure.java.io :as io])
  (:import (ariadne.chaos.ssh Inventory InventoryHost)
           (ariadne.command BadInput)))

(defn- bad [message]
  (throw (ex-info message {:type ::bad})))

(defn- machine [^InventoryHost host]
  {:name        (.name host)
   :address     (.address host)
   :port        (.port host)
   :user        (.user host)
   :key         (some-> (.orElse (.key host) nil) str)
   :known-hosts (str (.knownHosts host))})

(defn load-file!
  "The machines of the group [nodes], in order: maps of :name, :address, :port, :user, :key and
  :known-hosts. Errors have one line, which names the file."
  [path]
  (let [hosts (try (Inventory/machines (.toPath (io/file path)))
                   (catch BadInput e (bad (ex-message e))))]
    (when (empty? hosts)
      (bad (str "the inventory " path " has no machine in the group [nodes]")))
    (mapv machine hosts)))

(defn overridden
  "The machines by name, without the user and the key that the command line replaces."
  [machines {:keys [username ssh-private-key]}]
  (into {} (for [machine machines]
             [(:name machine) (cond-> machine
                                username        (dissoc :user)
                                ssh-private-key (dissoc :key))])))

(defn ssh-spec
  "Jepsen's settings of a connection, with those of a machine in their place. It may be nil."
  [spec {:keys [address port user key known-hosts]}]
  (cond-> (assoc spec :known-hosts known-hosts)
    address (assoc :host address)
    port    (assoc :port port)
    user    (assoc :username user)
    key     (assoc :private-key-path key)))
