(ns jepsen.ariadne.set
  "Adds elements to independent sets. Each set is one value in the database: an add reads it and
  writes a larger one by cas. A lost element is a lost update."
  (:require [jepsen.ariadne.operations :as operations]
            [jepsen.ariadne.checker :as ariadne]
            [jepsen.ariadne.client :as client]
            [jepsen.ariadne.knossos :as knossos]
            [jepsen.checker :as checker]
            [jepsen.generator :as gen]
            [jepsen.independent :as independent]))

(defn set-checker
  "Jepsen's set-full. It returns unknown for a set in which no element was ever read. If no add
  was acknowledged either, that is right, and this checker returns valid."
  []
  (let [set-full (checker/set-full {:linearizable? true})]
    (reify checker/Checker
      (check [_ test history opts]
        (let [result (checker/check set-full test history opts)]
          (cond-> result
            (and (= :unknown (:valid? result))
                 (not-any? #(and (= :add (:f %)) (= :ok (:type %))) history))
            (assoc :valid? true, :why "no add was acknowledged")))))))

(defn workload
  "Each set has one client per node."
  [{:keys [cluster prefix ops-per-key nodes]}]
  (let [elements (atom 0)
        used-keys (atom #{})
        add (fn [_ _] {:type :invoke, :f :add, :value (swap! elements inc)})
        read (fn [_ _] {:type :invoke, :f :read, :value nil})]
    {:client    (client/client operations/set-of-elements cluster {:prefix prefix})
     :generator (independent/concurrent-generator
                  (count nodes)
                  (range)
                  (fn [k]
                    (swap! used-keys conj k)
                    (gen/phases
                      (gen/limit ops-per-key (gen/mix [add add read]))
                      ;; The last read shows whether an element was lost.
                      (gen/until-ok (gen/repeat read)))))
     :last-reads #(for [k (sort @used-keys)] {:f :read, :value (independent/tuple k nil)})
     :checker   {:set     (independent/checker (set-checker))
                 :knossos (ariadne/in-directory "knossos"
                                                (independent/checker knossos/set-of-elements))
                 :ariadne (ariadne/witness :set)}}))
