package ariadne.wire;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a leader refuses a change of members. Only the message is sent, so these templates are part
 * of the wire format: other releases recognize a refusal by them.
 */
public enum MembershipRefusal {
  /** First, because its message quotes another one. */
  UNREACHABLE("%s does not respond at %s (%s): %s"),
  CHANGE_IN_PROGRESS("another change of the members is in progress"),
  NO_SUCH_MEMBER("there is no member %s"),
  ALREADY_A_MEMBER("%s is already a member"),
  ONLY_MEMBER("%s is the only member"),
  NO_SUCH_LEARNER("no learner is expected at %s"),
  ADDRESS_IN_USE("another member is at %s"),
  NO_QUORUM(
      "of the %s members after it %s must be up, and only %s; bring back %s before you %s %s"),
  WRONG_NODE("at %s there is %s, not %s"),
  WRONG_ID(
      "%s was formatted with id=%s, the next member has id=%s: stop it, and %s into an empty"
          + " directory"),
  RECOVERING("%s is recovering from a damaged disk: let it join with an empty directory"),
  OLD_RELEASE(
      "%s does not know rules %s of execution, by which the chain goes on: start it with the"
          + " version that the members run"),
  /** The same request can succeed later. */
  CATCHING_UP("%s is %s blocks behind: try again when it has caught up");

  private final String template;

  MembershipRefusal(String template) {
    this.template = template;
  }

  public String message(Object... details) {
    return template.formatted(details);
  }

  /** The refusal whose {@link #message} the text contains; empty for any other failure. */
  public static Optional<MembershipRefusal> decode(String text) {
    return Stream.of(values()).filter(refusal -> refusal.occursIn(text)).findFirst();
  }

  private boolean occursIn(String text) {
    int from = 0;
    for (String literal : template.split("%s", -1)) {
      int found = text.indexOf(literal, from);
      if (found < 0) {
        return false;
      }
      from = found + literal.length();
    }
    return true;
  }
}
