(ns jepsen.ariadne.members
  "Changes the members of the running cluster. A node loses its disk and is replaced by an empty
  one with the same name and a new id. Or it is removed, and joins again later without data. An
  operator does one change at a time in the background. It retries, because other faults may
  prevent the change. A step names its node, and waits for the change.

  The operator also transfers the leadership."
  (:require [clojure.tools.logging :refer [info]]
            [jepsen.ariadne.database :as database]
            [jepsen.ariadne.db :as db]
            [jepsen.ariadne.effects :as effects]
            [jepsen.ariadne.pace :as pace]
            [jepsen.ariadne.timeouts :as timeouts]
            [jepsen.control :as c]
            [jepsen.generator :as gen]
            [jepsen.nemesis :as nemesis]
            [jepsen.random :as rand])
  (:import (ariadne.client AriadneClient Outcome$Ok)
           (ariadne.kv ClusterConfig Member)
           (ariadne.wire ClientRequest$ChangeMember ClientRequest$ChangeMember$MemberChangeKind
                         ClientResponse$MemberList ClientResponse$Nominated)
           (java.util.concurrent ExecutionException)))

(def timeout-seconds "The time-out of one change. It includes the time to heal other faults."
  (timeouts/scaled 120))

(defn- request
  "Calls `send` with a client and waits for the outcome."
  [cluster send]
  (with-open [client ^AriadneClient (database/java-client cluster (database/endpoints cluster nil)
                                                          "jepsen-operator" 5000 2500)]
    (AriadneClient/await (send client))))

(defn current-members
  "The current members: :ids, a map of names to ids, and :next-id. Nil if no node answers."
  [cluster]
  (let [outcome (request cluster (fn [^AriadneClient client] (.members client)))]
    (when (instance? Outcome$Ok outcome)
      (let [^ClusterConfig now (.current ^ClientResponse$MemberList (.value ^Outcome$Ok outcome))]
        {:next-id (.nextId now)
         :ids     (into (sorted-map) (map (fn [^Member m] [(.name m) (.id m)])) (.members now))}))))

(defn- retry
  "Calls f until it returns something true, and returns that."
  [f]
  (let [end (+ (System/nanoTime) (* timeout-seconds 1000000000))]
    (loop []
      (or (f)
          (if (< (System/nanoTime) end)
            (do (Thread/sleep 250) (recur))
            (throw (ex-info (str "not done within " timeout-seconds " s") {})))))))

(def ^:private kinds
  {:add     ClientRequest$ChangeMember$MemberChangeKind/ADD
   :remove  ClientRequest$ChangeMember$MemberChangeKind/REMOVE
   :replace ClientRequest$ChangeMember$MemberChangeKind/REPLACE})

(defn- change!
  "Requests a change until the members are as wanted."
  [cluster kind node address done?]
  (retry (fn []
           (request cluster
                    (fn [^AriadneClient client]
                      (.changeMember client (ClientRequest$ChangeMember.
                                              (rand/long) (kinds kind) node address))))
           (when-let [{:keys [ids]} (current-members cluster)]
             (when (done? (ids node)) ids)))))

