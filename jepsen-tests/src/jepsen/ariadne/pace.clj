(ns jepsen.ariadne.pace
  "Plays the lab's classic scenarios and failovers, and decides when the workload ends. The lab's
  StepPlayer proposes each step. This namespace tells it of acknowledged writes, candidates and
  leaders, and gives its steps to the nemesis.

  The generator is a value, except for three Java objects: its :player, the player's :source, and
  their :length. Only `update` changes those, so Jepsen may discard the result of any `op`, but an
  earlier value of the generator can't be resumed."
  (:require
   [clojure.string :as str]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.faults :as faults]
   [jepsen.ariadne.scenarios :as scenarios]
   [jepsen.ariadne.steps :as steps]
   [jepsen.ariadne.timeouts :as timeouts]
   [jepsen.generator :as gen]
   [jepsen.random :as rand])
  (:import
   (ariadne.faults.kinds FaultLimits NemesisChoice)
   (ariadne.faults.schedule FaultTiming)
   (ariadne.faults.steps ClassicPace FailoverMoves FailoverStep LabAbility LoadMix PaceSettings StepPlayer TestLength)
   (java.util Optional)
   (java.util.function LongBinaryOperator)))

(def ^:private nanos-per-milli
  "The source's time runs as slowly as the timers of the nodes."
  (timeouts/scaled 1000000))

(def bound-factors [TestLength/BOUND_FACTOR TestLength/MAX_FACTOR])

(defn- limits [faults nodes]
  (FaultLimits. (count nodes) false
                (NemesisChoice/parse (str/join "," (keep steps/lab-names (sort faults))))))

(defn chosen
  "The pace of a test: :classic unless the user asked for another, but :standard if no minority can
  be cut off."
  [{:keys [pace faults nodes]}]
  (if (ClassicPace/hasScenarios (limits faults nodes)) (or pace :classic) :standard))

