(ns jepsen.ariadne.timeouts
  "Scales the timeouts for slow machines. The playbooks read the same variable. Needs no Jepsen.")

(defn parse-scale
  "Nil if the text is invalid."
  [text]
  (if (empty? text) 1 (some-> (re-matches #"[1-9]\d?" text) parse-long)))

(def ^:private setting (System/getenv "ARIADNE_TIMEOUT_SCALE"))

(def error
  "Why the setting can't be used, or nil."
  (when-not (parse-scale setting)
    (str "ARIADNE_TIMEOUT_SCALE=" setting ": must be an integer from 1 to 99")))

(defn scaled [timeout]
  (* timeout (or (parse-scale setting) 1)))
