(ns jepsen.ariadne.targets-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest]]
   [jepsen.ariadne.targets :as targets]))

(defn- state [up grudge]
  {:nodes [1 2 3 4 5], :up up, :voters up, :grudge grudge})

(def all #{1 2 3 4 5})
(def two-hear-nobody {1 #{3 4 5}, 2 #{3 4 5}})

(deftest victims-leave-a-quorum-together-with-other-faults
  (are [chosen? up grudge keep-quorum? nodes]
       (= (when chosen? nodes) (targets/victims (state up grudge) keep-quorum? (constantly nodes)))
       true  all        nil             true  [1 2]
       false #{1 2 3 4} nil             true  [1 2]
       true  #{1 2 3 4} nil             false [1 2]
       true  all        two-hear-nobody true  [1]
       false all        two-hear-nobody true  [3]
       false #{1 2 3 4} nil             false [5]
       false all        nil             false []))

(deftest a-partition-separates-running-nodes-and-leaves-a-quorum
  (are [chosen? up keep-quorum?]
       (= chosen? (some? (targets/partition-grudge (state up nil) keep-quorum?
                                                   (constantly two-hear-nobody))))
       true  #{2 3 4 5} true
       false #{1 2 3 4} true
       true  #{1 2 3 4} false
       false #{3 4 5}   false))
