(ns jepsen.ariadne.bank
  "Transfers between accounts, each of which is a key. Jepsen's bank checks the sum of all balances.
  That stays right in an old state, too. So each transfer also writes its number to both accounts,
  and Elle and Knossos check these as registers."
  (:require [jepsen.ariadne.anomalies :as anomalies]
            [jepsen.ariadne.checker :as ariadne]
            [jepsen.ariadne.client :as client]
            [jepsen.ariadne.conversions :as conversions]
            [jepsen.ariadne.knossos :as knossos]
            [jepsen.ariadne.operations :as operations]
            [jepsen.ariadne.transactions :as transactions]
            [jepsen.generator :as gen]
            [jepsen.tests.bank :as bank]))

(defn- with-txn
  "Adds :txn to an invocation, see operations/bank. `fresh` returns the number of a transfer."
  [accounts fresh {:keys [f value] :as op}]
  (let [reads #(mapv (fn [a] [:r a nil]) %)]
    (assoc op :txn (case f
                     :read     (reads accounts)
                     :transfer (let [{:keys [from to]} value, number (fresh)]
                                 (into (reads [from to]) [[:w from number] [:w to number]]))))))

(defn workload [{:keys [cluster prefix]}]
  (let [{:keys [accounts total-amount max-transfer checker generator]} (bank/test)
        transfers (atom 0)
        with-txn #(with-txn accounts (fn [] (swap! transfers inc)) %)]
    {:client     (client/client operations/bank cluster {:prefix       prefix
                                                         :accounts     accounts
                                                         :total-amount total-amount})
     :generator  (gen/map with-txn generator)
     :last-reads (constantly [(with-txn {:f :read, :value nil})])
     :test       {:accounts accounts, :total-amount total-amount, :max-transfer max-transfer}
     :checker    (merge {:bank     checker
                         :balances (ariadne/plain #(anomalies/conflicting-balances %2))}
                        (update-vals transactions/register-checkers
                                     #(ariadne/converting conversions/bank %)))}))
