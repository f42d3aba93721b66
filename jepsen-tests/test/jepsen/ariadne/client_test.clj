(ns jepsen.ariadne.client-test
  (:require [clojure.test :refer [are deftest is]]
            [jepsen.ariadne.client :as ariadne]
            [jepsen.ariadne.database :as database]
            [jepsen.client :as client]))

(defrecord Recorder [log node]
  client/Client
  (open! [this _ node] (swap! log conj [:open node]) (assoc this :node node))
  (setup! [_ _])
  (invoke! [_ _ op]
    (swap! log conj op)
    (if (= :breaks op) (throw (ex-info "broken" {})) [:done op]))
  (teardown! [_ _])
  (close! [_ _] (swap! log conj [:close node])))

(deftest a-brief-client-opens-a-client-for-each-operation
  (let [log (atom [])
        brief (client/open! (ariadne/brief (->Recorder log nil)) {} "n2")]
    (is (= [:done :first] (client/invoke! brief {} :first)))
    (is (thrown? clojure.lang.ExceptionInfo (client/invoke! brief {} :breaks)))
    (client/close! brief {})
    (is (= [[:open "n2"] :first [:close "n2"] [:open "n2"] :breaks [:close "n2"]] @log))))

(deftest the-setup-reads-until-the-node-answers-and-gives-up-quietly
  (let [reads (fn [failures]
                (let [n (atom 0)
                      db (reify database/Database
                           (read-key [_ _] {:outcome (if (< failures (swap! n inc)) :ok :failed)}))]
                  (client/setup! (assoc (ariadne/client nil nil nil) :db db) {})
                  @n))]
    (are [expected failures] (= expected (reads failures))
      1 0
      3 2
      5 100)))
