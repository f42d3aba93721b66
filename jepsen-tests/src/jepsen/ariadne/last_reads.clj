(ns jepsen.ariadne.last-reads
  "After the end of all faults, each node reads all keys of the test. This also finds lost writes
  that no client would have read again."
  (:require [clojure.string :as str]
            [jepsen.ariadne.timeouts :as timeouts]
            [jepsen.checker :as checker]
            [jepsen.generator :as gen]))

(def tries "How often a read is tried at one node." 3)
(def limit-seconds "The time limit of all reads, because a node may stay down."
  (timeouts/scaled 60))

;; Ends the reads of a client at its first failure after a divergence alarm.
(defrecord Impatient [alarm? reads]
  gen/Generator
  (op [this test ctx]
    (when-let [[operation reads] (gen/op reads test ctx)]
      [operation (assoc this :reads reads)]))
  (update [this test ctx event]
    (assoc this :reads (when-not (and (#{:fail :info} (:type event)) (alarm?))
                         (gen/update reads test ctx event)))))

(defn generator
  "`reads` is a function that returns all reads; it is called after the workload. `nodes` is the
  number of nodes. One client of each node does the reads. The function `alarm?` says whether a node
  has raised the divergence alarm."
  [nodes reads alarm?]
  (delay (->> (reads)
              (map #(gen/until-ok (gen/limit tries (gen/repeat (assoc % :last-read? true)))))
              (->Impatient alarm?)
              gen/each-thread
              (gen/on-threads (set (range nodes)))
              (gen/time-limit limit-seconds))))

(defn checker
  "Did each node answer all reads? After a divergence alarm, none has to."
  []
  (reify checker/Checker
    (check [_ test history _]
      (let [reads (filter :last-read? history)
            asked (count (distinct (map (juxt :f :value) (filter #(= :invoke (:type %)) reads))))
            answered (frequencies (map :node (filter #(= :ok (:type %)) reads)))
            missing (remove #(<= asked (answered % 0)) (:nodes test))]
        (cond (zero? asked) {:valid? :unknown, :why "no final reads ran after the last fault"}
              (empty? missing) {:valid? true, :reads asked}
              (some :alarms history) {:valid? true, :reads asked, :answered answered}
              :else {:valid? :unknown, :reads asked, :answered answered
                     :why (str "not all final reads were answered by "
                               (str/join ", " missing))})))))
