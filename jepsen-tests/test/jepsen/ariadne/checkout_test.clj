(ns jepsen.ariadne.checkout-test
  {:plain true}
  (:require
   [clojure.test :refer [deftest is]]
   [jepsen.ariadne.checkout :as checkout]
   [jepsen.ariadne.deployment :as deployment]))

(defn- warning [unit sources inventory]
  (-> (deployment/tested unit (str "version=1\nsources=" sources "\n"))
      (checkout/compared inventory)
      checkout/warning))

(deftest a-deployment-of-these-sources-gets-no-warning
  (doseq [kind ["node" "etcd" "mutants"]]
    (is (nil? (warning "" (checkout/fingerprint kind) nil)))))

(deftest other-sources-get-a-warning-with-the-command-that-deploys-the-checkout
  (let [[sentence command advice] (warning "" "node:0" nil)]
    (is (re-find #"does NOT cover" sentence))
    (is (re-find #"other -e options.*nspawn exec" advice))
    (is (re-find #": cd ../ansible && ansible-playbook site.yml$" command)))
  (is (re-find #"site.yml -i '/my.ini' -e ariadne_mutant=stale-reads$"
               (second (warning "ExecStart=a --mutant stale-reads" "mutants:0" "/my.ini")))))

(deftest only-a-node-of-these-sources-is-tested-without-an-option
  (let [refusal #(checkout/refusal (checkout/compared (deployment/tested %1 (str "sources=" %2))
                                                      nil))]
    (is (nil? (refusal "" (checkout/fingerprint "node"))))
    (is (nil? (refusal "ExecStart=a --mutant stale-reads" (checkout/fingerprint "mutants"))))
    (doseq [sources ["node:0" ""]
            :let [[sentence command _ option] (refusal "" sources)]]
      (is (re-find #"^The deployed node (may )?differ" sentence))
      (is (re-find #"ansible-playbook site.yml$" command))
      (is (re-find #"add --deployed" option)))))

(deftest the-command-quotes-the-inventory
  (is (= "cd ../ansible && ansible-playbook site.yml -i '/bob'\\''s $lab.ini'"
         (checkout/deploy-command "/bob's $lab.ini" nil))))

(deftest an-archive-without-a-known-fingerprint-may-differ
  (doseq [sources ["" "later:0"]]
    (is (re-find #"may differ" (first (warning "" sources nil))))))

(deftest a-test-of-an-earlier-release-has-no-warning
  (is (nil? (checkout/warning {:version "0.7.0"}))))
