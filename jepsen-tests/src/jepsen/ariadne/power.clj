(ns jepsen.ariadne.power
  "Power cuts and slow fsyncs, on the disk of jepsen.ariadne.disk."
  (:require
   [jepsen.ariadne.disk :as disk]
   [jepsen.ariadne.effects :as effects]
   [jepsen.ariadne.nemesis :as ariadne]
   [jepsen.control :as c]
   [jepsen.generator :as gen]
   [jepsen.nemesis :as nemesis]
   [jepsen.random :as rand]))

(defn- lose-unsynced!
  "Completes the kill of some nodes to a power cut. A process that has survived keeps its disk."
  [test {:keys [effect] :as killed}]
  (let [dead (remove #(effects/alive? (:after (effect %))) (keys effect))]
    (reduce (fn [op [node bytes]] (assoc-in op [:effect node :lost-bytes] bytes))
            killed
            (c/on-nodes test dead (fn [_ _] (disk/lose-unsynced!))))))

;; processes: the nemesis that kills and starts nodes.
(defrecord PowerNemesis [processes]
  nemesis/Reflection
  (fs [_] #{:cut-power :restore-power})

  nemesis/Nemesis
  (setup! [this _] this)
  (invoke! [_ test {:keys [f] :as op}]
    (let [as #(assoc (nemesis/invoke! processes test (assoc op :f %)) :f f)]
      (case f
        :cut-power     (lose-unsynced! test (as :kill))
        :restore-power (as :start))))
  (teardown! [_ _]))

(defn package [opts]
  (let [stop {:type :info, :f :restore-power, :value :all}]
    {:nemesis         (->PowerNemesis (ariadne/process-nemesis opts))
     :kinds           {:power {:variants (ariadne/process-variants opts :cut-power)
                               :stop     (constantly stop)}}
     :final-generator stop}))

;; A fault has an effect only once an fsync meets it, so the operation that ends it confirms it.
;; slow: an atom with the :change of each slow node, and its :count of delayed fsyncs before that.
(defrecord SlowDisks [slow]
  nemesis/Reflection
  (fs [_] #{:slow-disk :fast-disk})

  nemesis/Nemesis
  (setup! [this _] this)
  (invoke! [_ test {:keys [f value index] :as op}]
    (case f
      :slow-disk
      (let [change [:disk index]]
        (swap! slow merge (c/on-nodes test (keys value)
                                      (fn [_ node]
                                        (let [before (disk/delayed-fsyncs)]
                                          (disk/slow! (value node))
                                          {:change change, :count before}))))
        (assoc op :change change))
      :fast-disk
      (let [ended (select-keys @slow value)
            counts (c/on-nodes test (keys ended) (fn [_ _] (disk/slow! 0) (disk/delayed-fsyncs)))]
        (apply swap! slow dissoc value)
        (assoc op :confirmed-changes (set (for [[node {:keys [change count]}] ended
                                                :when (< count (counts node))]
                                            change))))))
  (teardown! [_ _]))

(def ^:private slow-fsync-millis 200)

(defn slow-disk-package [_]
  (let [start (fn [{:keys [nodes]}]
                {:f :slow-disk
                 :value (zipmap (rand/nonempty-subset nodes) (repeat slow-fsync-millis))})
        stop (fn [{:keys [nodes]}] {:type :info, :f :fast-disk, :value nodes})]
    {:nemesis         (->SlowDisks (atom {}))
     :kinds           {:disk {:variants [start], :stop stop}}
     :final-generator (gen/once (fn [test _] (stop test)))}))
