(ns jepsen.ariadne.options-test
  (:require [clojure.java.io :as io]
            [clojure.string :as str]
            [clojure.test :refer [deftest is testing]]
            [clojure.tools.cli :as tools]
            [jepsen.ariadne.core :as core]
            [jepsen.ariadne.nemesis :as nemesis]
            [jepsen.ariadne.options :as options]
            [jepsen.cli :as cli]))

(defn- parse [& args]
  (-> args
      (tools/parse-opts (cli/merge-opt-specs
                          cli/test-opt-spec
                          (conj options/common
                                (options/workload-option (keys core/workloads) :register)
                                (options/nemesis-option nemesis/standard))))
      options/parsed))

(defn- with-file [text f]
  (let [file (java.io.File/createTempFile "jepsen" ".ini")]
    (try (spit file text)
         (f (.getPath file))
         (finally (io/delete-file file)))))

(def machines
  (str "[nodes]\nm1 ansible_host=10.0.0.1 ansible_port=2222\nm2 ansible_host=10.0.0.2\n"
       "[nodes:vars]\nansible_user=tester\nansible_ssh_private_key_file=/keys/lab\n"))

(deftest machines-come-from-the-inventory
  (with-file machines
    (fn [path]
      (let [{:keys [options errors]} (parse "--inventory" path "--concurrency" "10")]
        (is (empty? errors))
        (is (= ["m1" "m2"] (:nodes options)))
        (is (= {:username "tester", :private-key-path "/keys/lab"}
               (select-keys (:ssh options) [:username :private-key-path])))
        (is (= "10.0.0.1" (get-in options [:machines "m1" :address]))))
      (testing "the command line wins"
        (let [{:keys [options]} (parse "--inventory" path "--username" "me" "--nodes" "m2"
                                       "--ssh-private-key" "k" "--concurrency" "5")]
          (is (= ["m2"] (:nodes options)))
          (is (= ["me" "k"] ((juxt :username :private-key-path) (:ssh options))))))
      (with-file "m2\nm1\n"
        (fn [nodes]
          (is (= ["m2" "m1"] (:nodes (:options (parse "--inventory" path "--nodes-file" nodes
                                                      "--concurrency" "5"))))))))))

(deftest a-password-is-refused
  (let [[error :as errors] (:errors (parse "--password" "Walnut4471"))]
    (is (= 1 (count errors)))
    (is (str/includes? error "--ssh-private-key"))))

(deftest without-an-inventory-jepsen-s-defaults-are-used
  (let [{:keys [options errors]} (parse)]
    (when-not (.isFile (io/file options/default-inventory))
      (is (empty? errors))
      (is (= cli/default-nodes (:nodes options)))
      (is (= "root" (:username (:ssh options)))))
    (is (= 20 (:concurrency options)))
    (is (= :register (:workload options)))))

(defn- error [& args] (first (:errors (apply parse args))))

(deftest a-mistake-is-reported-in-one-line
  (is (= "can't read the inventory no/such.ini: there is no such file"
         (error "--inventory" "no/such.ini")))
  (is (= "--nodes-file no/such: there is no such file" (error "--nodes-file" "no/such")))
  (is (= "--no-ssh needs --cluster-file FILE of a running cluster"
         (error "--no-ssh" "--nemesis" "none")))
  (is (str/starts-with? (error "--nemesis" "partition,kil")
                        "Failed to validate \"--nemesis partition,kil\": Must be one of all,"))
  (is (str/starts-with? (error "--workload" "registers") "Failed to validate \"--workload"))
  (is (str/starts-with? (error "--rate" "fast") "Failed to validate \"--rate fast\""))
  (is (str/starts-with? (error "--seed" "lucky") "Failed to validate \"--seed lucky\""))
  (is (str/starts-with? (error "--concurrency" "7") "--concurrency 7: must be a multiple of 5"))
  (is (str/starts-with? (error "--nodes" "a,b,a") "a node is named twice"))
  (is (= "--nemesis damage,membership: 3 nodes are too few; a quorum must stay intact"
         (error "--nodes" "a,b,c" "--nemesis" "damage,membership"))))

(deftest three-nodes-are-enough
  (doseq [args [["--nodes" "a,b,c"] ["--node" "a" "--node" "b" "--node" "c"]]]
    (let [{:keys [options errors]} (apply parse args)]
      (is (empty? errors))
      (is (= ["a" "b" "c"] (:nodes options)))
      (is (= 12 (:concurrency options))))))

(deftest the-cluster-file-names-the-nodes
  (with-file "cluster=play\nmember.n2=127.0.0.1:7002\nmember.n1=127.0.0.1:7001\n"
    (fn [path]
      (let [{:keys [options errors]} (parse "--no-ssh" "--cluster-file" path "--nemesis" "none")]
        (is (empty? errors))
        (is (= ["n1" "n2"] (:nodes options)))))))

(deftest test-all-varies-the-faults
  (let [options (assoc (:options (parse "--nodes" "a,b,c" "--workload" "set")) :test-count 1)
        names #(map :name (core/all-tests (assoc options :nemesis %)))]
    (is (= ["ariadne-set-calm" "ariadne-set-partition" "ariadne-set-kill-pause"]
           (take 3 (names nil))))
    (is (apply distinct? (names nil)))
    (testing "unless they are selected"
      (is (= ["ariadne-set-kill"] (names #{:kill}))))))

(deftest faults
  (is (= #{:partition :clock} (options/faults "partition,clock")))
  (is (= #{} (options/faults "none")))
  (is (= #{:partition :kill :pause :power :disk :clock :membership :packet :damage :restart
           :transfer}
         (options/faults "all"))))

(deftest the-failover-pace-needs-a-minority-to-cut-off
  (let [errors #(str/join (:errors (apply parse "--pace" %&)))]
    (is (= "" (errors "failover")))
    (is (re-find #"needs partitions" (errors "failover" "--nemesis" "clock")))
    (is (re-find #"at least 3 nodes" (errors "failover" "--nodes" "n1,n2")))
    (is (re-find #"needs partitions" (errors "classic" "--nemesis" "kill")))
    (is (re-find #"classic, failover or standard" (errors "fast")))))

(deftest a-test-knows-what-the-user-has-asked-for
  (let [asked #((juxt :time-limit :open-ended? :named-faults?) (:options (apply parse %&)))]
    (is (= [60 true false] (asked)))
    (is (= [60 false true] (asked "--time-limit" "60" "--nemesis" "partition,kill,pause,clock")))))

(deftest an-option-of-random-faults-is-not-ignored
  (is (= "--quorum-loss applies only to faults at random times; add --pace standard"
         (error "--quorum-loss" "0")))
  (is (nil? (error "--quorum-loss" "0" "--pace" "standard")))
  (is (nil? (error "--nemesis-interval" "2" "--nemesis" "kill"))))
