(ns jepsen.ariadne.transactions-test
  "Whole workloads against a database in memory, and what Elle says of their histories."
  (:require [clojure.test :refer [deftest is testing]]
            [jepsen.ariadne.bank :as bank]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.memory :as memory]
            [jepsen.ariadne.transactions :as transactions]
            [jepsen.checker :as checker]
            [jepsen.client :as client]
            [jepsen.generator :as gen]
            [jepsen.generator.test :as gen.test]
            [jepsen.history :as h]
            [jepsen.random :as rand]
            [jepsen.store :as store])
  (:import (java.nio.file Files)
           (java.nio.file.attribute FileAttribute)))

(defrecord StaleReads [db old]
  database/Database
  (transact [_ expected reads writes]
    (if (empty? writes)
      (database/transact @old expected reads writes)
      (do (reset! old (memory/copy db))
          (database/transact db expected reads writes))))
  (close [_]))

(defn- stale-reads
  "A database that reads the state before the last write. What a transaction with writes reads is
  right."
  [db]
  (->StaleReads db (atom db)))

(defn- history
  "Three hundred operations of three clients."
  [{:keys [client generator test]} db]
  (with-redefs [gen.test/default-test (merge gen.test/default-test test)]
    (rand/with-seed 7
      (->> (gen.test/simulate (gen.test/n+nemesis-context 3)
                              (gen/clients (gen/limit 300 generator))
                              (fn [_ op]
                                (update (client/invoke! (assoc client :db db) test op) :time + 10)))
           h/strip-indices
           ;; As in a real test: consecutive indices, and pairs that checker/with-summary found.
           h/history
           h/ensure-pair-index))))

(defn- verdicts
  "The verdicts of Elle, Knossos and Ariadne's checker."
  [workload db]
  (let [{:keys [test] :as workload} (workload {:cluster (atom nil), :prefix "", :ops-per-key 20})
        history (history workload db)
        directory (str (Files/createTempDirectory "elle" (make-array FileAttribute 0)))
        test (assoc test :name "elle", :start-time "now", :nodes [])]
    (with-redefs [store/base-dir directory]
      (try
        (mapv #(:valid? (checker/check (get-in workload [:checker %]) test history {}))
              (filter (:checker workload) [:elle :knossos :ariadne]))
        (finally (run! #(.delete ^java.io.File %)
                       (reverse (file-seq (java.io.File. directory)))))))))

(deftest elle-and-the-own-checker-agree
  (doseq [[title workload] {"append" transactions/append, "wr" transactions/wr
                            "bank" bank/workload}]
    (testing title
      (is (every? true? (verdicts workload (memory/database))))
      (is (every? false? (verdicts workload (stale-reads (memory/database))))))))
