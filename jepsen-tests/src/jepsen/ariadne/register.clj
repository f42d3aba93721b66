(ns jepsen.ariadne.register
  "Reads, writes and compare-and-sets on independent registers. Each value is written only once,
  so a read shows which write it saw. A key has few clients and is soon replaced by a new one:
  Knossos can't cope with about twenty indeterminate operations on one key."
  (:require [jepsen.ariadne.operations :as operations]
            [jepsen.ariadne.checker :as ariadne]
            [jepsen.ariadne.client :as client]
            [jepsen.ariadne.knossos :as knossos]
            [jepsen.checker :as checker]
            [jepsen.checker.timeline :as timeline]
            [jepsen.generator :as gen]
            [jepsen.independent :as independent]))

(def max-crashes-per-key
  "A key is replaced when this many more processes than nodes have used it."
  8)

(defn operations
  "The generator of one key. `values` is an atom that counts the values. `seen` is one with the
  last known value of each key, so that a cas can succeed."
  [values seen k]
  (let [fresh #(swap! values inc)]
    (gen/mix [(fn [_ _] {:type :invoke, :f :read, :value nil})
              (fn [_ _] {:type :invoke, :f :read, :value nil})
              (fn [_ _] {:type :invoke, :f :write, :value (fresh)})
              (fn [_ _] {:type :invoke, :f :cas, :value [(get @seen k) (fresh)]})])))

(defn workload
  "Each key has one client per node."
  [{:keys [cluster prefix ops-per-key nodes]}]
  (let [values (atom 0)
        seen (atom {})
        used-keys (atom #{})]
    {:client    (client/client operations/register cluster {:prefix prefix, :seen seen})
     :generator (independent/concurrent-generator
                  (count nodes)
                  (range)
                  (fn [k]
                    (swap! used-keys conj k)
                    (->> (operations values seen k)
                         (gen/limit ops-per-key)
                         (gen/process-limit (+ (count nodes) max-crashes-per-key)))))
     :loads     {:reads  #(assoc % :f :read, :hasty? true
                                 :value (independent/tuple (key (:value %)) nil))
                 ;; Large values fill the log, so that an isolated node falls behind a snapshot.
                 :writes #(assoc % :f :write
                                 :value (independent/tuple
                                          (key (:value %))
                                          (+ operations/first-large-value (swap! values inc))))}
     :last-reads #(for [k (sort @used-keys)] {:f :read, :value (independent/tuple k nil)})
     :checker   {:knossos (independent/checker
                            (checker/compose
                              {:linearizable knossos/register
                               :timeline     (timeline/html)}))
                 :ariadne (ariadne/witness :register)}}))
