(ns jepsen.ariadne.anomalies-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest]]
   [jepsen.ariadne.anomalies :as anomalies]
   [jepsen.ariadne.histories :refer [after-first-transfer serial transfer]]
   [jepsen.ariadne.memory :as memory]
   [jepsen.ariadne.operations :as operations]))

(deftest a-rejected-update-must-have-no-effect
  (doseq [[run op] [[operations/set-of-elements {:f :add, :value [0 5]}]
                    [operations/append {:f :txn, :value [[:append 0 5]]}]]]
    (are [valid? found] (= valid? (:valid? (anomalies/contradictory-answers
                                             [(run {} (memory/database :other-write found) op)])))
      false "[5]"
      true  "[9]")))

(deftest an-element-must-have-been-appended
  (are [valid? outcome k] (= valid? (:valid? (anomalies/unwritten-elements
                                               (serial [outcome :txn [[:append k 1]]]
                                                       [:ok :txn [[:r 0 [1]]]]))))
    true  :ok   0
    true  :info 0
    false :fail 0
    false :ok   7))

(deftest a-refused-transfer-must-have-read-the-written-balance
  (are [valid? values] (= valid? (:valid? (anomalies/conflicting-balances
                                            (serial (transfer {} 1 0 1 3)
                                                    (transfer values 2 1 0 9)))))
    true  after-first-transfer
    false (assoc after-first-transfer "bank1" "[0,1]")))
