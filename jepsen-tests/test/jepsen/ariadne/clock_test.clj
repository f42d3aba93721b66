(ns jepsen.ariadne.clock-test
  (:require [clojure.test :refer [deftest is testing]]
            [jepsen.ariadne.clock :as clock]
            [jepsen.nemesis :as nemesis]
            [jepsen.random :as rand]))

(deftest the-clock-of-a-container-is-never-set
  (testing "systemd-nspawn in a virtual machine is a container"
    (is (= :file (clock/mechanism "systemd-nspawn\n" "kvm\n"))))
  (is (= :machine (clock/mechanism "none\n" "qemu\n")))
  (testing "other machines are refused"
    (is (nil? (clock/mechanism "none\n" "none\n")))))

(deftest only-one-file-gets-the-offset
  (testing "libfaketime if it is installed, otherwise the lab clock file"
    (is (= {clock/faketime-file "-1.500"} (clock/jump true -1500)))
    (is (= {clock/clock-file "offsetMillis=-1500 rate=1.0"} (clock/jump false -1500))))
  (is (= {clock/clock-file "offsetMillis=0 rate=1.15"} (clock/drift 1.15))))

(deftest libfaketime-does-not-change-file-times
  (testing "a node recognises a copied directory by its creation time"
    (is (re-find #"(?m)^NO_FAKE_STAT=1$" (#'clock/environment "libfaketimeMT.so.1")))))

(deftest a-strobe-ends-without-another-command
  (let [command (#'clock/strobe-command false {:delta 250, :period 20, :duration 3})]
    (is (re-find #"end=\$\(\(\$\{up%\.\*\} \+ 3\)\); while .* -le \$end \]; do " command))
    (is (re-find #"offsetMillis=250 " command))
    (testing "and leaves the right time"
      (is (re-find #"offsetMillis=0 [^;]*; sleep 0.020; done$" command)))))

(deftest jumps-are-milliseconds-to-minutes-in-both-directions
  (let [jumps (rand/with-seed 7 (vec (repeatedly 1000 #(#'clock/jump-millis))))]
    (is (every? #(<= 4 (abs %) 262144) jumps))
    (is (some neg? jumps))
    (is (some pos? jumps))
    (is (some #(< (abs %) 16) jumps))
    (is (some #(< 65536 (abs %)) jumps))))

(defn- inject
  "Completes a fault on a node whose clock is off by (offset milliseconds-since-the-fault)."
  [f plan offset]
  (let [began (promise)]
    (with-redefs [clock/on-nodes! (fn [& _] (deliver began (System/currentTimeMillis)))
                  clock/wall-millis (fn [_ _]
                                      (let [now (System/currentTimeMillis)]
                                        (cond-> now
                                          (realized? began) (+ (offset (- now @began))))))]
      (nemesis/invoke! (clock/->ClockNemesis (atom nil) nil (atom nil)) {:nodes ["n1"]}
                       {:f f, :value {"n1" plan}}))))

(deftest a-clock-fault-is-measured
  (doseq [[f plan offset] [[:bump-clock 9000 (constantly 9000)]
                           [:strobe-clock {:delta 9000} #(if (< % 400) 0 9000)]
                           [:drift-clock 1.25 #(quot % 4)]]
          :let [done (inject f plan offset)]]
    (is (:observed? done) f)
    (is (< 0.05 (get-in done [:clock-offsets "n1"])) f)
    (is (false? (:observed? (inject f plan (constantly 0)))) f))
  (testing "a jump that a time service undoes"
    (is (false? (:observed? (inject :bump-clock 9000 #(if (< % 150) 9000 0)))))))
