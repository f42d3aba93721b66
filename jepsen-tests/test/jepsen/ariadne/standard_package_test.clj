(ns jepsen.ariadne.standard-package-test
  (:require
   [clojure.test :refer [are deftest is]]
   [jepsen.ariadne.coverage :as coverage]
   [jepsen.ariadne.fault-text :as fault-text]
   [jepsen.ariadne.faults :as faults]
   [jepsen.ariadne.histories :refer [indexed]]
   [jepsen.ariadne.nemesis :as nemesis]
   [jepsen.ariadne.standard-package :as standard-package]
   [jepsen.control :as c]
   [jepsen.nemesis :as n]))

(def ^:private test-map {:nodes ["n1" "n2"]})

(defn- history [package fs]
  (indexed (for [f fs
                 :let [request {:type :info, :process :nemesis, :f f}]
                 op [request (n/invoke! (:nemesis package) test-map request)]]
             op)))

(deftest the-example-of-the-guide-works
  (let [guide (slurp "../EXTENDING.md")
        _ (load-string (second (re-find #"(?s)```clojure\n(.*?)```" guide)))
        entry (load-string (re-find #"\{:kind :shutdown.*" guide))
        ops (with-redefs [faults/all (conj faults/all entry)
                          c/on-nodes (fn [_ nodes _] (zipmap nodes (repeat :done)))
                          rand-nth last]
              (history (nemesis/package {:faults #{:shutdown}, :interval 1})
                       [:shut-down :start-up]))]
    (is (= [[:shutdown 1 2]] (map (juxt :kind :start :end) (coverage/windows ops))))
    (is (= ["shutdown shut-down: n2" "shutdown healed"]
           (map #(apply fault-text/progress %) (coverage/nemesis-calls ops))))
    (is (= #{:shutdown/start :shutdown/stop} (set (map :f (coverage/plotted ops)))))
    (is (contains? (coverage/bands ops) {:name "shutdown", :color "#D9B38C"
                                         :start #{:shutdown/start}, :stop #{:shutdown/stop}}))))

(defn- adapted [perf completion]
  (standard-package/adapted :mine {:perf    perf
                                   :nemesis (reify n/Nemesis
                                              (invoke! [_ _ op] (merge op completion)))}))

(deftest the-perf-decides-which-operations-are-faults
  (are [windows perf fs] (= windows (map (juxt :kind :start :end)
                                         (coverage/windows (history (adapted perf {}) fs))))
    [[:mine 1 5000000001]] #{{:name "a", :fs #{:poke}}}                [:poke :look]
    [[:mine 1 5000000001]] nil                                         [:poke]
    [[:mine 1 2]]          nil                                         [:start :stop]
    []                     #{{:name "a", :fs #{:poke}, :hidden? true}} [:poke]
    ;; The suite's own faults use these names, too.
    []                     #{{:name "a", :fs #{:poke}}}                [:kill]
    [[:mine 1 6] [:mine 3 4]]
    #{{:name "a", :start #{:a}, :stop #{:end-a}} {:name "b", :start #{:b}, :stop #{:end-b}}}
    [:a :b :end-b :end-a]))

(deftest a-fault-without-an-effect-gives-no-pass
  (are [why completion]
       (= why (:why (coverage/successes [:mine] [:mine]
                                        (history (adapted nil completion) [:poke]))))
       "no operation succeeded during any fault"                    {}
       "mine faults were injected, but none had an observed effect" {:observed? false}
       "no fault was injected; raise --time-limit"                  {:value :not-now}))

(deftest a-fault-that-names-no-node-may-have-hit-any
  (are [nodes value] (= nodes (->> (history (adapted nil {:value value}) [:poke])
                                   last
                                   (faults/ask :nodes)))
    ["n2"]      [:cut {"n2" "done"}]
    ["n1" "n2"] "done"))
