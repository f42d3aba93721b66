(ns jepsen.ariadne.shell
  "Runs scripts in a shell that stays open. A new SSH session with sudo takes 60 ms or more, and a
  step of a scenario needs a dozen of them. Needs no Jepsen.

  A shell is a map with the writer of its standard :input and the reader of its standard :output."
  (:require
   [clojure.string :as str])
  (:import
   (java.io BufferedReader EOFException Writer)))

(def ^:private end-mark (str "exit-" (random-uuid) " "))

(defn quoted
  "A word for the shell."
  [text]
  (str "'" (str/replace text "'" "'\\''") "'"))

(defn run
  "Runs a script in a subshell, and blocks until it has ended. Returns its :exit code, and as :out
  its standard output and error. Throws an IOException if the shell has ended. Not thread-safe."
  [{:keys [^Writer input ^BufferedReader output]} script]
  ;; With eval, a syntax error ends only the subshell.
  (.write input (str "(eval " (quoted script) ") </dev/null 2>&1; printf '\\n%s\\n' \"" end-mark
                     "$?\"\n"))
  (.flush input)
  (loop [lines []]
    (let [line (or (.readLine output) (throw (EOFException. "the shell has ended")))]
      (if (str/starts-with? line end-mark)
        {:exit (parse-long (subs line (count end-mark))), :out (str/trim (str/join "\n" lines))}
        (recur (conj lines line))))))
