(ns jepsen.ariadne.transactions
  "Jepsen's own workloads append and wr: transactions of some reads and updates, on several keys.
  Elle looks for cycles in their dependencies, lost updates and stale reads."
  (:require [jepsen.ariadne.anomalies :as anomalies]
            [jepsen.ariadne.checker :as ariadne]
            [jepsen.ariadne.client :as client]
            [jepsen.ariadne.knossos :as knossos]
            [jepsen.ariadne.operations :as operations]
            [jepsen.checker :as checker]
            [jepsen.tests.cycle.append :as append]
            [jepsen.tests.cycle.wr :as wr]))

(def keys-at-a-time 8)

(defn- options [ops-per-key]
  {:consistency-models [:strict-serializable]
   :key-count          keys-at-a-time
   :max-writes-per-key ops-per-key})

(def ^:private register-checker
  "Elle's check of registers. A register does not tell in which order its values came, as a list
  does. So each write must follow a read of what it replaces, and :wfr-keys? lets Elle use that. Its
  option :linearizable-keys? would do without, but in Elle 0.2.7 it finds cycles that are not there."
  (wr/checker {:consistency-models [:strict-serializable], :wfr-keys? true}))

(def register-checkers
  "The checkers of transactions that read and write registers."
  {:elle    register-checker
   :knossos knossos/registers-of-transactions
   :ariadne (ariadne/witness :rw-register)})

(defn- list-checker
  "Runs `elle` only if each element that was read may have been appended. Elle 0.2.7 fails an
  assertion on an element that nobody wrote."
  [elle]
  (reify checker/Checker
    (check [_ test history opts]
      (let [direct (anomalies/unwritten-elements history)]
        (if (:valid? direct)
          (checker/check elle test history opts)
          (update direct :why #(str "found before Elle ran: " %)))))))

(defn read-first
  "Adds a read before the first write of each key that the transaction has not read."
  [mops]
  (second (reduce (fn [[used done] [f k :as mop]]
                    [(conj used k)
                     (if (or (= :r f) (used k))
                       (conj done mop)
                       (conj done [:r k nil] mop))])
                  [#{} []]
                  mops)))

(defn- reads
  "Transactions that read all keys, some in each."
  [last-key]
  (for [ks (partition-all keys-at-a-time (range (inc last-key)))]
    {:f :txn, :value (mapv (fn [k] [:r k nil]) ks)}))

(defn- workload [{:keys [cluster prefix]} run-operation generator checkers]
  (let [last-key (atom -1)]
    {:client     (client/client run-operation cluster {:prefix prefix})
     :generator  (map (fn [{:keys [value] :as op}]
                        (swap! last-key #(apply max % (map second value)))
                        op)
                      generator)
     :last-reads #(reads @last-key)
     :checker    checkers}))

(defn append [{:keys [ops-per-key] :as opts}]
  (let [{:keys [generator checker]} (append/test (options ops-per-key))]
    (workload opts operations/append generator
              {:elle (list-checker checker), :ariadne (ariadne/witness :list-append)})))

(defn wr [{:keys [ops-per-key] :as opts}]
  (workload opts operations/wr
            (map #(update % :value read-first) (:generator (wr/test (options ops-per-key))))
            register-checkers))
