package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/** The trials of appends and local reads. An answer alone proves neither, so they read back. */
public final class OptionalTrials {
  /** An idempotent operation, such as adding to a set, would hide duplicates. */
  private static final List<Long> APPENDED =
      List.of(AppendedElements.FIRST, AppendedElements.FIRST, AppendedElements.FIRST + 1);

  /** An operation may fail once by chance. */
  private static final int ATTEMPTS = 2;

  /** A node may answer reads from a copy that lags. */
  private static final int MAX_READS = 20;

  private static final long READ_PAUSE_MILLIS = 50;

  public static final TrialOperation APPEND =
      TrialOperation.of("append to a value", OptionalTrials::append).optional();

  public static final TrialOperation LOCAL_READ =
      TrialOperation.of("local read", OptionalTrials::localRead).optional();

  private OptionalTrials() {}

  private static Reply append(Database client) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      // The data may be from an earlier trial, or an unanswered append may still take effect.
      String key = "lab-append-" + ThreadLocalRandom.current().nextInt(1_000_000);
      Reply reply = appendAll(client, key);
      if (reply.isServed()) {
        Reply read = awaitRead(client, key, OptionalTrials::hasAppends);
        return read.status() != ReplyStatus.OK || hasAppends(read.value())
            ? read
            : unsupported(
                "after appending "
                    + APPENDED
                    + ", a read gives "
                    + AppendedElements.in(read.value()));
      } else if (reply.status() == ReplyStatus.UNSUPPORTED || !client.put(key, "1").isServed()) {
        return reply; // Another node may own this key.
      } else if (attempt == ATTEMPTS) {
        return unsupported(reply.reason());
      }
    }
  }

  private static Reply appendAll(Database client, String key) throws InterruptedException {
    for (Long element : APPENDED) {
      Reply reply = client.append(key, element.toString());
      if (!reply.isServed()) {
        return reply;
      }
    }
    return new Reply(ReplyStatus.OK, null, "");
  }

  /** Further copies are no obstacle: they are the bug that the test looks for. */
  private static boolean hasAppends(String value) {
    List<Object> elements = AppendedElements.in(value);
    return elements.size() >= APPENDED.size() && Set.copyOf(elements).equals(Set.copyOf(APPENDED));
  }

  private static Reply localRead(Database client) throws InterruptedException {
    Optional<Database> local = client.localView();
    return local.isEmpty() ? unsupported("") : local.get().get(RegisterWorkload.TRIAL_KEY);
  }

  /** Reads until the value, null for an absent key, is as expected. Returns the last reply. */
  static Reply awaitRead(Database client, String key, Predicate<String> isExpected)
      throws InterruptedException {
    for (int reads = 1; ; reads++) {
      Reply read = client.get(key);
      if (read.status() != ReplyStatus.OK || isExpected.test(read.value()) || reads == MAX_READS) {
        return read;
      }
      Thread.sleep(READ_PAUSE_MILLIS);
    }
  }

  static Reply unsupported(String reason) {
    return new Reply(ReplyStatus.UNSUPPORTED, null, reason);
  }
}
