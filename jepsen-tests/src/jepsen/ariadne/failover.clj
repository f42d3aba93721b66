(ns jepsen.ariadne.failover
  "The faults of --pace failover. A minority is always cut off, and each cut replaces the previous
  one. The next minority comes from the nodes that have just had the quorum, so it often includes
  their leader."
  (:require
   [jepsen.ariadne.clock :as clock]
   [jepsen.generator :as gen]
   [jepsen.random :as rand]))

(defn- next-minority [nodes previous]
  (vec (take (quot (dec (count nodes)) 2) (rand/shuffle (vec (remove (set previous) nodes))))))

(defn- step
  "Clocks go back before the cut, while a leader's lease is still valid."
  [clock? previous minority]
  (let [cut {:type :info, :f :start-partition, :value [minority :symmetric]}]
    (if clock?
      [{:type :info, :f :bump-clock, :value (clock/rewinds minority)}
       cut
       {:type :info, :f :reset-clock, :value previous}]
      [cut])))

(defn generator
  "Cuts that last half of `interval` seconds, with clock steps if `faults` has :clock."
  [{:keys [nodes faults interval]}]
  ;; A function hides the endless sequence from Jepsen, which prints the test map.
  (fn []
    (let [minorities (rest (iterate #(next-minority nodes %) []))
          steps (map #(step (:clock faults) %1 %2) minorities (rest minorities))]
      (gen/delay (/ interval 2.0 (count (first steps))) steps))))

(defn other-kinds
  "The kinds that stay on the schedule. They are brief, since the quorum has no node to spare."
  [kinds interval]
  (let [brief (fn [variant] #(assoc (variant %) :seconds (/ interval 10.0)))]
    (update-vals (dissoc kinds :partition :clock) #(update % :variants (partial mapv brief)))))
