(ns jepsen.ariadne.class-cache
  "Compiles Jepsen and its libraries once, for `lein run`. The suite's own namespaces always load
  from source, so an edit or a rebuild of Ariadne leaves the cache valid."
  (:require
   [clojure.java.io :as io]
   [clojure.string :as str])
  (:import
   (java.io File RandomAccessFile)
   (java.nio.file Files)
   (java.util.zip CRC32)))

(def ^:private roots
  "These namespaces and all that they require are cached. Any other one loads from source."
  '[jepsen.cli jepsen.checker.timeline jepsen.independent jepsen.nemesis.combined jepsen.tests
    jepsen.tests.bank jepsen.tests.cycle.append jepsen.tests.cycle.wr])

(defn- checksum [^File file]
  (.getValue (doto (CRC32.) (.update (Files/readAllBytes (.toPath file))))))

(defn- cache-key
  "The inputs of the compilation: the JDK, the roots, and all jars except Ariadne's."
  []
  (pr-str (str (Runtime/version))
          roots
          (for [path (str/split (System/getProperty "java.class.path") #":")
                :let [file (io/file path)]
                :when (and (.isFile file) (not (str/starts-with? (.getName file) "ariadne-")))]
            [(.getName file) (checksum file)])))

(defn refresh!
  "Refills the directory, which is on the class path, unless its classes are up to date. Call it
  before any library is loaded. Blocks while another process refills the directory."
  [directory]
  (let [key-file (doto (io/file directory "key.edn") io/make-parents)
        current  (cache-key)]
    (with-open [lock (RandomAccessFile. (str directory ".lock") "rw")]
      (.lock (.getChannel lock))
      (when-not (and (.exists key-file) (= current (slurp key-file)))
        (binding [*out* *err*]
          (println "Compiling Jepsen; later starts will be faster ..."))
        ;; The key is deleted first and written last, so an interrupted run leaves none.
        (Files/deleteIfExists (.toPath key-file))
        (run! io/delete-file (reverse (rest (file-seq (io/file directory)))))
        ;; Unlike `compile`, this loads no namespace twice, which would redefine its protocols.
        (binding [*compile-files* true, *compile-path* directory]
          (apply require roots))
        (spit key-file current)))))
