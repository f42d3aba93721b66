(ns jepsen.ariadne.standard-package
  "Adapts a nemesis package of any Jepsen suite. Each completion gets a :fault, which has what the
  package's :perf says about the operation. The verdict and the page need nothing else."
  (:require
   [jepsen.nemesis :as nemesis]))

(defn- with-defaults
  "Jepsen's charts use the same."
  [band]
  (merge {:start #{:start}, :stop #{:stop}} band))

(defn- fs [{:keys [start stop], instant :fs}]
  (concat start stop instant))

(defn- named-nodes
  "The nodes that occur anywhere in a value. If there are none, the fault may have hit any."
  [nodes value]
  (vec (or (seq (filter (set (filter string? (tree-seq coll? seq value))) nodes)) nodes)))

(defn- fault
  "An operation that `perf` omits or hides is no fault. Without any `perf`, all operations count."
  [kind perf nodes {:keys [f value]}]
  (let [bands (map with-defaults (or (seq perf) [{:name kind, :fs #{f}}]))
        {:keys [start stop hidden?], title :name, :as band}
        (first (filter #(some #{f} (fs %)) bands))]
    (when (and band (not hidden?))
      {:role   (if (some #{f} stop) :stop :start)
       :lasts? (boolean (some #{f} start))
       :band   (if (keyword? title) (name title) (str title))
       :color  (or (:fill-color band) (:color band))
       :nodes  (named-nodes nodes value)})))

(defrecord Labelled [kind perf inner]
  nemesis/Reflection
  (fs [_] (nemesis/fs inner))

  nemesis/Nemesis
  (setup! [this test] (update this :inner nemesis/setup! test))
  (invoke! [_ test op]
    (let [done (nemesis/invoke! inner test op)]
      (assoc done :fault (assoc (fault kind perf (:nodes test) done) :kind kind))))
  (teardown! [_ test] (nemesis/teardown! inner test)))

(defn adapted [kind {:keys [perf] :as package}]
  (update package :nemesis #(->Labelled kind perf %)))
