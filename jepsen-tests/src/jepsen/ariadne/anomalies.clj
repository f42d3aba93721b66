(ns jepsen.ariadne.anomalies
  "Direct checks for anomalies that need no search. Each takes a history and returns a checker's
  result. Needs no Jepsen."
  (:require
   [jepsen.ariadne.conversions :as conversions]))

(def ^:private max-examples 10)

(defn- result [anomalies sentence]
  (if (seq anomalies)
    {:valid? false, :count (count anomalies), :examples (vec (take max-examples anomalies))
     :why (sentence (first anomalies))}
    {:valid? true}))

(defn contradictory-answers
  "Finds updates that the database reported as not applied, in an answer that showed their effect."
  [history]
  (result (filter :contradiction? history)
          #(str "operation " (:index %) ": " (:error %))))

(defn unwritten-elements
  "Finds reads of list elements that no transaction appended, or only one that failed."
  [history]
  (let [completions (map second (conversions/calls history))
        appended (set (for [op completions
                            :when (not= :fail (:type op))
                            [f k element] (:value op)
                            :when (= :append f)]
                        [k element]))]
    (result (for [op completions
                  :when (= :ok (:type op))
                  [f k elements] (:value op)
                  :when (= :r f)
                  element elements
                  :when (not (appended [k element]))]
              {:index (:index op), :key k, :element element})
            #(str "operation " (:index %) " read element " (pr-str (:element %)) " of key " (:key %)
                  ", whose append failed or was never requested"))))

(defn- account-states
  "The accounts as a completed bank operation read and wrote them."
  [{:keys [f index value balances txn], outcome :type}]
  (let [before (if (and (= :read f) (= :ok outcome)) value balances)]
    (for [[action account transfer] (when before txn)
          :when (or (= :r action) (= :ok outcome))]
      {:index index, :account account, :transfer transfer
       :balance (cond (= :r action)             (before account)
                      (= account (:from value)) (- (before account) (:amount value))
                      :else                     (+ (before account) (:amount value)))})))

(defn conflicting-balances
  "Finds accounts that had two balances after the same transfer. Jepsen's bank checker sees only
  reads of all accounts, and not the balance for which a transfer was refused."
  [history]
  (result (for [states (vals (group-by (juxt :account :transfer) (mapcat account-states history)))
                :let [examples (map first (vals (group-by :balance states)))]
                :when (next examples)]
            (vec examples))
          (fn [[a b]]
            (str "one version of account " (:account a) " has the balance " (:balance a)
                 " in operation " (:index a) ", and " (:balance b) " in operation " (:index b)))))
