package ariadne.chaos.plan;

import ariadne.chaos.verdict.Contract;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.command.Launcher;
import ariadne.command.ShellQuotes;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultPace;
import ariadne.faults.NemesisChoice;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The options of a test. They are enough to run it again.
 *
 * @param workload a name of {@link ariadne.chaos.workload.Workloads#NAMES}
 * @param nodes number of nodes
 * @param timeLimitSeconds how long clients work
 * @param rate target of operations a second, all clients together
 * @param concurrency number of clients
 * @param nemeses kinds of faults, empty for none
 * @param sparesMajority whether a majority of the nodes is never hit by a fault
 * @param schedule file of faults that replaces the nemeses, else empty
 * @param seed of all random choices of the lab
 * @param lab {@code auto}, {@code namespaces}, {@code proxy} or {@code ssh}
 * @param words all options that have no place here, each after a space, as a shell reads them
 * @param expectRestarts whether others may restart nodes during the test, as an upgrade does
 * @param mutant name of an injected bug, empty for the unmodified node
 * @param program the database under test
 * @param store directory of all tests
 * @param level what transactions must keep
 * @param startSeconds how long a node may take until it listens
 * @param contract what the database declares about itself
 * @param pace how drawn faults follow each other
 */
public record TestSpec(
    String workload,
    int nodes,
    int timeLimitSeconds,
    double rate,
    int concurrency,
    List<String> nemeses,
    boolean sparesMajority,
    String schedule,
    long seed,
    String lab,
    String words,
    boolean expectRestarts,
    String mutant,
    TestedProgram program,
    Path store,
    IsolationLevel level,
    int startSeconds,
    Contract contract,
    FaultPace pace) {
  /** The default of {@code store}. */
  public static final Path DEFAULT_STORE = Path.of("store");

  /** The default of {@code startSeconds}. */
  public static final int DEFAULT_START_SECONDS = 60;

  /** The limit of {@code startSeconds}. */
  public static final int MAX_START_SECONDS = 3600;

  private static final int SNAPSHOT_BLOCKS = 200;

  public TestSpec {
    nemeses = nemeses.stream().map(NemesisChoice::withoutSpaces).toList();
  }

  /**
   * Blocks between two snapshots. The seed decides: half of all tests take snapshots that often,
   * the others return 0 and keep the default of the node.
   */
  public int snapshotBlocks() {
    return program.isDefault() && new SplittableRandom(seed).nextBoolean() ? SNAPSHOT_BLOCKS : 0;
  }

  /** Whether it is a round of a hunt, which wastes no time between faults. */
  public boolean isHunted() {
    return pace == FaultPace.DENSE || pace == FaultPace.SERIAL;
  }

  /** The same with the next of the seeds that start the nodes in the same way. */
  public TestSpec next() {
    TestSpec next = withSeed(seed + 1);
    while (next.snapshotBlocks() != snapshotBlocks()) {
      next = next.withSeed(next.seed + 1);
    }
    return next;
  }

  /** Name of the test in the store: {@code register}, or {@code register-stale-reads}. */
  public String testName() {
    return workload.replaceFirst(":.*", "").replace(',', '-')
        + (program.isDefault() ? "" : "-" + program.name())
        + (mutant.isEmpty() ? "" : "-" + mutant);
  }

  /** The command that runs it again. */
  public String command() {
    return Launcher.named("./ariadne test")
        + options(seed)
        + (store.equals(DEFAULT_STORE) ? "" : " --store " + ShellQuotes.quote(store.toString()));
  }

  /** All options but that of the store, with another seed. */
  public String options(long otherSeed) {
    return (program.folder().isEmpty() ? "" : " --target " + ShellQuotes.quote(program.folder()))
        + options()
        + " --time-limit "
        + timeLimitSeconds
        + (schedule.isEmpty()
            ? " --nemesis "
                + (nemeses.isEmpty() ? "none" : ShellQuotes.quote(String.join(",", nemeses)))
            : " --schedule " + ShellQuotes.quote(schedule))
        + (sparesMajority ? " --spare-majority" : "")
        + " --seed "
        + otherSeed;
  }

  /** All options but those of the folder, the faults, the time, the seed and the store. */
  public String options() {
    return " --workload " + ShellQuotes.quote(workload) + words;
  }

  private TestSpec withSeed(long other) {
    return with(workload, nemeses, other, sparesMajority);
  }

  /** The same with another workload. Some need that most nodes have right clocks. */
  public TestSpec withWorkload(String other) {
    boolean spares =
        schedule.isEmpty()
            && Workloads.named(other, concurrency).needsMostClocks()
            && nemeses.stream().anyMatch(nemesis -> nemesis.startsWith(FaultKind.CLOCK.label()));
    return other.equals(workload) ? this : with(other, nemeses, seed, sparesMajority || spares);
  }

  /** The same with other faults. */
  public TestSpec hunted(String otherWorkload, List<String> otherNemeses, long otherSeed) {
    return with(otherWorkload, otherNemeses, otherSeed, sparesMajority);
  }

  private TestSpec with(
      String otherWorkload, List<String> otherNemeses, long otherSeed, boolean spares) {
    return new TestSpec(
        otherWorkload,
        nodes,
        timeLimitSeconds,
        rate,
        concurrency,
        otherNemeses,
        spares,
        schedule,
        otherSeed,
        lab,
        words,
        expectRestarts,
        mutant,
        program,
        store,
        level,
        startSeconds,
        contract,
        pace);
  }
}
