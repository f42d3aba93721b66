(ns jepsen.ariadne.generator-test
  (:require [clojure.test :refer [deftest is testing]]
            [jepsen.ariadne.bank :as bank]
            [jepsen.ariadne.register :as register]
            [jepsen.ariadne.set :as sets]
            [jepsen.ariadne.transactions :as transactions]
            [jepsen.generator :as gen]
            [jepsen.generator.test :as gen.test]
            [jepsen.random :as rand]))

(def options {:cluster (atom nil), :prefix "", :ops-per-key 20
              :nodes ["n1" "n2" "n3" "n4" "n5"]})

(defn- invocations
  "The first n invocations of a workload by ten clients, each of which is answered."
  [n generator]
  (rand/with-seed 7
    (->> (gen.test/perfect (gen.test/n+nemesis-context 10)
                           (gen/clients (gen/limit n generator)))
         (filterv #(= :invoke (:type %))))))

(deftest each-value-of-a-register-is-written-once
  (let [ops (invocations 400 (:generator (register/workload options)))
        written (keep (fn [{:keys [f value]}]
                        (case f :write (second value), :cas (second (second value)), nil))
                      ops)]
    (is (= 400 (count ops)))
    (is (< 100 (count written)))
    (is (apply distinct? written))
    (is (= #{:read :write :cas} (set (map :f ops))))))

(deftest a-step-can-turn-an-operation-into-a-read-or-a-new-write
  (let [{:keys [generator loads]} (register/workload options)
        [op] (invocations 1 generator)
        [k] (:value op)
        writes (repeatedly 2 #((:writes loads) op))]
    (is (= [:read [k nil]] ((juxt :f :value) ((:reads loads) op))))
    (is (= [[:write k] [:write k]] (map (juxt :f (comp first :value)) writes)))
    (is (apply distinct? (map :value (cons op writes))))))

(deftest a-key-has-few-operations-and-clients
  (let [ops (invocations 400 (:generator (register/workload options)))
        by-key (group-by (comp first :value) ops)]
    (is (= (set (range 20)) (set (keys by-key))))
    (doseq [[k ops] by-key]
      (is (= 20 (count ops)) k)
      (is (>= 5 (count (distinct (map :process ops)))) k))))

(deftest a-key-is-replaced-after-some-crashes
  (testing "Knossos can check a key even if all its operations crash"
    (let [ops (rand/with-seed 7
                (->> (gen.test/perfect-info (gen.test/n+nemesis-context 5)
                                            (gen/clients
                                              (gen/limit 100 (:generator (register/workload
                                                                           options)))))
                     (filter #(= :invoke (:type %)))))
          crashed (frequencies (map (comp first :value) ops))]
      (is (every? #(<= % (+ 5 register/max-crashes-per-key))
                  (vals crashed))
          crashed))))

(deftest each-element-of-a-set-is-added-once-and-read-at-the-end
  (let [ops (invocations 300 (:generator (sets/workload options)))
        added (keep #(when (= :add (:f %)) (second (:value %))) ops)]
    (is (apply distinct? added))
    (doseq [[k ops] (group-by (comp first :value) ops)
            :when (< k 10)]
      (is (= :read (:f (last ops))) k))))

(deftest a-transaction-uses-several-keys
  (doseq [[workload update] [[transactions/append :append] [transactions/wr :w]]]
    (let [ops (invocations 500 (:generator (workload options)))
          mops (mapcat :value ops)]
      (is (= 500 (count ops)))
      (is (every? #(<= 1 (count (:value %)) (if (= :w update) 8 4)) ops))
      (is (< 200 (count (filter #(next (distinct (map second (:value %)))) ops))))
      (is (= #{:r update} (set (map first mops))))
      (testing "each value is written once"
        (is (apply distinct? (remove #(= :r (first %)) mops))))
      (testing "keys are replaced by new ones"
        (is (< 20 (count (distinct (map second mops)))))))))

(deftest a-write-follows-a-read-of-its-key
  (is (= [[:r 3 nil] [:w 3 1] [:w 3 2] [:r 5 nil] [:w 5 1] [:r 3 nil]]
         (transactions/read-first [[:w 3 1] [:w 3 2] [:r 5 nil] [:w 5 1] [:r 3 nil]]))))

(deftest each-transfer-has-a-number
  (let [{:keys [generator test]} (bank/workload options)
        ops (with-redefs [gen.test/default-test test] (invocations 300 generator))
        {:keys [read transfer]} (group-by :f ops)]
    (is (every? #(= (mapv (fn [a] [:r a nil]) (range 8)) (:txn %)) read))
    (is (every? (fn [{{:keys [from to]} :value, txn :txn}]
                  (= [[:r from] [:r to] [:w from] [:w to]] (map (partial take 2) txn)))
                transfer))
    (is (apply distinct? (map (comp peek peek :txn) transfer)))))
