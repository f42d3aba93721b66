(ns jepsen.ariadne.chains
  "Reads the decided chain of each node at the end of a test, writes it to chain.edn in the store,
  and converts it for the checker."
  (:require [clojure.edn :as edn]
            [clojure.java.io :as io]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.timeouts :as timeouts])
  (:import (ariadne.checker.history OpId)
           (ariadne.checker.checks NodeChain NodeChain$ChainEntry)
           (ariadne.client AriadneClient Outcome$Ok)
           (ariadne.paxos Block)
           (ariadne.transport Endpoint)
           (ariadne.wire ClientResponse$ChainPart ClientResponse$StatusReport TransactionCodec)))

(def ^:private part-bytes (bit-shift-left 1 20))

(defn- client [cluster node operation-millis]
  (database/java-client cluster (filterv #(= node (.name ^Endpoint %))
                                         (database/endpoints cluster node))
                        "jepsen-lab" operation-millis operation-millis))

(def ^:private status-client
  "These clients stay connected, because a TLS handshake can take longer than a probe."
  (memoize client))

(defn status
  "The status of a node, a map of strings; nil if it does not answer."
  ([cluster node] (status cluster node 1000))
  ([cluster node timeout-millis]
   (let [client ^AriadneClient (status-client cluster node timeout-millis)
         outcome (AriadneClient/await (.status client))]
     (when (instance? Outcome$Ok outcome)
       (into {} (.entries ^ClientResponse$StatusReport (.value ^Outcome$Ok outcome)))))))

(def probe-millis "Short, because all other faults are prolonged while the nemesis waits." 300)

(defn probe
  "The status of each node that answers within `probe-millis`."
  [cluster nodes]
  (into {} (keep deref)
        (mapv (fn [node] (future (some->> (status cluster node probe-millis) (vector node))))
              nodes)))

(defn leads? [status]
  (not (contains? #{nil "0.0.0"} (get status "leads"))))

(defn- ids [^Block block]
  (mapv (fn [transaction]
          (let [id (TransactionCodec/id transaction)]
            [(.session id) (.sequence id)]))
        (.transactions block)))

(defn read-chain
  "The blocks of a node from the height `from` to its last decided one, each {:height :hash :ids}.
  Nil if the node does not return them all, after so many `retries`."
  [cluster node from retries]
  (with-open [client ^AriadneClient (client cluster node 3000)]
    (loop [blocks [], failed 0]
      (let [outcome (AriadneClient/await (.blocks client (+ from (count blocks)) part-bytes))
            ^ClientResponse$ChainPart part (when (instance? Outcome$Ok outcome)
                                     (.value ^Outcome$Ok outcome))
            more (some->> part .blocks (mapv (fn [^Block b]
                                               {:height (.height b), :hash (.hex (.hash b))
                                                :ids (ids b)})))
            blocks (into blocks more)]
        (cond (and part (< (.decided part) (+ from (count blocks)))) blocks
              (seq more)         (recur blocks failed)
              ;; The node did not answer, or it lacks the lowest blocks.
              (< failed retries) (recur blocks (inc failed)))))))

(def ^:private copy-polls "A tenth of a second apart." (timeouts/scaled 100))

(defn read-history
  "The whole chain of a node that archives its log, or nil. A node that has installed a snapshot
  copies the skipped blocks in the background, so this waits for up to ten seconds."
  [cluster node]
  (loop [polls copy-polls]
    (when-let [history (get (status cluster node 3000) "history")]
      (cond (re-matches #"1-\d+" history) (read-chain cluster node 1 5)
            (pos? polls)                  (do (Thread/sleep 100) (recur (dec polls)))))))

(defn file-name
  "`ariadne check` takes a chain.edn for the whole chain."
  [complete?]
  (if complete? "chain.edn" "chain-tail.edn"))

(defn write-file
  "Writes a chain, one block per line."
  [blocks file]
  (with-open [out (io/writer file)]
    (doseq [block blocks]
      (.write out (pr-str block))
      (.write out "\n"))))

(defn read-file [file]
  (with-open [in (io/reader file)]
    (mapv edn/read-string (line-seq in))))

(defn for-checker
  "Converts the blocks of a node for the checker."
  [node blocks]
  (NodeChain. node (= 1 (:height (first blocks)))
          (mapv (fn [{:keys [height hash ids]}]
                  (NodeChain$ChainEntry. height hash (mapv (fn [[s q]] (OpId. s q)) ids)))
                blocks)))

(defn positions
  "The positions of all operations in any chain: id to [height index]."
  [chains]
  (into {} (for [[_ blocks] chains, {:keys [height ids]} blocks, [i id] (map-indexed vector ids)]
             [id [height i]])))
