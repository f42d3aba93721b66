(ns jepsen.ariadne.coverage-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest is testing]]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.histories :refer [indexed serial]]))

(def kill [:nemesis :kill {"n1" :killed}])
(def start [:nemesis :start {"n1" :started}])
(def cut [:nemesis :start-partition [:one :symmetric {"n1" #{"n2"}}]])
(def ok [:ok :write 1])

(deftest something-must-succeed-during-a-fault
  (are [valid? faults calls] (= valid? (:valid? (coverage/successes faults (apply serial calls))))
    true     []      [ok]
    true     [:kill] [kill ok start]
    :unknown [:kill] [ok]
    :unknown [:kill] [ok kill [:info :write 1] [:fail :read nil] start ok]
    :unknown [:kill] [[:nemesis :kill :not-now] ok start]
    :unknown [:kill] [[:nemesis :kill {}] ok start]
    :unknown [:kill] [[:nemesis :kill :one {:exception {}}] ok start])
  (testing "an operation that waited for the fault to end does not count"
    (let [[a b invocation completion c d] (serial kill ok start)]
      (is (= :unknown
             (:valid? (coverage/successes [:kill] (indexed [a b invocation c completion d]))))))))

(deftest each-kind-of-fault-has-a-line
  (is (= ["Successful operations: 4"
          "  under kill: 2, in 1 of 2 faults"
          "  under partition: 2, in 2 of 2 faults"
          "  under pause: none; this fault was never injected"]
         (coverage/lines
           {:coverage (coverage/successes [:kill :pause :partition]
                                          (serial ok kill ok cut ok start cut ok kill start))}))))

(deftest a-clock-fault-lasts-until-all-its-nodes-are-reset
  (let [history (serial [:nemesis :bump-clock {"n1" 5, "n2" 7}] [:nemesis :reset-clock ["n1"]]
                        [:nemesis :pause {}] [:nemesis :add-member :not-now]
                        [:nemesis :reset-clock ["n2"]] [:nemesis :settle true])]
    (is (= [[:clock/start 1] [:clock/stop 8]]
           (distinct (map (juxt :f :time) (coverage/plotted history)))))))

(deftest a-failure-of-the-nemesis-is-unknown
  (are [why op] (= [(if why :unknown true) why]
                   ((juxt :valid? :why) (coverage/nemesis-failures (serial op))))
    nil                              start
    nil                              [:nemesis :kill :not-now]
    "kill failed: no signal"         [:nemesis :kill :one {:exception {}, :error "no signal"}]
    "start failed: n2 did not start" [:nemesis :start {"n1" :started, "n2" :did-not-start}]
    "restore-members failed: late"   [:nemesis :restore-members {:not-done "late"}]))

(def whole [{:height 1} {:height 2}])
(def tail [{:height 2}])

(deftest chains-must-be-read
  (are [valid? keep-log? chains damaged]
       (= valid? (:valid? (coverage/chains ["n1" "n2"] keep-log? chains
                                           (serial [:nemesis :damage damaged]))))
       true     true  {"n1" whole, "n2" tail} {}
       true     false {"n1" tail, "n2" tail}  {}
       :unknown true  {"n1" tail, "n2" tail}  {}
       :unknown false {}                      {}
       true     true  {"n1" whole}            {"n2" "byte 7"}
       :unknown true  {"n1" whole}            {"n1" "byte 7"})
  (is (= ["Chains compared: 2 of 3" "  blocks 1 to 2: n1" "  blocks 2 to 2: n2"]
         (coverage/lines
           {:chains (coverage/chains ["n1" "n2" "n3"] true {"n1" whole, "n2" tail} [])}))))
