(ns jepsen.ariadne.timeouts-test
  {:plain true}
  (:require
   [clojure.test :refer [deftest is]]
   [jepsen.ariadne.timeouts :as timeouts]))

(deftest the-scale-is-a-small-positive-integer
  (is (= [1 1 1 10 99] (map timeouts/parse-scale [nil "" "1" "10" "99"])))
  (is (not-any? timeouts/parse-scale ["0" "-2" "1.5" "100" "05" "slow"])))
