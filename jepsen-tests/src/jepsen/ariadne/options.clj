(ns jepsen.ariadne.options
  "The options of the command line, in addition to Jepsen's."
  (:require [clojure.java.io :as io]
            [clojure.string :as str]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.faults :as faults]
            [jepsen.ariadne.inventory :as inventory]
            [jepsen.ariadne.nemesis :as nemesis]
            [jepsen.ariadne.pace :as pace]
            [jepsen.ariadne.timeouts :as timeouts]
            [jepsen.cli :as cli]))

(def default-inventory "../ansible/inventory.ini")

(defn faults
  "Parses partition,kill to a set. Also takes none and all."
  [text]
  (into #{} (mapcat (fn [word]
                      (case word
                        "none" []
                        "all"  nemesis/faults
                        [(keyword word)])))
        (str/split text #",")))

(def ^:private defaults
  "Applied after the parsing, since it matters whether the user gave these options."
  {:time-limit 60, :nemesis-interval 5, :quorum-loss 15, :rate 100})

(def ^:private jepsen-password "The default of Jepsen, which is no secret." "root")

(def verbose
  [nil "--verbose" "Print all of jepsen.log: the test map, each operation and all results."])

(def common
  [verbose
   [nil "--inventory FILE" (str "Ansible's inventory: machines, SSH user and key. Default: "
                                default-inventory ", if it exists.")]
   [nil "--deployed" "Test the deployed node even if it differs from the one in this checkout."]
   [nil "--cluster-file FILE" "With --no-ssh: the cluster.properties of a running cluster."]
   [nil "--time-limit SECONDS"
    (str "Duration of the workload. Without it, a test takes " (:time-limit defaults)
         " s, and runs on until its scenarios and faults have happened, for "
         (apply format "up to %d s, or %d s if failovers are slow."
                (map #(* % (:time-limit defaults)) pace/bound-factors)))
    :parse-fn parse-long
    :validate [#(and % (pos? %)) "Must be a positive integer"]]
   [nil "--pace PACE" (str "Timing of faults: classic (the classic scenarios, then failovers),"
                           " failover, or standard (at random times). Default: classic, but"
                           " standard without partitions or with fewer than 3 nodes.")
    :parse-fn keyword
    :validate [#{:classic :failover :standard} "Must be classic, failover or standard"]]
   [nil "--nemesis-interval SECONDS"
    (str "For faults at random times: the mean time between two of the same kind. Default: "
         (:nemesis-interval defaults) ".")
    :parse-fn parse-double
    :validate [#(and % (pos? %)) "Must be a positive number"]]
   [nil "--quorum-loss PERCENT"
    (str "For faults at random times: the share that may leave no quorum. Default: "
         (:quorum-loss defaults) ".")
    :parse-fn parse-long
    :validate [#(and % (<= 0 % 100)) "Must be an integer from 0 to 100"]]
   [nil "--short-log" "Drop the log below snapshots, instead of archiving it."]
   [nil "--ops-per-key NUMBER" "Operations per key before the test moves to a new key."
    :default  120
    :parse-fn parse-long
    :validate [#(and % (pos? %)) "Must be a positive integer"]]
   [nil "--brief-sessions" "Use a new client and session for each operation."]
   [nil "--snapshot-blocks NUMBER" "Number of blocks between a node's snapshots."
    :default  50
    :parse-fn parse-long
    :validate [#(and % (pos? %)) "Must be a positive integer"]]
   ["-r" "--rate HZ" (str "Total operations per second, across all clients. Default: "
                          (:rate defaults) ", or fewer if the cluster can't keep up.")
    :parse-fn parse-double
    :validate [#(and % (pos? %)) "Must be a positive number"]]
   [nil "--concurrency NUMBER" "Number of clients; 4n means four per node."
    :default  "4n"
    :validate [(partial re-find #"^\d+n?$") "Must be an integer, optionally followed by n."]]
   [nil "--seed NUMBER" "Seed of Jepsen's random choices. It does not repeat a test."
    :parse-fn parse-long
    :validate [some? "Must be an integer"]]
   ;; Jepsen's options, but the inventory has the defaults.
   [nil "--username USER" "Username for logins. Default: the inventory's."]
   [nil "--ssh-private-key FILE" "Path to an SSH identity file. Default: the inventory's."]
   [nil "--strict-host-key-checking" "Has no effect: host keys are always checked."]
   [nil "--password PASS" "Not supported, because Jepsen stores it in the results. Use a key."
    :default jepsen-password, :default-desc ""]])

(def serve-host
  "The results have all logs and chains, so other machines get them only on request."
  ["-b" "--host HOST" "Address to listen on; 0.0.0.0 shows all results to every machine."
   :default "127.0.0.1"])

(defn nemesis-option
  "`default` is a collection of faults, or nil."
  [default]
  (cond-> [nil "--nemesis FAULTS" (str "Comma-separated faults to inject: "
                                       (str/join ", " (map (comp name :kind) faults/all))
                                       "; or none or all.")
           :parse-fn faults
           :validate [#(every? nemesis/faults %) (cli/one-of (conj nemesis/faults :none :all))]]
    default (conj :default (with-meta (set default) {::default? true})
                  :default-desc "all but packet,damage")))

(defn workload-option [names default]
  (cond-> ["-w" "--workload NAME" (str/join ", " (sort (map name names)))
           :parse-fn keyword
           :validate [(set names) (cli/one-of names)]]
    default (conj :default default)))

(defn- fail [parsed why]
  (update parsed :errors (fnil conj []) why))

(defn- machines [{{:keys [inventory no-ssh]} :options}]
  (let [path (or inventory default-inventory)]
    (when-not (and (nil? inventory) (or no-ssh (not (.isFile (io/file path)))))
      (inventory/load-file! path))))

(defn- client-file
  "site.yml writes this cluster file next to the inventory."
  [{:keys [inventory]}]
  (str (io/file (.getParent (io/file (or inventory default-inventory))) "cluster.properties")))

(defn- with-machines [{:keys [options] :as parsed} machines]
  (let [chosen? (or (:nodes options) (:nodes-file options)
                    (not (identical? (:node options) cli/default-nodes)))
        [{:keys [user key]}] machines]
    (update parsed :options
            (fn [options]
              (cond-> (-> options
                          (assoc :machines (inventory/overridden machines options))
                          (assoc :client-file (client-file options))
                          (update :username #(or % user "root"))
                          (update :ssh-private-key #(or % key)))
                (and (seq machines) (not chosen?)) (assoc :nodes (mapv :name machines)))))))

(defn- with-checks [{:keys [options] :as parsed}]
  (let [{:keys [no-ssh cluster-file nodes-file nemesis password short-log]} options]
    (cond-> parsed
      (not= jepsen-password password)
      (fail "--password would be stored in the results; log in with --ssh-private-key instead")
      (and nodes-file (not (.isFile (io/file nodes-file))))
      (-> (fail (str "--nodes-file " nodes-file ": there is no such file"))
          (update :options dissoc :nodes-file))
      (and no-ssh (not cluster-file))
      (fail "--no-ssh needs --cluster-file FILE of a running cluster")
      (and cluster-file (not no-ssh))
      (fail "--cluster-file needs --no-ssh; otherwise the machines' config names the cluster")
      (and cluster-file (not (.isFile (io/file cluster-file))))
      (fail (str "--cluster-file " cluster-file ": there is no such file"))
      (and no-ssh short-log)
      (fail "--short-log can't change a running cluster; omit it or --no-ssh")
      (and no-ssh (not= #{} nemesis))
      (fail "--no-ssh allows no faults; add --nemesis none"))))

(defn- with-members
  "Takes the nodes of a running cluster from its cluster file."
  [{{:keys [no-ssh cluster-file]} :options :as parsed}]
  (if (and no-ssh cluster-file (.isFile (io/file cluster-file)))
    (assoc-in parsed [:options :nodes]
              (-> cluster-file database/cluster-text database/cluster-of :members keys sort vec))
    parsed))

(defn from-inventory
  "Takes everything that the command line does not set from the inventory."
  [parsed]
  (try
    (-> parsed (with-machines (machines parsed)) with-members with-checks)
    (catch clojure.lang.ExceptionInfo e
      (if (= ::inventory/bad (:type (ex-data e)))
        (fail parsed (ex-message e))
        (throw e)))))

(defn- with-defaults [{:keys [nemesis time-limit rate] :as options}]
  (merge defaults
         options
         {:open-ended?   (nil? time-limit)
          :fixed-rate?   (some? rate)
          :named-faults? (and (some? nemesis) (not (::default? (meta nemesis))))
          :default-faults? (boolean (::default? (meta nemesis)))}))

(defn- unused-option
  "The name of an option that the user gave, and that only faults at random times obey."
  [given {:keys [nemesis] :as options}]
  (when (and (seq nemesis) (empty? (pace/random-faults (assoc options :faults nemesis))))
    (some #(when (% given) (name %)) [:nemesis-interval :quorum-loss])))

(defn parsed
  "Turns parsed options into those of a test, as Jepsen does, with the values of the inventory.
  Also checks that the number of nodes suits the options."
  [parsed]
  (let [{:keys [options] :as done} (-> parsed from-inventory cli/test-opt-fn
                                       (update :options with-defaults))
        unused (when (empty? (:errors done)) (unused-option (:options parsed) options))
        {:keys [concurrency nodes nemesis pace]} options
        n (count nodes)]
    (cond-> done
      timeouts/error
      (fail timeouts/error)
      (not (apply distinct? nodes))
      (fail (str "a node is named twice: " (str/join ", " nodes)))
      (pos? (mod concurrency n))
      (fail (str "--concurrency " concurrency ": must be a multiple of " n ", since " n
                 " clients share a key, one per node"))
      (and (#{:classic :failover} pace) nemesis (not (:partition nemesis)))
      (fail (str "--pace " (name pace) " needs partitions; add partition to --nemesis"))
      (and (#{:classic :failover} pace) (< n 3))
      (fail (str "--pace " (name pace) " needs at least 3 nodes, to cut off a minority"))
      unused
      (fail (str "--" unused " applies only to faults at random times; add --pace standard"))
      (and (:damage nemesis) (zero? (nemesis/max-damaged-nodes n nemesis)))
      (fail (str "--nemesis damage" (when (:membership nemesis) ",membership") ": " n
                 " nodes are too few; a quorum must stay intact")))))
