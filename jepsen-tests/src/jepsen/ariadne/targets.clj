(ns jepsen.ariadne.targets
  "Chooses the targets of a fault so that it has an effect and, if required, leaves a quorum
  together with the faults that are already active. Needs no Jepsen.

  A state has the :nodes of the test, the sets of those that are :up and that are :voters among
  them, the :leaders, and the :grudge of the current partition."
  (:require
   [jepsen.ariadne.chains :as chains]))

(def ^:private max-draws 50)

(defn observe
  "The state of the cluster, without the grudge. Blocks for up to `chains/probe-millis`."
  [cluster nodes]
  (let [statuses (chains/probe cluster nodes)
        having (fn [wanted?] (filter (comp wanted? statuses) (keys statuses)))]
    {:nodes   nodes
     :up      (set (keys statuses))
     :voters  (set (having #(= "yes" (% "votes"))))
     :leaders (vec (having chains/leads?))}))

(defn- connected? [grudge a b]
  (not (or (contains? (get grudge a) b) (contains? (get grudge b) a))))

(defn quorum?
  "Whether some voter is connected to a quorum in both directions, so that it can lead."
  [{:keys [nodes voters grudge]}]
  (boolean (some (fn [node]
                   (< (count nodes) (* 2 (count (filter #(connected? grudge node %) voters)))))
                 voters)))

(defn- permitted?
  "One or two nodes have no quorum under any fault."
  [state keep-quorum?]
  (or (not keep-quorum?) (< (count (:nodes state)) 3) (quorum? state)))

(defn victims
  "Running nodes to kill or pause, from the function `draw`; nil if none are suitable."
  [{:keys [up] :as state} keep-quorum? draw]
  (first (for [nodes (repeatedly max-draws draw)
               :when (and (some up nodes)
                          (permitted? (update state :voters #(apply disj % nodes)) keep-quorum?))]
           (vec nodes))))

(defn partition-grudge
  "A grudge that separates running nodes, from the function `draw`; nil if none is suitable."
  [{:keys [up] :as state} keep-quorum? draw]
  (first (for [grudge (repeatedly max-draws draw)
               :when (and (some #(some up (get grudge %)) up)
                          (permitted? (assoc state :grudge grudge) keep-quorum?))]
           grudge)))
