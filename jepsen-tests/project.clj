;; Ariadne's client, checker and report come from this clone, which is built if it has changed.
(require '[clojure.java.io :as io]
         '[clojure.string :as str])

(def running? (some #{"run"} *command-line-args*))

(when running? (leiningen.core.main/warn "Starting Jepsen ..."))

(def home (.getParentFile (.getParentFile (.getCanonicalFile (io/file *file*)))))

(defn run-program
  "The output of a program of this clone, or nil if it fails. The user sees its standard error."
  [program & args]
  (let [process (-> (ProcessBuilder. (vec (cons (str (io/file home program)) args)))
                    (.redirectError java.lang.ProcessBuilder$Redirect/INHERIT)
                    .start)
        out (slurp (.getInputStream process))]
    (when (zero? (.waitFor process)) (str/trim out))))

(defn jars [[directory pattern]]
  (->> (.listFiles (io/file home directory))
       (filter #(re-matches pattern (.getName %)))
       (map str)
       sort))

(def ariadne-jars
  ;; The build removes the jars of earlier versions from these directories.
  (let [places [["node-java/node/target" #".*(?<!-tests)[.]jar"]
                ["node-java/node/target/lib" #".*[.]jar"]
                ["chaos-java/databases/target/lib"
                 #"(?x)(ariadne-(checker|faults|report|secrets|verdict|hosts|engine)
                        |commons-io|d3)-.*"]]]
    (when-not (run-program "ariadne" "--build" "chaos-java/databases")
      (if (some (comp empty? jars) places)
        (leiningen.core.main/abort "Ariadne could not be built, and the tests need its jars.")
        (leiningen.core.main/warn
          "Warning: Ariadne could not be built. The tests use the jars of an earlier build.")))
    (vec (mapcat jars places))))

(def java-25
  "JAVA_CMD if the user has set it; the script lein sets it to java."
  (let [chosen (System/getenv "JAVA_CMD")]
    (if (contains? #{nil "java"} chosen)
      (or (run-program "ariadne" "--java") (leiningen.core.main/abort))
      chosen)))

(def class-cache
  "Only for `lein run`: a JVM that has it on its class path must refresh it first."
  (when running? (str (io/file home "jepsen-tests/target/class-cache"))))

(defproject ariadne/jepsen-tests "0.9.0"
  :description "Jepsen tests of Ariadne, checked by Knossos, Elle and its own checker"
  :min-lein-version "2.9.0"
  :dependencies [[org.clojure/clojure "1.12.8"]
                 [jepsen "0.3.17"]]
  :resource-paths ~(cond-> ariadne-jars class-cache (conj class-cache))
  :injections ~(when class-cache
                 [`((requiring-resolve 'jepsen.ariadne.class-cache/refresh!) ~class-cache)])
  :java-cmd ~java-25
  :main jepsen.ariadne.core
  ;; For machines that can't reach Clojars: Leiningen's own base profile needs it.
  :aliases {"bare" ["with-profile" "-base,-dev"]
            ;; Otherwise Ctrl-C ends Leiningen, and the test's output with it, before the test has
            ;; restored the machines.
            "run"  ["trampoline" "run"]}
  :test-selectors {:default (constantly true)
                   ;; tests that need no Jepsen
                   :plain   :plain}
  :jvm-opts ["-Xmx4g" "-Djava.awt.headless=true" "-XX:-OmitStackTraceInFastThrow"])
