package ariadne.chaos.hunt;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Breaks one cluster after the other, several at a time, until its time is over. A failure ends a
 * cluster and not the hunt. The first one of each cause is shrunk meanwhile.
 */
public final class Hunt {
  /** Clusters live for some minutes, so that their start costs little. */
  private static final int ROUNDS = 8;

  /** Each cluster has so many seeds. */
  private static final long SEEDS = 1_000;

  /** With more at a time, each would take too long. */
  private static final int MOST_SHRINKING = 2;

  /** So many clusters in a row can't be tested in a lab that never works. */
  private static final int MOST_FAILURES = 3;

  /** If it worked before. The machine may be busy for some minutes. */
  private static final int MOST_LATER_FAILURES = 20;

  private static final long POLL_MILLIS = 500;
  private static final long END_SECONDS = 60;

  private final HuntPlan plan;
  private final HuntLab lab;
  private final HuntListener listener;
  private final HuntJournal journal;
  private final HuntDraw draw;
  private final long pollMillis;

  /** The failures that are shrunk now, by what looks the same. */
  private final Map<String, HuntFailure> shrinking = new HashMap<>();

  /** What can't be shrunk, by the same names. */
  private final Set<String> givenUp = new HashSet<>();

  private final Set<String> told = new HashSet<>();
  private final ClusterPlaces places = new ClusterPlaces();
  private long nextCluster;
  private int failures;
  private int mostFailures = MOST_FAILURES;
  private Exception problem;
  private volatile boolean stopped;

  /** What a user sees of a hunt while it goes on. */
  public interface HuntListener {
    /** Something happened. */
    void event(String text);

    /** The state now. */
    void status(int clusters, HuntNumbers numbers, int causes);
  }

  /**
   * What to hunt.
   *
   * @param database its name
   * @param folder gets all files; may have an earlier hunt, which goes on
   * @param faults a kind each, maybe with shapes
   * @param workload a name, several with commas, or {@code any}
   * @param seconds of a round
   * @param clusters at a time; 0 for as many as the machine carries
   * @param seed of the first cluster
   * @param part of the clusters that this machine takes, from 1
   * @param parts how many machines there are
   */
  public record HuntPlan(
      String database,
      Path folder,
      List<String> faults,
      String workload,
      int seconds,
      int clusters,
      long seed,
      int part,
      int parts) {}

  public Hunt(HuntPlan plan, HuntLab lab, HuntListener listener) throws IOException {
    this(plan, lab, listener, POLL_MILLIS);
  }

  Hunt(HuntPlan plan, HuntLab lab, HuntListener listener, long pollMillis) throws IOException {
    this.pollMillis = pollMillis;
    this.plan = plan;
    this.lab = lab;
    this.listener = listener;
    this.journal = HuntJournal.open(plan.folder());
    this.draw = new HuntDraw(plan.faults(), plan.workload());
    this.nextCluster = journal.record().clusters() + 1;
    journal
        .record()
        .causes()
        .forEach(cause -> cause.failures().forEach(it -> told.add(it.group() + it.symptom())));
  }

  /** Ends it early. */
  public void stop() {
    stopped = true;
  }

  /**
   * Hunts until the time is over.
   *
   * @throws BadInput if no cluster can be tested at all
   */
  public HuntRecord run(long seconds) throws Exception {
    long startNanos = System.nanoTime();
    long endNanos = startNanos + TimeUnit.SECONDS.toNanos(seconds);
    journal.add(HuntLine.of(HuntLine.BEGIN, Map.of("database", plan.database())));
    ClusterCount count = new ClusterCount(plan.clusters());
    ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor();
    try {
      while (!stopped && problem == null && System.nanoTime() - endNanos < 0) {
        startTasks(tasks, count, endNanos);
        TimeUnit.MILLISECONDS.sleep(pollMillis);
        listener.status(
            places.taken(), journal.record().numbers(), journal.record().causes().size());
      }
    } finally {
      stopped = true;
      tasks.shutdownNow();
      var unused = tasks.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
      long lasted = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
      journal.add(HuntLine.of(HuntLine.END, Map.of("seconds", lasted)));
    }
    if (problem != null) {
      throw problem;
    }
    return journal.record();
  }

  private synchronized void startTasks(ExecutorService tasks, ClusterCount count, long endNanos) {
    int most = count.now(places.taken());
    int mostShrinking = Math.min(MOST_SHRINKING, Math.max(1, most / 2));
    for (HuntCause cause : journal.record().causes()) {
      String group = cause.first().group();
      if (shrinking.size() < mostShrinking
          && !shrinking.containsKey(group)
          && !givenUp.contains(group)
          && journal.record().isWorthShrinking(cause)) {
        shrinking.put(group, cause.simplest());
        tasks.execute(() -> shrink(cause.simplest()));
      }
    }
    long leftSeconds = TimeUnit.NANOSECONDS.toSeconds(endNanos - System.nanoTime());
    int rounds = (int) Math.min(ROUNDS, Math.max(1, leftSeconds / plan.seconds()));
    if (places.share(most)) {
      // A cluster that wrote no rounds, as one of Maelstrom, is not counted in the journal.
      while (Files.exists(store(nextCluster))) {
        nextCluster++;
      }
      long number = nextCluster++;
      tasks.execute(() -> hunt(number, rounds));
    }
  }

  private Path store(long cluster) {
    return plan.folder().resolve("clusters").resolve(Long.toString(cluster));
  }

