(ns jepsen.ariadne.exits-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest is]]
   [jepsen.ariadne.exits :as exits]
   [jepsen.ariadne.histories :refer [serial]]))

(deftest a-kill-explains-only-the-exit-of-its-own-process-by-that-signal
  (is (= [[7500000000 "KILL" true] [8000000000 "KILL" false] [9000000000 3 false]
          [9250000000 "TERM" false] [9500000000 "unknown" false]]
         (map (juxt :time :status :killed?)
              (exits/parse "n1" (str "kill a1\nexit a1 97.50 KILL\nexit b2 98.00 KILL\n"
                                     "kill c3\nexit c3 99.00 3\nexit d4 99.25 143\nexit e5 99.50\n")
                           100.0 9000000000 10000000000)))))

(deftest a-clean-stop-explains-only-an-exit-by-sigterm
  (are [explained? exit]
       (= explained? (:killed? (first (exits/parse "n1" (str "term a1\nexit " exit "\n") 2.0 0 0))))
       true  "a1 1.00 143"
       true  "a1 1.00 TERM"
       false "a1 1.00 255"
       false "a1 1.00 KILL"
       false "b2 1.00 143"))

(defn- verdict
  "The history has an entry every 10 s, from 10 s on."
  [calls [node seconds status killed?]]
  (->> (conj calls [:nemesis :collect-chains {}
                    {:exits [{:node node, :time (long (* 1e9 seconds)), :status status
                              :killed? killed?, :error 200000000}]}])
       (apply serial)
       (map #(update % :time (fn [i] (* (inc i) 10000000000))))
       exits/check
       :valid?))

(deftest a-kill-of-the-nemesis-hides-no-other-exit
  (are [valid? exit] (= valid? (verdict [[:nemesis :kill {"n1" :killed}] [:nemesis :start :all]]
                                        exit))
    true  ["n1" 15 "KILL" true]
    false ["n1" 15 "KILL" false]
    false ["n2" 15 "KILL" false]
    false ["n1" 45 0 false]))

(deftest a-corrupted-node-may-exit-but-not-die-of-a-signal
  (are [valid? observed? exit]
       (= valid? (verdict [[:nemesis :damage {"n1" "byte 7"} {:observed? observed?}]] exit))
       true  true  ["n1" 99 254]
       true  true  ["n1" 99 255]
       false true  ["n1" 99 0]
       false true  ["n1" 99 3]
       false false ["n1" 99 254]
       false true  ["n1" 9 254]
       false true  ["n2" 99 254]
       false true  ["n1" 99 "KILL"]
       false true  ["n1" 99 "SEGV"]))

(deftest a-standard-package-may-signal-its-nodes-during-its-operations
  (let [fault {:kind :bounce, :band "bounce", :nodes ["n1"]}]
    (are [valid? exit]
         (= valid? (verdict [[:nemesis :down nil {:fault (assoc fault :role :start, :lasts? true)}]
                             [:nemesis :up nil {:fault (assoc fault :role :stop)}]]
                            exit))
         true  ["n1" 15 "TERM"]
         true  ["n1" 20.6 "KILL"]
         true  ["n1" 35 "TERM"]
         false ["n1" 9 "TERM"]
         false ["n1" 20.8 "KILL"]
         false ["n1" 41 "KILL"]
         false ["n2" 15 "TERM"]
         false ["n1" 15 "SEGV"]
         false ["n1" 15 1])))

(deftest a-journal-that-was-not-read-is-unknown
  (are [valid? more] (= valid? (:valid? (exits/check (serial [:nemesis :collect-chains {} more]))))
    true     {}
    true     {:exits [], :unread-exits []}
    :unknown {:exits [], :unread-exits ["n2"]}))
