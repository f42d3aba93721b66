(ns jepsen.ariadne.database
  "The database as a workload sees it: get, put and cas of texts, and transactions over many keys.
  It uses Ariadne's own Java client, which retries a write only under the same operation id, so
  that it is executed once at most.

  Each reply is a map:

    :outcome   :ok; :mismatch (a cas or a transaction found something else than it expected, and
               changed nothing); :mismatch-unseen (the same, but what it found is no longer known);
               :failed (it did not happen and never will); :indeterminate (it may have happened, or
               still may)
    :value     what a get or a failed cas found; nil for an absent key
    :found     what a transaction read, a map of keys to {:value text, :revision number}. It lacks
               absent keys
    :position  [height index] of a write, [height] of a read, for the witness
    :id        [session sequence], which identifies a write in the chain
    :node      the node that answered
    :why       the reason, if it failed or is indeterminate"
  (:require [clojure.java.io :as io]
            [clojure.string :as str]
            [jepsen.ariadne.timeouts :as timeouts])
  (:import (ariadne.chain Sha256Hasher)
           (ariadne.client AriadneClient ClientNetwork ClientSettings Outcome$Failed
                           Outcome$Indeterminate Outcome$Ok)
           (ariadne.command BadInput TextFile)
           (ariadne.kv Bytes Compare Compare$CompareTarget Compare$Relation ExecutedRequest KeyRange
                       KeyValue OperationId OperationResult$RangeReadResult Position Result$Aborted
                       Result$ActualValue Result$Committed Result$Mismatch Txn
                       TxnOperation$KeyPut TxnOperation$RangeRead)
           (ariadne.port PeerAuthentication)
           (ariadne.settings ClusterFile ClusterSecret)
           (ariadne.transport Endpoint)
           (ariadne.wire ClientResponse$ReadResult FrameCodec WireLimits)
           (java.nio.charset StandardCharsets)
           (java.util HexFormat Optional)))

