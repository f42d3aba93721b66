(ns jepsen.ariadne.core
  "The command line: test, test-all, analyze, serve; and the test map."
  (:require [clojure.string :as str]
            [jepsen.ariadne.anomalies :as anomalies]
            [jepsen.ariadne.bank :as bank]
            [jepsen.ariadne.checker :as ariadne]
            [jepsen.ariadne.client :as client]
            [jepsen.ariadne.coverage :as coverage]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.db :as db]
            [jepsen.ariadne.last-reads :as last-reads]
            [jepsen.ariadne.machines :as machines]
            [jepsen.ariadne.nemesis :as nemesis]
            [jepsen.ariadne.net :as net]
            [jepsen.ariadne.options :as options]
            [jepsen.ariadne.pace :as pace]
            [jepsen.ariadne.register :as register]
            [jepsen.ariadne.remote :as remote]
            [jepsen.ariadne.set :as set]
            [jepsen.ariadne.preflight :as preflight]
            [jepsen.ariadne.statuses :as statuses]
            [jepsen.ariadne.terminal :as terminal]
            [jepsen.ariadne.transactions :as transactions]
            [jepsen.checker :as checker]
            [jepsen.cli :as cli]
            [jepsen.db :as jdb]
            [jepsen.generator :as gen]
            [jepsen.store :as store]
            [jepsen.tests :as tests])
  (:gen-class))

(def workloads
  {:register register/workload
   :set      set/workload
   :append   transactions/append
   :wr       transactions/wr
   :bank     bank/workload})

(def ^:private last-conclusion "It is ::unchecked from a test's end until its verdict." (atom nil))

