(ns jepsen.ariadne.steps
  "Converts the steps of the lab's paces to operations of the nemesis. Needs no Jepsen.

  A step replaces all faults of the previous one. Its state has the :grudge, the nodes that are
  :isolated, :paused, :killed, :terminated, :unpowered, :removed or :handing-over their leadership,
  and the milliseconds of each node's clock offset (:clocks) and slow fsyncs (:slow). Clocks run at
  their :rates. The step ends when a :watched node replaces a file. An :armed disk fails then."
  (:require
   [jepsen.ariadne.grudge :as grudge])
  (:import
   (ariadne.faults.kinds ClockSetting ClockSkewFault DiskFault Fault KillFault LifecycleFault PartitionFault PauseFault PowerFault)
   (ariadne.faults.steps FailoverStep)))

(def lab-names
  "The kinds of faults that steps can have, as the lab's --nemesis names them."
  {:partition "partition", :kill "kill", :pause "pause", :clock "clock:jump", :power "power"
   :disk "disk:slow", :restart "restart", :transfer "transfer", :membership "leave"})

(def procedures
  "The kinds that the classic scenarios have, and the failovers do not."
  #{:restart :transfer :membership})

(defn- with-fault
  "Adds one of the lab's faults to a state."
  [state ^Fault fault]
  (let [with-nodes #(update state % (fnil into #{}) (.nodes fault))]
    (condp instance? fault
      PartitionFault (update state :grudge #(merge-with into % (grudge/of (.links fault))))
      PauseFault     (with-nodes :paused)
      KillFault      (with-nodes :killed)
      PowerFault     (with-nodes (if (.waitsForAWrite fault) :armed :unpowered))
      LifecycleFault (with-nodes (case (.label (.kind fault))
                                   "restart"  :terminated
                                   "leave"    :removed
                                   "transfer" :handing-over))
      ClockSkewFault (update state :clocks merge
                             (update-vals (into {} (.settings ^ClockSkewFault fault))
                                          #(.offsetMillis ^ClockSetting %)))
      DiskFault      (update state :slow merge
                             (zipmap (.nodes fault) (repeat (.amount ^DiskFault fault)))))))

(defn state [^FailoverStep step]
  (reduce with-fault {:isolated (vec (.minority step))} (.faults step)))

(def ^:private suspended-rate 0.1)

(defn suspended
  "Nearly stops the clocks of the paused nodes, as in a suspended virtual machine. Otherwise a
  leader closes its silent links soon after it wakes, often before a client has reached it."
  [{:keys [paused clocks] :as state}]
  (assoc state :rates (zipmap (remove (or clocks {}) paused) (repeat suspended-rate))))

(defn- without [nodes others]
  (vec (sort (remove (set others) nodes))))

(defn- changed
  "The entries of a map that the other one does not have."
  [settings others]
  (into {} (remove (set others)) settings))

(defn- partition-value
  "A step names no shape."
  [grudge]
  (let [symmetric? (every? (fn [[node unheard]] (every? #(contains? (grudge %) node) unheard))
                           grudge)]
    [nil (if symmetric? :symmetric :one-way) grudge]))

(defn operations
  "The operations that lead from one state to the next. Clocks are set while their nodes still
  answer. Nodes stop before the previous cut heals, so that their data can't escape, and they go on
  only inside the new cut. Clocks and the last slow disks are reset :after-step?: that can wait.
  An armed disk has stopped answering by the end of its step, and its node is killed only then.
  That node is :awaited, because the player allows no time for its restart."
  [before after]
  (let [op (fn [f value & {:as more}]
             (when (seq value) (merge {:type :info, :f f, :value value} more)))
        added #(without (% after) (% before))
        dropped #(without (% before) (% after))
        ended (fn [k] (keys (changed (k before) (k after))))
        ;; In a virtual machine a second jump would add to the first.
        {set-again true, reset false}
        (group-by #(contains? (merge (:clocks after) (:rates after)) %)
                  (concat (ended :clocks) (ended :rates)))]
    (remove nil? [(when (some (comp seq :watched) [before after])
                    {:type :info, :f :watch-files, :value (vec (:watched after))
                     :isolated (:isolated after)})
                  (op :reset-clock set-again)
                  (op :bump-clock (changed (:clocks after) (:clocks before)))
                  (op :drift-clock (changed (:rates after) (:rates before)))
                  (op :fast-disk (filterv (:slow after {}) (ended :slow)))
                  (op :pause (added :paused))
                  (op :kill (added :killed))
                  (op :terminate (added :terminated))
                  (op :cut-power (vec (distinct (concat (added :unpowered) (dropped :armed)))))
                  (op :arm-power-cut (added :armed))
                  (when (not= (:grudge before) (:grudge after))
                    (if (:grudge after)
                      (op :start-partition (partition-value (:grudge after)))
                      {:type :info, :f :stop-partition, :value nil}))
                  (op :slow-disk (changed (:slow after) (:slow before)))
                  (op :fast-disk (without (ended :slow) (keys (:slow after)))
                      (when-not (:slow after) {:after-step? true}))
                  (op :start (dropped :killed))
                  (op :restart (dropped :terminated))
                  (op :restore-power (dropped #(concat (:unpowered %) (:armed %)))
                      (some->> (not-empty (dropped :armed)) (hash-map :awaited)))
                  (op :resume (dropped :paused))
                  (op :hand-over (first (added :handing-over)))
                  (op :remove-member (first (added :removed)))
                  (op :add-member (first (dropped :removed)))
                  (op :reset-clock reset :after-step? true)])))
