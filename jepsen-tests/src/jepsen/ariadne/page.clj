(ns jepsen.ariadne.page
  "Writes a test's verdicts, counterexample and charts as the lab's report page. Needs no Jepsen."
  (:require
   [clojure.java.io :as io]
   [clojure.string :as str]
   [jepsen.ariadne.brief :as brief]
   [jepsen.ariadne.checkout :as checkout]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.deployment :as deployment]
   [jepsen.ariadne.own-checker :as own-checker]
   [jepsen.ariadne.page-faults :as page-faults]
   [jepsen.ariadne.scenarios :as scenarios]
   [jepsen.ariadne.states :as states]
   [jepsen.ariadne.statuses :as statuses]
   [jepsen.ariadne.timeline :as timeline])
  (:import
   (ariadne.chaos.page CounterexampleOperations HistorySpans)
   (ariadne.chaos.report Exercise FileLink NoteKind PhaseMark ReportData ReportPage ReportVerdict ReportVerdict$VerdictBrief TestFacts TestRecord TestTitle VerdictKind)
   (ariadne.chaos.service Outages)
   (java.util Optional OptionalLong)))

(defn- word [valid?] (case valid? true "valid", false "invalid", "unknown"))
(defn- kind [valid?] (VerdictKind/valueOf (str/upper-case (word valid?))))

(defn- explanation [results {:keys [checker valid? why]}]
  (let [{by-key :results, :keys [failures]} (results checker)
        checked (count by-key)]
    (cond
      (not (and (= :knossos checker) (boolean? valid?) (pos? checked))) (str why)
      valid? (str "Each key is linearizable; " checked " checked.")
      :else  (str (count failures) " of " checked " keys not linearizable: "
                  (str/join ", " (sort failures)) "."))))

(defn- verdict [test history results verdicts]
  (ReportVerdict. (kind (:valid? results))
                  (str/capitalize (word (:valid? results)))
                  (str (some-> (scenarios/strength history) (str " "))
                       "Jepsen tested " (deployment/describe (dissoc (:tested test) :sha256)) ".")
                  (for [{:keys [title valid?] :as part} verdicts]
                    (ReportVerdict. (kind valid?) (str title ": " (word valid?))
                                    (explanation results part)))
                  (ReportVerdict$VerdictBrief.
                    (into (vec (checkout/warning (:tested test))) (brief/failure history results))
                    (for [[label text] (brief/limits test history results)]
                      (.note NoteKind/NOT_TESTED label text))
                    "")))

(defn- counterexample [results]
  (let [{found :counterexample, :keys [history model]} (meta (:ariadne results))]
    (Optional/ofNullable (some-> found (CounterexampleOperations/drawing history model)))))

(defn- workload-end
  "In tests of releases up to 0.8.0, the time limit counts from the first operation."
  [{:keys [time-limit end]} ops]
  (min (or end (+ (:time (first ops) 0) (long (* 1e9 time-limit))))
       (:time (first (filter :last-read? ops)) Long/MAX_VALUE)))

(defn- longest-outage
  "The longest outage of the workload's `ops`, as the lab defines one."
  [test ops end]
  (Outages/longest (if (seq ops) (.ops (own-checker/history ops)) []) (vec (:nodes test)) end))

(defn- test-record [directory test faults client-ops]
  (TestRecord. (timeline/origin directory test)
               (or (:end test) (long (* 1e9 (:time-limit test))))
               "Jepsen" (vec (:nodes test)) faults [] [] []
               (longest-outage test (remove :last-read? client-ops) (workload-end test client-ops))
               Exercise/NOT_MEASURED))

(defn- phases [test ops]
  (let [final-read (:time (first (filter :last-read? ops)))]
    (cond-> [(PhaseMark/workloadEnd (workload-end test ops))]
      final-read (conj (PhaseMark/finalReads final-read)))))

(def ^:private linked-files
  "Patterns of paths in a test's directory, in the order of their links."
  [[#".*linear\.svg" "Knossos's counterexample"]
   [#"elle/[^/]*\.txt" "Elle's explanation"]
   [#"history\.(edn|txt)" "all operations"]
   [#"[^/]*\.png" "Jepsen's chart"]
   [#"jepsen\.log" "Jepsen's log"]
   [#"independent|knossos|elle" "each checker's details"]
   [#"[^/]*/node\.log" "a node's log"]
   [#"[^/]*/chain[^/]*\.edn" "a node's chain"]])

(defn- links [directory]
  (let [root (io/file directory)
        paths (sort (map #(str (.relativize (.toPath root) (.toPath %))) (file-seq root)))]
    ;; Jepsen writes results.edn after this page.
    (cons (FileLink. "results.edn" "the result of each checker")
          (for [[pattern description] linked-files
                path paths
                :when (re-matches pattern path)]
            (FileLink. path description)))))

(defn write!
  "Writes index.html to the test's directory, and returns that file. `history` has plain maps, and
  `verdicts` are those of checker/verdicts. Throws if the page can't be written."
  [directory test history results verdicts]
  (let [file (io/file directory "index.html")
        test (assoc test :end (:end (coverage/workload-end history)))
        ops (filter (comp integer? :process) history)
        counts (frequencies (map :type ops))
        observed (states/observed history (statuses/stored directory))
        record #(test-record directory test % ops)
        facts (page-faults/node-facts history observed)]
    (ReportPage/write
      (.toPath file)
      (ReportData. (TestTitle. (:name test) (name (:workload test)) (:concurrency test)
                               (OptionalLong/empty) (str (:version (:tested test))))
                   (record (page-faults/records history))
                   (verdict test history results verdicts)
                   (counterexample results)
                   (TestFacts. (counts :ok 0) (counts :fail 0) (counts :info 0)
                               TestFacts/NOT_SEARCHED [])
                   (if (seq ops) (HistorySpans/of (own-checker/history ops)) [])
                   true
                   (coverage/lines results)
                   []
                   (links directory)
                   facts
                   (phases test ops)
                   (scenarios/band history))
      (timeline/build directory (record (page-faults/timeline-records history))
                      facts observed results
                      (some-> (brief/failure-lead history results) .namedFaults)))
    file))
