(ns jepsen.ariadne.outside-test
  "Each workload's checkers must reject these histories without Ariadne's own checker, and accept
  their near misses."
  (:require
   [clojure.java.io :as io]
   [clojure.test :refer [are deftest is use-fixtures]]
   [jepsen.ariadne.checker :as ariadne]
   [jepsen.ariadne.core :as core]
   [jepsen.ariadne.histories :refer [after-first-transfer call indexed serial set-read transfer]]
   [jepsen.checker :as checker]
   [jepsen.history :as h]
   [jepsen.independent :as independent]
   [jepsen.store :as store]
   [jepsen.util :as util])
  (:import
   (java.nio.file Files)
   (java.nio.file.attribute FileAttribute)))

(use-fixtures :once
  (fn [run]
    (let [directory (str (Files/createTempDirectory "outside" (make-array FileAttribute 0)))]
      (try (with-redefs [store/base-dir directory] (run))
           (finally (run! io/delete-file (reverse (file-seq (io/file directory)))))))))

(defn- verdict [workload checker-name ops]
  (let [options {:name "outside", :start-time (util/local-time), :nodes ["n1"], :ops-per-key 9
                 :concurrency 9}
        keyed (cond->> ops
                (#{:register :set} workload)
                (map #(update % :value (partial independent/tuple 0))))]
    (:valid? (checker/check (get-in ((core/workloads workload) options) [:checker checker-name])
                            options (ariadne/with-indices (h/history keyed)) {}))))

(deftest a-fold-can-look-up-completions-in-a-converted-history
  (let [completions (reify checker/Checker
                      (check [_ _ history _]
                        (h/fold (h/map #(if (h/invoke? %) (h/completion history %) %) history)
                                {:reducer-identity vector, :reducer #(conj %1 (:index %2))
                                 :post-reducer identity})))
        without-second-call #(remove (comp #{2 3} :index) %)
        history (h/history (serial [:ok :write 1] [:ok :write 2] [:ok :read 2]))
        result (future (checker/check (ariadne/converting without-second-call completions)
                                      {} history {}))]
    (is (= [1 1 5 5] (deref result 20000 :deadlock)))))

(deftest registers
  (are [valid? calls] (= valid? (verdict :register :knossos (apply serial calls)))
    false [[:ok :write 1] [:ok :read nil]]
    true  [[:info :write 1] [:ok :read nil] [:ok :read 1]]
    false [[:info :write 1] [:ok :read 1] [:ok :read nil]]
    true  [[:ok :read nil] [:ok :cas [nil 1]]]
    false [[:ok :write 1] [:ok :cas [nil 2]]]
    false [[:ok :write 1] [:ok :write 2] [:fail :cas [2 3] {:seen 1}]]
    true  [[:ok :write 1] [:ok :write 2] [:fail :cas [1 3] {:seen 2}]]
    false [[:ok :write 1] [:fail :cas [1 3] {:seen 1}]]
    false [[:ok :write 1] [:fail :cas [1 3] {:seen nil}]]
    true  [[:fail :cas [nil 3] {:error "no leader"}]]))

(defn- concurrent [& calls]
  (let [pairs (map-indexed call calls)]
    (indexed (concat (map first pairs) (map second pairs)))))

(deftest sets
  (are [valid? ops] (= valid? (verdict :set :knossos ops))
    false (serial [:fail :add 1] [:ok :read #{1}])
    true  (serial [:info :add 1] [:ok :read #{1}])
    false (serial [:ok :read #{1}] [:ok :add 1])
    false (serial [:ok :add 1] [:ok :read #{1 2}])
    false (concurrent [:ok :add 1] [:ok :add 2] [:ok :read #{1}] [:ok :read #{2}])
    true  (concurrent [:ok :add 1] [:ok :add 2] [:ok :read #{1}] [:ok :read #{1 2}])
    false (serial [:ok :add 1] [:ok :add 2] (set-read "[1,1,2]"))
    true  (serial [:ok :add 1] [:ok :add 2] (set-read "[1,2]"))))

(defn- txn [outcome & mops]
  [outcome :txn (vec mops) {:txn (vec mops)}])

(deftest a-stale-read-across-an-indeterminate-write
  (doseq [workload [:wr :bank]]
    (are [valid? value] (= valid? (verdict workload :knossos
                                           (serial (txn :ok [:r 0 nil] [:w 0 1])
                                                   (txn :info [:r 0 nil] [:w 0 2])
                                                   (txn :ok [:r 0 2] [:w 0 3])
                                                   (txn :ok [:r 0 value]))))
      true  3
      false 1
      false nil
      false 99)))

(deftest a-transfer-that-was-refused-on-a-stale-balance
  (doseq [checker-name [:knossos :elle :ariadne]]
    (are [valid? refused] (= valid? (verdict :bank checker-name
                                             (serial (transfer {} 1 0 1 3) refused)))
      false (transfer {} 2 1 0 7)
      true  (transfer after-first-transfer 2 1 0 9))))

(deftest elle-reports-an-aborted-read-without-a-deadlock
  (doseq [workload [:wr :bank]]
    (let [ops (serial (txn :fail [:r 0 nil] [:w 0 1]) (txn :ok [:r 0 1]))]
      (is (false? (deref (future (verdict workload :elle ops)) 60000 :deadlock))))))

(deftest lists
  (are [valid? outcome elements] (= valid? (verdict :append :elle
                                                    (serial [:ok :txn [[:append 0 1]]]
                                                            [outcome :txn [[:append 0 2]]]
                                                            [:ok :txn [[:r 0 elements]]])))
    true  :info [1 2]
    false :fail [1 2]
    false :ok   [1 2 3]
    false :ok   [1]))
