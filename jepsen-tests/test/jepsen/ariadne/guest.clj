(ns jepsen.ariadne.guest
  "Injects faults into the virtual machine of .ci/jepsen-guest, once as a test does and once with
  each fault defeated. The guest is n1. Its peer n2 is QEMU's end of the second interface."
  (:require
   [clojure.test :as test :refer [is testing]]
   [jepsen.ariadne.clock :as clock]
   [jepsen.ariadne.db :as db]
   [jepsen.ariadne.grudge :as grudge]
   [jepsen.ariadne.machines :as machines]
   [jepsen.ariadne.nemesis :as nemesis]
   [jepsen.ariadne.net :as net]
   [jepsen.ariadne.remote :as remote]
   [jepsen.control :as c]
   [jepsen.db :as jdb]
   [jepsen.nemesis :as n]
   [jepsen.nemesis.time :as nt]))

(def cluster (atom {:members {"n1" ["192.168.56.11" 7000], "n2" ["192.168.56.12" 7000]}}))

(defn- shell [command]
  (c/su (c/exec :sh :-ec command)))

(defn- observed? [nemesis test f value]
  (let [done (n/invoke! nemesis test {:type :info, :f f, :value value})]
    (prn f value (select-keys done [:observed? :effect]))
    (:observed? done)))

(defn- clocks [test]
  ;; The guest runs no node, so `date` reads its clock.
  (with-redefs [clock/wall-millis (fn [_ _] (parse-long (c/exec :date "+%s%3N")))]
    (let [nemesis (n/setup! (:nemesis (clock/package {:cluster cluster, :interval 5})) test)
          await-sync! #(shell (str "timeout 60 sh -c 'until [ -e /run/systemd/timesync/synchronized"
                                   " ]; do sleep 0.5; done'"))]
      (await-sync!)
      (testing "timesyncd undoes a jump"
        (nt/install!)
        (is (false? (observed? nemesis test :bump-clock {"n1" 200000}))))
      (testing "a jump lasts on a prepared machine"
        (clock/prepare!)
        (is (observed? nemesis test :bump-clock {"n1" -120000}))
        (Thread/sleep 5000)
        (is (< -130 (nt/current-offset) -110)))
      (testing "the nemesis resets the clock"
        (n/teardown! nemesis test)
        (is (< -10 (nt/current-offset) 10)))
      (testing "the clock and timesyncd are restored after an interruption, without a time server"
        (shell "systemctl kill -s STOP time-server; rm -f /run/systemd/timesync/synchronized")
        (is (observed? nemesis test :bump-clock {"n1" 120000}))
        (is (= "clock, systemd-timesyncd" (machines/end-test!)))
        (is (< -10 (nt/current-offset) 10))
        (shell "systemctl kill -s CONT time-server")
        (await-sync!)
        (is (= "active" (shell "systemctl is-active systemd-timesyncd")))))))

(defn- packets [test]
  (let [nemesis (n/setup! (:nemesis (nemesis/packet-package {:cluster cluster})) test)]
    (doseq [behavior nemesis/packet-behaviors]
      (is (observed? nemesis test :start-packet [["n2"] behavior]) behavior))
    (testing "the queue of an interrupted test is removed, and the owner's stays"
      (shell (str "tc qdisc add dev eth0 root handle 1: prio; cd /run/systemd/system; "
                  "printf '[Service]\\nExecStart=true\\n' > ariadne.service; "
                  "mkdir ariadne.service.d; touch ariadne.service.d/jepsen.conf"))
      (is (false? (net/own-queue? @cluster "n1")))
      (is (= "packet queue of eth1, ariadne.service with its own data" (machines/end-test!)))
      (is (not (re-find #"netem" (shell "tc qdisc show"))))
      (with-redefs [net/device-to (constantly "eth0")]
        (is (net/own-queue? @cluster "n1")))
      (shell "rm /run/systemd/system/ariadne.service; systemctl daemon-reload"))
    (n/teardown! nemesis test)
    (testing "on the first interface"
      (with-redefs [net/device-to (constantly "eth0")]
        (is (false? (observed? nemesis test :start-packet [["n2"] {:delay {}}])))
        (n/teardown! nemesis test)))))

(defn- partitions [test]
  (let [nemesis (nemesis/->Partitioner cluster (constantly {:up #{"n1" "n2"}}) (atom nil))]
    (with-redefs [grudge/draw (constantly {"n1" #{"n2"}})]
      (is (observed? nemesis test :start-partition [:one :symmetric]))
      (testing "behind a rule that accepts everything"
        (n/invoke! nemesis test nemesis/stop-partition)
        (shell "iptables -I INPUT -j ACCEPT")
        (is (false? (observed? nemesis test :start-partition [:one :symmetric])))))))

(defn- processes [test]
  (shell (str "systemd-run --unit " db/unit " sleep 600"))
  (doseq [f [:pause :kill]
          [db expected] [[(reify jdb/Kill (kill! [_ _ _]) jdb/Pause (pause! [_ _ _])) false]
                         [(db/ariadne cluster {}) true]]
          :let [opts {:db db, :faults #{f}, :observe (constantly {:up #{"n1"}})}]]
    (is (= expected (observed? (:nemesis (nemesis/process-package opts)) test f ["n1"])) f)))

(defn -main [port private-key known-hosts]
  (binding [test/*report-counters* (ref test/*initial-report-counters*)]
    (c/with-remote (remote/remote {"n1" {:address "127.0.0.1", :port (parse-long port)
                                         :known-hosts known-hosts}})
      (c/with-ssh {:username "vagrant", :private-key-path private-key}
        (c/on "n1"
              (doseq [check [clocks packets partitions processes]]
                (check {:nodes ["n1"], :sessions {"n1" c/*session*}
                        :net (net/iptables cluster)})))))
    (prn @test/*report-counters*)
    (System/exit (if (test/successful? @test/*report-counters*) 0 1))))
