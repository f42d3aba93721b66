(ns jepsen.ariadne.brief-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest is]]
   [jepsen.ariadne.brief :as brief]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.histories :as histories]
   [jepsen.ariadne.own-checker :as own-checker]
   [jepsen.ariadne.statuses :as statuses])
  (:import
   (ariadne.chaos.results FaultMention$ActiveFaults)
   (ariadne.checker.verdict Counterexample)
   (java.util Random)))

(def ^:private stale-read
  [[:ok :write [7 1] {:node "n1"}] [:ok :write [7 2] {:node "n2"}] [:ok :read [7 1] {:node "n3"}]])

(defn- failure
  "The lines for a history with one entry each millisecond."
  [ops]
  (let [ops (for [op (histories/indexed ops)]
              (cond-> (update op :time * 1000000)
                (= [:invoke :read] [(:type op) (:f op)]) (assoc :value [7 nil])))]
    (brief/failure ops {:ariadne (own-checker/report ops :register {})})))

(defn- after [& faults]
  (apply histories/serial (concat (map #(cons :nemesis %) faults) stale-read)))

(defn- cut [grudge replies]
  [:start-partition [:one :one-way grudge] {:effect {"n3" {:dropped 1, :replies replies}}}])

(defn- bump [n3-shift]
  [:bump-clock {"n1" 500, "n3" 500}
   {:effect (update-vals {"n1" 500, "n3" n3-shift} #(hash-map :shift % :error 1 :expected 500))}])

(deftest a-failure-names-the-anomaly-and-the-node
  (is (= ["Stale read: n3 returned 1 at 0.0 s, 2 ms after n2 had acknowledged 2."
          "The test had no faults."]
         (failure (after))))
  (is (nil? (failure (drop-last 2 (after)))))
  (is (nil? (failure (map #(dissoc % :node) (after))))))

(deftest an-alarm-explains-a-failure-without-a-counterexample
  (is (= ["Divergence: n2 raised the alarm, because n1 has decided block 7 as a, n2 as b."]
         (brief/failure [{:alarms {"n2" "n1 has decided block 7 as a, n2 as b"}}] {}))))

(deftest a-divergence-names-the-first-alarm-and-not-the-first-node
  (let [seen (-> {}
                 (statuses/with-status "n4" {"alarm" "n1 has another block", :time 2000000000})
                 (statuses/with-status "n1" {"alarm" "n4 has another block", :time 3000000000}))]
    (is (= ["Divergence: n4 raised the first alarm at 2.0 s." "The test had no faults."
            "It reported that n1 has another block."]
           (brief/failure [seen] {})))))

(deftest only-measured-faults-on-that-node-are-named
  (are [text faults] (= [(str text " at that time.")]
                        (remove #(re-find #"^n2 .* the write" %)
                                (rest (failure (apply after faults)))))
    "n3 could not hear n1 and n2"       [(cut {"n3" #{"n1" "n2"}} 0)]
    "n3 could not send to n1"           [(cut {"n1" #{"n3"}} 0)]
    "n3 was in a partition that leaked" [(cut {"n3" #{"n1" "n2"}} 1)]
    "No fault was active on n3"         [(cut {"n1" #{"n2"}, "n3" #{}} 0)]
    "No fault was active on n3"         [(cut {"n3" #{"n1"}} 0) [:stop-partition :healed]]
    "n3 had clock skew"                 [(bump 500)]
    "No fault was active on n3"         [(bump 0)]
    "n3 was paused"                     [[:pause {"n3" :paused}]]
    "n3 was in a membership change"     [[:remove-member "n3"]]
    "n3 was delayed"                    [[:start-packet [:shaped {"n1" #{"n3"}} :netem [:delay]]]]
    "n3 had unreliable links"           [[:start-packet [:shaped {"n3" #{"n1"}} :netem [:loss]]]]))

(deftest a-fault-that-starts-or-ends-during-the-request-is-uncertain
  (let [[request started stop healed & clients] (after (cut {"n3" #{"n1"}} 0) [:stop-partition 1])]
    (doseq [ops [(concat [request] clients [started])
                 (concat [request started stop] clients [healed])]]
      (is (= ["n3 may have been unable to hear n1 at that time."] (rest (failure ops)))))))

(deftest a-fault-ends-for-each-node-at-its-own-time
  (let [pause [:pause {"n1" :paused, "n3" :paused}]]
    (are [text faults] (= [(str text " at that time.")] (rest (failure (apply after faults))))
      "n3 was paused"             [pause [:resume {"n1" :resumed}]]
      "No fault was active on n3" [pause [:resume {"n3" :resumed}]]
      "No fault was active on n3" [pause [:kill {"n3" :killed}] [:start {"n3" :started}]])))

(deftest a-clock-fault-on-a-node-that-was-down-counts-once-a-reading-shows-it
  (let [drift [:drift-clock {"n1" 0.75, "n3" 0.75}
               {:effect {"n1" {:shift -90, :error 1, :expected -90}}, :clock-offsets {"n1" -0.09}}]
        ops #(concat (after drift)
                     (histories/serial [:nemesis :reset-clock ["n1" "n3"]
                                        {:clock-offsets-before %}]))]
    (are [text lanes offsets]
         (= [text lanes]
            [(second (failure (ops offsets)))
             (brief/lanes (first (coverage/windows (histories/indexed (ops offsets)))))])
         "n3 had clock skew at that time."          ["n1" "n3"] {"n2" -9.0, "n3" -0.528}
         "n3 may have had clock skew at that time." ["n1"]      {"n3" 0.002})))

(defn- timed
  "A history from calls that each begin with their two times in milliseconds."
  [calls]
  (->> calls
       (map-indexed (fn [process [from to & [outcome :as call]]]
                      (map #(cond-> (assoc %1 :time (* %2 1000000))
                              (= :nemesis outcome) (assoc :process :nemesis, :type :info))
                           (histories/call process call) [from to])))
       (apply concat)
       (sort-by :time)
       (map-indexed #(assoc %2 :index %1))))

(defn- lead-of
  "The lead of a lost update. The checker blames the later cas, or else `both?`."
  [both? calls]
  (let [ops (timed calls)
        blame-both #(Counterexample. (.key %) (.kind %) "" nil (vec (take-last 2 (.operations %))))]
    (brief/failure-lead ops {:ariadne (cond-> (own-checker/report ops :register {})
                                        both? (vary-meta update :counterexample blame-both))})))

(def ^:private nodes ["n1" "n2" "n3" "n4" "n5"])

(defn- split [minority]
  (let [majority (set (remove minority nodes))]
    [:one :symmetric (zipmap nodes (map #(if (minority %) majority minority) nodes))]))

(defn- lost-update [[from to] [later-from later-to]]
  [[1 2 :ok :write [7 1] {:node "n1"}]
   [from to :ok :cas [7 [1 2]] {:node "n4"}]
   [later-from later-to :ok :cas [7 [1 3]] {:node "n2"}]])

(deftest each-node-gets-the-faults-of-its-own-request
  (is (= ["Lost update: n2 and n4 ran 2 incompatible operations from 7.6 s to 9.1 s."
          "n4 was cut off from n1, n2 and n3 during its request at 7.7 s."
          "n2 was cut off from n4 and n5 during its request at 9.1 s."]
         (.lines (lead-of true
                          (into (lost-update [7631 7718] [9113 9140])
                                [[4693 5541 :nemesis :start-partition (split #{"n1" "n3"})]
                                 [7418 8206 :nemesis :start-partition (split #{"n4" "n5"})
                                  {:replaced-at 7685000000}]
                                 [8219 8774 :nemesis :kill {"n4" :killed}]
                                 [11112 11610 :nemesis :stop-partition :healed]]))))))

(defn- random-faults
  "Faults with their nodes, and the times at which injecting and healing began and ended."
  [^Random random]
  (for [i (range 8)
        :let [hit (set (repeatedly 2 #(nodes (.nextInt random 5))))
              on-each (zipmap hit (repeat :done))]]
    (assoc ([{:calls [[:pause on-each] [:resume on-each]], :kind "pause"}
             {:calls [[:kill on-each] [:start on-each]], :kind "kill"}
             {:calls [[:start-partition (split hit)] [:stop-partition :healed]], :kind "partition"}]
            (.nextInt random 3))
           :hit hit
           :times (rest (reductions + (* 1000 i) (repeatedly 4 #(+ 10 (.nextInt random 230))))))))

(defn- held
  "The kinds of faults that certainly held on a node in a request, and those that may have."
  [faults node [from to]]
  (for [certain? [true false]]
    (set (for [{:keys [kind hit], [requested start end healed] :times} faults
               :when (and (or (hit node) (= "partition" kind))
                          (cond (not= "kill" kind) (if certain?
                                                     (and (<= start to) (<= from end))
                                                     (and (<= requested to) (<= from healed)))
                                certain?           (<= from requested start to)
                                :else              (and (<= requested to) (<= from start))))]
           kind))))

(deftest every-statement-about-a-request-agrees-with-the-history
  (doseq [seed (range 150)
          :let [random (Random. seed)
                faults (random-faults random)
                request #(let [from (+ % (.nextInt random 3000))]
                           [from (+ from 1 (.nextInt random 400))])
                requests {"n4" (request 10), "n2" (request 4000)}
                lead (lead-of (odd? seed)
                              (concat (lost-update (requests "n4") (requests "n2"))
                                      (for [{:keys [calls times]} faults
                                            [call span] (map vector calls (partition 2 times))]
                                        (concat span [:nemesis] call))))
                active (filter #(instance? FaultMention$ActiveFaults %) (.mentions lead))]
          [node span] requests
          :let [named (for [mention active
                            :when (= node (.node (.request mention)))
                            fault (.faults mention)]
                        [(.label (.kind fault)) (.heldIn fault (.time (.request mention)))])]]
    (is (= (held faults node span)
           [(set (map first (filter second named))) (set (map first named))])
        (str "seed " seed ": " (.lines lead)))))

(deftest a-pass-names-the-faults-that-had-no-effect-and-a-stronger-test
  (let [ops (after (cut {"n3" #{"n1"}} 0) [:pause {"n1" :paused}]
                   [:kill {"n1" :killed} {:observed? false}])
        with-power (after (cut {"n3" #{"n1"}} 0) [:cut-power {"n1" :killed}])
        simulation "../ariadne sim --seeds 2000, for rare interleavings"
        passed {:valid? true, :coverage {:by-fault {:partition {}}}}]
    (is (= [["not tested" (str "--nemesis clock,damage,disk,kill,membership,packet,power,restart,"
                               "transfer; I/O errors")]
            ["next" (str "../ariadne test, for fsync bugs; " simulation)]]
           (brief/limits {:pace :classic} ops passed)))
    (is (= ["next" simulation] (last (brief/limits {:pace :classic} with-power passed))))
    (is (= ["next" (str "the command without --pace, for the classic scenarios; " simulation)]
           (last (brief/limits {:pace :standard, :nodes ["n1" "n2" "n3"]} with-power passed))))
    (is (nil? (brief/limits {} ops {:valid? :unknown})))))

(deftest a-pass-says-if-no-snapshot-was-transferred
  (are [listed? snapshots]
       (= listed? (->> (brief/limits {} (after) {:valid? true, :snapshots snapshots})
                       first second (re-find #"^snapshot transfers") some?))
       true  {:transfers 0}
       false {:transfers 1}
       false {}))

(deftest a-fault-under-which-nothing-succeeded-was-not-tested
  (let [none {:ok 0, :ok-per-fault [0]}
        one {:ok 1, :ok-per-fault [0 1]}
        coverage {:by-fault {:partition none, :kill one, :clock one}
                  :by-clock-fault {:jump none, :drift one}}
        [[_ untested] [_ advice]]
        (brief/limits {} (after (cut {"n3" #{"n1"}} 0)) {:valid? true, :coverage coverage})]
    (is (= ["clock jumps" "partition"]
           (map second (re-seq #"(\w[\w ]*) \(no operation succeeded" untested))))
    (is (re-find #"^the command with a longer --time-limit; " advice))))

(deftest only-a-test-without-ssh-is-sent-to-deployed-nodes
  (are [advice test kind]
       (.startsWith (second (last (brief/limits test (after [:kill {"n1" :killed}])
                                                {:valid? true, :coverage {:by-fault {kind {}}}})))
                    advice)
       "lein run test, on deployed nodes"        {:cluster-file "a"} :kill
       "the command with partition in --nemesis" {}                  :kill
       "the command with a longer --time-limit"  {}                  :partition))

(deftest a-fault-of-a-standard-package-is-named-on-its-nodes
  (are [text kind node]
       (= text (second (failure (after [kind nil {:fault {:kind kind, :role :start, :band "b"
                                                          :lasts? true, :nodes [node]}}]))))
       "n3 was changed by programs at that time." :hiccup "n3"
       "No fault was active on n3 at that time."  :hiccup "n1"))
