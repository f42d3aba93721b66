(ns jepsen.ariadne.knossos-test
  (:require
   [clojure.test :refer [deftest is]]
   [jepsen.ariadne.histories :refer [serial]]
   [jepsen.ariadne.knossos :as knossos]
   [knossos.model :as model]
   [knossos.search :as search]
   [knossos.wgl :as wgl]))

(deftest the-search-stops-at-its-time-limit
  (let [hard (apply serial (conj (mapv #(vector :info :write %) (range 32)) [:ok :read 99]))
        start wgl/start-analysis
        running (promise)]
    (with-redefs [wgl/start-analysis #(deref (deliver running (start %1 %2)))]
      (is (= [:unknown :timeout]
             ((juxt :valid? :cause) (knossos/analyze (model/cas-register) hard 200)))))
    (is (not= :searching (search/results @running 10000 :searching)))))
