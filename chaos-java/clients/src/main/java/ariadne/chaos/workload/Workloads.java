package ariadne.chaos.workload;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** All workloads. */
public final class Workloads {
  /** Creates a workload for a number of clients. */
  private interface Factory {
    /**
     * @param pause waits before a client tries again
     */
    Workload create(int clients, Runnable pause);
  }

  /** Each workload has its line here; what else there is to know of it stands in its class. */
  private static final List<Factory> ALL =
      List.of(
          (clients, pause) -> new RegisterWorkload(clients),
          (clients, pause) -> new SetWorkload(clients),
          (clients, pause) -> new QueueWorkload(pause),
          LogWorkload::new,
          (clients, pause) -> new LockWorkload(),
          (clients, pause) -> new CounterWorkload(),
          (clients, pause) -> TransactionWorkload.ofLists(clients),
          (clients, pause) -> TransactionWorkload.ofRegisters(clients),
          (clients, pause) -> new BankWorkload(),
          (clients, pause) -> new LeaseWorkload(pause),
          WatchWorkload::new,
          (clients, pause) -> new UniqueIdsWorkload(),
          (clients, pause) -> new BroadcastWorkload(),
          (clients, pause) -> new FinalCounterWorkload(),
          (clients, pause) -> new EchoWorkload(),
          FeedWorkload::new);

  /** Their names. */
  public static final List<String> NAMES = all(1, Workloads::pause).map(Workload::name).toList();

  /** In place of a name: all that the database has. */
  public static final String ANY = "any";

  /** Before a list of names: the rounds take them in order. */
  public static final String EACH = "each:";

  /** The setting for a few hot keys and many cold ones. */
  public static final String SKEWED = "skewed";

  /** The setting for the load of the failover pace. It includes {@link #SKEWED}. */
  public static final String FAILOVER = "failover";

  /** The setting for transactions that update their keys in ascending order. */
  public static final String SORTED = "sorted";

  /** A feed needs operations that few clients have, so it has to be named. */
  private static final List<String> OF_ANY =
      NAMES.stream().filter(name -> !name.equals("feed")).toList();

  /** These check the order of operations, and so detect the most anomalies. */
  private static final List<String> STRONGEST =
      List.of("register:deletes", "append", "set", "watch", "log", "wr");

  private Workloads() {}

  /** The workloads of a hunt for {@code any}: the target's own, then the strongest first. */
  public static List<String> ofHunt(List<String> own) {
    Stream<String> usual =
        Stream.concat(STRONGEST.stream(), OF_ANY.stream())
            .filter(name -> !name.equals("register") && !own.contains(name + ":twice"));
    return Stream.concat(own.stream(), usual).distinct().toList();
  }

  private static Stream<Workload> all(int clients, Runnable pause) {
    return ALL.stream().map(factory -> factory.create(clients, pause));
  }

  /** What they ask of a database, each operation once. */
  public static Set<TrialOperation> trials() {
    Set<TrialOperation> trials = new LinkedHashSet<>();
    OF_ANY.forEach(name -> trials.addAll(named(name, 1).trials()));
    trials.add(OptionalTrials.LOCAL_READ);
    return trials;
  }

  /** Whether a text names several, of which the seed chooses one for each round. */
  public static boolean areSeveral(String text) {
    return text.equals(ANY) || text.startsWith(EACH) || text.contains(",");
  }

  /** The names in a text; all for {@code any}. */
  public static List<String> several(String text) {
    return text.equals(ANY)
        ? OF_ANY
        : List.of(text.replaceFirst("^" + EACH, "").split("\\s*,\\s*", -1));
  }

  /**
   * The workload that a text names: one of {@link #NAMES}, maybe with settings, as in {@code
   * register:reads=85+keys=20}.
   *
   * @param clients number of clients that work at the same time
   * @throws IllegalArgumentException if it names none
   */
  public static Workload named(String text, int clients) {
    return named(text, clients, Workloads::pause);
  }

  static Workload named(String text, int clients, Runnable pause) {
    String[] parts = text.split(":", 2);
    Workload workload =
        all(clients, pause)
            .filter(each -> each.name().equals(parts[0]))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "unknown workload " + parts[0] + "; there are: " + String.join(", ", NAMES)));
    for (String setting : parts.length == 1 ? new String[0] : parts[1].split("\\+", -1)) {
      if (!workload.set(setting)) {
        throw new IllegalArgumentException(
            "workload "
                + text
                + ": "
                + parts[0]
                + " has no setting \""
                + setting
                + "\"; ./ariadne test --help workload names all");
      }
    }
    return workload;
  }

  /** Adds a setting to the text of one workload, if that supports it and does not have it yet. */
  public static String withSetting(String text, String setting) {
    if (List.of(text.split("[:+]")).contains(setting) || !named(text, 1).set(setting)) {
      return text;
    }
    return text + (text.contains(":") ? "+" : ":") + setting;
  }

  /** The workload with the settings that suit the failover pace, as far as it supports them. */
  public static String forFailovers(String text) {
    return withSetting(text, named(text, 1).set(FAILOVER) ? FAILOVER : SKEWED);
  }

  private static void pause() {
    LockSupport.parkNanos(50_000_000);
  }
}
