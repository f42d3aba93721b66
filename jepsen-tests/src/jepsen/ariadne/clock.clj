(ns jepsen.ariadne.clock
  "Clock faults: jumps of the wall clock, and drift. For a drift, the node itself changes the rate
  of its clocks, as its lab clock file says.

  In a virtual machine, Jepsen's tools make the machine's own clock jump. A container shares the
  clock of its host, which must not be changed. There libfaketime shifts the wall clock of the
  node's process, or the lab clock file if libfaketime is missing. Other machines are refused."
  (:require [clojure.string :as str]
            [jepsen.ariadne.chains :as chains]
            [jepsen.ariadne.deployment :as deployment]
            [jepsen.ariadne.effects :as effects]
            [jepsen.ariadne.remote :as remote]
            [jepsen.ariadne.targets :as targets]
            [jepsen.ariadne.timeouts :as timeouts]
            [jepsen.control :as c]
            [jepsen.generator :as gen]
            [jepsen.nemesis :as nemesis]
            [jepsen.nemesis.time :as nt]
            [jepsen.random :as rand]
            [jepsen.util :as util]))

(def directory "/run/ariadne-lab")
(def clock-file (str directory "/clock"))
(def faketime-file (str directory "/faketime"))

(defn mechanism
  "Decides by the output of systemd-detect-virt --container and --vm: :file, :machine, or nil."
  [container vm]
  (cond (not= "none" (str/trim container)) :file
        (not= "none" (str/trim vm))        :machine))

(def ^:private container-command
  "systemd-detect-virt may not recognise a container. But a container never has the first
  namespaces of the kernel."
  (str "if [ \"$(readlink /proc/self/ns/pid /proc/self/ns/user | xargs)\" = "
       "'pid:[4026531836] user:[4026531837]' ]; then systemd-detect-virt --container || true; "
       "else echo container; fi"))

(defn ask-mechanism
  "The mechanism of the current machine."
  []
  (mechanism (c/exec :sh :-c container-command)
             (c/exec :sh :-c "systemd-detect-virt --vm || true")))

(defn- decimals
  "Formats a number in the same way on machines of all languages."
  [pattern number]
  (String/format java.util.Locale/ROOT pattern (object-array [number])))

(defn jump
  "The files that cause a jump, name to content. Only one gets the offset: two would add up."
  [faketime? millis]
  (if faketime?
    {faketime-file (decimals "%+.3f" (/ millis 1000.0))}
    {clock-file (str "offsetMillis=" millis " rate=1.0")}))

(defn drift
  "The files that cause a drift, name to content."
  [rate]
  {clock-file (str "offsetMillis=0 rate=" rate)})

(defn- replace-command
  "A shell command that replaces each file atomically."
  [lines]
  (str/join " && " (for [[file line] lines]
                     (str "echo '" line "' > " file ".new && mv " file ".new " file))))

(defn- write! [lines] (remote/as-root (replace-command lines)))

(defn- strobe-command
  "A shell command that makes the clock jump forward and back for `duration` seconds. It measures
  them by the uptime of the machine, which no fault changes."
  [faketime? {:keys [delta period duration]}]
  (let [pause (decimals "sleep %.3f" (/ period 1000.0))]
    (str "read up idle < /proc/uptime; end=$((${up%.*} + " duration ")); "
         "while read up idle < /proc/uptime; [ ${up%.*} -le $end ]; do "
         (replace-command (jump faketime? delta)) "; " pause "; "
         (replace-command (jump faketime? 0)) "; " pause "; done")))

(defn- faketime-library []
  (let [found (c/exec :sh :-c
                      (str "ls /usr/lib/*/faketime/libfaketimeMT.so.1 "
                           "/usr/lib/faketime/libfaketimeMT.so.1 2>/dev/null | head -n 1"))]
    (when-not (str/blank? found) found)))

(defn- environment [library]
  (str/join "\n" (cons (str "ARIADNE_LAB_CLOCK=" clock-file)
                       (when library
                         ;; The only settings found with which a JVM still waits for the right time.
                         [(str "LD_PRELOAD=" library)
                          (str "FAKETIME_TIMESTAMP_FILE=" faketime-file)
                          "FAKETIME_DONT_FAKE_MONOTONIC=1"
                          "FAKETIME_FORCE_MONOTONIC_FIX=0"
                          "FAKETIME_NO_CACHE=1"
                          ;; Otherwise files seem to be created at another time, and the node takes
                          ;; its directory for a copy.
                          "NO_FAKE_STAT=1"]))))