(defprotocol Database
  (read-key [db key] "Reads a key.")
  (write-key [db key value] "Writes a key.")
  (cas-key [db key expected value] "Compares and sets; `expected` is nil for an absent key.")
  (transact [db expected reads writes]
    "Reads some keys, then writes some, all at one revision. `writes` maps keys to values.
    `expected` maps keys to revisions, 0 for an absent key. If a key has another revision, the
    transaction only reads.")
  (close [db] "Cancels all operations and closes the connections."))

(def operation-millis
  "The time-out of an operation. Most elections take less time."
  2500)

(def attempt-millis
  "The time-out of one attempt. It is short, so that faults cause many retries."
  250)

(defn- client-file ^ClusterFile [path]
  (ClusterFile/load (.toPath (io/file path))))

(defn tls-problem
  "Why the cluster file at `path` gives a client no certificate; nil if it does."
  [path]
  (try (when-not (.tls (client-file path)) (str path " has no tls.cert"))
       (catch BadInput e (ex-message e))))

(defn- credentials
  "The credentials of a client that has `secret`, the text of a file cluster.secret."
  [secret codec]
  (let [[_ id ^String key] (re-find #"id=(\w+)\nkey=(\w+)" secret)]
    (PeerAuthentication/ofOperator (ClusterSecret. id (.parseHex (HexFormat/of) key)) codec)))

(defonce ^:private networks
  (memoize (fn [tls-file secret]
             (let [codec (FrameCodec. WireLimits/STANDARD (Sha256Hasher.))]
               (ClientNetwork. codec
                               (when tls-file (.tls (client-file tls-file)))
                               (when secret (credentials secret codec)))))))

(defn- network
  "One thread serves all clients with the same certificate and secret."
  ^ClientNetwork [cluster]
  (locking networks (networks (:tls-file cluster) (:secret cluster))))

(defn- bytes-of [^String text]
  (when text (Bytes/of (.getBytes text StandardCharsets/UTF_8))))

(defn- text-of [^Bytes content]
  (when content (String. (.array content) StandardCharsets/UTF_8)))

(defn- id-of [^Optional id]
  (when (.isPresent id)
    (let [^OperationId id (.get id)]
      [(.session id) (.sequence id)])))

(defn- position-of [^Position position]
  [(.height position) (.index position)])

(defn- found
  "What a transaction read."
  [^Result$Committed committed]
  (into {} (for [result (.results (.result committed))
                 :when (instance? OperationResult$RangeReadResult result)
                 ^KeyValue entry (.keyValues ^OperationResult$RangeReadResult result)]
             [(text-of (.key entry))
              {:value (text-of (.value entry)), :revision (.modRevision entry)}])))

(defn- committed-reply [^Result$Committed committed]
  (cond (.result committed)    {:outcome (if (.succeeded committed) :ok :mismatch)
                                :found   (found committed)}
        (.succeeded committed) {:outcome :indeterminate
                                :why     "executed, but what it read is no longer known"}
        :else                  {:outcome :mismatch-unseen}))

(defn- mismatch-reply [^Result$Mismatch mismatch]
  (if-let [^Result$ActualValue seen (.actual mismatch)]
    {:outcome :mismatch, :value (text-of (.value seen))}
    {:outcome :mismatch-unseen}))

(defn- result-reply [result]
  (condp instance? result
    Result$Committed (committed-reply result)
    Result$Mismatch  (mismatch-reply result)
    ;; It is in the chain, but without effect. With its id it would look like a false refusal.
    Result$Aborted   {:outcome :failed, :id nil
                      :why (str "aborted: " (.reason ^Result$Aborted result))}
    {:outcome :ok}))

(defn- ok-reply [^Outcome$Ok ok]
  (let [value (.value ok)
        id (id-of (.id ok))
        reply {:node (.node ok), :id id}]
    (if (instance? ClientResponse$ReadResult value)
      (assoc reply :outcome :ok
             :value (text-of (.value (.entry ^ClientResponse$ReadResult value)))
             :position [(.height ^ClientResponse$ReadResult value)])
      (let [^ExecutedRequest executed value
            [height :as position] (position-of (.position executed))]
        (merge reply
               ;; A transaction that only reads has no id and no place in a block.
               {:position (if id position [height])}
               (result-reply (.result executed)))))))

(defn reply
  "Converts an outcome of the Java client."
  [outcome]
  (condp instance? outcome
    Outcome$Ok      (ok-reply outcome)
    Outcome$Failed (let [^Outcome$Failed failed outcome]
                     {:outcome :failed, :id (id-of (.id failed))
                      :why (str (.reason failed) ": " (.why failed))})
    Outcome$Indeterminate (let [^Outcome$Indeterminate indeterminate outcome]
                            {:outcome :indeterminate, :id (id-of (.id indeterminate))
                             :why (.why indeterminate)})))

(defrecord Client [^AriadneClient client]
  Database
  (read-key [_ key] (reply (AriadneClient/await (.get client (bytes-of key)))))
  (write-key [_ key value]
    (reply (AriadneClient/await (.put client (bytes-of key) (bytes-of value)))))
  (cas-key [_ key expected value]
    (reply (AriadneClient/await
             (.cas client (bytes-of key) (bytes-of expected) (bytes-of value)))))
  (transact [_ expected reads writes]
    (let [range-of #(KeyRange/of (bytes-of %))
          unchanged (for [[key revision] expected]
                      (Compare/number (range-of key) Compare$CompareTarget/MOD_REVISION
                                      Compare$Relation/EQUAL revision))
          gets (mapv #(TxnOperation$RangeRead. (range-of %)) reads)
          puts (for [[key value] writes]
                 (TxnOperation$KeyPut. (bytes-of key) (bytes-of value)))]
      (reply (AriadneClient/await (.txn client (Txn. unchanged (into gets puts) gets))))))
  (close [_] (.close client)))

(defn endpoints
  "The addresses of all nodes, `first-node` first. `cluster` has :members, name to [host port]."
  [cluster first-node]
  (let [order (sort-by (fn [[name _]] [(not= name first-node) (count name) name])
                       (:members cluster))]
    (mapv (fn [[name [host port]]] (Endpoint. name host (int port))) order)))

(defn- settings
  "All clients get their scaled timeouts here."
  ^ClientSettings [cluster endpoints name operation-millis attempt-millis]
  (-> (ClientSettings/standard (:cluster cluster) endpoints)
      (.withName name)
      (.withTimeouts (timeouts/scaled operation-millis) (timeouts/scaled attempt-millis))))

(defn java-client
  "A Java client that uses any of these endpoints."
  ^AriadneClient [cluster endpoints name operation-millis attempt-millis]
  (.client (network cluster)
           (settings cluster endpoints name operation-millis attempt-millis)))

(defn open
  "A database that connects to `node` first. Reads only go to that node, so that stale reads are
  found. A write that it does not answer is sent to other nodes."
  ([cluster node] (open cluster node operation-millis))
  ([cluster node timeout-millis]
   (->Client (.client (network cluster)
                      (.withReadsPinned (settings cluster (endpoints cluster node)
                                                  (str "jepsen-" node)
                                                  timeout-millis attempt-millis))))))

(defn properties
  "A Java properties file as a map of strings."
  [text]
  (into {} (doto (java.util.Properties.)
             (.load (java.io.StringReader. (or text ""))))))

(defn cluster-text
  "Reads a cluster file on this machine in any encoding that Ariadne's commands accept."
  [file]
  (TextFile/read (.toPath (io/file file)) "cluster file"))

(defn cluster-of
  "Parses a node.properties or cluster.properties: :cluster, and :members and :admins, each a map
  of names to [host port]. If the cluster uses TLS, :tls-file is `client-file`, the cluster file on
  this machine that names a client certificate."
  [text & [client-file]]
  (let [properties (properties text)
        address (fn [text]
                  (let [colon (str/last-index-of text ":")]
                    [(subs text 0 colon) (parse-long (str/trim (subs text (inc colon))))]))
        named (fn [prefix]
                (into {} (for [[^String k v] properties :when (.startsWith k prefix)]
                           [(subs k (count prefix)) (address v)])))]
    {:cluster (properties "cluster")
     :tls-file (when (properties "tls.cert") client-file)
     :members (named "member.")
     :admins  (cond-> (named "admin.")
                (properties "node")
                (assoc (properties "node")
                       (address (properties "admin"))))}))
