(ns jepsen.ariadne.preflight-test
  (:require [clojure.test :refer [deftest is testing]]
            [jepsen.ariadne.preflight :as preflight]))

(deftest elle-needs-graphviz
  (let [errors #(preflight/errors-here {:workload %} (constantly false))]
    (doseq [workload [:append :wr :bank]]
      (is (re-find #"apt-get install graphviz$" (first (errors workload)))))
    (testing "test-all runs every workload"
      (is (= 1 (count (errors nil)))))
    (is (empty? (errors :register))))
  (is (empty? (preflight/errors-here {:workload :append} #{"dot"}))))

(def config "cluster=a\nmember.n1=10.0.0.1:7001\nmember.n2=10.0.0.2:7001\n")

(defn- errors [look] (preflight/errors-on-machine "n1" ["n1" "n2"] (merge {:config config} look)))

(deftest the-default-has-the-faults-that-the-machines-support
  (let [options {:nemesis #{:partition :clock}, :nodes ["n1" "n2" "n3"]}
        wanted (preflight/wanted-faults options)]
    (is (= #{:partition :clock :power :disk :restart :transfer :membership} wanted))
    (is (= #{:partition :clock :power :disk}
           (preflight/wanted-faults (assoc options :pace :failover))))
    (is (= wanted (preflight/possible-faults wanted [{:fuse? true, :clock :file}])))
    (is (= #{:partition :restart :transfer :membership}
           (preflight/possible-faults wanted [{:fuse? false} {:clock :none}])))
    (doseq [other [{:named-faults? true} {:pace :standard}]]
      (is (= #{:partition :clock} (preflight/wanted-faults (merge options other)))))))

(deftest unsupported-faults-are-reported-before-the-test
  (is (= [] (errors {})))
  (is (= [] (errors {:clock :file, :netem? true})))
  (is (= ["packet faults need netem, and the kernel of n1 lacks it; remove packet from --nemesis"]
         (errors {:netem? false})))
  (is (re-find #"^power and disk faults need /dev/fuse" (first (errors {:fuse? false}))))
  (is (re-find #"^n1 has a root qdisc" (first (errors {:own-queue? true}))))
  (is (re-find #"that no test created" (first (errors {:foreign-home? true}))))
  (is (re-find #"^clock faults are refused on n1" (first (errors {:clock :none}))))
  (is (re-find #"^n1 is not deployed: " (first (errors {:config nil}))))
  (is (re-find #"^n1 was deployed without n3"
               (first (preflight/errors-on-machine "n1" ["n1" "n3"] {:config config})))))
