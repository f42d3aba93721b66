package ariadne.wire;

import java.util.Locale;

/** A node's place in the cluster's membership. */
public enum MemberRole {
  MEMBER,
  /** A learner follows the chain until an operator promotes it. */
  LEARNER,
  JOINING,
  REMOVED;

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  static MemberRole parse(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT));
  }
}
