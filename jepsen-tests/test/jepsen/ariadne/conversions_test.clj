(ns jepsen.ariadne.conversions-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest is testing]]
   [jepsen.ariadne.conversions :as conversions]
   [jepsen.ariadne.histories :refer [indexed serial set-read transfer]]))

(defn- completions [history]
  (is (every? (fn [[a b]] (= (:f a) (:f b))) (conversions/calls history)))
  (map (comp (juxt :type :f :value) second) (conversions/calls history)))

(deftest registers
  (are [expected calls] (= expected (completions (conversions/register (apply serial calls))))
    [[:ok :read :absent]]    [[:ok :read nil]]
    [[:ok :cas [:absent 1]]] [[:ok :cas [nil 1]]]
    [[:ok :read 1]]          [[:fail :cas [2 3] {:seen 1}]]
    [[:ok :read :absent]]    [[:fail :cas [2 3] {:seen nil}]]
    [[:ok :read [:cas-failed-on-expected 1]]]   [[:fail :cas [1 3] {:seen 1}]]
    [[:ok :read [:cas-failed-on-expected nil]]] [[:fail :cas [nil 3] {:seen nil}]]
    [] [[:fail :cas [nil 3] {:error "no leader"}] [:fail :read nil] [:info :read nil]]
    [] [[:nemesis :kill :one]]))

(deftest an-indeterminate-write-stays-only-if-it-was-observed
  (are [kept? later] (= kept? (= [:info :write 1]
                                 (first (completions (conversions/register
                                                       (serial [:info :write 1] later))))))
    false [:ok :read 2]
    true  [:ok :read 1]
    true  [:ok :cas [1 2]]
    true  [:info :cas [1 2]]
    true  [:fail :cas [5 2] {:seen 1}])
  (testing "also if it never completed"
    (is (= [[:ok :read 1] [:info :write 1]]
           (->> (serial [:ok :read 1])
                (cons {:process 9, :type :invoke, :f :write, :value 1})
                indexed conversions/register completions)))))

(deftest sets
  (are [expected calls] (= expected
                          (completions (conversions/set-of-elements (apply serial calls))))
    [[:info :add 1] [:ok :read #{1}]] [[:info :add 1] [:info :add 2] (set-read "[1]")]
    [[:ok :read #{}]]                 [[:fail :add 1] (set-read nil)]
    [[:ok :read [1 1]]]               [(set-read "[1,1]")]))

(deftest transactions-are-split-by-key
  (are [expected call] (= expected
                          (for [op (conversions/registers-of-transactions (serial call))
                                :when (not= :invoke (:type op))]
                            [(:type op) (:f op) (:value op)]))
    [[:ok :cas [0 [nil 2]]] [:ok :read [1 7]]] [:ok :txn [[:r 0 nil] [:w 0 1] [:r 1 7] [:w 0 2]]]
    [[:ok :write [0 1]]]                       [:ok :txn [[:w 0 1] [:r 0 1]]]
    [[:info :write [0 1]]]                     [:info :txn [[:r 0 nil] [:w 0 1] [:r 1 nil]]]
    []                                         [:fail :txn [[:r 0 nil] [:w 0 1]]]))

(deftest a-refused-transfer-is-a-read
  (is (= [[:ok :txn [[:r 0 4] [:r 1 nil]]]]
         (completions (conversions/bank (serial (transfer {"bank0" "[2,4]"} 5 0 1 3))))))
  (testing "but not one that failed for another reason"
    (is (= [[:fail :txn [[:r 0 nil] [:w 0 1]]]]
           (completions (conversions/bank
                          (serial [:fail :transfer {} {:txn [[:r 0 nil] [:w 0 1]]}])))))))
