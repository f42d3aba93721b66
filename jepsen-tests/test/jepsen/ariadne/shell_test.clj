(ns jepsen.ariadne.shell-test
  {:plain true}
  (:require
   [clojure.java.io :as io]
   [clojure.test :refer [are deftest is]]
   [jepsen.ariadne.shell :as shell]))

(deftest one-shell-runs-many-scripts
  (let [process (.start (ProcessBuilder. ["sh"]))
        open {:input  (io/writer (.getOutputStream process))
              :output (io/reader (.getInputStream process))}]
    (try
      (are [exit out script] (= {:exit exit, :out out} (shell/run open script))
        0 "it's\n2"  "echo \"it's\"; echo 2"
        0 "no break" "printf 'no break'"
        3 "why"      "echo why >&2; exit 3"
        0 ""         "a=1; set -e; cat"
        0 "unset"    "false; echo ${a:-unset}")
      (is (pos? (:exit (shell/run open "if ("))))
      (is (thrown? java.io.IOException (shell/run open "kill -9 $$")))
      (finally (.destroy process)))))
