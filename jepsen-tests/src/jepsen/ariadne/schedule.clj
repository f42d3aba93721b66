(ns jepsen.ariadne.schedule
  "The generator of faults that start and stop. Each kind alternates between the two on its own
  timer, so that different kinds overlap. Durations count from the completion of an operation.

  A kind is a map:

    :variants  functions of the test that return a start operation. All are used, in random order,
               before any is repeated
    :stop      the same for the operation that ends the fault
    :opening   optional: a variant that is the first fault of the test, while all nodes are up

  A start operation may have :seconds, its duration, and :then, a pair [kind operation] that starts
  immediately after it if the test has that kind. No other fault starts during this follow-up: a
  kill of its target would hide the effect. If the nemesis returns :not-now, the variant is tried
  again later. If it does so for the follow-up, both are repeated once all faults have ended."
  (:require
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.generator :as gen]
   [jepsen.random :as rand]))

(def ^:private max-retries "Then the variant is dropped: it may be impossible in this cluster." 3)
(def ^:private max-sequence-retries "With a follow-up, which may have to wait for restarts." 10)

(defn- nanos [seconds]
  (long (* 1e9 seconds)))

(defn- about [seconds]
  (* seconds (+ 0.5 (rand/double))))

(defn- next-op
  "Returns [kind operation due-time]."
  [{:keys [kinds follow-up exclusive repeating]} test]
  (if follow-up
    (conj follow-up 0)
    (let [active (seq (filter (comp :active? val) kinds))
          eligible (cond exclusive active
                         repeating (or active (select-keys kinds [repeating]))
                         :else     kinds)
          [kind {:keys [active? stop retry deck due]}] (apply min-key (comp :due val) eligible)]
      [kind (if active? (stop test) (or retry ((first deck) test))) due])))

(defn- next-variant [{:keys [deck variants] :as state}]
  (assoc state :retry nil, :skips 0, :deck (or (next deck) (rand/shuffle variants))))

(defn- postponed [{:keys [skips] :as state} op]
  (if (< skips (if (:then op) max-sequence-retries max-retries))
    (assoc state :retry op, :skips (inc skips))
    (next-variant state)))

(defn- wait [state done seconds]
  (assoc state :due (+ (:time done) (nanos seconds))))

(defn- started [state done interval]
  (wait (assoc state :active? true) done (or (:seconds done) (about interval))))

(defn- after-follow-up [{:keys [kinds interval], [kind] :running, [origin op] :origin, :as schedule}
                        done]
  (if (= :not-now (:value done))
    (let [state (wait (postponed (kinds origin) op) done 0)]
      (-> (assoc schedule :follow-up nil, :repeating (when (:retry state) origin))
          (assoc-in [:kinds origin] state)))
    (-> (assoc schedule :follow-up nil, :exclusive kind)
        (update-in [:kinds origin] next-variant)
        (update-in [:kinds kind] started done interval))))

(defn- after-stop [{:keys [interval exclusive repeating], [kind] :running, :as schedule} done]
  (-> (assoc schedule :exclusive (when (not= kind exclusive) exclusive))
      (assoc-in [:kinds kind :active?] false)
      (update-in [:kinds kind] wait done (about (cond-> interval (= kind repeating) (/ 4))))))

(defn- after-start [{:keys [kinds interval], [kind op] :running, :as schedule} done]
  (let [state (kinds kind)
        skipped? (= :not-now (:value done))
        follow-up (when (and (coverage/injected? done) (kinds (first (:then op)))) (:then op))
        state (cond skipped?  (wait (postponed state op) done (about (/ interval 4)))
                    follow-up (started state done interval)
                    :else     (started (next-variant state) done interval))]
    (-> (assoc schedule :follow-up follow-up, :origin [kind op])
        (update :repeating #(when (and skipped? (:retry state)) %))
        (assoc-in [:kinds kind] state))))

(defn- after-completion [{:keys [kinds follow-up], [kind] :running, :as schedule} done]
  (-> (cond follow-up               (after-follow-up schedule done)
            (:active? (kinds kind)) (after-stop schedule done)
            :else                   (after-start schedule done))
      (assoc :running nil, :invoked? false)))

;; running: the [kind operation] that the nemesis executes. origin: the one before the follow-up.
;; exclusive: the kind of an active follow-up. repeating: the kind whose follow-up was skipped.
(defrecord Schedule [kinds interval running invoked? follow-up origin exclusive repeating]
  gen/Generator
  (op [this test ctx]
    (let [[kind planned due] (next-op this test)
          filled (gen/fill-in-op (-> planned
                                     (dissoc :then)
                                     (assoc :type :info, :time (max due (:time ctx))))
                                 ctx)]
      [filled (cond-> this (not= :pending filled) (assoc :running [kind planned]))]))

  ;; The nemesis has one thread, so the next two events are the invocation and the completion.
  (update [this _ _ event]
    (cond (nil? running) this
          invoked?       (after-completion this event)
          :else          (assoc this :invoked? true))))

(defn- initial [{:keys [opening] :as kind} interval]
  (if opening
    (-> (next-variant kind) (update :deck #(cons opening %)) (assoc :due 0))
    (assoc (next-variant kind) :due (nanos (about interval)))))

(defn generator
  "`kinds` maps names to kinds. Faults, and the gaps between them, last about `interval` seconds."
  [kinds interval]
  (when (seq kinds)
    (map->Schedule
      {:interval interval
       :kinds    (update-vals kinds #(initial % interval))})))
