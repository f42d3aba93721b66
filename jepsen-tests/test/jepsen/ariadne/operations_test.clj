(ns ^:plain jepsen.ariadne.operations-test
  (:require [clojure.test :refer [deftest is testing]]
            [jepsen.ariadne.operations :as operations]
            [jepsen.ariadne.memory :as memory]))

(defn- invoke [f value] {:type :invoke, :process 3, :f f, :value value})

(defn- register [db f value]
  (operations/register {:prefix "", :seen (atom {})} db (invoke f value)))

(deftest values-are-json-and-edn
  (is (= "[[1,2],[],-3]" (operations/encode [[1 2] [] -3])))
  (is (= [[1 2] [] -3] (operations/decode "[[1,2],[],-3]")))
  (is (nil? (operations/decode nil)))
  (testing "other texts are not changed"
    (is (= "{\"a\"" (operations/decode "{\"a\"")))
    (is (= "word" (operations/decode "word")))))

(deftest registers
  (let [db (memory/database)]
    (is (= [:ok [7 nil]] ((juxt :type :value) (register db :read [7 nil]))))
    (is (= {:type :ok, :position [1 0], :id [1 1], :node "n1"}
           (select-keys (register db :write [7 5]) [:type :position :id :node])))
    (is (= [:ok [7 5] [1]] ((juxt :type :value :position) (register db :read [7 nil]))))
    (is (= :ok (:type (register db :cas [7 [5 6]]))))
    (testing "a failed cas returns the value that it found"
      (let [op (register db :cas [7 [5 8]])]
        (is (= [:fail 6 nil [3 0]] ((juxt :type :seen :error :position) op)))))
    (is (= "6" (memory/value db "r7")))))

(deftest a-large-value-is-a-number-in-the-history
  (let [db (memory/database), large operations/first-large-value]
    (register db :write [7 large])
    (is (< 4096 (count (memory/value db "r7"))))
    (is (= [7 large] (:value (register db :read [7 nil]))))
    (is (= large (:seen (register db :cas [7 [5 6]]))))
    (is (= :ok (:type (register db :cas [7 [large 6]]))))))

(deftest the-value-of-a-register-is-a-map-entry
  (is (instance? clojure.lang.MapEntry
                 (:value (register (memory/database) :read [7 nil])))))

(deftest an-indeterminate-write-is-no-failure
  (doseq [answer [:indeterminate :lost], [f value] [[:write [7 5]] [:cas [7 [nil 5]]]]]
    (is (= [:info "no answer" [1 1]]
           ((juxt :type :error :id) (register (memory/database :answers [answer]) f value)))))
  (testing "but an indeterminate read is one"
    (is (= :fail (:type (register (memory/database :answers [:indeterminate]) :read [7 nil])))))
  (testing "and so is a failed write"
    (is (= [:fail "NO_LEADER: n1 refused"]
           ((juxt :type :error) (register (memory/database :answers [:failed]) :write [7 5]))))))

