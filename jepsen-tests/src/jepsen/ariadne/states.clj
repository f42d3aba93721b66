(ns jepsen.ariadne.states
  "Derives the state of each node over time from observations, for all charts and timelines. Needs
  no Jepsen.

  A node is down from an unanswered poll, an exit, or a kill or pause that /proc confirmed, until it
  answers a poll or a client. A state is a sample of jepsen.ariadne.statuses, and lasts until the
  node's next state. One that is not :up? has a :cause, with a :name and a fault's :op, if any."
  (:require
   [jepsen.ariadne.brief :as brief]
   [jepsen.ariadne.conversions :as conversions]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.exits :as exits]
   [jepsen.ariadne.faults :as faults]))

(defn stopped-nodes
  "The nodes that a fault has killed or paused."
  [{:keys [op]}]
  (when (and (:downtime? (faults/started-by op)) (:effect op))
    (sort (faults/ask :nodes op))))

(defn- cause-of [{:keys [kind op]}]
  {:name (name kind), :op op})

;; A sign shows that a :node was down at a :time. Its :cause may have acted from :earliest on.

(defn- fault-signs [windows]
  (for [{:keys [requested start end] :as fault} windows
        node (stopped-nodes fault)]
    {:node node, :time start, :earliest requested, :until end, :cause (cause-of fault)}))

(defn- killing-fault
  "The suite also kills a node to cut its power, to corrupt it or to replace it."
  [windows {:keys [node time error]}]
  (last (filter #(and (#{:kill :restart :power :damage :membership} (:kind %))
                      (<= (:requested %) (+ time (or error 0)))
                      (some #{node} (brief/lanes %)))
                windows)))

(defn- exit-signs [history windows]
  (for [{:keys [node time error killed?] :as exit} (exits/all history)
        :let [fault (if killed? (killing-fault windows exit) (:fault exit))]]
    {:node node, :time (max 0 time), :earliest (- time (or error 0))
     :cause (if fault (cause-of fault) {:name (exits/ending exit)})}))

(defn- client-answers
  "For each node, the times [invocation completion] of the operations that it answered."
  [history]
  (-> (group-by (comp :node second) (filter (comp #{:ok} :type second) (conversions/calls history)))
      (update-vals (partial map (partial mapv :time)))))

(defn- next-answer
  "When the node first answered something that was asked after `nanos`, or nil."
  [answers nanos]
  (some->> (seq (for [[asked answered] answers :when (< nanos asked)] answered))
           (reduce min)))

(defn- poll-signs
  "A poll shows no downtime if the node answered a client meanwhile. Polls of releases up to 0.7.0
  lack the time :asked."
  [polls answers caused]
  (for [{:keys [time asked up?]} polls
        :when (not up?)
        :let [from (or asked time)
              end (next-answer answers from)
              known (filter #(and (= end (:end %)) (<= (:earliest %) time)) caused)]
        :when (< time (or end Long/MAX_VALUE))]
    {:time from, :end end, :cause (:cause (last known) {:name "no answer"})}))

(defn- node-states [polls signs client-answers]
  (let [answered (filter :up? polls)
        answers (into (vec client-answers) (map (juxt :time :time) answered))
        caused (sort-by :time (map #(assoc % :end (next-answer answers (:time %))) signs))
        down (sort-by :time (concat caused (poll-signs polls answers caused)))
        ends (remove (set (map :time answered)) (distinct (keep :end down)))
        last-seen (reduce max 0 (concat (map :time polls) (map #(:until % (:time %)) down)))]
    (sort-by :time (concat answered
                           (for [time ends] {:time time, :up? true, :unpolled? true})
                           (map #(select-keys % [:time :cause]) down)
                           (when (and (seq down) (nil? (:end (last down))))
                             [{:time last-seen, :cause (:cause (last down))}])))))

(defn observed
  "The states of each node in order."
  [history polls-by-node]
  (let [windows (coverage/windows history)
        signs (group-by :node (concat (fault-signs windows) (exit-signs history windows)))
        answers (client-answers history)]
    (into (sorted-map)
          (for [node (distinct (concat (keys polls-by-node) (keys signs)))]
            [node (map #(assoc % :node node)
                       (node-states (polls-by-node node) (signs node) (answers node)))]))))

(defn downtimes
  "Each unbroken time in which a node was down for one cause, as {:node :cause :start :end}."
  [states-by-node]
  (for [[node states] states-by-node
        [[{:keys [cause time]} :as series] later] (partition-all 2 1 (partition-by :cause states))
        :when cause]
    {:node node, :cause cause, :start time, :end (:time (or (first later) (last series)))}))

(defn leaderships
  "Each unbroken series of polls in which a node led, as {:node :ballot :start :end}."
  [states-by-node]
  (for [[node states] states-by-node
        [{:keys [ballot time]} :as series] (partition-by :ballot states)
        :when ballot]
    {:node node, :ballot ballot, :start time, :end (:time (last series))}))

(defn- role [{:keys [up? unpolled? ballot]}]
  (cond ballot "leader", unpolled? "unknown", up? "follower", :else "down"))

(defn roles
  "Maps each role to the nodes that had it at `nanos`. Between two polls, a role is known only if
  both show it. Before its first state, a node has that one."
  [states-by-node nanos]
  (group-by (fn [node]
              (let [[earlier [later]] (split-with #(<= (:time %) nanos) (states-by-node node))
                    state (or (last earlier) later)]
                (if (or (not (:up? state)) (= nanos (:time state))
                        (apply = (map (juxt role :ballot) [state (or later state)])))
                  (role state)
                  "unknown")))
            (keys states-by-node)))
