package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.Op;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Reads on in the end of a test, by one node after the other, until a node has told all.
 *
 * <p>A node that tells nothing new has had its say if it answers all the while. One that does not
 * answer has said nothing, so nobody may conclude that it lacks something.
 */
final class FinalReader {
  /** How long a node may answer and tell nothing new, or not answer at all. */
  static final long SILENCE_NANOS = 15_000_000_000L;

  /** How long a node that answers only now and then may tell nothing new. */
  private static final long MOST_NANOS = 3 * SILENCE_NANOS;

  /** What is asked of the node. */
  interface Source {
    /** Whether the node has told all that there is. */
    boolean isComplete();

    /** Asks for what comes next, and adds it to what was found. */
    Reply next() throws InterruptedException;

    /** Asks for something that the node has answered before, to see whether it answers at all. */
    Reply probe() throws InterruptedException;
  }

  private final Runnable pause;

  /** The last node that answered, and did not tell all in its time. It gets no such time again. */
  private String deafNode = "";

  /** The last node that did not answer in its time. It gets no such time again until it answers. */
  private String silentNode = "";

  /**
   * @param pause waits before a node is asked again
   */
  FinalReader(Runnable pause) {
    this.pause = pause;
  }

  /**
   * Returns how the read ended: successfully if the node told all, or nothing more for a long time
   * in which it answered. Either way the completion has what was found.
   *
   * @param found to which {@link Source#next} adds
   */
  Op read(Op op, String node, List<Object> found, Source source, LongSupplier clock)
      throws InterruptedException {
    long newsNanos = clock.getAsLong();
    long answeredNanos = newsNanos;
    long quietSinceNanos = newsNanos; // It has answered each time since then.
    while (!source.isComplete()) {
      int before = found.size();
      Reply reply = source.next();
      boolean isNew = found.size() > before;
      boolean answers =
          isNew || reply.status() == ReplyStatus.OK || source.probe().status() == ReplyStatus.OK;
      long now = clock.getAsLong();
      newsNanos = isNew ? now : newsNanos;
      quietSinceNanos = isNew || !answers ? now : quietSinceNanos;
      answeredNanos = answers ? now : answeredNanos;
      if (isNew || source.isComplete()) {
        continue;
      } else if (now - quietSinceNanos > SILENCE_NANOS) {
        deafNode = node;
        break;
      } else if (now - answeredNanos > SILENCE_NANOS
          || now - newsNanos > MOST_NANOS
          || node.equals(deafNode)
          || !answers && node.equals(silentNode)) {
        silentNode = node;
        String reason = reply.reason().isEmpty() ? node + " tells nothing more" : reply.reason();
        return op.fail(reason, now).withKey(op.key(), found);
      }
      pause.run();
    }
    return op.ok(found, clock.getAsLong());
  }
}
