(ns jepsen.ariadne.operations
  "The operations of each workload. A function takes the state of the workload, a database and an
  invocation, and returns the completion.

  Values in the database are JSON: numbers, lists of numbers, lists of lists. They are EDN too,
  because a comma is white space there."
  (:require [clojure.edn :as edn]
            [clojure.string :as str]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.outcome :as outcome]))

(defn encode
  "Writes a number or a nested list as JSON."
  [value]
  (if (sequential? value)
    (str "[" (str/join "," (map encode value)) "]")
    (str value)))

(defn decode
  "Reads a value of the database; nil for an absent key. A text that no workload can have written
  stays a text, so that the history shows what the database returned."
  [text]
  (when text
    (try (let [value (edn/read-string text)]
           (if (or (number? value) (vector? value)) value text))
         (catch RuntimeException _ text))))

(defn- elements [text]
  (let [value (decode text)]
    (cond (nil? value) []
          (vector? value) value
          :else [value])))

(def first-large-value "Registers store numbers from this one on with padding." 1000000)
(def ^:private padding (apply str (repeat 4096 " ")))

(defn- encode-register [value]
  (cond-> (encode value)
    (and (integer? value) (<= first-large-value value)) (str padding)))

(defn register
  "read, write and cas on [key value]. `seen` is an atom with the last known value of each key;
  the generator uses it for the next cas."
  [{:keys [prefix seen]} db {:keys [f value] :as op}]
  (let [[k v] value
        key (str prefix "r" k)
        pair (fn [v] (clojure.lang.MapEntry/create k v))
        remember (fn [v] (swap! seen assoc k v) v)]
    (case f
      :read  (let [reply (database/read-key db key)]
               (outcome/read-completion
                 op reply
                 (when (= :ok (:outcome reply)) (pair (remember (decode (:value reply)))))))
      :write (let [reply (database/write-key db key (encode-register v))]
               (when (= :ok (:outcome reply)) (remember v))
               (outcome/write-completion op reply))
      :cas   (let [[expected new] v
                   reply (database/cas-key db key (some-> expected encode-register)
                                           (encode-register new))]
               (case (:outcome reply)
                 :ok       (remember new)
                 :mismatch (remember (decode (:value reply)))
                 nil)
               (outcome/write-completion op reply (decode (:value reply)))))))

(defn set-of-elements
  "add and read on [key element]. The database stores the set as a list."
  [{:keys [prefix]} db {:keys [f value] :as op}]
  (let [[k element] value
        key (str prefix "s" k)
        pair (fn [v] (clojure.lang.MapEntry/create k v))]
    (case f
      :read (let [reply (database/read-key db key)
                  stored (elements (:value reply))
                  duplicates (vec (for [[e n] (frequencies stored) :when (< 1 n)] e))]
              (cond-> (outcome/read-completion op reply (pair (set stored)))
                (seq duplicates) (assoc :duplicates duplicates)))
      :add  (let [applied? #(boolean (some #{element} (elements %)))]
              (outcome/write-completion
                op (outcome/update-by-cas db key #(encode (conj (elements %) element)) applied?))))))

(defn- execute
  "Executes micro-operations [f k v] on a map of values. Returns [completed-operations values]."
  [mops values]
  (reduce (fn [[done values] [f k v]]
            (case f
              :r      [(conj done [:r k (values k)]) values]
              :append [(conj done [:append k v]) (update values k conj v)]
              :w      [(conj done [:w k v]) (assoc values k v)]))
          [[] values]
          mops))

(defn- transaction
  "txn: micro-operations on several keys, which take effect together. `key-of` says where the
  database keeps a value, and `value-of` decodes it. (write keys change) executes a transaction that
  writes; `change` is as in outcome/update-by-transaction."
  [db {:keys [value] :as op} key-of value-of write]
  (let [ks (distinct (map second value))
        written (distinct (keep (fn [[f k]] (when (not= :r f) k)) value))
        run (fn [found]
              (execute value (into {} (for [k ks]
                                        [k (value-of (get-in found [(key-of k) :value]))]))))
        change (fn [found]
                 (let [[_ after] (run found)]
                   (into {} (for [k written] [(key-of k) (encode (after k))]))))
        keys (mapv key-of ks)
        {:keys [outcome found] :as reply} (if (empty? written)
                                            (database/transact db {} keys {})
                                            (write keys change))]
    (if (or (= :ok outcome) (empty? written))
      (outcome/read-completion op reply (first (run found)))
      (outcome/write-completion op reply))))

(defn append
  "Reads of lists and appends to them, [[:r 3 nil] [:append 5 7] ...]. A list is one value, so what
  is written depends on what was read before."
  [{:keys [prefix]} db op]
  (transaction db op #(str prefix "a" %) elements
               (fn [keys change] (outcome/update-by-transaction db keys change))))

(defn wr
  "Reads and writes of registers, [[:r 3 nil] [:w 5 7] ...]. What is written depends on nothing, so
  this is one transaction without a condition."
  [{:keys [prefix]} db op]
  (transaction db op #(str prefix "w" %) decode
               (fn [keys change] (database/transact db {} keys (change {})))))

(defn- initial-balances
  "Equal shares. The first account also has what can't be divided."
  [accounts total-amount]
  (let [share (quot total-amount (count accounts))]
    (assoc (zipmap accounts (repeat share))
           (first accounts) (- total-amount (* share (dec (count accounts)))))))

(defn bank
  "transfer and read. Each account is a key, with its balance and the number of its last transfer.
  An absent key stands for the initial balance.

  :txn of an operation says what it does to these numbers, as a transaction on registers: transfer 7
  from 0 to 1 is [[:r 0 nil] [:r 1 nil] [:w 0 7] [:w 1 7]]. A transfer also records the
  :balances that it read, even if it is refused because of them."
  [{:keys [prefix accounts total-amount]} db {:keys [f value txn] :as op}]
  (let [key-of #(str prefix "bank" %)
        initial (initial-balances accounts total-amount)
        accounts-in (fn [found]
                      (into {} (for [a accounts]
                                 [a (or (decode (get-in found [(key-of a) :value]))
                                        [(initial a) nil])])))
        with-txn (fn [op {:keys [outcome found]}]
                   (cond-> op
                     (#{:ok :unchanged} outcome)
                     (assoc :txn (first (execute txn (update-vals (accounts-in found) second))))))]
    (case f
      :read
      (let [reply (database/transact db {} (mapv key-of accounts) {})]
        (-> op
            (outcome/read-completion reply (update-vals (accounts-in (:found reply)) first))
            (with-txn reply)))

      :transfer
      (let [{:keys [from to amount]} value
            [_ _ number] (peek txn)
            change (fn [found]
                     (let [{[from-balance] from, [to-balance] to} (accounts-in found)]
                       (when (<= amount from-balance)
                         {(key-of from) (encode [(- from-balance amount) number])
                          (key-of to)   (encode [(+ to-balance amount) number])})))
            reply (outcome/update-by-transaction db [(key-of from) (key-of to)] change)
            balances (update-vals (select-keys (accounts-in (:found reply)) [from to]) first)
            with-reads #(assoc (with-txn % reply) :balances balances)]
        (case (:outcome reply)
          :ok        (with-reads (outcome/write-completion op reply))
          :unchanged (with-reads (outcome/write-completion
                                   op (assoc reply :outcome :failed, :why "not enough money")))
          (outcome/write-completion op reply))))))
