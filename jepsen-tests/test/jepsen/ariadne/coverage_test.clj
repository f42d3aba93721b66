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

(defn- successes
  "The user has named all these faults."
  [faults history]
  (coverage/successes faults faults history))

(deftest something-must-succeed-during-a-fault
  (are [valid? faults calls] (= valid? (:valid? (successes faults (apply serial calls))))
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
             (:valid? (successes [:kill] (indexed [a b invocation c completion d]))))))))

(deftest only-a-kind-that-the-user-named-must-take-effect
  (let [in-vain [:nemesis :pause {"n1" :paused} {:observed? false}]
        check #(coverage/successes [:kill :pause] %1 (apply serial %2))]
    (are [why named calls] (= why (:why (check named calls)))
      nil                                                   []       [kill ok]
      nil                                                   []       [in-vain kill ok]
      "no pause fault was injected; raise --time-limit"     [:pause] [kill ok]
      "pause faults were injected, but no process stopped"  [:pause] [in-vain kill ok]
      "pause faults were injected, but no process stopped"  []       [in-vain ok])
    (is (= ["pause faults were injected, but no process stopped"]
           (:ineffective (check [] [in-vain kill ok]))))))

(deftest operations-after-an-immediate-restart-count-for-its-fault
  (are [counted step]
       (= counted (->> (serial (conj kill {:step step}) start ok ok ok)
                       (map (fn [seconds op] (assoc op :time (* seconds 1000000000)))
                            [0 1 2 3 20 21 22 23 30 31])
                       (successes [:kill])
                       :by-fault :kill :ok))
       2 7
       0 nil))

(deftest a-pause-lasts-until-its-own-nodes-are-resumed
  (is (= [[1 6] [3 4]]
         (map (juxt :start :end)
              (coverage/windows (serial [:nemesis :pause {"n1" :paused}]
                                        [:nemesis :pause {"n2" :paused}]
                                        [:nemesis :resume {"n2" :resumed}]
                                        [:nemesis :resume {"n1" :resumed}]))))))

(deftest each-kind-of-fault-has-a-line
  (is (= ["Successful operations: 4"
          "  under kill: 2, in 1 of 2 faults"
          "  under partition: 2, in 2 of 2 faults"
          "  under pause: none; this fault was never injected"]
         (coverage/lines
           {:coverage (successes [:kill :pause :partition]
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
  (testing "a node that has raised the alarm may refuse its chain"
    (are [valid? node] (= valid? (:valid? (coverage/chains ["n1" "n2"] true {"n1" whole}
                                                           [{:alarms {node "differs"}}])))
      true     "n2"
      :unknown "n1"))
  (is (= ["Chains compared: 2 of 3" "  blocks 1 to 2: n1" "  blocks 2 to 2: n2"]
         (coverage/lines
           {:chains (coverage/chains ["n1" "n2" "n3"] true {"n1" whole, "n2" tail} [])}))))

(deftest a-fault-without-an-observed-effect-does-not-count
  (doseq [[kind f] [[:kill :kill] [:pause :pause] [:partition :start-partition] [:damage :damage]
                    [:packet :start-packet] [:clock :bump-clock] [:clock :strobe-clock]
                    [:clock :drift-clock]]
          :let [fault #(vector :nemesis f {"n1" 1} {:observed? %})
                check #(successes [kind :membership]
                                  (apply serial [:nemesis :add-member "n1"] %&))
                never (check (fault false) ok)
                once (check (fault false) ok (fault true) ok)]]
    (testing f
      (is (= :unknown (:valid? never)))
      (is (re-find (re-pattern (str "^" (name kind) " faults were injected, but ")) (:why never)))
      (is (true? (:valid? once)))
      (is (some #{(str "  under " (name kind)
                       (when (= :clock kind) (if (= :drift-clock f) " drift" " jumps"))
                       ": 1, in 1 of 1 faults; 1 more had no observed effect")}
                (coverage/lines {:coverage once}))))))

(deftest jumps-and-drift-are-judged-separately
  (are [why faults]
       (= why (some->> (for [[f millis observed?] faults]
                         [:nemesis f {"n1" millis}
                          {:observed? observed?, :effect {"n1" {:expected millis}}}])
                       (#(apply serial (concat % [ok])))
                       (successes [:clock])
                       :why
                       (re-find #"no \w+")))
       nil        [[:bump-clock 9000 true] [:drift-clock 50 true]]
       "no jump"  [[:bump-clock 9000 false] [:drift-clock 50 true]]
       "no jump"  [[:strobe-clock 9000 false] [:drift-clock 50 true]]
       "no drift" [[:bump-clock 9000 true] [:drift-clock 50 false]]
       "no jump"  [[:bump-clock -1000 false] [:strobe-clock 9000 true]]
       nil        [[:bump-clock -999 false] [:strobe-clock 9000 true]]))

(deftest a-partition-lasts-until-the-next-has-replaced-it
  (is (= [[1 2.5] [2.5 4]]
         (map (juxt :start :end)
              (coverage/windows (serial cut (conj cut {:replaced-at 2.5})
                                        [:nemesis :stop-partition :healed]))))))

(deftest a-membership-change-counts-once-it-is-confirmed
  (are [valid? confirmed]
       (= valid? (:valid? (successes
                            [:membership]
                            (serial [:nemesis :remove-member "n1" {:change 0}] ok
                                    [:nemesis :restore-members {}
                                     {:confirmed-changes confirmed}]))))
       true     #{0}
       :unknown #{1}))

(deftest an-intact-disk-excuses-no-node
  (is (= #{"n2"} (coverage/damaged-nodes (serial [:nemesis :damage {"n1" ""} {:observed? false}]
                                                 [:nemesis :damage {"n2" ""} {:observed? true}])))))

(deftest charts-get-the-offsets-before-and-after-a-clock-operation
  (is (= [[0 {"n1" 1.25}] [1 {"n1" 0.0}]]
         (->> (serial [:nemesis :reset-clock ["n1"]
                       {:clock-offsets-before {"n1" 1.25}, :clock-offsets {"n1" 0.0}}])
              coverage/plotted
              (map (juxt :time :clock-offsets))
              distinct))))
