(ns jepsen.ariadne.conversions
  "Converts histories for Knossos and Elle, so that they see all that the clients observed. Knossos
  discards failed operations, and accepts a read of nil in any state. Needs no Jepsen.")

(defn calls
  "The clients' operations as pairs [invocation completion]. An invocation that never completed gets
  an indeterminate completion at the end. Each operation must have an :index."
  [history]
  (let [[done open] (reduce (fn [[done open] {:keys [process] :as op}]
                              (if (= :invoke (:type op))
                                [done (assoc open process op)]
                                [(conj done [(open process) op]) (dissoc open process)]))
                            [[] {}]
                            (filter (comp integer? :process) history))
        end (last history)]
    (into done
          (map-indexed (fn [i op]
                         [op (assoc op :type :info, :index (+ (:index end) i 1)
                                    :time (:time end))]))
          (vals open))))

(defn- operations [pairs]
  (vec (sort-by :index (apply concat pairs))))

(defn- as
  "Replaces a call by another that has the same process and times."
  [[invocation completion] outcome f value]
  (let [op #(assoc (select-keys %1 [:index :time :process]) :type %2, :f f, :value value)]
    [(op invocation :invoke) (op completion outcome)]))

(defn- without-unobserved
  "Removes indeterminate updates whose value no call observed. No result can depend on one, so the
  verdict is the same, but each would double Knossos's search. `written` and `observed` return the
  value that a completion wrote, and the values that it observed."
  [written observed pairs]
  (let [seen (into #{} (mapcat (comp observed second)) pairs)]
    (remove (fn [[_ op]] (and (= :info (:type op)) (not (contains? seen (written op))))) pairs)))

(def absent "The value of a register that was never written." :absent)

(defn- present [value]
  (if (nil? value) absent value))

(defn- register-call [[_ {:keys [f value seen], outcome :type, :as op} :as call]]
  (cond
    ;; A cas must not fail on the value that it expects. No state explains that, as none explains
    ;; this read.
    (and (= :fail outcome) (contains? op :seen))
    (as call :ok :read (if (= seen (first value)) [:cas-failed-on-expected seen] (present seen)))

    (= :fail outcome) nil
    (= :write f)      (as call outcome f value)
    (= :cas f)        (as call outcome f (mapv present value))
    (= :ok outcome)   (as call outcome f (present value))))

(defn register
  "The history of one key for a cas-register that starts as `absent`. A failed cas becomes a read of
  the value that it saw."
  [history]
  (->> (calls history)
       (keep register-call)
       (without-unobserved (fn [{:keys [f value]}] (if (= :cas f) (second value) value))
                           (fn [{:keys [f value]}]
                             (case f :read [value], :cas [(first value)], [])))
       operations))

(defn- set-call [[_ {:keys [f value duplicates], outcome :type} :as call]]
  (cond (= :fail outcome) nil
        (= :add f)        (as call outcome f value)
        ;; A vector equals no state of the model.
        (seq duplicates)  (as call outcome f (into (vec value) duplicates))
        (= :ok outcome)   (as call outcome f value)))

(defn set-of-elements
  "The history of one key for Knossos's set model."
  [history]
  (->> (calls history)
       (keep set-call)
       (without-unobserved :value #(when (= :read (:f %)) (:value %)))
       operations))

(defn- key-call
  "The effect of a transaction's micro-operations on one key, as one operation of a register."
  [[_ {outcome :type} :as call] [[f k before] :as mops]]
  (let [read? (and (= :ok outcome) (= :r f))
        [_ _ after :as write] (last (filter #(= :w (first %)) mops))
        on-key #(as call outcome %1 (clojure.lang.MapEntry/create k %2))]
    (cond (and read? write) (on-key :cas [before after])
          write             (on-key :write after)
          read?             (on-key :read before))))

(defn registers-of-transactions
  "Splits transactions into operations on [key value], as the register workload has them. In a
  strict serializable history each key is linearizable. The operations get new indices, and new
  processes, since a process has one open operation at most."
  [history]
  (let [transactions (calls history)
        width (reduce max 1 (map (comp count :value second) transactions))]
    (->> (for [[_ op :as call] transactions
               :when (not= :fail (:type op))
               [i mops] (map-indexed vector (vals (group-by second (:value op))))]
           (key-call (map #(assoc % :process (+ i (* width (:process op)))) call) mops))
         operations
         (map-indexed #(assoc %2 :index %1))
         vec)))

(defn bank
  "The bank's operations as the transactions in their :txn. A transfer that was refused for lack of
  money becomes a successful transaction that only reads."
  [history]
  (operations
    (for [[invocation completion] (calls history)
          :let [txn #(assoc % :f :txn, :value (:txn %))
                reads (fn [op] (update (txn op) :value (partial filterv #(= :r (first %)))))]]
      (if (and (= :fail (:type completion)) (:balances completion))
        [(reads invocation) (-> (reads completion) (assoc :type :ok) (dissoc :error))]
        [(txn invocation) (txn completion)]))))
