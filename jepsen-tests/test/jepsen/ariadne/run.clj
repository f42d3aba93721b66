(ns jepsen.ariadne.run
  "Runs the tests without Leiningen. If Jepsen is not on the class path, it only runs those that
  need no Jepsen, and prints the names of the others."
  (:require [clojure.java.io :as io]
            [clojure.string :as str]
            [clojure.test :as test]))

(def without-jepsen '[anomalies brief conversions coverage database deployment effects grudge
                      inventory logs operations own-checker page scenarios targets])
(def with-jepsen '[checker client clock generator knossos last-reads members nemesis options outside
                   preflight terminal transactions])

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
      (System/exit (if (zero? (+ fail error)) 0 1)))))
