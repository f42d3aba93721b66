package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.TrialOperation.TrialRequest;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds out which updates a store applies only once, if they are sent again with the same id. Each
 * experiment sends an update and its duplicates, and reads whether those took effect. It blocks.
 *
 * @param connector creates a client of a node
 */
public record ResendTrial(List<String> nodes, Function<String, Database> connector) {
  private static final long ELEMENT = AppendedElements.FIRST;

  /**
   * @param before the value of the key before the update
   * @param between runs after the update, and undoes it
   * @param after runs after the duplicates
   */
  private record Experiment(
      String before,
      TrialRequest update,
      TrialRequest between,
      TrialRequest after,
      Predicate<String> showsNoDuplicate) {}

  /**
   * The scope of each kind of update, by the names {@code write}, {@code cas} and so on.
   *
   * @param served the trials that the database has passed
   */
  public Map<String, ResendScope> run(Set<TrialOperation> served) throws InterruptedException {
    Map<String, ResendScope> scopes = new HashMap<>();
    for (var update :
        Map.of(
                RegisterWorkload.WRITE, "write",
                RegisterWorkload.CAS, "cas",
                DeleteTrial.OPERATION, "delete",
                OptionalTrials.APPEND, "append")
            .entrySet()) {
      if (served.contains(update.getKey())) {
        scopes.put(update.getValue(), scope(update.getValue()));
      }
    }
    return scopes;
  }

  private ResendScope scope(String function) throws InterruptedException {
    for (String node : nodes) { // Only a leader, or the owner of the key, may accept it.
      try (Database sender = connector.apply(node)) {
        if (!sender.hasRequestIds(function)) {
          return ResendScope.NO_IDS;
        }
        try (Database other = connector.apply(node)) {
          if (removesDuplicates(function, sender, other, List.of(node))) {
            List<String> peers = nodes.stream().filter(it -> !it.equals(node)).toList();
            return !peers.isEmpty() && removesDuplicates(function, sender, other, peers)
                ? ResendScope.ANY_NODE
                : ResendScope.SAME_NODE;
          }
        }
      }
    }
    return ResendScope.NOT_SHOWN;
  }

  private static boolean removesDuplicates(
      String function, Database sender, Database other, List<String> receivers)
      throws InterruptedException {
    String key = "lab-resend-" + ThreadLocalRandom.current().nextInt(1_000_000);
    Experiment experiment = experiment(function, key);
    if (!(function.equals("append") || isOk(other.put(key, experiment.before)))
        || !isOk(experiment.update.send(sender))
        || !isOk(experiment.between.send(other))) {
      return false;
    }
    boolean isServed = false;
    for (String receiver : receivers) {
      isServed |= resend(sender, receiver, experiment.update).filter(Reply::isServed).isPresent();
    }
    return isServed
        && isOk(experiment.after.send(other))
        && experiment.showsNoDuplicate.test(other.get(key).value())
        && (!function.equals("cas") || repeatsMismatch(sender, receivers, key));
  }

  private static Experiment experiment(String function, String key) {
    TrialRequest reset = it -> it.put(key, "1");
    TrialRequest barrier = it -> barrier(it, key + "-last");
    return switch (function) {
      case "write" -> new Experiment("1", it -> it.put(key, "2"), reset, barrier, "1"::equals);
      case "cas" -> new Experiment("1", it -> it.cas(key, "1", "2"), reset, barrier, "1"::equals);
      case "delete" -> new Experiment("1", it -> it.delete(key), reset, barrier, "1"::equals);
      default ->
          new Experiment(
              "",
              it -> it.append(key, Long.toString(ELEMENT)),
              it -> it.append(key, Long.toString(ELEMENT + 1)),
              barrier,
              it -> Collections.frequency(AppendedElements.in(it), ELEMENT) == 1);
    };
  }

  /** A node may answer reads from a copy that lags, so this waits until it shows a later write. */
  private static Reply barrier(Database client, String key) throws InterruptedException {
    Reply written = client.put(key, "1");
    return !isOk(written) || "1".equals(OptionalTrials.awaitRead(client, key, "1"::equals).value())
        ? written
        : OptionalTrials.unsupported("");
  }

  /** A store that answers each duplicate with a success would turn a mismatch into one. */
  private static boolean repeatsMismatch(Database sender, List<String> receivers, String key)
      throws InterruptedException {
    TrialRequest mismatch = it -> it.cas(key, "7", "8");
    boolean isSuccess = isOk(mismatch.send(sender));
    for (String receiver : receivers) {
      isSuccess |= resend(sender, receiver, mismatch).filter(ResendTrial::isOk).isPresent();
    }
    return !isSuccess;
  }

  private static Optional<Reply> resend(Database sender, String node, TrialRequest update)
      throws InterruptedException {
    try (Database repeater = sender.repeater(node).orElse(null)) {
      return repeater == null ? Optional.empty() : Optional.of(update.send(repeater));
    }
  }

  private static boolean isOk(Reply reply) {
    return reply.status() == ReplyStatus.OK && reply.isServed();
  }
}
