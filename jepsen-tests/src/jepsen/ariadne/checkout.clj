(ns jepsen.ariadne.checkout
  "Compares the deployed node with the sources in this clone. Needs no Jepsen."
  (:require
   [clojure.java.io :as io]
   [clojure.java.shell :refer [sh]]
   [clojure.string :as str]
   [jepsen.ariadne.shell :as shell]))

(defn file
  "A file of this clone, by its path from the root."
  [path]
  (io/file (.resolve (.toURI (io/resource "jepsen/ariadne/checkout.clj"))
                     (str "../../../../" path))))

(defn fingerprint
  "KIND:HASH for the sources of an archive, or nil if there is no such kind."
  [kind]
  (let [{:keys [exit out]} (sh (str (file "node-java/archive/fingerprint")) kind)]
    (when (zero? exit) (str/trim out))))

(defn deploy-command
  "The command that deploys this clone to the machines of an inventory; nil is the default one."
  [inventory mutant]
  (str "cd ../ansible && ansible-playbook site.yml"
       (when inventory (str " -i " (shell/quoted (.getCanonicalPath (io/file inventory)))))
       (when mutant (str " -e ariadne_mutant=" mutant))))

(defn compared
  "Adds :checkout to the result of deployment/tested: :same, :different, or :unknown for an archive
  without a fingerprint. Unless it is the same, :deploy is the command that makes it so."
  [{:keys [sources mutant] :as tested} inventory]
  (let [ours (some-> sources (str/split #":") first fingerprint)
        checkout (cond (nil? ours) :unknown, (= ours sources) :same, :else :different)]
    (cond-> (assoc tested :checkout checkout)
      (not= :same checkout) (assoc :deploy (deploy-command inventory mutant)))))

(def ^:private deploy-advice
  (str "Add the other -e options of your deployment, or settings such as TLS return to their"
       " defaults. With nspawn, put \"sudo ../vagrant/nspawn exec --\" before ansible-playbook."))

(defn refusal
  "The lines that refuse a test of a node that was not built from this clone; otherwise nil."
  [{:keys [checkout deploy]}]
  (when deploy
    [(if (= :different checkout)
       "The deployed node differs from the one in this checkout."
       "The deployed node may differ from this checkout: its archive does not name its sources.")
     (str "To deploy the checkout: " deploy)
     deploy-advice
     "To test the deployed node instead, add --deployed."]))

(defn warning
  "A sentence, a command and advice on that command if the test is not known to cover this clone's
  node; otherwise nil."
  [{:keys [checkout deploy]}]
  (when deploy
    [(if (= :different checkout)
       "Warning: this test does NOT cover the node in this checkout. The deployed one differs."
       (str "Warning: the deployed node may differ from the one in this checkout. Its archive does"
            " not name its sources."))
     (str "To deploy the checkout: " deploy)
     deploy-advice]))
