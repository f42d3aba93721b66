(ns jepsen.ariadne.effects-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest is]]
   [jepsen.ariadne.effects :as effects]))

(deftest one-affected-node-is-enough
  (are [observed? measurements] (= observed? (:observed? (effects/record {} pos? measurements)))
    true  {"n1" 0, "n2" 1}
    false {"n1" 0}
    false {}))

(deftest a-signal-must-change-the-state-of-a-process
  (are [killed? paused? before after]
       (= [killed? paused?] ((juxt effects/killed? effects/paused?) {:before before, :after after}))
       true  false "S" nil
       true  false "T" "Z"
       false true  "R" "T"
       false false "S" "R"
       false false "T" "T"
       false false nil nil))

(deftest a-byte-must-read-back-differently
  (is (effects/corrupted? {:before 0, :after 255}))
  (is (not-any? effects/corrupted? [{:before 7, :after 7} {:before 7} {:after 255}])))

(deftest a-clock-must-move-by-more-than-the-error-of-the-measurement
  ;; The node's clock is 9 s ahead from the start.
  (are [shifted? f plan sent wall received]
       (= shifted? (effects/shifted?
                     (effects/clock-shift f plan (effects/clock-reading 0 9001 2)
                                          (effects/clock-reading sent wall received))))
       true  :bump-clock   5000         1000 15001 1002
       true  :bump-clock   -5000        1000 5001  1002
       false :bump-clock   5000         1000 10001 1002
       false :bump-clock   5000         1000 5001  1002
       false :bump-clock   5000         1000 12001 1002
       false :bump-clock   100          1000 10200 1200
       true  :strobe-clock {:delta 250} 1000 10251 1002
       false :strobe-clock {:delta 250} 1000 10001 1002
       true  :drift-clock  0.95         1000 9951  1002
       false :drift-clock  0.95         1000 10001 1002))

(deftest a-cut-must-drop-packets-and-let-none-through
  (is (effects/cut? {:dropped 3, :replies 0}))
  (is (not-any? effects/cut? [{:dropped 0, :replies 0} {:dropped 3, :replies 1}])))

(deftest pings-must-show-the-behavior-of-a-packet-fault
  (let [healthy [[1 0.4] [2 0.3] [3 0.5]]
        slow [[1 51.0] [2 0.3] [3 48.0]]
        shown (fn [before after]
                (filter #(effects/disturbed? {% {}} {:before (effects/ping-statistics 3 before)
                                                     :after  (effects/ping-statistics 3 after)})
                        [:delay :reorder :loss :duplicate]))]
    (are [behaviors before after] (= behaviors (shown before after))
      [:delay :reorder] healthy slow
      [:loss]           healthy (rest healthy)
      [:duplicate]      healthy (conj healthy [3 0.6])
      []                healthy healthy
      []                healthy (assoc healthy 1 [2 900.0])
      []                healthy (pop healthy)
      []                healthy []
      []                slow    slow
      []                []      slow)))