(def ^:private time-services
  "Each of these undoes a clock jump. The last four belong to VirtualBox and VMware."
  ["systemd-timesyncd" "chrony" "chronyd" "ntp" "ntpd" "ntpsec" "ntpd-rs" "openntpd"
   "vboxadd-service" "virtualbox-guest-utils" "open-vm-tools" "vmtoolsd"])

(def ^:private stopped-services
  "This list is on the machine, where the script end-test finds it even after a killed test."
  (str directory "/stopped"))

(defn- stop-time-services! []
  (c/exec :sh :-ec (str "for s in " (str/join " " time-services) "; do "
                        "if systemctl is-active --quiet $s; then "
                        "echo $s >> " stopped-services "; systemctl stop $s; fi; done")))

(defn- save-true-time!
  "The script end-test restores the clock from this reading and the uptime since."
  []
  (c/exec :sh :-ec (str "read up idle < /proc/uptime; echo $(date +%s.%N) $up > "
                        directory "/anchor")))

(defn prepare!
  "Call this before the node of the current machine starts."
  []
  (let [machine? (= :machine (ask-mechanism))
        library (when-not machine? (faketime-library))]
    (when machine? (nt/install!))
    (c/su (c/exec :mkdir :-p directory)
          (c/exec :chmod "755" directory)
          (when machine?
            (stop-time-services!)
            (save-true-time!))
          (write! (merge (drift 1.0) (when library (jump true 0))))
          (c/exec :sh :-c (str "printf '%s\\n' '" (environment library) "' > "
                               deployment/environment-file)))))

(defn- jump-mechanism
  "What makes the wall clock of the current node jump: :machine, :faketime or :file."
  []
  (cond (= :machine (ask-mechanism)) :machine
        (= "yes" (c/exec :sh :-c (str "[ ! -e " faketime-file " ] || echo yes"))) :faketime
        :else :file))

(defn- reset-machine!
  "Sets the clock by that of the control machine, since the lab can't reach a time server."
  []
  (c/su (c/exec :date :-s (decimals "@%.3f" (/ (System/currentTimeMillis) 1000.0)))))

(defn wall-millis
  "The wall clock as the node's process sees it; nil if the node does not answer."
  [cluster node]
  (some-> (chains/status cluster node chains/probe-millis) (get "wall-millis") parse-long))

(defn- reading [cluster node]
  (let [sent (System/currentTimeMillis)]
    (when-let [wall (wall-millis cluster node)]
      (effects/clock-reading sent wall (System/currentTimeMillis)))))

