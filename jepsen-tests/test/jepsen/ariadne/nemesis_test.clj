(ns jepsen.ariadne.nemesis-test
  (:require [clojure.test :refer [are deftest is testing]]
            [jepsen.ariadne.chains :as chains]
            [jepsen.ariadne.db :as db]
            [jepsen.ariadne.disk :as disk]
            [jepsen.ariadne.nemesis :as nemesis]
            [jepsen.ariadne.net :as links]
            [jepsen.ariadne.power :as power]
            [jepsen.ariadne.statuses :as statuses]
            [jepsen.control :as c]
            [jepsen.db :as jdb]
            [jepsen.generator :as gen]
            [jepsen.generator.test :as gen.test]
            [jepsen.nemesis :as n]
            [jepsen.net.proto :as net]
            [jepsen.random :as rand]
            [jepsen.util :as util]))

(def nodes ["n1" "n2" "n3" "n4" "n5"])

(defn- package [faults & [pace default-faults?]]
  (let [cluster (atom {})]
    (nemesis/package {:db (db/ariadne cluster {:faults faults}), :cluster cluster
                      :faults faults, :interval 1, :quorum-loss 10, :nodes nodes
                      :pace (or pace :standard), :default-faults? default-faults?})))

(defn- simulated
  "The first n operations of a generator. `complete` may change their completions."
  [n generator & [complete]]
  (rand/with-seed 7
    (with-redefs [gen.test/default-test {:nodes nodes}]
      (->> (gen.test/simulate (gen.test/n+nemesis-context 1)
                              (gen/nemesis (gen/limit n generator))
                              (fn [_ op]
                                (cond-> (-> op (assoc :done? true) (update :time + 10))
                                  complete complete)))
           (remove :done?)
           vec))))

