package ariadne.chain;

import java.nio.file.Path;
import java.util.List;

/**
 * What this node promised or accepted may be lost (PROTOCOL.md, rule 8c). It must never vote again
 * under its id. If the other members still serve, it can come back as a new member. The message
 * does not say how, since that depends on the command. Nothing was changed on disk.
 */
public final class LostVotesException extends ChainException {
  private static final long serialVersionUID = 1;

  private LostVotesException(String message) {
    super(message);
  }

  static LostVotesException ofDamage(List<CorruptRange> corruptRanges) {
    return ofDamage(
        corruptRanges.isEmpty()
            ? ""
            : corruptRanges.getFirst()
                + (corruptRanges.size() == 1
                    ? ""
                    : " and " + (corruptRanges.size() - 1) + " more"));
  }

  static LostVotesException ofDamage(String description) {
    return new LostVotesException(
        "damaged: "
            + description
            + "; what this node promised may be lost: put the file back as it was when the node"
            + " stopped, or this node never votes again under its id");
  }

  /** For a directory that is not the newest of its member, or not the only one. */
  static LostVotesException ofCopy(Path directory, String reason) {
    return new LostVotesException(
        directory
            + " is an old or a second copy of a member's"
            + " directory: "
            + reason
            + "; this node never votes again under its id");
  }
}
