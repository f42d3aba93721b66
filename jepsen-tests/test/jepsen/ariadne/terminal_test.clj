(ns jepsen.ariadne.terminal-test
  (:require
   [clojure.test :refer [are deftest is]]
   [jepsen.ariadne.histories :refer [serial]]
   [jepsen.ariadne.terminal :as terminal]
   [jepsen.generator :as gen]))

(deftest the-terminal-shows-failures-but-no-operations
  (are [shown? logger level] (= shown? (terminal/shown? logger level))
    true  "jepsen.ariadne.terminal" "INFO"
    true  "jepsen.ariadne.nemesis"  "WARN"
    true  "jepsen.cli"              "ERROR"
    false "jepsen.cli"              "INFO"
    false "jepsen.print"            "INFO"))

(deftest faults-and-progress-get-one-line-each
  (let [lines (atom [])]
    (with-redefs [terminal/say #(swap! lines conj (subs % 10))]
      (reduce #(gen/update %1 {} nil (update %2 :time * 1000000000))
              (terminal/with-progress nil)
              (serial [:nemesis :kill :one {:value :not-now}]
                      [:nemesis :kill :one {:value {"n1" :killed}, :observed? false}]
                      [:ok :write 1]
                      [:nemesis :start :all]
                      [:nemesis :pause :one {:exception {}, :error "no signal\ndetails"}]
                      [:ok :read 1])))
    (is (= ["kill (one) postponed" "kill (one): n1; no effect was observed" "kill healed"
            "pause failed: no signal" "operations: 1 ok, 0 failed, 0 indeterminate"]
           @lines))))
