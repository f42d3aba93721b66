package ariadne.chaos.api;

import ariadne.chaos.tested.TestedStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A test of a store under faults, for JUnit or any other test library:
 *
 * <pre>{@code
 * ChaosLab.of(MyStore.class).nodes(3).faults("partition,kill").seconds(20).run().assertValid();
 * }</pre>
 *
 * <p>It runs the lab's command line in another JVM, so whatever is not set has the default of
 * {@code ./ariadne test}.
 */
public final class ChaosLab {
  private static final Set<String> OF_CRASH_TESTS =
      Set.of("--target", "--store", "--time-limit", "--min-coverage");

  private final Map<String, Object> settings = new LinkedHashMap<>();
  private Path store = Path.of("target", "chaos");
  private String options = "";
  private List<String> testCommand = List.of("test");

  private final Class<?> tested;

  private ChaosLab(Class<?> tested) {
    this.tested = tested;
  }

  /** Tests a store in Java. */
  public static ChaosLab of(Class<? extends TestedStore> store) {
    return new ChaosLab(store).set("--target", store.getName());
  }

  /**
   * Makes {@link #run} replay a regression file, as {@code ./ariadne replay} does. The file has the
   * faults, and other settings replace its options.
   */
  public ChaosLab replay(Path file) {
    testCommand = List.of("replay", file.toString());
    return this;
  }

  /** The same as {@link #replay(Path)}. */
  public ChaosLab replay(String file) {
    return replay(Path.of(file));
  }

  /** Runs exactly so many replays, instead of as many as the file's failure rate calls for. */
  public ChaosLab times(int count) {
    return set("--times", count);
  }

  /** Sets the number of nodes, up to 9. */
  public ChaosLab nodes(int count) {
    return set("--nodes", count);
  }

  /**
   * Sets the faults, as {@code --nemesis} takes them: {@code partition,kill:one}. Each kind must
   * take effect, or the verdict is unknown.
   */
  public ChaosLab faults(String kinds) {
    return set("--nemesis", kinds);
  }

  /** Sets the counts that a pass needs, as {@code --require} takes them: {@code ok>=200}. */
  public ChaosLab require(String counts) {
    return set("--require", counts);
  }

  /** Sets how long clients work. */
  public ChaosLab seconds(int duration) {
    return set("--time-limit", duration);
  }

  /** Repeats the random choices of an earlier test. Its message has the seed. */
  public ChaosLab seed(long number) {
    return set("--seed", number);
  }

  /**
   * Makes {@link #crashTest} fail unless it judges this percentage of the groups of crash points.
   */
  public ChaosLab minCoverage(double percent) {
    return set("--min-coverage", percent);
  }

  /** Sets the directory of the results; {@code target/chaos} by default. */
  public ChaosLab store(Path directory) {
    store = directory;
    return this;
  }

  /**
   * Adds options of the command, as a shell reads them, on any number of lines. They take
   * precedence over the other methods. Can be repeated.
   */
  public ChaosLab options(String more) {
    options += "\n" + more;
    return this;
  }

  private ChaosLab set(String option, Object value) {
    settings.put(option, value);
    return this;
  }

  /**
   * Runs the test or the replays, and prints its progress and its verdict. Blocks until it has
   * ended.
   *
   * @throws RuntimeException if the lab fails, for example because the store does not start
   */
  public ChaosResult run() {
    LabVerdict verdict = LabProcess.run(tested, store, testArguments());
    return new ChaosResult(verdict.seed(), verdict);
  }

  /**
   * Runs {@code ./ariadne crash-test} on one node of the store, for at most {@link #seconds}. The
   * nodes, the faults and the seed play no part in it.
   *
   * @throws RuntimeException if the lab fails, for example because the store does not start
   */
  public CrashResult crashTest() {
    Map<String, Object> chosen = new LinkedHashMap<>(settings);
    chosen.keySet().retainAll(OF_CRASH_TESTS);
    return new CrashResult(LabProcess.run(tested, store, arguments(List.of("crash-test"), chosen)));
  }

  List<String> testArguments() {
    Map<String, Object> chosen = new LinkedHashMap<>(settings);
    chosen.remove("--min-coverage");
    chosen.put("--verbose", true); // A log has room for all notes.
    return arguments(testCommand, chosen);
  }

  private List<String> arguments(List<String> command, Map<String, Object> chosen) {
    List<String> written = LabProcess.split(options);
    chosen.put("--store", store);
    written.forEach(word -> chosen.remove(word.split("=", 2)[0]));
    List<String> words = new ArrayList<>(command);
    chosen.forEach((option, value) -> {
      if (value != null) {
        words.add(value.equals(true) ? option : option + "=" + value);
      }
    });
    words.addAll(written);
    return words;
  }

  /**
   * The verdict of a command. If it ran several tests, the files are those of the one that decided.
   *
   * @param exitCode 0 valid, 1 invalid, 2 unknown
   * @param sentence what was found, and how available the store was
   * @param notes the warnings, what was not tested, the evidence, and the command to run next
   * @param seed 0 for a crash test
   * @param directory of its files
   */
  public record LabVerdict(
      int exitCode, String sentence, List<String> notes, long seed, long seconds, Path directory) {
    private void requireValid(String label) {
      if (exitCode != 0) {
        String head = sentence + " (" + label + directory.resolve("index.html") + ")";
        throw new AssertionError(
            notes.stream().map(it -> "\n" + it).collect(Collectors.joining("", head, "")));
      }
    }
  }

  /** The verdict of a crash test. */
  public record CrashResult(LabVerdict result) {
    /** Whether enough states were judged, and no bug was proved. */
    public boolean isCrashSafe() {
      return result.exitCode() == 0;
    }

    /**
     * @throws AssertionError if a bug was proved or too little was judged. The message has the
     *     findings, the notes, and the path of the report
     */
    public void assertCrashSafe() {
      result.requireValid("");
    }
  }

  /** The verdict of a test. */
  public record ChaosResult(long seed, LabVerdict result) {
    /** Whether the test passed all of its checks. An unknown verdict is no pass. */
    public boolean isValid() {
      return result.exitCode() == 0;
    }

    /**
     * @throws AssertionError if the verdict is invalid or unknown. The message has what a client
     *     saw, the notes, and the path of the report
     */
    public void assertValid() {
      result.requireValid("seed " + seed + ", ");
    }

    /** The same as {@link #isValid}. */
    public boolean isLinearizable() {
      return isValid();
    }

    /** The same as {@link #assertValid}. */
    public void assertLinearizable() {
      assertValid();
    }
  }
}
