(ns jepsen.ariadne.outcome
  "Turns replies of the database into completions of the history: ok (it happened), fail (it did
  not happen and never will) or info (nobody knows). What may have happened is info, never fail."
  (:require [jepsen.ariadne.database :as database]))

(defn- with-details [op {:keys [position id node contradiction?]}]
  (cond-> op
    contradiction? (assoc :contradiction? true)
    position (assoc :position position)
    id       (assoc :id id)
    node     (assoc :node node)))

(defn read-completion
  "The completion of a read. A read without an answer changed nothing, so it is a fail."
  [op {:keys [outcome why] :as reply} value]
  (with-details (if (= :ok outcome)
                  (assoc op :type :ok, :value value)
                  (assoc op :type :fail, :error why))
                reply))

(defn write-completion
  "The completion of a write or a cas. A cas that found another value is a fail; `seen` is that
  value."
  ([op reply] (write-completion op reply nil))
  ([op {:keys [outcome why] :as reply} seen]
   (with-details (case outcome
                   :ok              (assoc op :type :ok)
                   :mismatch        (assoc op :type :fail, :seen seen)
                   :mismatch-unseen (assoc op :type :fail)
                   :failed          (assoc op :type :fail, :error why)
                   :indeterminate   (assoc op :type :info, :error why))
                 reply)))

(def max-attempts
  "How often an update is tried if its cas finds another value."
  8)

(defn- give-up [node why] {:outcome :failed, :node node, :why why})
(defn- contradiction [node]
  (assoc (give-up node "executed without effect, but its effect is there") :contradiction? true))
(def ^:private too-many-changes (str "it changed " max-attempts " times in the meantime"))

(defn update-by-cas
  "Reads `key` and replaces its value by (change old) with a cas. Old and new values are texts.

  A cas that found another value changed nothing, so the update is tried again with that value.
  But if (applied? found) says that the effect of the update is there, the database is wrong, and
  another try would hide that."
  [db key change applied?]
  (let [found (database/read-key db key)]
    (if (not= :ok (:outcome found))
      ;; Only a read was sent, which changes nothing.
      (assoc found :outcome :failed)
      (loop [old (:value found), attempts max-attempts]
        (let [{:keys [outcome value node] :as reply} (database/cas-key db key old (change old))]
          (cond
            (not= :mismatch outcome) reply
            (applied? value) (contradiction node)
            (= 1 attempts) (give-up node too-many-changes)
            :else (recur value (dec attempts))))))))

(defn update-by-transaction
  "Reads `keys` at one revision, and writes (change found) if none of them has changed since.
  `found` is that of a reply, and the result of `change` maps keys to texts. If it is nil, nothing
  is written, and the outcome is :unchanged.

  If a key has changed, the update is tried again, as in update-by-cas. No other operation may
  write the same texts."
  [db keys change]
  (let [{:keys [outcome] :as first-read} (database/transact db {} keys {})]
    (if (not= :ok outcome)
      (assoc first-read :outcome :failed)
      (loop [{:keys [found] :as seen} first-read, attempts max-attempts]
        (if-let [writes (change found)]
          (let [expected (into {} (for [key keys] [key (get-in found [key :revision] 0)]))
                {:keys [outcome found node] :as reply} (database/transact db expected keys writes)]
            (cond
              (not= :mismatch outcome) reply
              (some (fn [[key text]] (= text (get-in found [key :value]))) writes)
              (contradiction node)
              (= 1 attempts) (give-up node too-many-changes)
              :else (recur reply (dec attempts))))
          (assoc seen :outcome :unchanged))))))
