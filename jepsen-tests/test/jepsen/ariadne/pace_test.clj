(ns jepsen.ariadne.pace-test
  (:require
   [clojure.test :refer [are deftest is testing]]
   [jepsen.ariadne.pace :as pace]
   [jepsen.ariadne.statuses :as statuses]
   [jepsen.generator :as gen]
   [jepsen.generator.test :as gen.test]
   [jepsen.random :as rand]))

(def ^:private nodes ["n1" "n2" "n3" "n4" "n5"])
(def ^:private all-faults #{:partition :kill :pause :clock :power :disk})

(defn- seconds [nanos] (/ nanos 1e9))

(defn- leader-after
  "A cluster that elects another node a second after its leader was cut off from a quorum."
  [{:keys [leader grudge cut-at] :as cluster} now]
  (let [isolated? #(< 2 (count (get grudge %)))]
    (if (and (isolated? leader) (< (+ cut-at 1e9) now))
      (-> cluster (assoc :leader (first (remove isolated? nodes))) (update :ballot inc))
      (assoc cluster :available? (not (isolated? leader))))))

(defn- complete [cluster seen {:keys [f value process time] :as op}]
  (let [{:keys [leader ballot available?]} (swap! cluster leader-after time)]
    (swap! seen statuses/with-status leader {"leads" (str ballot)})
    (case f
      :start-partition (swap! cluster assoc :grudge (last value), :cut-at time)
      :stop-partition  (swap! cluster dissoc :grudge)
      nil)
    (cond-> (assoc op :time (+ time 20000000), :done? true)
      (integer? process) (assoc :type (if available? :ok :fail), :node leader, :id [0 0]))))

(defn- visible-sleep
  "Jepsen's interpreter tells a generator of its sleeps, and a step waits for that. Jepsen's
  simulation does not, so a sleep becomes an ordinary operation there."
  [op]
  (cond-> op (= :sleep (:type op)) (assoc :type :info, :f :sleep)))

(defn- played
  "The invocations of a simulated test with writes, and the value of its last operation."
  [{:keys [random alarms] :as options}]
  (rand/with-seed 7
    (with-redefs [gen.test/default-test {:nodes nodes}]
      (let [seen (atom {:alarms alarms})
            cluster (atom {:leader "n1", :ballot 1})
            pace (pace/of (merge {:nodes nodes, :faults all-faults, :time-limit 60, :seen seen}
                                 options))
            ops (->> (gen/delay 0.05 (gen/repeat {:f :write}))
                     (gen/nemesis (pace/nemesis-generator pace random))
                     (pace/workload pace {:reads #(assoc % :f :read)})
                     (gen/map visible-sleep)
                     (#(gen.test/simulate (gen.test/n+nemesis-context 5) %
                                          (fn [_ op] (complete cluster seen op))))
                     (filterv (complement :done?)))]
        (assoc (:value (pace/end-of-workload pace)) :ops ops)))))

(defn- outcomes [{:keys [scenarios]}]
  (into {} (map (juxt :name :outcome)) scenarios))

(deftest the-default-plays-all-scenarios-and-then-failovers
  (let [{:keys [ops end failovers] :as result} (played {:open-ended? true})
        [scenarios later] (split-with #(not= (:name (last (:scenarios result))) (:scenario %))
                                      (filter :step ops))
        asleep (filter #(= "sleep" (:scenario %)) scenarios)]
    (is (every? #{:happened :estimated} (vals (outcomes result))))
    (is (= [:drift-clock :pause :start-partition :resume :reset-clock] (map :f asleep)))
    (testing "the leader sleeps, and it wakes after the election"
      (let [[_ pause cut resume] asleep]
        (is (some (set (:value pause)) (:leaders cut)))
        (is (< 1 (seconds (- (:time resume) (:time cut))) 2))))
    (testing "some clients only read"
      (is (some #(= :read (:f %)) ops)))
    (is (< 3 (count (filter #(and (= :start-partition (:f %)) (nil? (:scenario %))) later))))
    (is (< 10 failovers))
    (is (== 60 (seconds end)))))

(deftest a-test-has-only-its-kinds-of-faults
  (doseq [pace [:classic :failover]
          :let [result (played {:faults #{:partition}, :pace pace})]]
    (is (= #{:start-partition :stop-partition} (set (map :f (filter :step (:ops result))))))
    (is (= ({:classic :omitted} pace) ((outcomes result) "sleep")))))

(deftest only-a-test-without-a-time-limit-runs-on
  (let [end #(seconds (:end (played (assoc % :time-limit 10))))]
    (is (== 10 (end {})))
    (is (< 10 (end {:open-ended? true}) 31))
    (testing "but not after an alarm"
      (is (== 10 (end {:open-ended? true, :alarms {"n1" "differs"}}))))
    (testing "also for a random fault that is still missing"
      (is (== 30 (end {:open-ended? true, :pace :standard, :faults #{:kill}})))
      (is (== 10 (end {:open-ended? true, :pace :standard, :faults #{:kill}
                       :random {:type :info, :f :kill, :value ["n1"]}}))))))

(deftest other-kinds-follow-the-scenarios
  (let [{:keys [ops]} (played {:faults #{:partition :damage}
                               :random {:type :info, :f :damage}})
        [scenarios others] (split-with :step (filter #(= :nemesis (:process %)) ops))]
    (is (seq scenarios))
    (is (= [:damage] (map :f others)))))

(deftest steps-need-a-minority-to-cut-off
  (are [pace options] (= pace (pace/chosen (merge {:nodes nodes, :faults all-faults} options)))
    :classic  {}
    :failover {:pace :failover}
    :standard {:pace :standard}
    :standard {:faults #{:kill :clock}}
    :standard {:faults #{}}
    :standard {:nodes ["n1" "n2"]}))

(deftest an-old-leader-does-not-displace-its-successor
  (is (= "n2" (:leader (reduce (fn [seen [node ballot]]
                                 (statuses/with-status seen node {"leads" ballot}))
                               {}
                               [["n1" "1.1.1"] ["n2" "2.2.1"] ["n1" "1.1.1"] ["n3" "0.0.0"]])))))
