package ariadne.chaos.api;

import ariadne.chaos.cli.CrashTestCommand;
import ariadne.chaos.cli.CrashTestSpec;
import ariadne.chaos.cli.TestOptions;
import ariadne.chaos.cli.TestProcess;
import ariadne.chaos.cli.TestProcess.TestResult;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.tested.TestedStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * A test of a store under faults, for JUnit or any other test library:
 *
 * <pre>{@code
 * ChaosLab.of(MyStore.class).nodes(3).faults("partition,kill").seconds(20).run()
 *     .assertLinearizable();
 * }</pre>
 */
public final class ChaosLab {
  private static final String DEFAULT_FAULTS = "partition,kill,pause";

  private final String target;
  private int nodes = 3;
  private String faults;
  private String requirements;
  private int seconds = 20;
  private long seed = TestOptions.newSeed();
  private Path store = Path.of("target", "chaos");
  private String options = "";
  private double minCoveragePercent;

  private ChaosLab(String target) {
    this.target = target;
  }

  /** Tests a store in Java. */
  public static ChaosLab of(Class<? extends TestedStore> store) {
    return new ChaosLab(store.getName());
  }

  /** Sets the number of nodes, up to 9. */
  public ChaosLab nodes(int count) {
    nodes = count;
    return this;
  }

  /**
   * Sets the faults, as {@code --nemesis} takes them: {@code partition,kill:one}. Each kind must
   * take effect, or the verdict is unknown.
   */
  public ChaosLab faults(String kinds) {
    faults = kinds;
    return this;
  }

  /** Sets the counts that a pass needs, as {@code --require} takes them: {@code ok>=200}. */
  public ChaosLab require(String counts) {
    requirements = counts;
    return this;
  }

  /** Sets how long clients work. */
  public ChaosLab seconds(int duration) {
    seconds = duration;
    return this;
  }

  /** Repeats the random choices of an earlier test. Its message has the seed. */
  public ChaosLab seed(long number) {
    seed = number;
    return this;
  }

  /**
   * Makes {@link #crashTest} fail unless it judges this percentage of the groups of crash points.
   */
  public ChaosLab minCoverage(double percent) {
    minCoveragePercent = percent;
    return this;
  }

  /** Sets the directory of the results; {@code target/chaos} by default. */
  public ChaosLab store(Path directory) {
    store = directory;
    return this;
  }

  /** Adds options of {@code ./ariadne test}, as a shell reads them. Can be repeated. */
  public ChaosLab options(String more) {
    options += " " + more;
    return this;
  }

  /**
   * Runs the test, and prints what was found and how much the store served.
   *
   * @throws RuntimeException if the lab fails, for example because the store does not start
   */
  public ChaosResult run() {
    try {
      TestSpec test = spec();
      TestResult result = TestProcess.run(test);
      System.out.printf("seed %d, %d s: %s%n", test.seed(), result.seconds(), result.sentence());
      return new ChaosResult(test.seed(), result);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted during the test", e);
    }
  }

  /**
   * Runs {@code ./ariadne crash-test} on one node of the store, for at most {@link #seconds}. The
   * nodes, the faults and the seed play no part in it.
   *
   * @throws RuntimeException if the lab fails, for example because the store does not start
   */
  public CrashResult crashTest() {
    CrashTestSpec test =
        CrashTestCommand.parse(options, target, store, seconds, minCoveragePercent);
    try {
      TestResult result = TestProcess.runCrashTest(test);
      System.out.printf("crash test, %d s: %s%n", result.seconds(), result.sentence());
      return new CrashResult(result);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted during the test", e);
    }
  }

  /** The verdict of a crash test. */
  public record CrashResult(TestResult result) {
    /** Whether enough states were judged, and no bug was proved. */
    public boolean isCrashSafe() {
      return result.exitCode() == 0;
    }

    /**
     * @throws AssertionError if a bug was proved or too little was judged. The message has the
     *     findings, and the path of the report
     */
    public void assertCrashSafe() {
      if (!isCrashSafe()) {
        throw new AssertionError(
            result.sentence() + " (" + result.directory().resolve("index.html") + ")");
      }
    }
  }

  TestSpec spec() {
    TestOptions test = TestOptions.parse(options);
    return (faults == null ? test.defaultNemesis(DEFAULT_FAULTS) : test.nemesis(faults))
        .target(target)
        .nodes(nodes)
        .requirements(requirements)
        .seconds(seconds)
        .seed(seed)
        .store(store)
        .resolve();
  }

  /** The verdict. */
  public record ChaosResult(long seed, TestResult result) {
    /** Whether an order of all operations was found that explains every response. */
    public boolean isLinearizable() {
      return result.exitCode() == 0;
    }

    /**
     * @throws AssertionError if the store is not linearizable, or if that could not be decided. The
     *     message says what a client saw, and where the page is
     */
    public void assertLinearizable() {
      if (!isLinearizable()) {
        throw new AssertionError(
            result.sentence()
                + " (seed "
                + seed
                + ", "
                + result.directory().resolve("index.html")
                + ")");
      }
    }
  }
}
