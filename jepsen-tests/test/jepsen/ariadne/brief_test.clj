(ns jepsen.ariadne.brief-test
  {:plain true}
  (:require
   [clojure.test :refer [are deftest is]]
   [jepsen.ariadne.brief :as brief]
   [jepsen.ariadne.histories :as histories]
   [jepsen.ariadne.own-checker :as own-checker]))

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
  (is (= ["Stale read: n3 returned 1 at 0.0 s, 1 ms after n2 had acknowledged 2."
          "The test had no faults."]
         (failure (after))))
  (is (nil? (failure (drop-last 2 (after)))))
  (is (nil? (failure (map #(dissoc % :node) (after))))))

(deftest an-alarm-explains-a-failure-without-a-counterexample
  (is (= ["Divergence: n2 raised the alarm, because n1 has decided block 7 as a, n2 as b."]
         (brief/failure [{:alarms {"n2" "n1 has decided block 7 as a, n2 as b"}}] {}))))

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
      (is (= ["n3 could not hear n1 at that time."
              "A fault was just starting or ending, so it may have been inactive."]
             (rest (failure ops)))))))

(deftest a-pass-names-the-faults-that-had-no-effect-and-a-stronger-test
  (let [ops (after (cut {"n3" #{"n1"}} 0) [:pause {"n1" :paused}]
                   [:kill {"n1" :killed} {:observed? false}])
        with-power (after (cut {"n3" #{"n1"}} 0) [:cut-power {"n1" :killed}])
        simulation "../ariadne sim --seeds 2000, for rare interleavings"
        passed {:valid? true, :coverage {:by-fault {:partition {}}}}]
    (is (= [["not tested" "--nemesis clock,damage,disk,kill,membership,packet,power; I/O errors"]
            ["next" (str "../ariadne test, for fsync bugs; " simulation)]]
           (brief/limits {:pace :classic} ops passed)))
    (is (= ["next" simulation] (last (brief/limits {:pace :classic} with-power passed))))
    (is (= ["next" (str "the command without --pace, for the classic scenarios; " simulation)]
           (last (brief/limits {:pace :standard, :nodes ["n1" "n2" "n3"]} with-power passed))))
    (is (nil? (brief/limits {} ops {:valid? :unknown})))))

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
