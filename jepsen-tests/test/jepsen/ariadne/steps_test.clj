(ns jepsen.ariadne.steps-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest is testing]]
   [jepsen.ariadne.steps :as steps])
  (:import
   (ariadne.faults.kinds ClockSetting ClockSkewFault DiskFault DiskTrouble FaultKind Grudge KillFault LifecycleFault PartitionFault PauseFault PowerFault PowerLoss)
   (ariadne.faults.steps FailoverStep)
   (java.util TreeMap)))

(defn- cut [links]
  (PartitionFault. "" [] links "" false))

(def ^:private isolate-n1 (cut (Grudge/between ["n1"] ["n2" "n3"])))
(def ^:private isolate-n2 (cut (Grudge/between ["n2"] ["n1" "n3"])))
(def ^:private slow-n3 (DiskFault. "" ["n3"] DiskTrouble/SLOW 150))

(defn- pause [& nodes] (PauseFault. "" nodes))
(defn- kill [& nodes] (KillFault. "" nodes))
(defn- power [& nodes] (PowerFault. "" nodes PowerLoss/UNFORCED "" false))
(defn- clock [node millis] (ClockSkewFault. "" (TreeMap. {node (ClockSetting/bump millis)})))

(defn- state [faults]
  (steps/state (FailoverStep. [] false faults {})))

(defn- change [before after]
  (for [{:keys [f value]} (steps/operations (state before) (state after))]
    (if (= :start-partition f) f [f value])))

(deftest a-leader-sleeps-and-wakes-inside-its-cut
  (is (= [[:bump-clock {"n1" -30000}] [:pause ["n1"]] :start-partition]
         (change [] [isolate-n1 (pause "n1") (clock "n1" -30000)])))
  (is (= [[:resume ["n1"]]] (change [isolate-n1 (pause "n1")] [isolate-n1])))
  (is (= [[:stop-partition nil] [:reset-clock ["n1"]]] (change [isolate-n1 (clock "n1" 5)] []))))

(deftest the-clock-of-a-suspended-node-is-slow-until-it-has-woken
  (let [asleep (steps/suspended (state [(pause "n1" "n2") (clock "n2" 5)]))
        change #(map (juxt :f :value) (steps/operations %1 %2))]
    (is (= [[:bump-clock {"n2" 5}] [:drift-clock {"n1" 0.1}] [:pause ["n1" "n2"]]]
           (change {} asleep)))
    (is (= [[:resume ["n1" "n2"]] [:reset-clock ["n2" "n1"]]] (change asleep {})))))

(deftest the-power-fails-before-the-old-cut-heals-and-the-disk-gets-fast
  (is (= [[:cut-power ["n2" "n3"]] :start-partition [:fast-disk ["n3"]]]
         (change [isolate-n1 slow-n3] [isolate-n2 (power "n2" "n3")]))))

(deftest a-disk-slows-inside-the-cut-and-only-the-last-one-gets-fast-after-the-step
  (let [slow-both (DiskFault. "" ["n2" "n3"] DiskTrouble/SLOW 150)
        later #(map (juxt :f :after-step?) (steps/operations (state [slow-both]) (state %)))]
    (is (= [:start-partition [:slow-disk {"n3" 150}]] (change [] [isolate-n1 slow-n3])))
    (is (= [[:fast-disk nil]] (later [slow-n3])))
    (is (= [[:fast-disk true]] (later [])))))

(deftest only-what-differs-is-changed
  (are [operations before after] (= operations (change before after))
    []                                   [isolate-n1 slow-n3] [slow-n3 isolate-n1]
    [[:pause ["n3"]] [:resume ["n1"]]]   [(pause "n1" "n2")]  [(pause "n2" "n3")]
    [[:kill ["n2"]] [:start ["n1"]]]     [(kill "n1")]        [(kill "n2")]
    [[:restore-power ["n1"]]]            [(power "n1")]       [])
  (testing "a jump starts from the true time"
    (is (= [[:reset-clock ["n1"]] [:bump-clock {"n1" 7}]]
           (change [(clock "n1" 5)] [(clock "n1" 7)])))))

(deftest a-cut-has-its-direction-and-its-links
  (are [value fault] (= [value] (map :value (steps/operations {} (state [fault]))))
    [nil :symmetric {"n1" #{"n2" "n3"}, "n2" #{"n1"}, "n3" #{"n1"}}] isolate-n1
    [nil :one-way {"n2" #{"n1"}}] (cut (Grudge/oneWay ["n1"] ["n2"]))))

(deftest procedures-run-inside-the-new-cut
  (let [on-n1 #(LifecycleFault. (FaultKind/of %) "" ["n1"] "")]
    (are [operations before after] (= operations (change before after))
      [[:terminate ["n1"]]]                      []                           [(on-n1 "restart")]
      [[:restart ["n1"]]]                        [(on-n1 "restart")]          []
      [[:hand-over "n1"]]                        []                           [(on-n1 "transfer")]
      [:start-partition]                         [(on-n1 "transfer")]         [isolate-n1]
      [:start-partition [:remove-member "n1"]]   []              [isolate-n1 (on-n1 "leave")]
      [[:stop-partition nil] [:add-member "n1"]] [isolate-n1 (on-n1 "leave")] [])))

(deftest a-disk-is-watched-and-armed-before-its-node-catches-up
  (let [armed (-> (state [(PowerFault. "" ["n1"] PowerLoss/UNFORCED PowerFault/REPLACEMENT false)])
                  (assoc :watched ["n1"]))
        change #(map (juxt :f :value) (steps/operations %1 %2))]
    (is (= [[:watch-files ["n1"]] [:arm-power-cut ["n1"]] [:stop-partition nil]]
           (change (state [isolate-n1]) armed)))
    (is (= [[:watch-files []] [:cut-power ["n1"]] [:restore-power ["n1"]]] (change armed {})))
    (is (= ["n1"] (:awaited (last (steps/operations armed {})))))))
