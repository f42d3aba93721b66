package ariadne.chaos.hunt;

import ariadne.chaos.evidence.EdnMap;
import java.util.Map;

/**
 * The lines of the journal: EDN maps with an {@code :event}. Readers skip what they do not know.
 */
final class HuntLine {
  /** The beginning of a hunt, of which a journal may have several. */
  static final String BEGIN = "begin";

  /** A round that was judged. */
  static final String ROUND = "round";

  /** A finding that made a round invalid. */
  static final String FAILURE = "failure";

  /** A round with a suspected finding. Older versions would take a failure for a cause. */
  static final String SUSPICION = "suspicion";

  /** A round without a verdict, or a cluster that could not be tested. */
  static final String NO_VERDICT = "no-verdict";

  /** The fewest faults that a failure needs. */
  static final String SHRUNK = "shrunk";

  /** A recheck in which a cause still failed. */
  static final String REPRODUCED = "reproduced";

  /** The end of a hunt. */
  static final String END = "end";

  private HuntLine() {}

  static EdnMap of(String event) {
    return new EdnMap(Map.of()).with("event", event);
  }
}
