(ns jepsen.ariadne.scenarios-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest is]]
   [jepsen.ariadne.brief :as brief]
   [jepsen.ariadne.histories :refer [serial]]
   [jepsen.ariadne.scenarios :as scenarios]))

(def ^:private test-map {:nodes ["n1" "n2" "n3"]})

(defn- jump [node expected shift]
  [:nemesis :bump-clock {node expected}
   {:effect {node {:expected expected, :shift shift, :error 1}}}])

(defn- isolate-n1 [leader replies]
  [:nemesis :start-partition [:one :symmetric {"n1" #{"n2" "n3"}, "n2" #{"n1"}, "n3" #{"n1"}}]
   {:leaders [leader], :effect {leader {:dropped 1, :replies replies}}}])

(def ^:private rewind (jump "n1" -9000 -9000))

(deftest a-pass-says-if-no-leader-was-isolated-with-its-clock-set-back
  (are [listed? calls]
       (= listed? (->> {:valid? true, :coverage {:by-fault {:clock {}, :partition {}}}}
                       (brief/limits test-map (apply serial (conj calls [:ok :write 1])))
                       first
                       second
                       (re-find #"^isolating the leader")
                       some?))
       false [rewind (isolate-n1 "n1" 0)]
       false [rewind (isolate-n1 "n1" 0) [:nemesis :pause {"n2" :paused}]]
       true  [rewind (isolate-n1 "n1" 0) [:nemesis :pause {"n1" :paused}]]
       true  []
       true  [rewind (isolate-n1 "n1" 0) [:ok :read 1] [:nemesis :stop-partition :healed]]
       true  [rewind [:nemesis :start-partition :not-now]]
       true  [rewind (isolate-n1 "n1" 1)]
       true  [rewind (isolate-n1 "n2" 0)]
       true  [rewind [:nemesis :reset-clock ["n1"]] (isolate-n1 "n1" 0)]
       true  [(isolate-n1 "n1" 0) rewind]
       true  [(jump "n2" -9000 -9000) (isolate-n1 "n2" 0)]
       true  [(jump "n1" -9000 0) (isolate-n1 "n1" 0)]
       true  [(jump "n1" -50 -50) (isolate-n1 "n1" 0)]
       true  [(jump "n1" 9000 9000) (isolate-n1 "n1" 0)]))

(defn- attempt [name outcome start]
  {:name name, :outcome outcome, :start start, :end (inc start)})

(defn- ended [value & calls]
  (apply serial (concat calls [[:nemesis :end-workload (merge {:end 100, :failovers 3} value)]])))

(deftest a-scenario-counts-only-if-its-faults-had-an-effect
  (let [pause (fn [observed?] [:nemesis :pause {"n1" :paused} {:observed? observed?}])
        missed #(->> (ended {:scenarios (for [start %&] (attempt "sleep" :happened start))}
                            (pause true) (pause false) (pause true))
                     (map (fn [op] (assoc op :scenario "sleep")))
                     scenarios/missed)]
    (is (= ["the scenario sleep (a fault had no effect)"] (missed 2)))
    (is (empty? (missed 2 4)))))

(deftest the-band-has-the-span-of-each-attempt-that-was-played
  (is (= [["alone" "" [5 6]] ["logs" "no time" [90 100]] ["clock" "need other faults" nil]]
         (for [shown (scenarios/band
                       (ended {:scenarios [(attempt "alone" :happened 5)
                                           (assoc (attempt "logs" :unfinished 90) :end 3)
                                           (assoc (attempt "clock" :omitted 3) :end 3)]}))]
           [(.name shown) (.obstacle shown)
            (when-let [span (.orElse (.span shown) nil)] [(.startNanos span) (.endNanos span)])]))))

(deftest a-pass-leads-with-its-strength
  (let [calls [[:ok :write 1 {:id [1 1]}] [:ok :read 1] [:info :write 2 {:id [1 2]}]
               [:ok :cas [1 3] {:id [1 3]}]]
        two [(attempt "alone" :happened 0) (attempt "logs" :missed 0)]]
    (are [sentence value] (= sentence (scenarios/strength (apply ended value calls)))
      "1 of 2 scenarios happened, with 3 failovers and 2 acknowledged writes." {:scenarios two}
      "The test had 3 failovers and 1 acknowledged write."                     {:end 3}
      "The test had 3 failovers and 2 acknowledged writes, at 1/4 of the usual load."
      {:load-share 0.25}
      nil {:failovers nil})))

(deftest a-pass-needs-its-scenarios
  (let [check (fn [demand succession alone clock]
                (scenarios/check (ended {:demand demand, :succession succession
                                         :scenarios [(attempt "alone" alone 0)
                                                     (attempt "clock" clock 0)
                                                     (attempt "logs" :missed 0)]})))]
    (are [valid? arguments] (= valid? (:valid? (apply check arguments)))
      true     [:all :fails-over :happened :happened]
      true     [:all :fails-over :happened :omitted]
      :unknown [:all :fails-over :happened :skipped]
      true     [:one :fails-over :happened :skipped]
      :unknown [:one :fails-over :missed-leader :unfinished]
      :unknown [:one :never-replaced :no-failover :no-failover]
      true     [:all :unknown :no-leader :no-leader]
      ;; A history of release 0.9.0.
      true     [nil nil :estimated :unfinished])
    (is (= {:valid? true}
           (scenarios/check (ended {:demand :all, :succession :never-replaced}
                                   [:nemesis :collect-chains {} {:alarms {"n1" "differs"}}]))))
    (is (re-find #"^a pass needed one of the scenario alone .*; raise --time-limit"
                 (:why (check :one :fails-over :missed-leader :unfinished))))))

(deftest missed-scenarios-come-first-among-the-limits
  (let [history (ended {:demand :one, :succession :fails-over
                        :scenarios [(attempt "alone" :happened 0) (attempt "clock" :unfinished 0)]}
                       (isolate-n1 "n1" 0) [:ok :write 1])
        [[_ untested] [_ remedy]]
        (brief/limits test-map history {:valid? true, :coverage {:by-fault {:partition {}}}})]
    (is (re-find #"^the scenario clock \(no time\); " untested))
    (is (re-find #"^the command without --time-limit; " remedy))))

(deftest one-clock-mechanism-does-not-cover-the-other
  (are [untested calls] (= untested (scenarios/untested test-map #{:clock} (apply serial calls)))
    ["clock drift"] [rewind]
    ["clock jumps"] [[:nemesis :drift-clock {"n1" 1.25}]]
    []              [rewind [:nemesis :drift-clock {"n1" 1.25}]]))

(deftest a-postponed-fault-is-listed-unless-it-happened-later
  (is (= ["kill (primaries)"]
         (scenarios/untested test-map #{:kill}
                             (serial [:nemesis :kill :primaries {:value :not-now}]
                                     [:nemesis :kill :one {:value :not-now}]
                                     [:nemesis :kill :one {:value {"n1" :killed}}])))))

(deftest a-postponed-fault-is-not-listed-if-another-hit-such-targets
  (let [kill (fn [node] [:nemesis :kill :one {:value {node :killed}, :leaders ["n1"]}])
        postponed (fn [f value] [:nemesis f value {:value :not-now}])
        cut (fn [grudge observed?] [:nemesis :start-partition [:primaries :symmetric grudge]
                                    {:observed? observed?}])]
    (are [untested calls] (= untested (scenarios/untested test-map #{} (apply serial calls)))
      []                   [(postponed :kill :primaries) (kill "n1")]
      ["kill (primaries)"] [(postponed :kill :primaries) (kill "n2")]
      ["pause (primaries)"] [(postponed :pause :primaries) (kill "n1")]
      [] [(postponed :start-partition [:one :symmetric]) (cut {"n1" #{"n2" "n3"}} true)]
      ["partition (one)"]
      [(postponed :start-partition [:one :symmetric]) (cut {"n1" #{"n2"}} true)]
      ["partition (one)"]
      [(postponed :start-partition [:one :symmetric]) (cut {"n1" #{"n2" "n3"}} false)])))

(deftest a-plan-without-a-choice-of-targets-is-covered-by-any-such-fault
  (doseq [[f planned happened] [[:bump-clock {"n2" 50} {"n1" -9000}]
                                [:bump-clock :primaries {"n1" -9000}]
                                [:strobe-clock {"n2" {:delta 5, :period 5}} {"n1" {}}]
                                [:kill ["n2"] {"n1" :killed}]
                                [:pause ["n2"] {"n1" :paused}]]
          :let [gaps #(->> (apply serial [:nemesis f planned {:value :not-now}] %&)
                           (scenarios/untested test-map #{})
                           (remove #{"clock drift"}))]]
    (is (= 1 (count (gaps))))
    (is (empty? (gaps [:nemesis f :one {:value happened}])))))
