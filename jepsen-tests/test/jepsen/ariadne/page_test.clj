(ns jepsen.ariadne.page-test
  {:plain true}
  (:require
   [clojure.java.io :as io]
   [clojure.string :as str]
   [clojure.test :refer [deftest is]]
   [jepsen.ariadne.chains :as chains]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.effects :as effects]
   [jepsen.ariadne.exits :as exits]
   [jepsen.ariadne.histories :as histories]
   [jepsen.ariadne.own-checker :as own-checker]
   [jepsen.ariadne.page :as page]
   [jepsen.ariadne.page-faults :as page-faults]
   [jepsen.ariadne.states :as states]
   [jepsen.ariadne.statuses :as statuses])
  (:import
   (java.nio.file Files)
   (java.nio.file.attribute FileAttribute)))

(def ^:private test-map
  {:name "ariadne-register", :workload :register, :concurrency 5, :nodes ["n1" "n2" "n3"]
   :time-limit 10, :start-time "2026-01-02T03:04:05.678+01:00", :tested {:version "1.2.3"}})

(defn- history
  "One entry each second."
  [& calls]
  (for [op (apply histories/serial calls)]
    (cond-> (update op :time * 1000000000)
      (= [:invoke :read] [(:type op) (:f op)]) (assoc :value [7 nil]))))

