(ns ^:plain jepsen.ariadne.database-test
  (:require [clojure.test :refer [deftest is testing]]
            [jepsen.ariadne.database :as database])
  (:import (ariadne.client Outcome$Failed Outcome$FailureReason Outcome$Indeterminate Outcome$Ok)
           (ariadne.kv Bytes Entry ExecutedRequest KeyValue OperationId OperationResult$KeyPutResult
                       OperationResult$RangeReadResult OperationResult$TxnResult Position
                       Result$AbortReason Result$Aborted Result$ActualValue Result$Committed
                       Result$Done Result$Mismatch)
           (ariadne.transport Endpoint)
           (ariadne.wire ClientResponse$ReadResult)
           (java.util Optional)))

(defn- bytes-of [^String text] (Bytes/of (.getBytes text "UTF-8")))

(def id (Optional/of (OperationId. 7 3)))

(deftest outcomes-are-converted-to-replies
  (is (= {:outcome :ok, :node "n2", :id [7 3], :position [12 4]}
         (database/reply
           (Outcome$Ok. (ExecutedRequest. (Result$Done.) (Position. 12 4) false) "n2" id))))
  (is (= {:outcome :mismatch, :node "n2", :id [7 3], :position [12 4], :value "5"}
         (database/reply
           (Outcome$Ok. (ExecutedRequest.
                          (Result$Mismatch. (Position. 9 0) (Result$ActualValue. (bytes-of "5")))
                          (Position. 12 4) false) "n2" id))))
  (is (= {:outcome :mismatch-unseen, :node "n2", :id [7 3], :position [12 4]}
         (database/reply
           (Outcome$Ok. (ExecutedRequest.
                          (Result$Mismatch. (Position. 9 0) nil) (Position. 12 4) true) "n2" id))))
  (is (= {:outcome :ok, :node "n3", :id nil, :position [15], :value "6"}
         (database/reply
           (Outcome$Ok. (ClientResponse$ReadResult. (Entry. (bytes-of "6") (Position. 9 0)) 15)
                        "n3" (Optional/empty)))))
  (is (= {:outcome :failed, :id [7 3], :why "NO_LEADER: nobody leads"}
         (database/reply (Outcome$Failed. Outcome$FailureReason/NO_LEADER "nobody leads" id))))
  (is (= {:outcome :indeterminate, :id [7 3], :why "no answer"}
         (database/reply (Outcome$Indeterminate. "no answer" id)))))

(defn- transaction-reply [result id]
  (database/reply (Outcome$Ok. (ExecutedRequest. result (Position. 12 4) false) "n2" id)))

(deftest results-of-transactions-are-converted-to-replies
  (let [read (OperationResult$RangeReadResult.
               [(KeyValue. (bytes-of "a") (bytes-of "5") 3 8 2 0)] false 1)
        result (fn [succeeded?]
                 (OperationResult$TxnResult. succeeded? [read (OperationResult$KeyPutResult. nil)]))
        found {"a" {:value "5", :revision 8}}]
    (is (= {:outcome :ok, :node "n2", :id [7 3], :position [12 4], :found found}
           (transaction-reply (Result$Committed. true true 9 (result true)) id)))
    (is (= {:outcome :mismatch, :node "n2", :id [7 3], :position [12 4], :found found}
           (transaction-reply (Result$Committed. false false 8 (result false)) id)))
    (testing "a read has a height only"
      (is (= {:outcome :ok, :node "n2", :id nil, :position [12], :found found}
             (transaction-reply (Result$Committed. true false 8 (result true))
                                (Optional/empty)))))
    (testing "a repeated one may have lost what it read"
      (is (= :indeterminate (:outcome (transaction-reply (Result$Committed. true true 9 nil) id))))
      (is (= :mismatch-unseen
             (:outcome (transaction-reply (Result$Committed. false false 9 nil) id)))))
    (is (= {:outcome :failed, :node "n2", :id nil, :position [12 4], :why "aborted: DUPLICATE_KEY"}
           (transaction-reply (Result$Aborted. Result$AbortReason/DUPLICATE_KEY) id)))))

(deftest the-config-of-a-node-names-the-cluster
  (let [cluster (database/cluster-of (str "cluster=lab\nnode=n1\ndata=/var/lib/ariadne/data\n"
                                          "listen=192.168.56.11:7001\nadmin=192.168.56.11:7101\n"
                                          "member.n1=192.168.56.11:7001\n"
                                          "member.n2=192.168.56.12:7001\n"))]
    (is (= "lab" (:cluster cluster)))
    (is (= {"n1" ["192.168.56.11" 7001], "n2" ["192.168.56.12" 7001]} (:members cluster)))
    (is (= {"n1" ["192.168.56.11" 7101]} (:admins cluster)))))

(deftest a-cluster-file-may-have-a-byte-order-mark
  (doseq [encoding ["UTF-8" "UTF-16LE"]]
    (let [file (java.io.File/createTempFile "cluster" ".properties")]
      (try
        (spit file "\uFEFFcluster=lab\r\nmember.n1=127.0.0.1:7001\r\n" :encoding encoding)
        (is (= "lab" (:cluster (database/cluster-of (database/cluster-text file)))))
        (finally (.delete file))))))

(deftest a-client-tries-its-own-node-first
  (let [cluster {:cluster "lab", :members (into {} (for [i (range 1 6)]
                                                     [(str "n" i) ["127.0.0.1" (+ 7000 i)]]))}]
    (is (= ["n3" "n1" "n2" "n4" "n5"]
           (map #(.name ^Endpoint %) (database/endpoints cluster "n3"))))))

(deftest without-a-cluster-all-operations-fail
  (testing "no request was sent, so nothing can have happened"
    (let [db (database/open {:cluster "lab", :members {"n1" ["127.0.0.1" 1]}} "n1")]
      (try
        (is (= :failed (:outcome (database/write-key db "a" "1"))))
        (is (= :failed (:outcome (database/read-key db "a"))))
        (finally (database/close db))))))