  private void hunt(long number, int rounds) {
    Path store = store(number);
    try {
      long seed = plan.seed() + (number * plan.parts() + plan.part() - 1) * SEEDS;
      HuntRecord record = journal.record();
      HuntDraw.Choice choice = draw.draw(new Random(seed), record.causes(), record.workloads());
      Path results =
          lab.run(
              new HuntLab.HuntedCluster(choice.workload(), choice.faults(), seed, rounds, store));
      boolean isKept = note(number, results);
      end(null, isKept ? null : store);
    } catch (InterruptedException e) {
      keepRounds(number, store);
      end(null, store);
    } catch (IOException | RuntimeException e) {
      end(stopped ? null : e, store);
    }
  }

  /** Notes how a cluster ended. */
  private synchronized void end(Exception failure, Path unneeded) {
    places.hunted();
    if (failure == null) {
      failures = 0;
      mostFailures = MOST_LATER_FAILURES;
    } else {
      failures++;
      if (told.add(failure.getMessage())) {
        listener.event("a cluster could not be tested: " + failure.getMessage());
      }
      if (failures == mostFailures) {
        problem = failure;
      }
    }
    try {
      if (unneeded != null) {
        deleteAll(unneeded);
      }
    } catch (IOException e) {
      listener.event("can't delete " + unneeded + ": " + e.getMessage());
    }
  }

  private static void deleteAll(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /** The last cluster of a hunt is cut off, and has served until then. */
  private void keepRounds(long number, Path store) {
    try (Stream<Path> files = Files.find(store, 3, (file, of) -> file.endsWith("rounds.edn"))) {
      for (Path file : files.toList()) {
        noteRounds(number, file);
      }
    } catch (IOException | RuntimeException e) {
      listener.event("rounds of a cluster are not counted: " + e.getMessage());
    }
  }

  private synchronized void noteRounds(long number, Path file) throws IOException {
    for (String line : Files.readAllLines(file)) {
      Map<String, Object> entries = new LinkedHashMap<>();
      ((Map<?, ?>) Edn.parse(line)).forEach((key, value) -> entries.put(name(key), value));
      entries.put("cluster", number);
      journal.add(HuntLine.of(HuntLine.ROUND, entries));
    }
  }

  private static String name(Object keyword) {
    return ((Keyword) keyword).name();
  }

  /** Notes what a cluster showed. Returns whether its files are needed. */
  private synchronized boolean note(long number, Path results) throws IOException {
    if (Files.exists(results.resolve("rounds.edn"))) {
      noteRounds(number, results.resolve("rounds.edn"));
    }
    HuntLine found = read(results.resolve("results.edn"));
    if (!Boolean.FALSE.equals(found.map().get(Keyword.of("valid?")))) {
      return false;
    }
    HuntLine test = read(results.resolve("test.edn"));
    HuntLine cause = new HuntLine((Map<?, ?>) found.map().get(Keyword.of("cause")));
    Set<String> kinds = new TreeSet<>();
    for (Object fault : (List<?>) found.map().get(Keyword.of("nemesis"))) {
      Map<?, ?> map = (Map<?, ?>) fault;
      if (!map.containsKey(Keyword.of("not-real"))) {
        kinds.add(name(map.get(Keyword.of("kind"))));
      }
    }
    Map<String, Object> failure = new LinkedHashMap<>();
    failure.put("symptom", cause.text("symptom"));
    failure.put("group", cause.text("group"));
    failure.put("allowed?", cause.isTrue("allowed?"));
    failure.put("sentence", found.text("summary"));
    failure.put("workload", test.text("workload"));
    failure.put("seed", test.number("seed"));
    failure.put("kinds", new ArrayList<>(kinds));
    failure.put("directory", relative(results));
    HuntLine line = HuntLine.of(HuntLine.FAILURE, failure);
    journal.add(line);
    HuntFailure now = HuntFailure.of(line, "");
    if (told.add(now.group() + now.symptom())) {
      listener.event((now.isAllowed() ? "allowed by its settings: " : "new: ") + now.sentence());
    }
    return journal.record().causes().stream()
        .noneMatch(known -> known.shrunk() != null && known.explains(now));
  }

  private static HuntLine read(Path file) throws IOException {
    return new HuntLine((Map<?, ?>) Edn.parse(Files.readString(file)));
  }

  private String relative(Path path) throws IOException {
    return plan.folder().toRealPath().relativize(path.toRealPath()).toString();
  }

  private void shrink(HuntFailure failure) {
    Path directory = plan.folder().resolve(failure.directory());
    try {
      Path output = directory.resolve("shrunk");
      HuntLab.Fewest fewest = lab.shrink(directory, output, places);
      Map<String, Object> found = new LinkedHashMap<>();
      found.put("directory", failure.directory());
      found.put("program", relative(output.resolve("run")));
      found.put("kinds", fewest.kinds());
      found.put("schedule", fewest.schedule());
      found.put("with", (long) fewest.with());
      found.put("without", (long) fewest.without());
      found.put("of", (long) fewest.of());
      HuntLine line = HuntLine.of(HuntLine.SHRUNK, found);
      synchronized (this) {
        journal.add(line);
      }
      listener.event("fewest faults of \"" + failure.symptom() + "\": " + words(line));
    } catch (InterruptedException e) {
      // The next hunt looks for them.
    } catch (IOException | RuntimeException e) {
      if (!stopped) {
        listener.event("can't shrink " + directory + ": " + e.getMessage());
      }
      synchronized (this) {
        givenUp.add(failure.group());
      }
    } finally {
      synchronized (this) {
        shrinking.remove(failure.group());
      }
    }
  }

  private static String words(HuntLine shrunk) {
    ShrunkFailure found = ShrunkFailure.of(shrunk, "");
    return found.schedule().strip().replace("\n", "; ") + " " + found.words();
  }
}
