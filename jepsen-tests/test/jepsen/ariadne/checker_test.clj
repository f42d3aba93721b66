(ns jepsen.ariadne.checker-test
  (:require [clojure.test :refer [are deftest is testing]]
            [jepsen.ariadne.checker :as ariadne]
            [jepsen.ariadne.core :as core]
            [jepsen.ariadne.set :as sets]
            [jepsen.checker :as checker]
            [jepsen.history :as h]))

(def chain [{:height 2, :hash "bb", :ids [[2 1]]}])

(defn- history [& ops]
  (h/history (map-indexed (fn [i op] (assoc op :index i, :time i)) ops)))

(deftest the-witness-checks-a-history-of-jepsen
  (let [k (fn [v] (clojure.lang.MapEntry/create 7 v))
        written [{:process 0, :type :invoke, :f :write, :value (k 1)}
                 {:process :nemesis, :type :info, :f :kill, :value :one}
                 {:process 0, :type :ok, :f :write, :value (k 1), :position [2 0], :id [2 1]}
                 {:process 1, :type :invoke, :f :read, :value (k nil)}]
        check #(checker/check (ariadne/witness :register) {:nodes [], :name "t"
                                                                :start-time "now"}
                              (apply history (conj written %)) {})]
    (is (true? (:valid? (check {:process 1, :type :ok, :f :read, :value (k 1), :position [2]}))))
    (is (false? (:valid? (check {:process 1, :type :ok, :f :read, :value (k nil)
                                 :position [1]}))))))

(deftest the-summary-has-all-verdicts
  (is (= ["  Knossos: valid"
          "  Ariadne's checker: valid"]
         (ariadne/summary {:valid? true
                           :knossos {:valid? true, :results {}, :failures []}
                           :perf {:valid? true}
                           :ariadne {:valid? true, :failures []
                                     :rungs [{:rung "witness", :outcome :passed
                                              :words "the order is a linearization"}]}})))
  (is (= ["  Elle: INVALID: G-single-item-realtime, G0"]
         (ariadne/summary {:valid? false
                           :elle {:valid? false
                                  :anomaly-types [:G-single-item-realtime :G0]}})))
  (is (= ["  Knossos: INVALID: keys 3, 9"
          "  Ariadne's checker: INVALID: Key 3: a read of 5."
          "  crash: INVALID"
          "  settled: unknown: not all nodes reached one height within 60 s"]
         (ariadne/summary {:valid? false
                           :knossos {:valid? false, :failures [3 9]}
                           :crash {:valid? false}
                           :settled {:valid? :unknown
                                     :why "not all nodes reached one height within 60 s"}
                           :ariadne {:valid? false, :failures [{:key 3}]
                                     :counterexample {:sentence "Key 3: a read of 5."}}}))))

(deftest a-valid-verdict-quotes-the-step-that-decided
  (is (= ["all keys"]
         ((comp (partial map :why) ariadne/verdicts)
           {:ariadne {:valid? true
                      :rungs [{:rung "integrity", :outcome :passed, :words "the chains agree"}
                              {:rung "witness", :outcome :failed, :words "not a linearization"}
                              {:rung "zones", :outcome :passed, :words "all keys"}]}}))))

