package ariadne.chaos.workload;

import ariadne.chaos.workload.SeenAnswer.AnswerEvidence;
import ariadne.chaos.workload.SeenAnswer.AnswerMeaning;

/**
 * Enters the replies of a Redis store into the {@link AnswerTable} of a test. The protocol marks
 * errors, so only a store that sends an error as a plain text needs this. Any thread may use it.
 */
public final class RedisAnswers {
  static final String SHAPE_PREFIX = "RESP ";
  private static final int MAX_CHARS = 200;

  private final AnswerTable table = new AnswerTable();

  /** The shape with which the store acknowledges a SET; null until the first one. */
  private volatile String acknowledgement;

  public AnswerRules rules() {
    return table.rules();
  }

  /**
   * Whether a plain reply to an update is a success. A store may acknowledge a SET with another
   * text than OK, if it has never said OK and a read confirmed the first such text.
   */
  boolean isSuccess(String command, String text) {
    if (text.matches("(?i)OK|-?\\d+")) {
      acknowledgement = command.equals("SET") ? "OK" : acknowledgement;
      return true;
    }
    SeenAnswer asRead = ofText(text);
    return command.equals("SET")
        ? shape(text).equals(acknowledgement)
        : asRead.meaning() == AnswerMeaning.TEXT && rules().doubt(asRead).isEmpty();
  }

  /** Notes that a read has confirmed this reply to a SET. Returns whether it means success. */
  synchronized boolean learn(String text) {
    if (acknowledgement == null && ofText(text).meaning() == AnswerMeaning.TEXT) {
      acknowledgement = shape(text);
    }
    return isSuccess("SET", text);
  }

  /** Returns the row of a reply that is no success. */
  int addUnfamiliar(String command, String text, boolean isStored) {
    return table.add(
        new SeenAnswer(
            command.equals("SET") ? SeenAnswer.WRITE : command,
            shape(text),
            SeenAnswer.firstWordOf(shown(text)),
            AnswerMeaning.UNFAMILIAR,
            isStored ? AnswerEvidence.READ_BACK : AnswerEvidence.NONE,
            shown(text)));
  }

  /** Returns the row of a value that no workload writes. */
  int addText(String text) {
    return table.add(ofText(text));
  }

  private static SeenAnswer ofText(String text) {
    return SeenAnswer.ofText(SeenAnswer.READ, shape(text), shown(text), shown(text));
  }

  private static String shape(String text) {
    return SHAPE_PREFIX + VaryingToken.masked(shown(text));
  }

  static String shown(String text) {
    return text.substring(0, Math.min(text.length(), MAX_CHARS));
  }
}
