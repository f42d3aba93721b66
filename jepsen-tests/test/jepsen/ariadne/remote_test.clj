(ns jepsen.ariadne.remote-test
  (:require
   [clojure.java.io :as io]
   [clojure.java.shell :refer [sh]]
   [clojure.test :refer [deftest is]]
   [jepsen.ariadne.remote :as remote]
   [jepsen.control.core :as core]
   [jepsen.util :as util])
  (:import
   (java.nio.file Files)
   (java.nio.file.attribute FileAttribute)))

(def ^:private commands-only
  "A connection to this machine that fails if it is asked to copy a file."
  (reify core/Remote
    (execute! [_ _ {:keys [cmd in]}] (sh "sh" "-c" cmd :in in))))

(deftest a-shell-is-opened-outside-the-threads-that-jepsen-interrupts
  (let [group #(.getThreadGroup (Thread/currentThread))
        [[callers used]] (util/real-pmap (fn [_] [(group) (#'remote/in-main-group group)]) [1 2])]
    (is (not (.parentOf ^ThreadGroup callers used)))))

(deftest files-travel-over-the-connection
  (let [directory (.toFile (Files/createTempDirectory "my files" (make-array FileAttribute 0)))
        path #(str (io/file directory %))
        content #(seq (Files/readAllBytes (.toPath (io/file directory %))))
        machine (remote/->ByInventory commands-only {} #(%))]
    (try
      (io/make-parents (path "sub/a"))
      (io/copy (byte-array (map unchecked-byte (range 1000))) (io/file (path "a $b")))
      (.setExecutable (io/file (path "a $b")) true)
      (core/upload! machine {} [(path "a $b")] (path "sub") {})
      (core/upload! machine {} [(path "a $b")] (path "up") {})
      (core/download! machine {} (path "up") (path "down") {})
      (core/download! machine {} (path "up") (path "sub") {})
      (is (apply = (map content ["a $b" "sub/a $b" "up" "down" "sub/up"])))
      (is (.canExecute (io/file (path "up"))))
      (is (thrown? Exception (core/download! machine {} (path "missing") (path "down") {})))
      (finally (run! io/delete-file (reverse (file-seq directory)))))))