(deftest the-last-known-value-is-kept-for-the-next-cas
  (let [seen (atom {})
        db (memory/database :values {"r7" "4"})
        run #(operations/register {:prefix "", :seen seen} db (invoke %1 %2))]
    (run :read [7 nil])
    (is (= {7 4} @seen))
    (run :cas [7 [9 10]])
    (is (= {7 4} @seen))
    (run :write [7 11])
    (is (= {7 11} @seen))))

(defn- add [db element]
  (operations/set-of-elements {:prefix ""} db (invoke :add [1 element])))

(deftest sets
  (let [db (memory/database)]
    (is (= :ok (:type (add db 5))))
    (is (= :ok (:type (add db 6))))
    (is (= [:ok [1 #{5 6}]]
           ((juxt :type :value)
            (operations/set-of-elements {:prefix ""} db (invoke :read [1 nil])))))))

(deftest an-add-is-tried-again-after-another-write
  (let [db (memory/database :other-write "[9]")]
    (is (= :ok (:type (add db 5))))
    (is (= "[9,5]" (memory/value db "s1")))))

(deftest an-add-does-not-hide-a-wrong-answer-of-the-database
  (let [db (memory/database :other-write "[9,5]")]
    (is (= [:fail "executed without effect, but its effect is there"]
           ((juxt :type :error) (add db 5))))
    (is (= "[9,5]" (memory/value db "s1")))))

(deftest an-indeterminate-add-is-not-tried-again
  (let [db (memory/database :answers [:ok :indeterminate])]
    (is (= :info (:type (add db 5))))
    (is (= "[5]" (memory/value db "s1"))))
  (testing "if only the read before it is indeterminate, the add failed"
    (is (= :fail (:type (add (memory/database :answers [:indeterminate]) 5))))))

(defn- append [db mops] (operations/append {:prefix ""} db (invoke :txn mops)))
(defn- wr [db mops] (operations/wr {:prefix ""} db (invoke :txn mops)))

(deftest a-transaction-uses-several-lists
  (let [db (memory/database :values {"a3" "[1]"})
        op (append db [[:r 3 nil] [:append 3 7] [:r 4 nil] [:append 4 5] [:r 3 nil] [:append 3 8]])]
    (is (= [:ok [[:r 3 [1]] [:append 3 7] [:r 4 []] [:append 4 5] [:r 3 [1 7]] [:append 3 8]]]
           ((juxt :type :value) op)))
    (is (= [[1 0] [1 1] "n1"] ((juxt :position :id :node) op)))
    (is (= ["[1,7,8]" "[5]"] [(memory/value db "a3") (memory/value db "a4")])))
  (testing "a transaction that only reads writes nothing"
    (let [op (append (memory/database :values {"a3" "[1]"}) [[:r 3 nil] [:r 4 nil]])]
      (is (= [:ok [[:r 3 [1]] [:r 4 []]] [0] nil]
             ((juxt :type :value :position :id) op))))))

(deftest a-transaction-is-tried-again-after-another-write
  (let [db (memory/database :other-write "[9]")]
    (is (= [:ok [[:append 3 5] [:r 3 [9 5]]]]
           ((juxt :type :value) (append db [[:append 3 5] [:r 3 nil]]))))
    (is (= "[9,5]" (memory/value db "a3"))))
  (testing "but not if the other write is its own"
    (let [db (memory/database :other-write "[5]")]
      (is (= [:fail "executed without effect, but its effect is there"]
             ((juxt :type :error) (append db [[:append 3 5]]))))
      (is (= "[5]" (memory/value db "a3"))))))

(deftest a-transaction-on-registers-needs-no-second-try
  (let [db (memory/database :values {"w3" "1"} :other-write "2")]
    (is (= [:ok [[:r 3 2] [:w 3 7] [:r 3 7] [:w 4 5] [:w 3 8]] [1 1]]
           ((juxt :type :value :id)
            (wr db [[:r 3 nil] [:w 3 7] [:r 3 nil] [:w 4 5] [:w 3 8]]))))
    (is (= ["8" "5"] [(memory/value db "w3") (memory/value db "w4")]))
    (is (= [[:r 3 8] [:r 9 nil]] (:value (wr db [[:r 3 nil] [:r 9 nil]]))))))

(deftest an-indeterminate-transaction-is-not-tried-again
  (doseq [answer [:indeterminate :lost]]
    (let [db (memory/database :answers [:ok answer])]
      (is (= [:info [[:append 3 7]] "no answer" [1 1]]
             ((juxt :type :value :error :id) (append db [[:append 3 7]]))))
      (is (= (when (= :indeterminate answer) "[7]") (memory/value db "a3"))))
    (is (= [:info [[:r 3 nil] [:w 3 7]]]
           ((juxt :type :value) (wr (memory/database :answers [answer]) [[:r 3 nil] [:w 3 7]])))))
  (testing "if only a read has no answer, nothing happened"
    (let [lost #(memory/database :answers [:lost])]
      (is (= :fail (:type (append (lost) [[:append 3 7]]))))
      (is (= :fail (:type (append (lost) [[:r 3 nil]]))))
      (is (= :fail (:type (wr (lost) [[:r 3 nil]])))))))

(defn- bank [db f value txn]
  (operations/bank {:prefix "", :accounts [0 1 2], :total-amount 100} db
                   (assoc (invoke f value) :txn txn)))

(def reads [[:r 0 nil] [:r 1 nil] [:r 2 nil]])

(deftest the-bank
  (let [db (memory/database)
        transfer (fn [from to amount number]
                   (bank db :transfer {:from from, :to to, :amount amount}
                         [[:r from nil] [:r to nil] [:w from number] [:w to number]]))]
    (testing "the initial balances have the right sum in spite of rounding"
      (is (= {0 34, 1 33, 2 33} (:value (bank db :read nil reads)))))
    (is (= [:ok [[:r 0 nil] [:r 2 nil] [:w 0 1] [:w 2 1]]]
           ((juxt :type :txn) (transfer 0 2 30 1))))
    (is (= [{0 4, 1 33, 2 63} [[:r 0 1] [:r 1 nil] [:r 2 1]]]
           ((juxt :value :txn) (bank db :read nil reads))))
    (testing "no balance becomes negative"
      (is (= [:fail "not enough money"] ((juxt :type :error) (transfer 0 2 5 2)))))
    (is (= ["[4,1]" nil "[63,1]"] (map #(memory/value db (str "bank" %)) [0 1 2])))
    (testing "a transfer without an answer may have happened"
      (swap! (:state db) assoc :answers [:ok :lost])
      (is (= [:info [[:r 2 nil] [:r 1 nil] [:w 2 3] [:w 1 3]]]
             ((juxt :type :txn) (transfer 2 1 5 3)))))))