(defn- readings
  "The most precise of three clock readings, for each node that answers."
  [cluster nodes]
  (->> nodes
       (util/real-pmap (fn [node]
                         (some->> (seq (take-while some? (repeatedly 3 #(reading cluster node))))
                                  (apply min-key :error)
                                  (vector node))))
       (into {})))

(defn- offsets
  "The wall clock of each node minus ours, in seconds."
  [readings]
  (update-vals readings #(/ (:offset %) 1000.0)))

(def ^:private hold-millis "A jump must last this long to count. timesyncd undoes one sooner." 300)
(def ^:private measure-nanos "How long to look for the effect of a fault after that."
  (timeouts/scaled 700000000))
(def ^:private measure-drift-nanos "The smallest drift gains only 50 ms in a second."
  (timeouts/scaled 3000000000))

(defn- measure
  "Reads the clocks until they show the fault `op`, or the time is up. Returns the completion.
  `before` are the readings before the fault. With `hold?`, the fault must last for a while."
  [cluster {:keys [f value] :as op} before hold?]
  (let [baseline (if (= :drift-clock f) (readings cluster (keys before)) before)
        _ (when hold? (Thread/sleep (long hold-millis)))
        deadline (+ (System/nanoTime) (if (= :drift-clock f) measure-drift-nanos measure-nanos))]
    (loop []
      (let [now (readings cluster (keys baseline))
            shifts (into {} (for [[node plan] value :when (now node)]
                              [node (effects/clock-shift f plan (baseline node) (now node))]))
            done (effects/record (assoc op :clock-offsets (offsets now)) effects/shifted? shifts)]
        (if (or (:observed? done) (< deadline (System/nanoTime)))
          done
          (do (Thread/sleep 30) (recur)))))))

(defn- bump! [mechanism millis]
  (if (= :machine mechanism)
    (nt/bump-time! millis)
    (write! (jump (= :faketime mechanism) millis))))

(defn- strobe! [mechanism {:keys [delta period duration] :as plan}]
  (if (= :machine mechanism)
    (nt/strobe-time! delta period duration)
    (c/su (c/exec :sh :-c (strobe-command (= :faketime mechanism) plan)))))

(defn- reset-clock! [mechanism]
  (when (= :machine mechanism) (reset-machine!))
  (write! (merge (drift 1.0) (when (= :faketime mechanism) (jump true 0)))))

(defn- on-nodes! [test mechanisms nodes f]
  (c/on-nodes test nodes (fn [_ node] (f (mechanisms node) node))))

(defn- rewinds
  "A jump for each node, back by more than a fault lasts."
  [nodes]
  (zipmap nodes (repeatedly #(- (+ 30000 (rand/long 200000))))))

;; mechanisms: the jump mechanism of each node. strobing: an atom with the future of a strobe, which
;; runs in the background so that it prolongs no other fault.
(defrecord ClockNemesis [cluster mechanisms strobing]
  nemesis/Reflection
  (fs [_] #{:check-clock-offsets :reset-clock :bump-clock :strobe-clock :drift-clock})

  nemesis/Nemesis
  (setup! [this test]
    (assoc this :mechanisms (c/on-nodes test (fn [_ _] (jump-mechanism)))))
  (invoke! [_ test {:keys [f value step] :as op}]
    (some-> (first (reset-vals! strobing nil)) deref)
    ;; A step can't wait for the readings of nodes that are down.
    (let [before (readings @cluster (cond (nil? step)  (:nodes test)
                                          (map? value) (keys value)
                                          :else        value))
          value (if (= :primaries value)
                  (rewinds (:leaders (targets/observe @cluster (keys before))))
                  value)
          op (assoc op :value value, :clock-offsets-before (offsets before))
          each! (fn [action] (on-nodes! test mechanisms (keys value) #(action %1 (value %2))))]
      (cond
        (= :check-clock-offsets f) (assoc op :clock-offsets (offsets before))
        (= :reset-clock f)
        (do (on-nodes! test mechanisms value (fn [mechanism _] (reset-clock! mechanism)))
            (Thread/sleep 25) ; The node reads its clock file every 20 ms.
            (assoc op :clock-offsets (offsets (readings @cluster (keys before)))))
        (not-any? before (keys value)) (assoc op :value :not-now, :clock-offsets (offsets before))
        :else (do (case f
                    :bump-clock   (each! bump!)
                    :strobe-clock (reset! strobing (future (each! strobe!)))
                    :drift-clock  (each! (fn [_ rate] (write! (drift rate)))))
                  (measure @cluster op before
                           (or (nil? step) (some #{:machine} (vals mechanisms))))))))
  (teardown! [_ test]
    (try (some-> @strobing deref)
         (finally (c/on-nodes test (fn [_ _] (reset-clock! (jump-mechanism))))))))

(defn- jump-millis
  "4 ms to 262 s, forward or back, each order of magnitude equally likely."
  []
  (* (rand/nth [-1 1]) (long (Math/pow 2 (+ 2 (rand/double 16))))))

(defn- targets [test]
  (rand/nonempty-subset (:nodes test)))

(defn- bump [test]
  {:f :bump-clock, :value (zipmap (targets test) (repeatedly jump-millis))})

(defn- rewind-leader
  "Sets the leader's clock back, and then isolates it. A leader that trusts its clock to end a lease
  goes on serving reads. Independent faults seldom produce this sequence."
  [interval _]
  {:f :bump-clock, :value :primaries, :seconds (* 1.2 interval)
   :then [:partition {:f :start-partition, :value [:primaries :symmetric], :keep-quorum? true
                      :seconds interval}]})

(defn- strobe [test]
  (let [seconds (+ 1 (rand/long 2))]
    {:f :strobe-clock, :seconds seconds
     :value (zipmap (targets test)
                    (repeatedly (fn [] {:delta    (abs (jump-millis))
                                        :period   (+ 20 (rand/long 180))
                                        :duration seconds})))}))

(def rates
  "Wrong enough to have an effect within seconds."
  [0.75 0.85 0.95 1.05 1.15 1.25])

(defn- drift-clocks [test]
  {:f :drift-clock, :value (zipmap (targets test) (repeatedly #(rand/nth rates)))})

(defn- reset-clocks [test]
  {:type :info, :f :reset-clock, :value (:nodes test)})

(defn package
  "The nemesis, its kind of fault for the schedule, and the generator that ends its faults."
  [{:keys [cluster interval]}]
  {:nemesis         (->ClockNemesis cluster nil (atom nil))
   :generator       {:type :info, :f :check-clock-offsets}
   :kinds           {:clock {:variants [bump (partial rewind-leader interval) strobe drift-clocks]
                             :opening  (partial rewind-leader interval)
                             :stop     reset-clocks}}
   :final-generator (gen/once (fn [test _] (reset-clocks test)))})
