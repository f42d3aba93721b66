package ariadne.checker.history;

import ariadne.checker.edn.Keyword;
import java.util.Locale;

/**
 * What came of a request, from worst to best. The client sets it, and no later step reads the text
 * of an error. It says nothing about whether an update took effect.
 */
public enum ReplyOutcome {
  /** The client did not start in time, which says nothing about the node. */
  NOT_SENT,

  /** The client's timeout expired. */
  NO_ANSWER,

  /** The client crashed or could not parse the answer, which may have been corrupt. */
  DROPPED,

  /** The node returned an error, or the connection was refused or closed. */
  REJECTED,

  /** The node did what it was asked, or found that it must not, as after a mismatch. */
  DONE;

  Keyword keyword() {
    return Keyword.of(name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }
}
