(ns jepsen.ariadne.effects
  "Decides from measurements whether a fault had an effect. Needs no Jepsen.")

(defn record
  "Adds the measurement of each node to a completed operation, as :effect. The fault is :observed?
  if at least one of them satisfies `shows-effect?`."
  [op shows-effect? measurements]
  (assoc op :effect measurements, :observed? (boolean (some shows-effect? (vals measurements)))))

;; Processes. A measurement has the state letter from /proc :before and :after the signal, or nil if
;; there was no such process.

(defn alive? [state]
  (not (contains? #{nil "Z" "X"} state)))

(defn killed? [{:keys [before after]}]
  (and (alive? before) (not (alive? after))))

(defn paused? [{:keys [before after]}]
  (and (alive? before) (not= "T" before) (= "T" after)))

;; Disks

(defn corrupted?
  "Whether the byte that was read back differs from the original."
  [{:keys [before after]}]
  (and before after (not= before after)))

;; Clocks

(defn clock-reading
  "A node's clock :offset and its maximum :error at our :time, in milliseconds. The node read `wall`
  between our times `sent` and `received`. Both clocks truncate to milliseconds."
  [sent wall received]
  (let [middle (/ (+ sent received) 2.0)]
    {:time middle, :offset (- wall middle), :error (inc (- received middle))}))

(defn clock-shift
  "Compares two readings of a node's clock with the `plan` that the fault `f` has for that node."
  [f plan before after]
  {:shift    (- (:offset after) (:offset before))
   :error    (+ (:error after) (:error before))
   :expected (case f
               :bump-clock   plan
               :strobe-clock (:delta plan)
               :drift-clock  (* (dec plan) (- (:time after) (:time before))))})

(defn shifted?
  "Whether the clock certainly moved in the expected direction, by over half the expected amount."
  [{:keys [shift error expected]}]
  (< (/ (abs expected) 2) (- (* shift (compare expected 0)) error)))

;; Links

(defn cut?
  "Whether the firewall dropped packets from the cut-off peers, and none of them answered a ping."
  [{:keys [dropped replies]}]
  (and (pos? dropped) (zero? replies)))

(defn ping-statistics
  "Summarizes `replies`, pairs [sequence-number milliseconds], to `sent` echo requests. Requests
  after the last answered one are not :lost: ping may have stopped waiting for them, and a link
  that carries nothing is cut by a partition."
  [sent replies]
  (let [answered (set (map first replies))]
    {:sent       sent
     :lost       (- (reduce max 0 answered) (count answered))
     :duplicates (- (count replies) (count answered))
     :millis     (nth (sort (map second replies)) (quot (count replies) 2) nil)}))

(def ^:private min-delay-millis "Half of the shortest delay that the nemesis injects." 25)

(defn disturbed?
  "Whether ping statistics from :before and :after a packet fault show its `behavior`. netem
  reorders packets by delaying most of them."
  [behavior {:keys [before after]}]
  (let [grew? (fn [k by] (and (:millis before) (:millis after) (<= (+ (before k) by) (after k))))]
    (some #(case %
             (:delay :reorder) (grew? :millis min-delay-millis)
             :loss             (grew? :lost 1)
             :duplicate        (grew? :duplicates 1))
          (keys behavior))))