(defn- generator
  "First clients and faults until the time is over. Then all faults end, the nodes reach one
  height, each node reads all keys, and the chains are collected."
  [{:keys [rate nodes seen] :as opts} workload nemesis]
  (gen/phases
    (pace/workload (assoc opts :loads (:loads workload))
                   (gen/stagger (/ rate) (:generator workload))
                   (:generator nemesis))
    (gen/nemesis (gen/log "the workload has ended; healing all faults"))
    (gen/nemesis (:final-generator nemesis))
    (gen/clients (last-reads/generator (count nodes) (:last-reads workload) #(:alarms @seen)))
    (gen/nemesis (gen/once nemesis/collect-chains))
    (fn [] (reset! last-conclusion ::unchecked) nil)))

(defn checkers
  "All checkers of a test, by name. They depend on the test map and not on the command line, since
  `analyze` parses the arguments of test-all as if they were those of one test. The :title of such a
  test lists its faults. Others have :faults, or up to release 0.8.0 only the argument `faults`."
  [{:keys [workload title] :as test} faults]
  (let [faults (filter nemesis/faults (or title (:faults test) faults))]
    (merge (:checker ((workloads workload) test))
           (ariadne/cluster-checkers faults)
           {:perf       (ariadne/converting coverage/plotted (checker/perf))
            :clock      (ariadne/converting
                          #(coverage/plotted % (statuses/stored (store/path test)))
                          (checker/clock-plot))
            :stats      (ariadne/stats)
            :exceptions (checker/unhandled-exceptions)
            :answers    (ariadne/plain #(anomalies/contradictory-answers %2))
            :settled    (ariadne/settled)
            :last-reads (last-reads/checker)
            :tested     (ariadne/plain (fn [test _] (assoc (:tested test) :valid? true)))})))

(defn- test-checker [faults]
  (ariadne/with-summary
    (reify checker/Checker
      (check [_ test history opts]
        (checker/check (checker/compose (update-vals (checkers test faults)
                                                     ariadne/catching-assertions))
                       (assoc test :plot {:nemeses (coverage/bands (ariadne/operations history))})
                       history opts)))
    last-conclusion))

(defn ariadne-test
  "The test map for these options."
  [{:keys [machines ssh workload cluster-file] :as opts}]
  (let [cluster  (atom (some-> cluster-file database/cluster-text (database/cluster-of cluster-file)))
        seen     (atom {})
        dummy?   (:dummy? ssh)
        faults   (:nemesis opts)
        db       (if dummy? jdb/noop (db/ariadne cluster {:faults faults}))
        ;; A cluster that was running before may have keys already.
        prefix   (if dummy? (str (System/nanoTime) "-") "")
        workload ((workloads workload) (assoc opts :cluster cluster, :prefix prefix))
        paced    (assoc opts :faults faults, :seen seen)
        nemesis  (nemesis/package
                   (assoc (select-keys paced [:seen :faults :default-faults? :nodes :pace
                                              :quorum-loss])
                          :db db, :cluster cluster, :interval (:nemesis-interval opts)))]
    (merge tests/noop-test
           opts
           (:test workload)
           {:name      (str/join "-" (map name (list* :ariadne (:workload opts) (:title opts))))
            :faults    faults
            :pace      (pace/chosen paced)
            :lab-disk? (boolean (some faults preflight/disk-faults))
            :remote    (remote/gated machines)
            :net       (net/iptables cluster)
            :db        db
            :client    (cond-> (:client workload)
                         (:brief-sessions opts) client/brief)
            :nemesis   (:nemesis nemesis)
            :generator (terminal/with-progress (generator paced workload nemesis))
            :checker   (test-checker faults)})))

(def fault-sets
  "The sets of faults of test-all."
  [[]
   [:partition]
   [:kill :pause]
   [:clock]
   [:membership]
   [:partition :kill :pause :clock :membership]])

(defn all-tests
  "Each workload with each set of faults, or only the selected ones, --test-count times."
  [{:keys [test-count workload nemesis] :as opts}]
  (for [_ (range test-count)
        workload (if workload [workload] (sort (keys workloads)))
        faults (if nemesis [(sort nemesis)] fault-sets)]
    (ariadne-test (assoc opts
                         :workload workload
                         :nemesis  (set faults)
                         :title    (or (seq faults) [:calm])))))

(defn- with-preflight
  "Lets the command check and lock the machines first. If that fails, it prints why and exits."
  [{:keys [run] :as command}]
  (assoc command :run
         (fn [{:keys [options] :as parsed}]
           (machines/restore-on-signals!)
           (let [[errors tested faults] (preflight/check! options)
                 errors (or (seq errors)
                            (when-not (:dummy? (:ssh options)) (machines/reserve! options)))]
             (when (seq errors)
               (binding [*out* *err*]
                 (run! println errors))
               (System/exit 254))
             (run! println (ariadne/warning-lines tested))
             (run (update parsed :options assoc :tested tested, :nemesis faults))))))

(defn- with-output
  "Applies --verbose. Jepsen then prints thousands of lines of results after the checker, and exits
  by itself, so the conclusion of a single test is repeated at the exit."
  [{:keys [run] :as command} single-test?]
  (assoc command :run
         (fn [{{:keys [verbose]} :options, :as parsed}]
           (when-not verbose (terminal/be-brief!))
           (.addShutdownHook (Runtime/getRuntime)
                             (Thread. (fn []
                                        (cond (= ::unchecked @last-conclusion)
                                              (println "The history is complete. For a verdict:"
                                                       "lein run analyze")
                                              (and verbose single-test?)
                                              (some->> @last-conclusion (str "\n") println))
                                        (machines/report-at-exit!))))
           (run parsed))))

(defn exit-code
  "The exit code for a test with results."
  [test]
  (case (:valid? (:results test)) true 0, false 1, 2))

(defn -main
  "Exit codes as in Jepsen: 0 valid, 1 invalid, 2 unknown, 254 bad arguments, 255 the lab failed."
  [& args]
  (let [spec (fn [workload faults]
               (conj options/common
                     (options/workload-option (keys workloads) workload)
                     (options/nemesis-option faults)))]
    (cli/run! (-> (merge (cli/single-test-cmd {:usage    (cli/test-usage)
                                               :test-fn  ariadne-test
                                               :opt-spec (spec :register nemesis/standard)
                                               :opt-fn*  options/parsed})
                         (cli/test-all-cmd {:tests-fn all-tests
                                            :opt-spec (spec nil nil)
                                            :opt-fn*  options/parsed})
                         (cli/serve-cmd))
                  (update-in ["serve" :opt-spec] cli/merge-opt-specs [options/serve-host])
                  (update "test" with-preflight)
                  (update "test-all" with-preflight)
                  (update-in ["analyze" :opt-spec] conj options/verbose)
                  ;; Jepsen's analyze exits with 0 whatever its verdict is.
                  (update-in ["analyze" :run] (fn [run] #(System/exit (exit-code (run %)))))
                  (update "test" with-output true)
                  (update "test-all" with-output false)
                  (update "analyze" with-output true))
              args)))