(defn random-faults
  "The kinds that a test injects at random times. At the classic pace they follow the scenarios, if
  failovers can't have them all, unless they are the :default-faults?."
  [{:keys [faults default-faults?] :as opts}]
  (let [others (set (remove (apply dissoc steps/lab-names steps/procedures) faults))]
    (case (chosen opts)
      :standard faults
      :failover others
      :classic  (if (or default-faults? (empty? others)) #{} faults))))

(def ^:private no-delay (reify LongBinaryOperator (applyAsLong [_ _ _] 0)))

(defn- scenario-source [opts settings]
  (case (chosen opts)
    :standard nil
    :classic  (ClassicPace. settings (Optional/ofNullable (when (empty? (random-faults opts))
                                                            (FailoverMoves. settings false))))
    :failover (FailoverMoves. settings false)))

(defn- millis
  "Converts a time of the history to one of the player, which begins with the workload."
  [{:keys [origin]} nanos]
  (quot (- nanos origin) nanos-per-milli))

(defn- nanos [{:keys [origin]} millis] (+ origin (* millis nanos-per-milli)))

;; Events

(defn- enqueue [{:keys [^StepPlayer player active steps clock?] :as pace} ^FailoverStep step]
  (let [after (cond-> (assoc (steps/state step) :watched (vec (.watchedNodes player)))
                clock? steps/suspended)
        scenario (.orElse (.scenario player) nil)
        labels (cond-> {:step (inc steps)} scenario (assoc :scenario scenario))]
    (assoc pace
           :queue (map #(merge % labels) (steps/operations active after)), :active after
           :mix (.loads step), :steps (inc steps), :changing? true)))

(defn- with-reports!
  "Tells the player what the nodes' statuses have shown since the last event."
  [{:keys [^StepPlayer player seen reported now] :as pace}]
  (let [{:keys [leader ballots candidate alarms] :as latest} @seen]
    (when (and player (not= candidate (:candidate reported)))
      (.onCandidate player (:node candidate) (:won? candidate) now))
    (when (and player (not (identical? ballots (:ballots reported))))
      (.onLeader player leader))
    (cond-> (assoc pace :reported latest) alarms (update :alarm-millis #(or % now)))))

(defn- replaced?
  "Whether the step still waits for the replacement of a file, and the nemesis has seen one."
  [{:keys [^StepPlayer player reported steps]}]
  (and (= steps (:replaced-in-step reported)) (seq (.watchedNodes player))))

(defn- advance!
  "Tells the player when its step is in effect or a file was replaced, and asks it for the next
  step. The :random faults begin once no scenario is left."
  [{:keys [^StepPlayer player ^ClassicPace source queue running? changing? random now] :as pace}]
  (cond (or (nil? player) running?) pace
        (and changing? (every? :after-step? queue))
        (do (.began player now) (recur (assoc pace :changing? false)))
        (seq queue) pace
        (replaced? pace) (do (.onReplacement player now) (recur pace))
        (and random (not (.isPlaying source)))
        (-> pace (update :inner gen/any random) (assoc :random nil))
        :else (if-let [step (.orElse (.poll player now) nil)] (enqueue pace step) pace)))

(defn- after-nemesis! [{:keys [^StepPlayer player running?] :as pace} {:keys [step] :as event}]
  (let [kind (when running? (:kind (faults/started-by event)))]
    (when (and step kind (not (coverage/injected? event))) (.onSkipped player))
    (cond-> (assoc pace :running? (not running?))
      (and step (not running?))             (update :queue rest)
      (and kind (coverage/injected? event)) (update :missing disj kind))))

(defn- after-client! [{:keys [^StepPlayer player] :as pace} {:keys [process type time] :as event}]
  (when (and player (scenarios/acknowledged? event))
    (.onWrite player (:node event "") (millis pace (get-in pace [:invoked process]))
              (millis pace time)))
  (if (= :invoke type)
    (-> pace (assoc-in [:invoked process] time) (assoc :request-nanos time))
    (update pace :invoked dissoc process)))

;; Operations

(def ^:private tick-millis "Without any other event, the player is asked this often." 10)

(defn- end-millis
  "An alarm decides the verdict, so the test does not run on after one."
  [{:keys [^TestLength length limit-millis alarm-millis]}]
  (cond-> (.endMillis length) alarm-millis (min (max limit-millis alarm-millis))))

(defn- load-share [{:keys [source fixed-rate?]}]
  (if (and (instance? ClassicPace source) (not fixed-rate?)) (.loadShare ^ClassicPace source) 1))

(defn- with-load
  "Converts a client's operation to the kind that the step wants at its node, and delays it if the
  player has lowered the load."
  [{:keys [loads mix rate request-nanos] :as pace} {:keys [nodes]} {:keys [process] :as operation}]
  (let [wanted (when (integer? process) (get mix (nth nodes (mod process (count nodes)))))
        share (load-share pace)]
    (cond-> ((get loads ({LoadMix/READS :reads, LoadMix/WRITES :writes} wanted) identity) operation)
      (and (integer? process) (< share 1))
      (update :time max (+ request-nanos (long (/ 1e9 rate share)))))))

(defn- end-of-workload
  "Records the :end of the workload, the number of :failovers, and what scenarios/check needs."
  [{:keys [^StepPlayer player source open-ended?] :as pace}]
  (let [counts (some-> player (.counts (end-millis pace)))]
    {:type  :info, :f :end-workload
     :value (cond-> {:end (nanos pace (end-millis pace))}
              player (assoc :failovers (.failovers counts))
              (instance? ClassicPace source)
              (assoc :scenarios  (mapv #(scenarios/stored % (partial nanos pace))
                                       (.results ^ClassicPace source player))
                     :succession (scenarios/stored-name (.succession counts))
                     :demand     (if open-ended? :all :one)
                     :load-share (load-share pace)))}))

(defrecord Workload [inner origin now queue running? reported]
  gen/Generator
  (op [this test ctx]
    (let [this (assoc this :origin (or origin (:time ctx)))
          of-nemesis #(gen/fill-in-op (assoc % :process :nemesis) ctx)
          idle? (and (not running?) (some #{:nemesis} (gen/free-threads ctx)))
          [operation inner'] (gen/op inner test ctx)
          operation (when (map? operation) (with-load this test operation))
          due (max (:time ctx) (nanos this (+ now tick-millis)))]
      (cond (<= (end-millis this) now)
            (if idle? [(of-nemesis (end-of-workload this)) nil] [:pending this])
            (and idle? (seq queue))
            [(of-nemesis (cond-> (first queue)
                           (and (= :start-partition (:f (first queue))) (:leader reported))
                           (assoc :leaders [(:leader reported)])))
             this]
            (and operation (< (:time operation) (nanos this (end-millis this)))
                 (or (not idle?) (<= (:time operation) due)))
            [operation (assoc this :inner inner')]
            idle? [(of-nemesis {:type :sleep, :value 0, :time due, :tick? true}) this]
            :else [:pending this])))
  (update [this test ctx {:keys [process tick? time] :as event}]
    (let [pace (cond-> (assoc this :now (max now (millis this time)))
                 (not tick?) (assoc :inner (gen/update inner test ctx event)))]
      (when (seq (:missing pace)) (.runOn ^TestLength (:length pace) (:now pace)))
      (-> (if (= :nemesis process) (after-nemesis! pace event) (after-client! pace event))
          with-reports!
          advance!))))

(defn workload
  "Runs the generator of the `clients`, the steps, and the `random` generator of the random-faults,
  until the time is over. A test without a time limit runs on until it has played its scenarios and
  injected each kind of fault. A step may want only :reads or :writes at a node; :loads may map
  those to functions that convert an operation. :seen is the atom of statuses/with-status."
  [{:keys [time-limit open-ended? faults nodes] :as opts} clients random]
  (let [limit-millis (quot (* time-limit 1000000000) nanos-per-milli)
        length (TestLength. limit-millis (boolean open-ended?))
        ; Only the nemesis of the power cuts watches files.
        abilities (if (contains? (set faults) :power) #{LabAbility/SEES_FILES} #{})
        settings (PaceSettings. (rand/long) (limits faults nodes) FaultTiming/STANDARD (vec nodes)
                                length false abilities)
        source (scenario-source opts settings)
        follows? (and (instance? ClassicPace source) (seq (random-faults opts)))]
    (map->Workload
      (assoc (select-keys opts [:seen :loads :rate :fixed-rate? :open-ended?])
             :length length, :limit-millis limit-millis, :source source
             :player (when source (StepPlayer. settings source no-delay))
             :inner  (gen/nemesis (cond (nil? source)  (gen/phases (gen/sleep 3) random)
                                        (not follows?) random)
                                  clients)
             :random (when follows? (gen/nemesis random))
             :clock? (contains? faults :clock), :missing (set faults), :steps 0, :now 0))))
