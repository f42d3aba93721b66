package ariadne.chaos.evidence;

import ariadne.checker.history.ReplyOutcome;

/**
 * What the nodes of a role owe for one kind of operation on one key, by what they did before the
 * faults.
 *
 * @param worst no node may do worse. If that is {@code DONE}, each node must answer
 * @param wasServed whether some node must answer
 */
public record ProbeDuty(ReplyOutcome worst, boolean wasServed) {
  public static final ProbeDuty OF_EACH_NODE = new ProbeDuty(ReplyOutcome.DONE, true);

  public boolean isOfEachNode() {
    return worst == ReplyOutcome.DONE;
  }
}