(defn- on-n1
  "Only the failures of a node that has answered before make an outage."
  [& calls]
  (map #(update % :process * 3) (apply history calls)))

(defn- page-of [ops valid? knossos & other-verdicts]
  (let [directory (.toFile (Files/createTempDirectory "my store" (make-array FileAttribute 0)))
        ours (own-checker/report ops :register {})]
    (try
      (doseq [path ["rate.png" "independent/7/linear.svg"]]
        (doto (io/file directory path) io/make-parents (spit "")))
      (spit (io/file directory "jepsen.log")
            "2026-01-02 02:05:00,000{GMT}\tINFO\tjepsen.core: Relative time begins now\n")
      (spit (io/file directory statuses/file-name)
            (str/join (for [sample [{:node "n1", :ballot "a"} {:node "n3"}]]
                        (prn-str (assoc sample :time 0, :up? true)))))
      (doto (io/file directory "n3/node.log")
        io/make-parents
        (spit "2026-01-02T02:05:03.500Z renews its lease\n"))
      (slurp (page/write! (str directory) test-map ops
                          {:valid? valid?, :knossos knossos, :ariadne ours
                           :exits (exits/check ops)}
                          (list* {:checker :knossos, :title "Knossos", :valid? (:valid? knossos)}
                                 {:checker :ariadne, :title "Ours", :valid? (:valid? ours)}
                                 other-verdicts)))
      (finally (run! io/delete-file (reverse (file-seq directory)))))))

(defn- node-facts [ops polls]
  (page-faults/node-facts ops (states/observed ops polls)))

(defn- missing
  "The first of these texts that does not follow the others in `html`."
  [html & texts]
  (loop [from 0, [text & more] texts]
    (when text
      (if-let [at (str/index-of html text from)] (recur (long at) more) text))))

(def ^:private writes [[:ok :write [7 1]] [:ok :write [7 2]]])
(def ^:private rejected {:valid? false, :results {7 {}, 8 {}}, :failures [7]})

(deftest shows-verdicts-then-counterexample-charts-and-files
  (let [html (page-of (apply history (conj writes [:ok :read [7 1] {:node "n3"}])) false rejected)]
    (is (nil? (missing html "<h1>Invalid</h1>" "Stale read: n3 returned 1"
                       "Knossos: invalid" "1 of 2 keys" "Ours: invalid"
                       ">Counterexample</h2>" "all on key 7" "id=\"charts\"" "\"./results.edn"
                       "\"./independent/7/linear.svg" "\"./rate.png" "\"allPoints\":3")))
    (doseq [unknown ["clock-skew.png" "<li>seed" "of the time available" "node restart"]]
      (is (missing html unknown)))))

(deftest the-verdict-box-has-the-strength-and-the-missed-scenarios
  (let [attempts (for [[name outcome] {"alone" :happened, "clock" :skipped}]
                   {:name name, :outcome outcome, :start 0, :end 1})
        ops (history [:ok :write [7 1] {:id [1 1]}]
                     [:nemesis :end-workload {:end 2000000000, :failovers 4, :scenarios attempts}])]
    (is (nil? (missing (page-of ops true {:valid? true})
                       "<h1>Valid</h1>"
                       "1 of 2 scenarios happened, with 4 failovers and 1 acknowledged write."
                       "not tested" "the scenario clock (a fault was skipped); --nemesis"
                       "id=\"charts\"" "The leader is cut off alone.")))))

(deftest the-headline-the-drawing-and-the-timeline-show-the-first-incident
  (let [ops (apply history (concat writes [[:ok :read [7 1] {:node "n2"}]
                                           [:ok :write [7 3]]
                                           [:ok :read [7 1] {:node "n3"}]]))
        html (page-of ops false rejected)]
    (is (nil? (missing html "Stale read: n2 returned 1 at 5.0 s" "had replaced it with 2")))
    (is (nil? (missing html "reads on n2 missed 1 write" "reads on n3 missed 1 write")))))

(deftest the-timeline-counts-log-times-from-the-end-of-the-setup
  (is (nil? (missing (page-of (apply history (conj writes [:ok :read [7 1] {:node "n3"}]))
                              false rejected)
                     "had 1 incident" "n3 are estimates" "write of 2 is acknowledged"
                     "3500000,\"renews its lease" "read of 1 returns" ">Counterexample</h2>"))))

(deftest the-terminal-and-the-page-count-the-same-successes
  (let [ops (apply history (conj writes [:ok :read [7 2] {:last-read? true}]))]
    (is (= ["Successful operations: 3, including 1 in the final reads"]
           (coverage/lines {:coverage (coverage/successes [] [] ops)})))
    (is (re-find #">3<[^0-9]*ok: took effect" (page-of ops true {:valid? true})))))

(deftest the-headline-is-jepsens-verdict-when-checkers-disagree
  (is (nil? (missing (page-of (apply history writes) false rejected)
                     "<h1>Invalid</h1>" "Knossos: invalid" "Ours: valid")))
  (is (nil? (missing (page-of (apply history writes) :unknown {:valid? true}
                              {:title "coverage", :valid? :unknown, :why "no <b>effect"})
                     "<h1>Unknown</h1>" "Knossos: valid" "coverage: unknown" "no &lt;b&gt;eff"))))

(deftest the-charts-show-the-operations-of-every-workload
  (doseq [calls [[[:ok :add [7 1]] [:ok :read [7 #{1}]]]
                 [[:ok :txn [[:append 1 2] [:r 1 [2]]]] [:info :txn [[:w 2 3]] {:error :timeout}]]
                 [(histories/transfer {} 1 0 1 3) [:ok :read {0 2, 1 8}]]]]
    (with-redefs [own-checker/report (constantly {:valid? true})]
      (is (nil? (missing (page-of (apply histories/serial calls) true {:valid? true})
                         "\"allPoints\":2"))))))

(deftest the-warning-of-an-undeployed-edit-follows-the-headline
  (with-redefs [test-map (update test-map :tested assoc :checkout :different, :deploy "a && b")]
    (is (nil? (missing (page-of (apply history writes) true {:valid? true})
                       "<h1>Valid</h1>" "does NOT cover" "a &amp;&amp; b" "Jepsen tested")))))

(deftest an-empty-history-has-a-page
  (is (nil? (missing (page-of [] :unknown {:valid? true}) "<h1>Unknown</h1>"))))

(deftest the-wait-for-the-final-reads-is-no-outage
  (let [ops (concat (on-n1 [:ok :write [7 1]] [:info :write [7 2]] [:ok :write [7 3]])
                    (for [op (history [:ok :read [7 3]])]
                      (-> (assoc op :last-read? true)
                          (update :index + 6)
                          (update :time + 60000000000))))]
    (is (nil? (missing (page-of ops true {:valid? true}) "longest outage, from 0.0"
                       "\"time\":10000000" "\"time\":60000000")))))

(def ^:private faults
  (history [:nemesis :kill {"n1" :killed, "n2" :killed}
            {:observed? true, :effect {"n1" {:before "S"}, "n2" {:before "S", :after "S"}}}]
           [:nemesis :start :all]
           [:nemesis :bump-clock {"n3" -500}
            {:observed? false, :effect {"n3" {:shift 2, :error 3, :expected -500}}
             :clock-offsets {"n3" 0.002}}]
           [:nemesis :start-partition [:one :one-way {"n1" #{"n3"}, "n2" #{"n3"}}]
            {:observed? true, :effect {"n1" {:dropped 4, :replies 0}}}]))

(deftest faults-show-what-was-measured-and-not-what-was-ordered
  (is (= [["n1, n2" "" "n1 died"]
          ["n3 -500 ms" "no effect was observed" ""]
          ["n1, n2 cannot hear n3" "" "n1 dropped 4 packets"]]
         (for [fault (page-faults/records faults)]
           [(.target fault) (.notReal fault) (.measured fault)])))
  (is (= ["n1"] (map #(.node %) (.downtimes (node-facts faults {})))))
  (is (nil? (missing (page-of faults true {:valid? true})
                     "1 kill, 1 partition; 1 more had no" "\"millis\":[2]"))))

(deftest a-node-is-down-until-it-answers-and-leads-while-it-says-so
  (let [facts #(node-facts
                 faults {"n1" (for [[seconds up? ballot] %]
                                {:time (long (* seconds 1e9)), :up? up?, :ballot ballot})})
        seconds (partial map #(vector (/ (.startNanos %) 1e9) (/ (.endNanos %) 1e9)))
        restarted (facts [[0 true "a"] [1/2 true "a"] [3 false] [9 true] [10 true "b"]])]
    (is (= [[1.0 9.0]] (seconds (.downtimes restarted))))
    (is (= [[0.0 0.5] [10.0 10.0]] (seconds (.leaderships restarted))))
    (is (= [[1.0 20.0]] (seconds (.downtimes (facts [[0 true] [3 false] [20 false]])))))
    (is (= [[1.0 2.0]] (seconds (.downtimes (facts [])))))))

(deftest a-request-that-outlasts-the-workload-is-an-outage-only-until-its-end
  (let [ops (update (vec (on-n1 [:ok :write [7 1]] [:info :write [7 2]])) 3 update :time * 9)]
    (is (re-find #"unavailable.:\{[^}]*end.:10000000\b" (page-of ops true {:valid? true})))))

(deftest a-sample-ends-the-skew-of-a-node-that-missed-the-reading-after-a-reset
  (is (= [-9000 1]
         (->> {"n1" (map #(assoc % :up? true)
                         [{:time 2000000000, :offset -9001} {:time 4000000000}
                          {:time 5000000000, :offset 1}])}
              (node-facts
                (history [:nemesis :bump-clock {"n1" -9000} {:clock-offsets {"n1" -9.0}}]
                         [:nemesis :reset-clock ["n1"]]))
              .clockReadings
              (map #(.offsetMillis %))))))

(deftest a-slow-answer-gives-no-clock-offset
  (doseq [[error offset] [[10 445] [11 nil]]]
    (with-redefs [chains/status (constantly {"wall-millis" "1"})
                  effects/clock-reading (constantly {:offset 445.0, :error error})]
      (is (= offset (:offset (#'statuses/sample nil "n1" (constantly 0) (constantly nil))))))))

(defn- exit [seconds status]
  [:nemesis :collect-chains {}
   {:exits [{:node "n1", :time (* seconds 1000000000), :status status, :killed? false}]}])

(defn- restart [f]
  [:nemesis f {"n1" :done} {:fault {:kind :bounce, :role :start, :band "b", :nodes ["n1"]}}])

(deftest every-downtime-is-drawn-with-its-cause
  (let [samples {"n1" (for [[seconds up?] [[0 true] [2 false] [4 true] [6 false] [8 true]]]
                        {:time (* seconds 1000000000), :up? up?})}
        downtimes #(for [down (.downtimes (node-facts (apply history %&) samples))]
                     [(/ (.startNanos down) 1e9) (/ (.endNanos down) 1e9) (.cause down)])]
    (is (= [[2.0 4.0 "no answer"] [6.0 8.0 "no answer"]] (downtimes)))
    (is (= [[1.0 4.0 "was ended by SIGKILL"] [6.0 8.0 "no answer"]] (downtimes (exit 1 "KILL"))))
    (is (= [[1.0 4.0 "bounce"] [6.0 8.0 "no answer"]]
           (downtimes (restart :bounce) (exit 1 "TERM"))))))

(deftest an-unexplained-exit-leads-the-page-and-its-timeline-opens-with-the-roles
  (is (nil? (missing (page-of (history [:ok :write [7 1]] (exit 1 3)) false {:valid? true})
                     "<h1>Invalid</h1>" "n1 exited with code 3 at 1.0 s" "had 1 incident"
                     "role: leader" "role: follower" "the process exited with code 3"))))

(deftest the-page-shows-a-fault-that-it-does-not-know
  (is (= [["bounce" "again" "n1" "not measured" ["n1"]]]
         (for [fault (page-faults/records (history (restart :again)))]
           [(.kind fault) (.shape fault) (.target fault) (.measured fault) (.lanes fault)])))
  (is (nil? (missing (page-of (history (restart :bounce) [:ok :write [7 1]]) true {:valid? true})
                     "whether bounce had an effect"))))

(deftest the-timeline-has-a-fault-from-its-request-until-it-is-healed
  (let [fault (first (page-faults/timeline-records faults))]
    (is (= [0 3000000000 "n1, n2 (injected by 1.000 s, healing from 2.000 s)"]
           [(.startNanos fault) (.endNanos fault) (.target fault)]))))
