(ns jepsen.ariadne.histories
  "Short notation for histories in tests."
  (:require
   [jepsen.ariadne.memory :as memory]
   [jepsen.ariadne.operations :as operations]))

(defn indexed [ops]
  (vec (map-indexed (fn [i op] (assoc op :index i, :time i)) ops)))

(defn- request [f value]
  (case f
    :read nil
    :txn  (mapv (fn [[action k :as mop]] (if (= :r action) [:r k nil] mop)) value)
    value))

(defn call
  "The invocation and the completion of [outcome f value more]."
  [process [outcome f value more]]
  [(cond-> {:process process, :type :invoke, :f f, :value (request f value)}
     (:txn more) (assoc :txn (request :txn (:txn more))))
   (merge {:process process, :type outcome, :f f, :value value} more)])

(defn serial
  "Calls that follow each other. The outcome :nemesis makes one an operation of the nemesis."
  [& calls]
  (indexed (mapcat (fn [process [outcome :as c]]
                     (cond->> (call process c)
                       (= :nemesis outcome) (map #(assoc % :process :nemesis, :type :info))))
                   (range) calls)))

(defn- completed [op]
  [(:type op) (:f op) (:value op) (dissoc op :type :f :value)])

(defn set-read
  "The call that reads a set which the database stores as `text`."
  [text]
  (-> (operations/set-of-elements {:prefix ""} (memory/database :values {"s0" text})
                                  {:f :read, :value [0 nil]})
      (update :value second)
      completed))

(defn transfer
  "The call of a transfer against a database with these values. Both accounts start with 5."
  [values number from to amount]
  (completed
    (operations/bank {:prefix "", :accounts [0 1], :total-amount 10}
                     (memory/database :values values)
                     {:f :transfer, :value {:from from, :to to, :amount amount}
                      :txn [[:r from nil] [:r to nil] [:w from number] [:w to number]]})))

(def after-first-transfer
  "The values after (transfer {} 1 0 1 3)."
  {"bank0" "[2,1]", "bank1" "[8,1]"})
