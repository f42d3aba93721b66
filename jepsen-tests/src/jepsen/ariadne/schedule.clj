(ns jepsen.ariadne.schedule
  "The generator of faults that start and stop. Each kind alternates between the two on its own
  timer, so that different kinds overlap. Durations count from the completion of an operation.

  A kind is a map:

    :variants  functions of the test that return a start operation. All are used, in random order,
               before any is repeated
    :stop      the same for the operation that ends the fault

  A start operation may have :seconds, its duration, and :then, a pair [kind operation] that starts
  immediately after it if the test has that kind. No other fault starts during this follow-up: a
  kill of its target would hide the effect. If the nemesis returns :not-now, the variant is tried
  again later."
  (:require
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.generator :as gen]
   [jepsen.random :as rand]))

(def ^:private max-retries "Then the variant is dropped: it may be impossible in this cluster." 3)

(defn- nanos [seconds]
  (long (* 1e9 seconds)))

(defn- about [seconds]
  (* seconds (+ 0.5 (rand/double))))

(defn- next-op
  "Returns [kind operation due-time]."
  [{:keys [kinds follow-up exclusive]} test]
  (if follow-up
    (conj follow-up 0)
    (let [eligible (cond->> kinds exclusive (filter (comp :active? val)))
          [kind {:keys [active? stop retry deck due]}] (apply min-key (comp :due val) eligible)]
      [kind (if active? (stop test) (or retry ((first deck) test))) due])))

(defn- next-variant [{:keys [deck variants] :as state}]
  (assoc state :retry nil, :skips 0, :deck (or (next deck) (rand/shuffle variants))))

(defn- postponed [{:keys [skips] :as state} op]
  (if (< skips max-retries)
    (assoc state :retry op, :skips (inc skips))
    (next-variant state)))

(defn- after-completion [{:keys [kinds interval follow-up], [kind op] :running, :as schedule} done]
  (let [state (kinds kind)
        wait #(assoc %1 :due (+ (:time done) (nanos %2)))
        started #(wait (assoc % :active? true) (or (:seconds done) (about interval)))
        skipped? (= :not-now (:value done))]
    (-> schedule
        (assoc :running nil
               :invoked? false
               :exclusive (cond follow-up (when-not skipped? kind)
                                (not= kind (:exclusive schedule)) (:exclusive schedule))
               :follow-up (when (and (coverage/injected? done) (kinds (first (:then op))))
                            (:then op)))
        (assoc-in [:kinds kind]
                  (cond follow-up        (cond-> state (not skipped?) started)
                        (:active? state) (wait (assoc state :active? false) (about interval))
                        skipped?         (wait (postponed state op) (about (/ interval 4)))
                        :else            (started (next-variant state)))))))

;; running: the [kind operation] that the nemesis executes. exclusive: the kind of an active
;; follow-up.
(defrecord Schedule [kinds interval running invoked? follow-up exclusive]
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

(defn generator
  "`kinds` maps names to kinds. Faults, and the gaps between them, last about `interval` seconds."
  [kinds interval]
  (when (seq kinds)
    (map->Schedule
      {:interval interval
       :kinds    (update-vals kinds #(assoc (next-variant %) :due (nanos (about interval))))})))
