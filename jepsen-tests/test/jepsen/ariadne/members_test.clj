(ns jepsen.ariadne.members-test
  (:require [clojure.test :refer [are deftest is testing]]
            [jepsen.ariadne.db :as db]
            [jepsen.ariadne.members :as members]
            [jepsen.control :as c]
            [jepsen.control.util :as cu]
            [jepsen.db :as jepsen-db]
            [jepsen.nemesis :as nemesis]))

(def nodes ["n1" "n2" "n3"])

(defn- operator
  "Calls f with an operator, its requested changes, and a promise that ends a change."
  [f]
  (let [requested (atom [])
        finish (atom (promise))]
    (with-redefs [members/change-members! (fn [_ _ _ f node]
                                  (swap! requested conj [f node])
                                  (deref @finish 10000 :late)
                                  (sorted-map "n1" 1))]
      (f (members/->Operator nil (atom {}) (atom {})) requested finish))))

(defn- invoke [operator f]
  (:value (nemesis/invoke! operator {:nodes nodes} {:type :info, :f f})))

(deftest there-is-one-change-at-a-time
  (operator
    (fn [operator requested finish]
      (is (contains? (set nodes) (invoke operator :replace-member)))
      (is (= :not-now (invoke operator :remove-member)))
      (deliver @finish true)
      (is (= {"n1" 1} (invoke operator :restore-members)))
      (is (= 1 (count @requested))))))

(deftest a-removed-member-joins-before-the-next-change
  (operator
    (fn [operator requested finish]
      (deliver @finish true)
      (is (= :not-now (invoke operator :add-member)))
      (let [node (invoke operator :remove-member)]
        @(peek (:changes @(:state operator)))
        (is (= :not-now (invoke operator :replace-member)))
        (is (= :not-now (invoke operator :remove-member)))
        (testing "at the end of the test at the latest"
          (is (= {"n1" 1} (invoke operator :restore-members))))
        (is (= [[:remove-member node] [:add-member node]] @requested))))))

(deftest a-failed-change-is-reported
  (with-redefs [members/change-members! (fn [& _] (throw (ex-info "not done within 120 s" {})))]
    (let [operator (members/->Operator nil (atom {}) (atom {}))]
      (is (= :none (invoke operator :restore-members)))
      (invoke operator :replace-member)
      (is (= {:not-done "not done within 120 s"} (invoke operator :restore-members)))
      (testing "also after a later change succeeded"
        (with-redefs [members/change-members! (constantly {"n1" 1})]
          (invoke operator :replace-member)
          (is (:not-done (invoke operator :restore-members)))
          (is (= #{1}
                 (:confirmed-changes (nemesis/invoke! operator {} {:f :restore-members})))))))))

(deftest a-step-waits-for-its-change-but-not-for-a-removal-that-is-refused
  (operator
    (fn [operator requested finish]
      (let [step #(:observed? (nemesis/invoke! operator {} {:f %, :value "n2", :step 1}))]
        (is (false? (with-redefs [members/removal-millis 10] (step :remove-member))))
        (deliver @finish true)
        (is (true? (step :add-member)))
        (is (true? (step :remove-member)))
        (invoke operator :restore-members)
        (is (= (take 4 (cycle [[:remove-member "n2"] [:add-member "n2"]])) @requested))))))

(deftest the-leadership-goes-to-the-next-node-that-answers
  (are [result state value]
       (= result (with-redefs [members/nominate! (fn [_ node] (= "n1" node))]
                   (-> (members/->Transferrer nil (atom {}) (constantly (assoc state :nodes nodes)))
                       (nemesis/invoke! {} {:f :hand-over, :value value})
                       ((juxt :value (comp keys :effect) :observed?)))))
    ["n2" ["n1"] true]  {:up #{"n1" "n2"}}                 "n2"
    ["n2" ["n3"] false] {:up (set nodes), :leaders ["n2"]} nil
    [:not-now nil nil]  {:up (set nodes)}                  nil
    [:not-now nil nil]  {:up #{"n2"}}                      "n2"))

(deftest a-new-directory-is-formatted-before-the-config-names-it
  (let [steps (atom [])
        node  (reify jepsen-db/Kill
                (kill! [_ _ _] (swap! steps conj :kill))
                (start! [_ _ _] (swap! steps conj :start)))]
    (with-redefs [c/exec         (fn [& words] (swap! steps into (filter #{:format :mv} words)) "")
                  cu/write-file! (constantly nil)]
      (db/replace-node! node {:nodes nodes} "n2" 7))
    (is (= [:format :mv :kill :start] @steps))))
