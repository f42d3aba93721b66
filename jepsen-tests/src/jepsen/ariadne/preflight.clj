(ns jepsen.ariadne.preflight
  "Checks all machines before a test changes anything: can the test work, and which version will
  it test?"
  (:require [clojure.string :as str]
            [jepsen.ariadne.checkout :as checkout]
            [jepsen.ariadne.clock :as clock]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.deployment :as deployment]
            [jepsen.ariadne.disk :as disk]
            [jepsen.ariadne.net :as net]
            [jepsen.ariadne.pace :as pace]
            [jepsen.ariadne.remote :as remote]
            [jepsen.ariadne.steps :as steps]
            [jepsen.control :as c]
            [jepsen.util :as util]))

(def disk-faults "These kinds need the lab's disk." #{:power :disk})

(defn errors-here
  "What is missing on the control machine. `installed?` says whether a program is on its path."
  [{:keys [workload]} installed?]
  (when (and (contains? #{:append :wr :bank nil} workload) (not (installed? "dot")))
    [(str "Elle needs Graphviz to plot anomalies; without it, an invalid history is reported as"
          " unknown: apt-get install graphviz")]))

(defn- installed? [program]
  (some #(.canExecute (java.io.File. ^String % ^String program))
        (str/split (System/getenv "PATH") #":")))

(def ^:private netem-command
  (str "tc qdisc add dev lo root netem delay 0ms 2>/dev/null && tc qdisc del dev lo root"
       " && echo yes || true"))

(defn- inspect
  "Reads what is installed on the current machine."
  [node faults]
  (let [text #(c/exec :sh :-c (str "cat " % " 2>/dev/null || true"))
        config (text deployment/deployed-config)
        unit (text deployment/unit-file)
        program (second (re-find #"(?m)^ExecStart=(\S+)/bin/" (or unit "")))]
    {:config config
     :foreign-home? (seq (c/su (c/exec :sh :-c (str "[ -e " deployment/config " ] || [ ! -e "
                                                    deployment/home " ] || echo yes"))))
     :own-queue? (when (and (:packet faults) (seq config))
                   (net/own-queue? (database/cluster-of config) node))
     :tested (deployment/tested unit (text (str program "/release.properties")))
     :clock  (when (:clock faults) (or (clock/ask-mechanism) :none))
     :fuse?  (when (some disk-faults faults) (disk/supported?))
     :netem? (when (:packet faults) (= "yes" (c/su (c/exec :sh :-c netem-command))))}))

(defn errors-on-machine
  "Why a machine can't be used for the test."
  [node nodes {:keys [config clock fuse? netem? foreign-home? own-queue?]}]
  (let [undeployed (remove (set (keys (:members (when-not (str/blank? config)
                                                  (database/cluster-of config)))))
                           nodes)]
    (cond-> []
      (str/blank? config)
      (conj (str node " is not deployed: cd ../ansible && ansible-playbook site.yml"))
      (and (seq undeployed) (not (str/blank? config)))
      (conj (str node " was deployed without " (str/join ", " undeployed)
                 ": deploy again with an inventory that has them"))
      (= :none clock)
      (conj (str "clock faults are refused on " node ": it is neither a container nor a virtual"
                 " machine, and tests never set a real clock; remove clock from --nemesis"))
      (false? fuse?)
      (conj (str "power and disk faults need /dev/fuse and netcat-openbsd, and " node " lacks one;"
                 " remove them from --nemesis"))
      foreign-home?
      (conj (str node " has a " deployment/home " that no test created; move it away"))
      own-queue?
      (conj (str node " has a root qdisc of its own, which packet faults would replace; remove"
                 " packet from --nemesis"))
      (false? netem?)
      (conj (str "packet faults need netem, and the kernel of " node " lacks it; remove"
                 " packet from --nemesis")))))

(defn wanted-faults
  "Without --nemesis, a test also has all other kinds that the steps of its pace can inject."
  [{:keys [nemesis named-faults?] :as options}]
  (cond-> nemesis
    (and nemesis (not named-faults?))
    (into (case (pace/chosen (assoc options :faults nemesis))
            :classic  (into disk-faults steps/procedures)
            :failover disk-faults
            :standard nil))))

(defn possible-faults
  "Removes the kinds that one of the `inspected` machines can't have."
  [faults inspected]
  (cond-> faults
    (some #(= :none (:clock %)) inspected) (disj :clock)
    (some #(false? (:fuse? %)) inspected)  (->> (remove disk-faults) set)))

(defn- errors-on-machines [{:keys [nodes client-file named-faults?]} inspected]
  (let [tested (deployment/builds (map :tested inspected))
        tls-problem (when (some #((database/properties (:config %)) "tls.cert") inspected)
                      (database/tls-problem client-file))
        relevant (cond->> inspected (not named-faults?) (map #(dissoc % :clock :fuse?)))]
    (cond-> (vec (mapcat #(errors-on-machine %1 nodes %2) nodes relevant))
      tls-problem
      (conj (str "the nodes need the client certificate that site.yml sets up: " tls-problem))
      (next tested)
      (conj (str "the nodes run different builds: " (str/join "; " (map deployment/describe tested))
                 "; deploy again: cd ../ansible && ansible-playbook site.yml")))))

(defn- inspect-over-ssh
  "Like `inspect`, but only has :untrusted, the reason, if the machine's host key is not accepted."
  [node faults]
  (try (c/on node (inspect node faults))
       (catch clojure.lang.ExceptionInfo e
         (if (= ::remote/host-key (:type (ex-data e)))
           {:untrusted (str node ": " (ex-message e))}
           (throw e)))))

(defn check!
  "Returns [errors, tested version, kinds of faults] for the options of a test. A kind that the
  machines can't have is an error only if the user has named it."
  [{:keys [nodes machines ssh nemesis cluster-file inventory deployed] :as options}]
  (let [here (errors-here options installed?)]
    (cond (seq here)    [here]
          (:dummy? ssh) [nil {:cluster-file cluster-file} nemesis]
          :else
          (let [faults (wanted-faults options)
                inspected (c/with-remote (remote/remote machines)
                            (c/with-ssh ssh
                              (util/real-pmap #(inspect-over-ssh % faults) nodes)))]
            (if-let [untrusted (seq (keep :untrusted inspected))]
              [untrusted]
              (let [tested (checkout/compared (:tested (first inspected)) inventory)]
                [(or (seq (errors-on-machines options inspected))
                     (when-not deployed (checkout/refusal tested)))
                 tested
                 (possible-faults faults inspected)]))))))
