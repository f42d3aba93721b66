package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.Objects;

/**
 * Finds out whether a client can delete: it writes a key, deletes it, and reads it. An answer alone
 * proves nothing, since a program may ignore an unknown operation, exit, hang or print an error.
 */
public final class DeleteTrial {
  private static final String KEY = "lab-ready-delete";

  /** A delete may fail once by chance. */
  private static final int ATTEMPTS = 2;

  /**
   * Replies {@code OK} if deletes work, {@code UNSUPPORTED} with the reason if they do not, and
   * with a failure if the node is not available.
   */
  public static final TrialOperation OPERATION =
      TrialOperation.of("delete", DeleteTrial::run).optional();

  private DeleteTrial() {}

  private static Reply run(Database client) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      Reply written = client.put(KEY, "1");
      Reply before =
          written.isServed() ? OptionalTrials.awaitRead(client, KEY, Objects::nonNull) : written;
      if (before.status() != ReplyStatus.OK) {
        return before;
      } else if (before.value() == null) {
        return new Reply(ReplyStatus.FAILED, null, "a written key is absent");
      }
      Reply deleted = delete(client);
      if (deleted.isServed()) {
        Reply after = OptionalTrials.awaitRead(client, KEY, Objects::isNull);
        return after.value() == null
            ? after
            : OptionalTrials.unsupported("a deleted key still has a value");
      } else if (deleted.status() == ReplyStatus.UNSUPPORTED || attempt == ATTEMPTS) {
        return OptionalTrials.unsupported(deleted.reason());
      }
    }
  }

  private static Reply delete(Database client) throws InterruptedException {
    try {
      return client.delete(KEY);
    } catch (BadAnswer e) {
      client.close(); // Restarts the program, whose further lines would be taken for answers.
      return OptionalTrials.unsupported(e.getMessage());
    }
  }
}