(defn- join! [db cluster test node kind address]
  (let [id (:next-id (retry #(current-members cluster)))]
    (c/on-nodes test [node] (fn [test node] (db/replace-node! db test node id)))
    (change! cluster kind node address #(= id %))))

(defn- change-members! [db cluster test f node]
  (let [[host port] (get-in cluster [:members node])
        ;; The node itself may be cut off, or know only the old members.
        cluster     (cond-> (assoc cluster :secret (:secret db))
                      (next (:members cluster)) (update :members dissoc node))]
    (case f
      :replace-member (join! db cluster test node :replace "")
      :remove-member  (change! cluster :remove node "" nil?)
      :add-member     (join! db cluster test node :add (str host ":" port)))))

(defn- result
  "The result of a change: the new members, or why it was not done."
  [change]
  (when change
    (try (into {} @change) ; A sorted map of names throws when it is asked for :not-done.
         (catch ExecutionException e
           {:not-done (ex-message (ex-cause e))}))))

(defn- confirmed
  "The numbers of the changes that the cluster's member list has shown."
  [results]
  (set (keep-indexed #(when-not (:not-done %2) %1) results)))

(defn choose
  "The node for the next change, or nil. A removed member joins again before the next change, so
  that never more than one disk is missing."
  [f away nodes]
  (cond (= :add-member f) away
        (nil? away)       (rand/nth nodes)))

(def ^:private removal-millis
  "A step waits this long for a removal, since it may be the step's own cut that prevents it."
  (timeouts/scaled 8000))

(defn- done-in-step?
  "Waits for a change, and returns whether the member list has shown it."
  [f change]
  (and (or (= :add-member f)
           (try (deref change removal-millis false) (catch ExecutionException _ false)))
       (not (:not-done (result change)))))

;; state: :away is the removed member, and :changes has the future of each change.
(defrecord Operator [db cluster state]
  nemesis/Reflection
  (fs [_] #{:replace-member :remove-member :add-member :restore-members})

  nemesis/Nemesis
  (setup! [this _] this)
  (invoke! [_ test {:keys [f value step] :as op}]
    (let [start! (fn [f node]
                   (info "operator:" f node)
                   (swap! state assoc
                          :changes (conj (:changes @state [])
                                         (future (change-members! db @cluster test f node)))
                          :away (when (= :remove-member f) node)))
          {:keys [changes away]} @state]
      (cond
        step
        (do (result (peek changes))
            (assoc op :observed? (done-in-step? f (peek (:changes (start! f value))))))
        (= :restore-members f)
        (do (result (peek changes))
            (when away (start! :add-member away))
            (let [results (mapv result (:changes @state))]
              (assoc op
                     :value (or (first (filter :not-done results)) (peek results) :none)
                     :confirmed-changes (confirmed results))))
        :else
        (if-let [node (when (every? realized? changes) (choose f away (:nodes test)))]
          (do (start! f node)
              (assoc op :value node, :change (count changes)))
          (assoc op :value :not-now)))))
  (teardown! [_ _]
    (run! future-cancel (:changes @state))))

(defn package [{:keys [db cluster interval] :as opts}]
  (let [op (fn [f] {:type :info, :f f, :value nil})]
    {:nemesis         (->Operator db cluster (atom {}))
     :generator       (when (:membership (pace/random-faults opts))
                        (gen/stagger (* 2 interval)
                                     (gen/cycle (map op [:replace-member :remove-member
                                                         :add-member]))))
     :final-generator (gen/once (op :restore-members))}))

(defn- nominate!
  "Asks a node to campaign, and returns whether it does."
  [cluster node]
  (let [outcome (request (update cluster :members select-keys [node])
                         (fn [^AriadneClient client] (.nominate client)))]
    (and (instance? Outcome$Ok outcome)
         (.campaigns ^ClientResponse$Nominated (.value ^Outcome$Ok outcome)))))

;; The successor of a node is the next one that answers, in the order of the test's nodes.
(defrecord Transferrer [db cluster observe]
  nemesis/Reflection
  (fs [_] #{:hand-over})

  nemesis/Nemesis
  (setup! [this _] this)
  (invoke! [_ test {:keys [value] :as op}]
    (let [{:keys [nodes up leaders]} (observe test)
          leader (or value (first leaders))
          [earlier [_ & later]] (split-with #(not= leader %) nodes)]
      (if-let [successor (when leader (some up (concat later earlier)))]
        (effects/record (assoc op :value leader) :campaigns?
                        {successor {:campaigns? (nominate! (assoc @cluster :secret (:secret db))
                                                           successor)}})
        (assoc op :value :not-now))))
  (teardown! [_ _]))

(defn transfer-package [{:keys [db cluster observe interval] :as opts}]
  {:nemesis   (->Transferrer db cluster observe)
   :generator (when (:transfer (pace/random-faults opts))
                (gen/stagger (* 2 interval) (gen/repeat {:type :info, :f :hand-over})))})
