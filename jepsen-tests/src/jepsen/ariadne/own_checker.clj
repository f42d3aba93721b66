(ns jepsen.ariadne.own-checker
  "Runs Ariadne's own checker on a history of Jepsen. It works on plain operation maps and needs
  no Jepsen."
  (:require [jepsen.ariadne.chains :as chains])
  (:import (ariadne.chaos.incident HistoryIncidents)
           (ariadne.checker CheckBudget CheckOptions Checker ResultsFormatter)
           (ariadne.checker.edn Keyword Symbol)
           (ariadne.checker.history History HistoryReader)
           (ariadne.checker.model SequentialModel)
           (java.io StringReader)))

(def search-seconds "The time limit of the search." 60)

(def models
  {:register    SequentialModel/CAS_REGISTER
   :set         SequentialModel/SET
   :list-append SequentialModel/LIST_APPEND
   :rw-register SequentialModel/RW_REGISTER})

(defn- client-op? [op] (integer? (:process op)))

(defn with-position
  "Adds the position to an indeterminate operation that is in the chain."
  [positions op]
  (let [position (some-> (:id op) positions)]
    (cond-> op
      (and position (= :info (:type op))) (assoc :position position))))

(defn anomalies
  "One sentence for each operation that failed but is in a chain."
  [positions ops]
  (for [{:keys [type id error]} ops
        :when (and (= :fail type) error id (positions id))]
    (str "Operation " id " failed, so it did not happen; but it is in the chain at "
         (positions id) ".")))

(defn- clojure-of
  "Converts the checker's EDN to Clojure's."
  [value]
  (cond
    (instance? java.util.Map value)  (into {} (map (fn [[k v]] [(clojure-of k) (clojure-of v)]))
                                           value)
    (instance? java.util.List value) (mapv clojure-of value)
    (instance? java.util.Set value)  (into #{} (map clojure-of) value)
    (instance? Keyword value)        (keyword (.name ^Keyword value))
    (instance? Symbol value)         (symbol (.name ^Symbol value))
    :else value))

(def ^:private checked-keys
  "What the checker reads of an operation. Other values may be no EDN."
  [:index :type :process :f :value :time :position :node :id :seen :error :last-read?])

(defn- line [op]
  (binding [*print-length* nil, *print-level* nil, *print-namespace-maps* false]
    (pr-str (cond-> (select-keys op checked-keys)
              (:error op) (update :error str)))))

(defn history
  "Converts operation maps to a history of the checker, by the text format of history.edn."
  ^History [ops]
  (HistoryReader/read (StringReader. (apply str (map #(str (line %) "\n") ops))) "the history"))

(defn report
  "Checks operations against `model`, one of `models`. `chains` is a map of nodes to blocks.
  Returns a map as in results.edn: :valid?, :rungs, :failures and so on. Its metadata has the
  checker's own :history, :model, :incidents and :counterexample, for the report page."
  [ops model chains]
  (let [positions (chains/positions chains)
        ops (map #(with-position positions %) (filter client-op? ops))
        found (vec (anomalies positions ops))]
    (if-not (some #(= :invoke (:type %)) ops)
      {:valid? :unknown, :why "no client sent a request"}
      (let [checked (history ops)
            report (Checker/check checked (models model) (CheckBudget/ofSeconds search-seconds)
                                  (.withChains (.withCrossCheck (CheckOptions/standard))
                                               (mapv (fn [[node blocks]]
                                                       (chains/for-checker node blocks))
                                                     chains)))
            incidents (HistoryIncidents. checked (models model) report)
            example (.orElse (.example incidents) nil)]
        (with-meta (cond-> (dissoc (clojure-of (ResultsFormatter/map report)) :stats)
                     example (assoc :counterexample
                                    (clojure-of (ResultsFormatter/counterexample example)))
                     (seq found) (assoc :valid? false, :oddities found))
                   {:history checked, :model (models model), :incidents incidents
                    :counterexample example})))))
