(ns jepsen.ariadne.fault-text
  "Describes the nemesis's operations for the report and the terminal. Needs no Jepsen."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.faults :as faults]))

(defn effect [op]
  (cond (map? (:effect op)) (faults/by-node (:measured (faults/started-by op)) (:effect op))
        (faults/unmeasured? op) "not measured"
        :else ""))

(defn choice
  "The choice of targets that an invocation asks for, such as :primaries; or nil."
  [{:keys [value]}]
  (first (filter keyword? [(if (vector? value) (first value) value)])))

(defn plan
  "Names the fault that a call asks for; nil if it starts none."
  [[request done]]
  (let [op (merge request (select-keys done [:fault]))]
    (when-let [{:keys [kind starts shape]} (faults/started-by op)]
      (str (name kind)
           (when (not= 1 (count starts)) (some->> (not-empty (shape op)) (str " ")))
           (some-> (choice request) name (as-> word (str " (" word ")")))))))

(defn- event [request {:keys [f value] :as op}]
  (let [planned (plan [request op])
        ended (:kind (faults/stopped-by op))]
    (cond (:exception op)     (str (name f) " failed: " (first (str/split-lines (str (:error op)))))
          (= :log (:type op)) value
          (= :not-now value)  (str planned (if (:step op) " skipped" " postponed"))
          ended               (str (name ended) (if (= :clock ended) " reset" " healed"))
          planned             (str planned ": " (faults/ask :target op)
                                   (when (false? (:observed? op)) "; no effect was observed")))))

(defn progress
  "A line for the terminal about a completed operation, or nil."
  [request {:keys [scenario] :as op}]
  (some->> (event request op) (str (when scenario (str "[" scenario "] ")))))
