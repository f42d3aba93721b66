(ns jepsen.ariadne.run
  "Runs the tests without Leiningen. If Jepsen is not on the class path, it only runs those that
  need no Jepsen, and prints the names of the others."
  (:require [clojure.java.io :as io]
            [clojure.string :as str]
            [clojure.test :as test]))

(def without-jepsen '[anomalies brief checkout conversions coverage database deployment effects
                      exits grudge inventory logs operations own-checker page scenarios shell
                      states steps targets timeouts])

(def with-jepsen
  "All other tests in this folder, so that a new one cannot be forgotten."
  (->> (io/resource "jepsen/ariadne/run.clj") io/file .getParentFile .list sort
       (keep #(second (re-matches #"(.+)_test\.clj" %)))
       (map #(symbol (str/replace % "_" "-")))
       (remove (set without-jepsen))))

(defn- namespaces [names]
  (map #(symbol (str "jepsen.ariadne." % "-test")) names))

(defn -main [& _]
  (let [jepsen? (io/resource "jepsen/core.clj")
        chosen (namespaces (if jepsen? (concat without-jepsen with-jepsen) without-jepsen))]
    (apply require chosen)
    (let [{:keys [pass fail error]} (apply test/run-tests chosen)]
      (when-not jepsen?
        (println "not run, since Jepsen is not on the class path:"
                 (str/join ", " (namespaces with-jepsen))))
      (println (str pass " passed, " (+ fail error) " failed"))
      (shutdown-agents)
      (System/exit (if (and (pos? pass) (zero? (+ fail error))) 0 1)))))