(def fs-of
  {:partition #{:start-partition :stop-partition}
   :kill      #{:kill :start}
   :pause     #{:pause :resume}
   :packet    #{:start-packet :stop-packet}
   :power     #{:cut-power :restore-power}
   :restart   #{:terminate :restart}
   :transfer  #{:hand-over}
   :disk      #{:slow-disk :fast-disk}
   :damage    #{:damage}
   :clock     #{:check-clock-offsets :bump-clock :strobe-clock :drift-clock :reset-clock}
   :membership #{:replace-member :remove-member :add-member}})

(deftest only-the-selected-faults-happen
  (doseq [[fault fs] fs-of]
    (testing fault
      (is (= fs (set (map :f (simulated 60 (:generator (package #{fault}))))))))))

(deftest the-nemesis-supports-all-generated-operations
  (let [{:keys [nemesis generator final-generator]} (package nemesis/faults)
        known (n/fs nemesis)]
    (is (= (reduce into #{} (vals fs-of)) (set (map :f (simulated 400 generator)))))
    (is (every? known (map :f (simulated 400 generator))))
    (is (every? known (map :f (simulated 20 final-generator))))))

(deftest at-the-end-all-faults-are-healed-and-the-nodes-settle
  (is (= [:stop-partition :resume :start :restore-power :restart :fast-disk :stop-packet
          :reset-clock :restore-members :settle]
         (map :f (simulated 20 (:final-generator (package nemesis/faults))))))
  (is (= [:settle] (map :f (simulated 20 (:final-generator (package #{})))))))

(deftest a-leader-whose-clock-was-set-back-is-isolated-next
  (let [ops (simulated 300 (:generator (package #{:partition :clock :kill})))
        sequences (for [[op & later] (partition 8 1 ops)
                        :when (= [:bump-clock :primaries] [(:f op) (:value op)])]
                    (take-while #(not= :stop-partition (:f %)) later))]
    (is (= #{[:start-partition [:primaries :symmetric]]}
           (set (map (comp (juxt :f :value) first) sequences))))
    (testing "and the test opens with that"
      (is (= [:bump-clock :start-partition]
             (take 2 (remove #{:check-clock-offsets} (map :f ops))))))
    (is (not-any? #(= :kill (:f %)) (apply concat sequences)))))

(deftest a-skipped-isolation-is-repeated-when-the-other-faults-have-ended
  (let [down? (atom false)
        events (atom [])
        complete (fn [{:keys [f value seconds keep-quorum?] :as op}]
                   (let [isolation? (and (= :start-partition f) seconds keep-quorum?)]
                     (when (#{:kill :start} f) (reset! down? (= :kill f)))
                     (when-not (#{:start :stop-partition :reset-clock} f)
                       (swap! events conj (cond isolation? (if @down? :skipped :isolated)
                                                (= [:bump-clock :primaries] [f value]) :rewind)))
                     (cond-> op (and isolation? @down?) (assoc :value :not-now))))]
    (simulated 600 (:generator (package #{:partition :clock :kill})) complete)
    (is (= #{[:skipped :rewind :isolated]}
           (set (filter #(= :skipped (first %)) (partition 3 1 @events)))))))

(deftest the-steps-of-a-pace-leave-only-other-kinds-to-chance
  (are [fs faults pace] (= fs (set (map :f (simulated 40 (:generator (package faults pace))))))
    #{}                                         #{:partition :kill}   :classic
    #{:damage}                                  #{:partition :damage} :failover
    #{:damage :start-partition :stop-partition} #{:partition :damage} :classic))

(deftest procedures-happen-at-random-times-only-if-they-are-named
  (let [faults #{:partition :restart :transfer :membership}
        fs #(set (map :f (simulated 200 (:generator (package faults :classic %)))))]
    (is (= #{} (fs true)))
    (is (= (reduce into #{} (map fs-of faults)) (fs false)))))

(deftest most-faults-must-leave-a-quorum
  (let [ops (simulated 600 (:generator (package #{:kill})))
        {keeping true, others nil} (group-by :keep-quorum? (take-nth 2 ops))]
    (is (= (take 600 (cycle [:kill :start])) (map :f ops)))
    (is (= #{:one :minority :primaries} (set (map :value keeping))))
    (is (= #{:majority :all} (set (map :value others))))
    (is (< (* 4 (count others)) (count keeping)))))

(deftest jepsen-finds-kill-and-pause
  (testing "only if the record itself implements the protocols"
    (let [db (db/ariadne (atom nil) {:faults #{}})]
      (doseq [protocol [jdb/DB jdb/Kill jdb/Process jdb/Pause jdb/Primary jdb/LogFiles]]
        (is (satisfies? protocol db) (:on protocol))))))

(defn- recording-net
  "A network that records its calls."
  [calls]
  (reify
    net/Net
    (drop! [_ _ _ _])
    (heal! [_ _] (swap! calls conj :heal))
    (slow! [_ _])
    (slow! [_ _ _])
    (flaky! [_ _])
    (fast! [_ _])
    (shape! [_ _ _ _])
    net/PartitionAll
    (drop-all! [_ _ grudge] (swap! calls conj grudge))))

(deftest a-partition-cuts-the-links-of-its-grudge
  (let [calls (atom [])
        test {:nodes nodes, :net (recording-net calls)}
        state {:nodes nodes, :up (set nodes), :voters (set nodes), :leaders ["n4"]}
        partitioner (n/setup! (nemesis/->Partitioner (atom nil) (constantly state) (atom nil)) test)
        op (with-redefs [links/measure-cuts (constantly {"n4" {:dropped 0, :replies 4}})]
             (n/invoke! partitioner test {:type :info, :f :start-partition
                                          :value [:primaries :hears-nobody]}))]
    (is (false? (:observed? op)))
    (is (= [:primaries :hears-nobody {"n4" #{"n1" "n2" "n3" "n5"}}] (:value op)))
    (is (= [:heal {"n4" #{"n1" "n2" "n3" "n5"}}] @calls))
    (is (= :healed (:value (n/invoke! partitioner test {:type :info, :f :stop-partition}))))
    (n/teardown! partitioner test)
    (is (= [:heal :heal] (drop 2 @calls)))))

(deftest the-isolation-of-a-leader-waits-for-one
  (let [state {:nodes nodes, :up (set nodes), :voters (set nodes), :leaders []}]
    (is (= :not-now (:value (n/invoke! (nemesis/->Partitioner nil (constantly state) (atom nil))
                                       {:nodes nodes}
                                       {:f :start-partition, :value [:primaries :symmetric]}))))))

(deftest a-cut-moves-without-a-gap-even-if-no-node-answers-in-time
  (let [calls (atom [])
        test {:nodes ["n1" "n2" "n3"], :net (recording-net calls)}
        partitioner (nemesis/->Partitioner (atom nil) (constantly {:up #{}}) (atom nil))
        cut! #(n/invoke! partitioner test {:f :start-partition, :value [nil :one-way {% #{"n3"}}]})
        ops (with-redefs [links/measure-cuts (constantly {})
                          links/keep-only! #(swap! calls conj [:only %3])
                          util/relative-time-nanos #(count @calls)]
              (mapv cut! ["n1" "n2"]))
        [before after] (map (comp last :value) ops)]
    (is (= [before after [:only after]] @calls))
    (is (= [nil 2] (map :replaced-at ops)))))

(deftest the-nodes-need-not-settle-after-an-alarm
  (let [seen (atom (statuses/with-status {} "n2" {"alarm" "n1 has another block"}))]
    (is (= :alarm (:value (n/invoke! (nemesis/->Collector (atom nil) seen (atom #{}))
                                     {:nodes nodes} {:f :settle}))))))

(deftest only-the-disks-of-dead-nodes-lose-their-unsynced-data
  (let [processes (reify n/Nemesis
                    (invoke! [_ _ op]
                      (assoc op :effect {"n1" {:before "S"}, "n2" {:before "S", :after "S"}})))
        done (with-redefs [c/on-nodes (fn [_ nodes _] (zipmap nodes (repeat 512)))]
               (n/invoke! (power/->PowerNemesis processes nil (atom #{}) nil nil) {}
                          {:f :cut-power}))]
    (is (= :cut-power (:f done)))
    (is (= {"n1" 512, "n2" nil} (update-vals (:effect done) :lost-bytes)))))

(defn- on-nodes [test nodes f] (into {} (map (juxt identity #(f test %))) nodes))

(deftest a-disk-that-is-still-armed-at-the-end-is-disarmed-and-loses-power
  (let [calls (atom [])
        {:keys [nemesis final-generator]} (power/package {})
        nemesis (assoc nemesis :processes (reify n/Nemesis (invoke! [_ _ op] op)))]
    (with-redefs [c/on-nodes on-nodes, disk/arm! #(swap! calls conj %)]
      (n/invoke! nemesis {} {:f :arm-power-cut, :value ["n2"]})
      (let [ops (simulated 5 final-generator #(n/invoke! nemesis {} %))]
        (is (= [[:cut-power ["n2"]] [:restore-power :all]] (map (juxt :f :value) ops)))
        (is (= [true false] @calls))))))

(deftest only-a-replacement-after-the-start-of-a-watch-counts
  (let [counts (atom [7 7 7 8])
        seen (atom {})]
    (with-redefs [c/on-nodes on-nodes
                  disk/replacements #(ffirst (swap-vals! counts rest))]
      @(#'power/watch! nil {} {:value ["n1"], :step 4} (atom nil) seen))
    (is (= {:replaced-in-step 4} @seen))
    (is (empty? @counts))))

(deftest a-watch-lasts-until-an-isolated-node-needs-a-snapshot
  (let [replacements (atom 0)
        log-starts (atom ["1" "41" "42"])
        seen (atom {})]
    (with-redefs [c/on-nodes on-nodes
                  disk/replacements #(swap! replacements inc)
                  chains/status (fn [_ node]
                                  (case node
                                    "n1" {"log-start" (ffirst (swap-vals! log-starts rest))}
                                    "n3" {"decided" "40"}))]
      @(#'power/watch! (atom nil) {} {:value ["n1"], :step 4, :isolated ["n3"]} (atom nil) seen))
    (is (= {:replaced-in-step 4} @seen))
    (is (empty? @log-starts))))

(deftest a-node-that-ignores-sigterm-is-killed-and-a-paused-one-is-spared
  (doseq [[after signals] [["Z" ["TERM"]] ["S" ["TERM" "KILL"]]]
          :let [sent (atom [])
                state {:nodes nodes, :up #{"n1"}, :leaders ["n1" "n2"]}
                restarter (nemesis/->Restarter (db/ariadne nil {}) nil (constantly state))]]
    (with-redefs [c/on-nodes on-nodes
                  nemesis/shutdown-millis 10
                  db/signal! #(swap! sent conj %)
                  db/process (fn ([] {:pid "7", :state "S"}) ([_] {:state after}))]
      (let [done (n/invoke! restarter {:nodes nodes} {:f :terminate, :value :primaries})]
        (is (= [{"n1" :terminated} (= "Z" after)] ((juxt :value :observed?) done)))
        (is (= signals @sent))))))

(deftest the-chain-is-read-from-its-first-block-once-the-node-has-copied-it
  (let [histories (atom ["400-900" "1-100,400-900" "1-900"])]
    (with-redefs [chains/status (fn [& _] {"history" (ffirst (swap-vals! histories rest))})
                  chains/read-chain (fn [_ _ from _] [from (count @histories)])]
      (is (= [1 0] (chains/read-history nil "n1")))
      (testing "but not if the node is down"
        (is (nil? (chains/read-history nil "n1")))))))

(deftest a-slow-disk-counts-only-if-it-has-delayed-an-fsync
  (doseq [fsyncs [0 1]
          :let [delayed (atom 7)
                disks (power/->SlowDisks (atom {}))]]
    (with-redefs [c/on-nodes on-nodes
                  disk/slow! (constantly nil)
                  disk/delayed-fsyncs #(deref delayed)]
      (let [{:keys [change]} (n/invoke! disks {} {:f :slow-disk, :value {"n1" 150}, :index 3})]
        (swap! delayed + fsyncs)
        (is (= (repeat fsyncs change)
               (vec (:confirmed-changes (n/invoke! disks {} {:f :fast-disk, :value nodes})))))))))

(deftest a-majority-is-never-damaged
  (doseq [[n faults most] [[3 #{} 1] [5 #{} 2] [7 #{} 3] [5 #{:membership} 1]]]
    (let [nodes (mapv #(str "n" %) (range n))
          damaged-nodes (atom #{})
          damager (nemesis/->Damager nil damaged-nodes faults)]
      (rand/with-seed 7
        (with-redefs [c/on-nodes (fn [_ nodes _] (zipmap nodes (repeat {:place "somewhere"})))]
          (dotimes [_ 100]
            (n/invoke! damager {:nodes nodes} {:type :info, :f :damage}))))
      (is (= most (count @damaged-nodes)) n))))

(deftest a-byte-in-the-first-quarter-of-a-segment-is-inverted
  (let [directory (.toFile (java.nio.file.Files/createTempDirectory
                             "segments" (make-array java.nio.file.attribute.FileAttribute 0)))
        file (java.io.File. directory "00000001.seg")
        before (byte-array 100000 (map #(unchecked-byte (inc (* 2 %))) (range 2000)))]
    (try
      (doseq [thousandth [0 333 999]]
        (with-open [out (java.io.FileOutputStream. file)] (.write out before))
        (let [process (.start (ProcessBuilder. ["sh" "-c" (#'nemesis/invert-byte-command
                                                            (.getPath directory) thousandth)]))
              [_ old new] (re-find #"\n(\d+)\n(\d+)\n$" (slurp (.getInputStream process)))
              after (java.nio.file.Files/readAllBytes (.toPath file))
              changed (filter #(not= (aget before %) (aget after %)) (range 2000))]
          (is (zero? (.waitFor process)))
          (is (= [(quot (* 500 thousandth) 1000)] changed))
          (is (= 255 (+ (parse-long old) (parse-long new))))
          (is (< (first changed) 500))
          (is (= (bit-not (aget before (first changed))) (aget after (first changed))))))
      (finally
        (.delete file)
        (.delete directory)))))
