(ns jepsen.ariadne.power
  "Power cuts, slow fsyncs and the watch for replaced files, on the disk of jepsen.ariadne.disk."
  (:require
   [jepsen.ariadne.chains :as chains]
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

(def ^:private watch-millis 20)

(defn- needs-snapshot?
  "Whether a node's next block is no longer in the log of its peer."
  [cluster node peer]
  (let [height #(some-> (chains/status cluster %1) (get %2) parse-long)
        [decided log-start] [(height node "decided") (height peer "log-start")]]
    (and decided log-start (< (inc decided) log-start))))

(defn- watch!
  "Polls the disks of an operation's nodes in the background, for as long as the atom `watching` has
  its :step. That step becomes :replaced-in-step of the atom `seen` once one of them has replaced a
  file, and all :isolated nodes need a snapshot: a file may also belong to an earlier snapshot."
  [cluster test {nodes :value, :keys [step isolated]} watching seen]
  (reset! watching step)
  (let [counts #(c/on-nodes test nodes (fn [_ _] (disk/replacements)))
        behind? (fn [node] (some #(or (= node %) (needs-snapshot? @cluster node %)) nodes))]
    (when-let [before (not-empty (counts))]
      (future (loop []
                (when (= step @watching)
                  (if (and (not= before (counts)) (every? behind? isolated))
                    (swap! seen update :replaced-in-step (fnil max 0) step)
                    (do (Thread/sleep (long watch-millis)) (recur)))))))))

;; processes: the nemesis that kills and starts nodes. armed: an atom with a set of nodes.
(defrecord PowerNemesis [processes cluster armed watching seen]
  nemesis/Reflection
  (fs [_] #{:cut-power :restore-power :arm-power-cut :watch-files})

  nemesis/Nemesis
  (setup! [this _] this)
  (invoke! [_ test {:keys [f value awaited] :as op}]
    (let [as #(assoc (nemesis/invoke! processes test (assoc op :f %)) :f f)]
      (case f
        :watch-files   (do (watch! cluster test op watching seen) op)
        :arm-power-cut (do (swap! armed into value)
                           (c/on-nodes test value (fn [_ _] (disk/arm! true)))
                           op)
        :cut-power     (do (when-let [nodes (seq (first (reset-vals! armed #{})))]
                             (c/on-nodes test nodes (fn [_ _] (disk/arm! false))))
                           (lose-unsynced! test (as :kill)))
        :restore-power (let [done (as :start)]
                         (run! #(ariadne/await-answer @cluster %) awaited)
                         done))))
  (teardown! [_ _] (reset! watching nil)))

(defn package [{:keys [cluster seen] :as opts}]
  (let [stop {:type :info, :f :restore-power, :value :all}
        armed (atom #{})
        ;; The workload may end while a disk is armed, or has already failed.
        last-cut #(when (seq @armed) {:type :info, :f :cut-power, :value (vec @armed), :step 0})]
    {:nemesis         (->PowerNemesis (ariadne/process-nemesis opts) cluster armed (atom nil) seen)
     :kinds           {:power {:variants (ariadne/process-variants opts :cut-power)
                               :stop     (constantly stop)}}
     :final-generator [(gen/once last-cut) stop]}))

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