(deftest the-summary-has-the-cause-of-an-unknown-result
  (let [thrown {:valid? :unknown, :error {:via [{:type 'java.io.IOException}]
                                          :cause "Cannot run program \"dot\""}}]
    (is (= ["  Elle: unknown: Cannot run program \"dot\""]
           (ariadne/summary {:valid? :unknown, :elle thrown})))
    (testing "also if only one key is unknown"
      (is (= ["  Knossos: unknown: :out-of-memory"]
             (ariadne/summary {:valid? :unknown
                               :knossos {:valid? :unknown
                                         :results {3 {:valid? true}
                                                   4 {:valid? :unknown
                                                      :linearizable
                                                      {:valid? :unknown
                                                       :cause :out-of-memory}}}}}))))))

(deftest a-result-may-have-numbers-as-keys
  (is (= ["  set-full: unknown"]
         (ariadne/summary {:valid? :unknown
                           :set {:valid? :unknown
                                 :results {3 {:valid? :unknown
                                              :latencies (sorted-map 0 1, 0.5 2)}}}}))))

(deftest a-set-without-an-acknowledged-add-is-valid
  (let [check (fn [end seen]
                (:valid? (checker/check
                           (sets/set-checker) {}
                           (history {:process 0, :type :invoke, :f :add, :value 1}
                                    {:process 0, :type end, :f :add, :value 1}
                                    {:process 1, :type :invoke, :f :read, :value nil}
                                    {:process 1, :type :ok, :f :read, :value seen})
                           {})))]
    (is (true? (check :fail #{})))
    (is (true? (check :ok #{1})))
    (is (false? (check :ok #{})))))

(deftest nodes-with-different-heights-give-an-unknown-result
  (let [check #(:valid? (checker/check (ariadne/settled) {} (apply history %) {}))
        end (fn [settled?] {:process :nemesis, :type :info, :f :settle, :value settled?})]
    (is (true? (check [(end nil) (end true)])))
    (is (= :unknown (check [(end nil) (end false)])))
    (is (= :unknown (check [])))))

(deftest a-run-without-a-successful-cas-is-unknown
  (let [check #(checker/check (ariadne/stats) {}
                              (history {:process 0, :type :invoke, :f :cas}
                                       {:process 0, :type %, :f :cas})
                              {})]
    (is (true? (:valid? (check :ok))))
    (is (= [:unknown "no cas succeeded"] ((juxt :valid? :why) (check :fail))))))

(deftest a-failed-assertion-of-a-checker-is-unknown
  (let [failing (ariadne/catching-assertions (ariadne/plain (fn [_ _] (assert false))))]
    (is (= :unknown (:valid? (checker/check failing {} (history) {}))))))

(deftest a-stored-test-of-test-all-keeps-its-workload-and-faults
  (let [stored {:workload :bank, :title [:calm], :nodes ["n1"], :ops-per-key 5}
        checkers (core/checkers stored #{:partition})]
    (is (contains? checkers :bank))
    (is (= {} (:by-fault (checker/check (:coverage checkers) stored (history) {}))))))

(deftest the-verdict-does-not-depend-on-the-page
  (let [results {:valid? false, :knossos {:valid? false}}
        conclusion (atom nil)
        path (apply str (repeat 20 "/my clone"))]
    (doseq [[write! ending] [[(constantly path) (str "Report:\n    " path)]
                             [(fn [& _] (throw (Error. "full"))) "written: java.lang.Error: full"]]]
      (with-redefs [ariadne/write-page! write!]
        (is (= results (checker/check (ariadne/with-summary (ariadne/plain (constantly results))
                                        conclusion)
                                      {:name "t", :start-time "now"} (history) {}))))
      (is (.endsWith ^String @conclusion ending)))))

(deftest the-conclusion-opens-with-the-warning-of-an-undeployed-edit
  (are [opening tested] (re-find opening (ariadne/conclusion {:tested tested} [] {} "" ""))
    #"(?s)^Warning: .*: site.yml\nAdd the other .*\n\nTested: "
    {:checkout :different, :deploy "site.yml"}
    #"^Tested: "                              {:checkout :same}))

(deftest the-exit-code-follows-the-verdict
  (is (= [0 1 2] (map #(core/exit-code {:results {:valid? %}}) [true false :unknown]))))

(deftest only-a-test-without-ssh-needs-no-logs
  (let [check #(:valid? (checker/check (:logs (ariadne/cluster-checkers []))
                                       (merge {:nodes ["n1"], :name "t", :start-time "now"} %)
                                       (history) {}))]
    (is (= :unknown (check {})))
    (is (true? (check {:cluster-file "cluster.properties"})))))
