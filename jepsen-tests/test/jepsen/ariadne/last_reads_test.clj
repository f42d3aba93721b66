(ns jepsen.ariadne.last-reads-test
  (:require [clojure.test :refer [deftest is testing]]
            [jepsen.ariadne.last-reads :as last-reads]
            [jepsen.ariadne.register :as register]
            [jepsen.ariadne.set :as sets]
            [jepsen.ariadne.transactions :as transactions]
            [jepsen.checker :as checker]
            [jepsen.generator :as gen]
            [jepsen.generator.test :as gen.test]
            [jepsen.history :as h]
            [jepsen.random :as rand]))

(def nodes ["n1" "n2" "n3"])
(def options {:cluster (atom nil), :prefix "", :ops-per-key 20, :nodes nodes})

(defn- invocations [context run generator]
  (rand/with-seed 7
    (->> (run (gen.test/n+nemesis-context context) (gen/clients generator))
         (filterv #(= :invoke (:type %))))))

(deftest each-node-reads-all-used-keys
  (doseq [workload [register/workload sets/workload transactions/append transactions/wr]]
    (let [{:keys [generator last-reads]} (workload options)
          run (fn [generator] (invocations 6 gen.test/perfect generator))
          operations (run (gen/limit 100 generator))
          keys-of (fn [{:keys [f value]}]
                    (if (= :txn f) (map second value) [(first value)]))
          reads (run (last-reads/generator 3 last-reads (constantly false)))]
      (is (every? :last-read? reads))
      (is (= #{0 1 2} (set (map :process reads))))
      (doseq [[_ of-process] (group-by :process reads)]
        (is (apply distinct? (mapcat keys-of of-process)))
        (is (every? (set (mapcat keys-of of-process)) (mapcat keys-of operations)))))))

(deftest a-read-without-an-answer-is-tried-a-few-times-unless-there-is-an-alarm
  (let [reads (fn [run alarm?]
                (count (invocations 3 run (last-reads/generator 3 #(repeat 2 {:f :read, :value nil})
                                                                (constantly alarm?)))))]
    (is (= (* 3 2 last-reads/tries) (reads gen.test/perfect-info false)))
    (is (= 3 (reads gen.test/perfect-info true)))
    (testing "nodes that still answer read all keys"
      (is (= (* 3 2) (reads gen.test/perfect true))))))

(deftest a-node-without-answers-gives-an-unknown-result
  (let [read (fn [process type node] {:process process, :type type, :f :read, :value nil
                                      :node node, :last-read? true})
        check (fn [ops] (checker/check (last-reads/checker) {:nodes nodes}
                                       (h/history (map-indexed #(assoc %2 :index %1, :time %1)
                                                               ops))
                                       {}))
        pair (fn [i type] [(read i :invoke nil) (read i type (nodes i))])]
    (is (= {:valid? true, :reads 1} (check (mapcat #(pair % :ok) (range 3)))))
    (testing "the result names the node"
      (is (= {:valid? :unknown, :reads 1, :answered {"n1" 1, "n2" 1}
              :why "not all final reads were answered by n3"}
             (check (concat (pair 0 :ok) (pair 1 :ok) (pair 2 :fail))))))
    (testing "an alarm explains missing answers"
      (is (true? (:valid? (check (conj (pair 2 :fail) {:process :nemesis, :type :info, :f :collect
                                                       :alarms {"n3" "differs"}}))))))
    (is (= :unknown (:valid? (check []))))))
