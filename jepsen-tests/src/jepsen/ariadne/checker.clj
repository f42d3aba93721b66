(ns jepsen.ariadne.checker
  "Checkers for Jepsen that run Ariadne's own checker, next to Knossos and Elle."
  (:require [clojure.java.io :as io]
            [clojure.string :as str]
            [clojure.tools.logging :refer [info]]
            [jepsen.ariadne.chains :as chains]
            [jepsen.ariadne.deployment :as deployment]
            [jepsen.ariadne.own-checker :as own-checker]
            [jepsen.checker :as checker]
            [jepsen.history :as h]
            [jepsen.store :as store]))

(defn- stored-chains
  "The chains that the nemesis wrote to the store."
  [test]
  (into (sorted-map)
        (for [node (:nodes test)
              :let [file (io/file (store/path test (name node) "chain.edn"))]
              :when (.isFile file)]
          [node (chains/read-file file)])))

(defn- operations
  "Converts the operations to plain maps."
  [history]
  (map (fn [op] (into {} op)) history))

(defn witness
  "Runs Ariadne's checker. `model` is one of own-checker/models. `as-checked` turns an operation
  into one that the model has."
  ([model] (witness model identity))
  ([model as-checked]
   (reify checker/Checker
     (check [_ test history _]
       (own-checker/report (map as-checked (operations (h/client-ops history)))
                           model
                           (stored-chains test))))))

(defn settled
  "Did all nodes reach one height after the end of all faults?"
  []
  (reify checker/Checker
    (check [_ _ history _]
      (let [end (last (filter #(and (= :settle (:f %)) (boolean? (:value %))) history))
            heights (:value (last (filter #(= :collect-chains (:f %)) history)))]
        (cond (nil? end)   {:valid? :unknown
                            :why "the test ended before the nodes' heights were compared"}
              (:value end) {:valid? true, :heights heights}
              :else        {:valid? :unknown, :heights heights
                            :why "not all nodes reached one height within 60 s"})))))

(defn caused
  "Did the nemesis cause all its faults? Jepsen goes on after an exception, and without faults each
  database passes."
  []
  (reify checker/Checker
    (check [_ _ history _]
      (if-let [failed (first (filter #(and (= :nemesis (:process %)) (:exception %)) history))]
        {:valid? :unknown, :why (str (name (:f failed)) " failed: " (:error failed))}
        {:valid? true}))))

(defn tested
  "Adds to the results which version was tested."
  []
  (reify checker/Checker
    (check [_ test _ _] (assoc (:tested test) :valid? true))))

(defn- cause
  "Why a checker returned :unknown: an exception or a limit, from any level of its result."
  [result]
  (some (fn [{:keys [valid? error cause]}]
          (when (= :unknown valid?)
            (or (when (map? error) (or (:cause error) (:type (first (:via error)))))
                (some-> (or error cause) str str/split-lines first))))
        ;; A sorted map of numbers throws an exception when it is asked for a keyword.
        (filter #(and (map? %) (every? keyword? (keys %))) (tree-seq coll? seq result))))

(def ^:private titles
  {:knossos "Knossos", :elle "Elle", :set "set-full", :bank "bank", :ariadne "Ariadne's checker"})

(defn- verdict [valid?]
  (case valid? true "valid", false "INVALID", "unknown"))

(defn- explanation
  "What explains a result: a counterexample, a reason, or the result of the witness."
  [{:keys [valid? counterexample why failures oddities rungs anomaly-types] :as result}]
  (let [text (or (:sentence counterexample)
                   (when (seq anomaly-types) (str/join ", " (map name anomaly-types)))
                   (first oddities)
                   why
                   (when (and (false? valid?) (seq failures) (not-any? map? failures))
                     (str "keys " (str/join ", " failures)))
                   (when (= :unknown valid?) (cause result))
                   (some #(when (= "witness" (:rung %)) (:words %)) rungs))]
    (if text (str ": " text) "")))

(defn summary
  "One line for each verdict. Those about the clients' history come first."
  [results]
  (let [main-checkers (filter results [:knossos :elle :set :bank :ariadne])
        other-checkers (sort (remove (conj (set main-checkers) :valid?) (keys results)))
        line (fn [k] (str "  " (titles k (name k)) ": " (verdict (:valid? (results k)))
                          (explanation (results k))))]
    (concat (map line main-checkers)
            (for [k other-checkers :when (not (true? (:valid? (results k))))] (line k)))))

(defn conclusion
  "The verdict for people. `directory` has the results of the test."
  [tested results directory]
  (str/join "\n" (concat [(str "Tested: " (deployment/describe tested))
                          "Verdicts, side by side:"]
                         (summary results)
                         [(str "Charts and results: " directory)])))

(defn wrapped
  "Breaks lines at spaces to fit 80 columns, and indents what follows a break."
  [text]
  (str/join "\n" (for [line (str/split-lines text)]
                   (str/join "\n    " (map second (re-seq #"(.{1,76}|\S+)(?: |$)" line))))))

(defn with-summary
  "Wraps a checker. Logs its conclusion, and leaves it in the atom `last-conclusion`."
  [composed last-conclusion]
  (reify checker/Checker
    (check [_ test history opts]
      ;; Elle needs the pairs in all its threads at once. If it had to find them then, it would wait
      ;; for itself forever on a machine with two processors.
      (h/ensure-pair-index history)
      (let [results (checker/check composed test history opts)]
        (info (reset! last-conclusion
                      (conclusion (:tested test) results (.getCanonicalPath (store/path test)))))
        results))))
