(ns jepsen.ariadne.states-test
  {:plain true}
  (:require
   [clojure.test :refer [deftest is]]
   [jepsen.ariadne.states :as states]))

(defn- call [process f from to result]
  [{:process process, :type (if (= :nemesis process) :info :invoke), :f f, :time from}
   (merge {:process process, :type :info, :f f, :time to} result)])

(defn- stop [f from to after]
  (call :nemesis f from to {:value {"n1" :done}, :effect {"n1" {:before "S", :after after}}}))

(defn- heal [f from to] (call :nemesis f from to {:value :all}))
(defn- answer [from to] (call 0 :read from to {:type :ok, :node "n1"}))

(defn- exit [time killed?]
  (call :nemesis :collect-chains 900 901
        {:value {}, :exits [{:node "n1", :time time, :status "KILL", :killed? killed?}]}))

(defn- up [time] {:time time, :up? true})
(defn- leads [time] (assoc (up time) :ballot "a"))
(defn- silent [asked time] {:asked asked, :time time, :up? false})

(defn- observed [polls calls]
  (states/observed (map-indexed #(assoc %2 :index %1) (sort-by :time (apply concat calls)))
                   {"n1" polls}))

(defn- downtimes [polls & calls]
  (map (juxt :start :end (comp :name :cause)) (states/downtimes (observed polls calls))))

(deftest a-slow-pause-begins-with-the-first-unanswered-poll
  (is (= [[30 75 "pause"]]
         (downtimes [(up 5) (up 25) (silent 30 40) (silent 45 55) (up 75)]
                    (stop :pause 10 50 "T") (heal :resume 60 90)))))

(deftest a-pause-between-two-polls-is-drawn-from-its-measurement
  (is (= [[20 35 "pause"]]
         (downtimes [(up 15) (up 35)] (stop :pause 10 20 "T") (heal :resume 30 40)))))

(deftest a-node-that-answers-a-client-is-not-down
  (is (empty? (downtimes [(up 5) (silent 10 20) (up 25)] (answer 12 14))))
  (is (= [[10 24 "no answer"]]
         (downtimes [(up 5) (silent 10 20) (up 30)] (answer 8 14) (answer 22 24)))))

(deftest a-kill-takes-over-from-a-pause-and-the-restart-ends-both
  (is (= [[20 35 "pause"] [35 70 "kill"]]
         (downtimes [(up 5) (up 70)] (stop :pause 10 20 "T") (stop :kill 30 40 nil)
                    (heal :start 50 60) (heal :resume 80 90) (exit 35 true)))))

(deftest an-exit-ends-the-leadership-before-the-next-poll
  (let [states (observed [(leads 5) (silent 12 30) (leads 50)] [(exit 10 false) (answer 40 45)])]
    (is (= ["leader" "unknown" "down" "unknown" "leader"]
           (mapcat #(keys (states/roles states %)) [5 9 11 46 50])))
    (is (= [[5 5] [50 50]] (map (juxt :start :end) (states/leaderships states))))))
