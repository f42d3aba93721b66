(ns ^:plain jepsen.ariadne.own-checker-test
  (:require [clojure.java.io :as io]
            [clojure.test :refer [deftest is testing]]
            [jepsen.ariadne.chains :as chains]
            [jepsen.ariadne.conversions :as conversions]
            [jepsen.ariadne.own-checker :as own-checker]))

(defn- history
  "Completions of [process f invoked completed more], one after the other."
  [& calls]
  (->> calls
       (mapcat (fn [[process f invoked type completed more]]
                 [{:process process, :f f, :type :invoke, :value invoked}
                  (merge {:process process, :f f, :type type, :value completed} more)]))
       (map-indexed (fn [i op] (assoc op :index i, :time (* 1000 i))))))

(def chain
  [{:height 1, :hash "aa", :ids []}
   {:height 2, :hash "bb", :ids [[0 77]]}
   {:height 3, :hash "cc", :ids [[2 1]]}
   {:height 4, :hash "dd", :ids [[2 2]]}])

(def valid-history
  (history [0 :write [7 1] :ok [7 1] {:position [3 0], :id [2 1]}]
           [1 :write [7 2] :ok [7 2] {:position [4 0], :id [2 2]}]
           [2 :read [7 nil] :ok [7 2] {:position [4]}]))

(defn- check-outcome [report name]
  (:outcome (first (filter #(= name (:rung %)) (:rungs report)))))

(deftest the-positions-prove-a-history
  (let [report (own-checker/report valid-history :register {"n1" chain, "n2" chain})]
    (is (true? (:valid? report)) (:why report))
    (is (= :passed (check-outcome report "integrity")))
    (is (= :passed (check-outcome report "witness")))))

(deftest a-stale-read-is-invalid
  (let [report (own-checker/report (history [0 :write [7 1] :ok [7 1] {:position [3 0], :id [2 1]}]
                                      [1 :write [7 2] :ok [7 2] {:position [4 0], :id [2 2]}]
                                      [2 :read [7 nil] :ok [7 1] {:position [3]}])
                             :register {"n1" chain})]
    (is (false? (:valid? report)))
    (is (re-find #"returned 1" (get-in report [:counterexample :sentence])))))

(deftest chains-that-differ-are-invalid
  (let [other (assoc-in chain [3 :hash] "ee")
        report (own-checker/report (filter #(< (:index %) 4) valid-history) :register
                                   {"n1" chain, "n2" other})]
    (is (false? (:valid? report)))
    (is (re-find #"differ from height 4" (get-in report [:counterexample :sentence])))))

(deftest an-acknowledged-write-that-is-in-no-chain-is-invalid
  (let [report (own-checker/report (history [0 :write [7 1] :ok [7 1] {:position [3 0], :id [8 1]}])
                             :register {"n1" chain})]
    (is (false? (:valid? report)))))

(deftest an-indeterminate-write-in-the-chain-gets-its-position
  (is (= {:type :info, :id [2 2], :position [4 0]}
         (own-checker/with-position (chains/positions {"n1" chain}) {:type :info, :id [2 2]})))
  (is (= {:type :ok, :id [2 2]}
         (own-checker/with-position (chains/positions {"n1" chain}) {:type :ok, :id [2 2]}))))

(deftest a-failed-write-in-the-chain-is-invalid
  (let [ops (history [0 :write [7 1] :fail [7 1] {:id [2 1], :error "refused"}]
                     [0 :write [7 2] :ok [7 2] {:position [4 0], :id [2 2]}])
        report (own-checker/report ops :register {"n1" chain})]
    (is (false? (:valid? report)))
    (is (= [(str "Operation [2 1] failed, so it did not happen; "
                 "but it is in the chain at [3 0].")]
           (:oddities report)))))

(deftest a-transfer-is-checked-as-a-transaction-on-registers
  (let [transfer [[:r 0 nil] [:r 1 nil] [:w 0 7] [:w 1 7]]
        numbers #(vector [:r 0 %1] [:r 1 %2])
        check (fn [read]
                (own-checker/report
                  (conversions/bank
                    (history [0 :transfer {} :ok {} {:txn transfer, :position [3 0], :id [2 1]}]
                             [1 :read nil :ok {0 1, 1 9} {:txn read, :position [3]}]))
                  :rw-register {"n1" chain}))
        report (check (numbers 7 7))]
    (is (true? (:valid? report)) (:why report))
    (is (= :passed (check-outcome report "witness")))
    (is (false? (:valid? (check (numbers 7 nil)))))))

(deftest a-transaction-in-the-chain-may-have-had-no-effect
  (let [report (own-checker/report
                 (history [0 :txn [[:append 3 1]] :ok [[:append 3 1]] {:position [3 0], :id [2 1]}]
                          [1 :txn [[:append 3 2]] :info [[:append 3 2]] {:id [2 2], :error "?"}]
                          [2 :txn [[:r 3 nil]] :ok [[:r 3 [1]]] {:position [4]}])
                 :list-append {"n1" chain})]
    (is (true? (:valid? report)) (:why report))
    (is (= :passed (check-outcome report "witness")))))

(deftest an-empty-history-has-no-verdict
  (is (= :unknown (:valid? (own-checker/report [] :register {})))))

(deftest a-written-chain-can-be-read-again
  (let [file (java.io.File/createTempFile "chain" ".edn")]
    (try
      (chains/write-file chain file)
      (is (= chain (chains/read-file (io/file file))))
      (finally (.delete file)))))

(deftest transactions-are-judged-by-their-cycles
  (let [lists (fn [final-read]
                (history [0 :txn [[:append 1 1]] :ok [[:append 1 1]]]
                         [1 :txn [[:append 1 2] [:r 2 nil]] :ok [[:append 1 2] [:r 2 nil]]]
                         [2 :txn [[:r 1 nil]] :ok [[:r 1 final-read]]]))
        report #(own-checker/report (lists %) :list-append {})]
    (is (true? (:valid? (report [1 2]))))
    (is (= "G-single-realtime" (get-in (report [1]) [:counterexample :kind])))))

(deftest a-dropped-block-leaves-the-witness-undecided
  (let [ops (history [0 :write [7 1] :info [7 1] {:id [9 9], :error "timeout"}]
                     [1 :read [7 nil] :ok [7 1] {:position [4]}])
        witness #(check-outcome (own-checker/report ops :register {"n1" %}) "witness")]
    (is (= :undecided (witness (subvec chain 3))))
    (is (= :failed (witness chain)))))
