package ariadne.wire;

/**
 * Whether a node votes.
 *
 * @param reason why it does not; empty if it does
 */
public record VotingState(boolean isVoting, String reason) {
  public static final VotingState VOTING = new VotingState(true, "");
  public static final VotingState RECOVERING = notVoting("recovering");
  public static final VotingState NOT_A_MEMBER = notVoting("not a member");
  static final VotingState UNKNOWN = notVoting("it does not answer");

  public static VotingState notVoting(String reason) {
    return new VotingState(false, reason);
  }

  String text() {
    return isVoting ? "yes" : "no: " + reason;
  }

  static VotingState parse(String text) {
    return text.equals("yes") ? VOTING : notVoting(text.replaceFirst("^no: ", ""));
  }
}
