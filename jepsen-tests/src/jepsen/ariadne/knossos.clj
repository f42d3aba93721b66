(ns jepsen.ariadne.knossos
  "Checks each key with one of Knossos's own models, after the conversions that it needs."
  (:require
   [clojure.tools.logging :refer [warn]]
   [jepsen.ariadne.checker :as ariadne]
   [jepsen.ariadne.conversions :as conversions]
   [jepsen.checker :as checker]
   [jepsen.independent :as independent]
   [jepsen.store :as store]
   [knossos.linear.report :as report]
   [knossos.model :as model]
   [knossos.search :as search]
   [knossos.wgl :as wgl]))

(def ^:private time-limit-millis "Per key. After it, the verdict is unknown." 120000)

(defn- draw! [test history analysis opts]
  (try (report/render-analysis! history analysis
                                (str (store/path! test (:subdirectory opts) "linear.svg")))
       (catch Throwable e (warn e "can't draw linear.svg"))))

(defn analyze
  "As wgl/analysis, which leaves its search running after the time limit."
  [initial-state history limit-millis]
  (let [running (wgl/start-analysis initial-state history)]
    (try (assoc (search/run running {:time-limit limit-millis}) :analyzer :wgl)
         (finally (search/abort! running :timeout)))))

(defn- linearizable
  "Jepsen's checker of this name has no time limit, and runs two searches at once."
  [initial-state]
  (reify checker/Checker
    (check [_ test history opts]
      (if (empty? history)
        {:valid? true}
        (let [analysis (analyze initial-state history time-limit-millis)]
          (when (false? (:valid? analysis))
            (draw! test history analysis opts))
          (reduce #(update %1 %2 (partial take 10)) analysis [:final-paths :configs]))))))

(def register
  "Checks the reads, writes and compare-and-sets of one key."
  (ariadne/converting conversions/register (linearizable (model/cas-register conversions/absent))))

(def set-of-elements
  "Checks the adds and reads of one set."
  (ariadne/converting conversions/set-of-elements (linearizable (model/set))))

(def registers-of-transactions
  "Checks each key of transactions that read and write. Elle infers no order of versions across an
  indeterminate write, and accepts a value that nobody wrote."
  (ariadne/converting conversions/registers-of-transactions (independent/checker register)))
