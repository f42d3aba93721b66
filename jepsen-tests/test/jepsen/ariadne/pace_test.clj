(ns jepsen.ariadne.pace-test
  (:require
   [clojure.test :refer [are deftest is testing]]
   [jepsen.ariadne.pace :as pace]
   [jepsen.ariadne.scenarios :as scenarios]
   [jepsen.ariadne.statuses :as statuses]
   [jepsen.generator :as gen]
   [jepsen.generator.test :as gen.test]
   [jepsen.random :as rand]))

(def ^:private nodes ["n1" "n2" "n3" "n4" "n5"])
(def ^:private all-faults
  #{:partition :kill :pause :clock :power :disk :restart :transfer :membership})

(defn- seconds [nanos] (/ nanos 1e9))

(defn- successor
  "A second after its leader was cut off from a quorum, another node campaigns. It wins 0.2 s later,
  unless the cluster is :fixed?."
  [{:keys [leader grudge cut-at won-at fixed?] :as cluster} now]
  (let [isolated? #(< 2 (count (get grudge %)))]
    (if (and (isolated? leader) (< (+ cut-at 1e9) now) (not fixed?))
      (-> (assoc cluster :leader (first (remove isolated? nodes)), :won-at (+ now 2e8))
          (assoc :won? false, :available? false)
          (update :round inc))
      (assoc cluster
             :won?       (< won-at now)
             :available? (and (< (+ won-at 3e8) now) (not (isolated? leader)))))))

(defn- status [{:keys [leader round won?]}]
  (let [ballot (str "0." round "." (subs leader 1))]
    {"id" (subs leader 1), "promised" ballot, "leads" (if won? ballot "0.0.0")}))

(defn- complete
  "The nemesis skips the first :skips clock jumps. A write takes :write-nanos. A watched node
  replaces a file at once, unless the cluster :keeps-files?."
  [cluster seen {:keys [f value process time step] :as op}]
  (let [{:keys [leader available? skips write-nanos] :as now} (swap! cluster successor time)
        skips? (and (= :bump-clock f) (pos? skips))]
    (swap! seen statuses/with-status leader (status now))
    (case f
      :start-partition (swap! cluster assoc :grudge (last value), :cut-at time)
      :stop-partition  (swap! cluster dissoc :grudge)
      :watch-files     (when-not (:keeps-files? now) (swap! seen assoc :replaced-in-step step))
      :bump-clock      (swap! cluster update :skips dec)
      nil)
    (cond-> (assoc op :time (+ time (cond (:tick? op) 0, (= :write f) write-nanos, :else 20000000))
                   :done? true)
      skips?             (assoc :value :not-now)
      (integer? process) (assoc :type (if available? :ok :fail), :node leader, :id [0 0]))))

(defn- visible-sleep
  "Jepsen's interpreter tells a generator of its sleeps, and a step waits for that. Jepsen's
  simulation does not, so a sleep becomes an ordinary operation there."
  [op]
  (cond-> op (= :sleep (:type op)) (assoc :type :info, :f :sleep)))

(defn- workload [{:keys [random] :as options}]
  (pace/workload (merge {:nodes nodes, :faults all-faults, :time-limit 60, :rate 20
                         :default-faults? (not (:faults options))
                         :loads {:reads #(assoc % :f :read)}}
                        options)
                 (gen/stagger 0.05 (gen/repeat {:f :write}))
                 random))

(defn- played
  "The invocations of a simulated test with writes, its verdict on the scenarios, and the value of
  its last operation."
  [{:keys [alarms] :as options}]
  (rand/with-seed 7
    (with-redefs [gen.test/default-test {:nodes nodes}]
      (let [seen (atom {:alarms alarms})
            cluster (atom (merge {:leader "n1", :round 1, :won-at -1e9, :skips 0
                                  :write-nanos 20000000}
                                 (:cluster options)))
            history (->> (gen/map visible-sleep (workload (assoc options :seen seen)))
                         (#(gen.test/simulate (gen.test/n+nemesis-context 5) %
                                              (fn [_ op] (complete cluster seen op))))
                         (remove :tick?))
            [end] (filter #(= :end-workload (:f %)) history)]
        (assoc (:value end)
               :ops     (filterv #(not (or (:done? %) (= :end-workload (:f %)))) history)
               :verdict (scenarios/check [end]))))))

(defn- outcomes [{:keys [scenarios]}]
  (into {} (map (juxt :name :outcome)) scenarios))

(deftest the-default-plays-all-scenarios-and-then-failovers
  (let [{:keys [ops end failovers] :as result} (played {:open-ended? true})
        [scenarios later] (split-with #(not= "blackout" (:scenario %)) (filter :step ops))
        asleep (filter #(= "sleep" (:scenario %)) scenarios)]
    (is (= {:happened 17, :impossible 1} (frequencies (vals (outcomes result)))))
    (is (= {:valid? true} (:verdict result)))
    (is (= [:drift-clock :pause :start-partition :resume :reset-clock] (map :f asleep)))
    (testing "the leader sleeps, and it wakes after the election"
      (let [[_ pause cut resume] asleep]
        (is (some (set (:value pause)) (:leaders cut)))
        (is (< 1 (seconds (- (:time resume) (:time cut))) 2))))
    (testing "some clients only read"
      (is (some #(= :read (:f %)) ops)))
    (is (< 3 (count (filter #(and (= :start-partition (:f %)) (nil? (:scenario %))) later))))
    (is (< 10 failovers))
    (testing "15 to 22 s of failovers follow the scenarios"
      (is (<= 15 (seconds (- end (:time (last (filter :scenario ops))))) 25)))))

(deftest a-pass-needs-no-replaced-file
  (let [result (played {:open-ended? true, :cluster {:keeps-files? true}})]
    (is (= [:no-replacement :no-replacement] (map (outcomes result) ["snapshot" "catch-up"])))
    (is (= {:valid? true} (:verdict result)))))

(deftest a-rolling-restart-stops-one-node-at-a-time
  (let [ops (filter #(= "rolling" (:scenario %)) (:ops (played {:open-ended? true})))]
    (is (= (take 12 (cycle [:terminate :restart])) (map :f ops)))
    (is (= (set (map vector nodes)) (set (map :value ops))))))

(deftest the-node-that-campaigns-is-cut-off
  (let [cuts (filter #(and (= "logs" (:scenario %)) (= :start-partition (:f %)))
                     (:ops (played {:open-ended? true})))
        [old-leader] (:leaders (first cuts))
        [winner] (:leaders (second cuts))]
    (is (not= old-leader winner))
    (is (= (disj (set nodes) winner) (get (last (:value (nth cuts 2))) winner)))))

(deftest without-slow-fsyncs-no-turn-counts
  (let [result (played {:open-ended? true, :faults (disj all-faults :disk), :default-faults? true})]
    (is (= #{"restart" "logs" "duel" "rewrite"}
           (set (for [[name outcome] (outcomes result) :when (= :estimated outcome)] name))))
    (is (true? (:valid? (:verdict result))))))

(deftest a-scenario-with-a-skipped-fault-is-played-again
  (let [clock-test #(played {:open-ended? true, :time-limit 20, :cluster {:skips %}})
        {:keys [scenarios verdict]} (clock-test 1)]
    (is (= [:skipped :happened] (map :outcome (filter #(= "clock" (:name %)) scenarios))))
    (is (true? (:valid? verdict)))
    (is (re-find #"^a pass needed the scenario clock \(a fault was skipped\)"
                 (:why (:verdict (clock-test 1000)))))))

(deftest a-cluster-that-never-fails-over-does-not-pass
  (is (re-find #"^no other node ever replaced the leader"
               (:why (:verdict (played {:time-limit 20, :cluster {:fixed? true}}))))))

(deftest a-cluster-that-cannot-keep-up-gets-less-load
  (let [slow {:open-ended? true, :cluster {:write-nanos 25000000000}}
        late-writes (fn [{:keys [ops]}] (map :time (filter #(= :write (:f %)) (drop 5 ops))))
        lowered (played slow)
        gaps (let [times (late-writes lowered)] (map - (rest times) times))]
    (is (< (:load-share lowered) 1))
    (is (<= (/ 1e9 20 (:load-share lowered)) (apply min (take-last 3 gaps))))
    (is (== 1 (:load-share (played (assoc slow :fixed-rate? true)))))))

(deftest asking-for-an-operation-changes-nothing
  (let [generator (workload {:seen (atom {}), :open-ended? true})
        ask #(gen/op generator {:nodes nodes} (assoc (gen.test/n+nemesis-context 5) :time %))]
    (run! ask (range 0 100000000000 1000000000))
    (is (= 1 (count (.recording (:player generator)))))
    (is (= 60000 (.endMillis (:length generator))))))

(deftest the-candidate-is-the-owner-of-the-highest-ballot
  (are [candidate statuses]
       (= candidate (-> (reduce (fn [seen [id promised leads]]
                                  (->> {"id" id, "promised" promised, "leads" leads}
                                       (statuses/with-status seen (str "n" id))))
                                {}
                                statuses)
                        :candidate
                        ((juxt :node :won?))))
       [nil nil]    [["1" "0.0.0" "0.0.0"] ["2" "0.3.1" "0.0.0"]]
       ["n2" false] [["1" "0.9.1" "0.9.1"] ["2" "0.10.2" "0.0.0"] ["1" "0.9.1" "0.9.1"]]
       ["n3" true]  [["3" "0.2.3" "0.0.0"] ["2" "0.2.2" "0.0.0"] ["3" "0.2.3" "0.2.3"]]))

(deftest a-test-has-only-its-kinds-of-faults
  (doseq [pace [:classic :failover]
          :let [result (played {:faults #{:partition}, :pace pace})]]
    (is (= #{:start-partition :stop-partition} (set (map :f (filter :step (:ops result))))))
    (is (= ({:classic :omitted} pace) ((outcomes result) "sleep")))))

(deftest only-a-test-without-a-time-limit-runs-on
  (let [end #(seconds (:end (played (assoc % :time-limit 10))))]
    (is (== 10 (end {})))
    (is (< 10 (end {:open-ended? true}) 101))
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
