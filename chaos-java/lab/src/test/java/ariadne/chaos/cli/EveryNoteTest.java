package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.hunt.Hunt;
import ariadne.chaos.hunt.HuntCause;
import ariadne.chaos.hunt.HuntLab;
import ariadne.chaos.hunt.HuntLab.HuntedCluster;
import ariadne.chaos.hunt.HuntNumbers;
import ariadne.chaos.hunt.HuntRecheck;
import ariadne.chaos.hunt.HuntRecord;
import ariadne.chaos.hunt.HuntSummary;
import ariadne.chaos.json.JsonValues;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.local.LocalLabChoice;
import ariadne.chaos.plan.FaultDemand;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.Measurement;
import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.ReplayOptions;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.results.JsonResult;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.VerdictPrinter;
import ariadne.chaos.runner.WholeTest;
import ariadne.chaos.targets.TargetNodes;
import ariadne.chaos.terminal.TestOutput;
import ariadne.checker.edn.Edn;
import ariadne.command.Main;
import ariadne.command.ShellQuotes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows a note of each kind from the files of a test into every format of every command. */
@Tag("slow")
@Timeout(60)
final class EveryNoteTest {
  private static final Map<NoteKind, String> JSON_KEYS =
      Map.of(
          NoteKind.WARNING,
          "warnings",
          NoteKind.ASSUMPTION,
          "assumptions",
          NoteKind.PROOF,
          "proofs",
          NoteKind.NOT_TESTED,
          "notTested",
          NoteKind.UNSYNCED,
          "unsynced",
          NoteKind.HINT,
          "hints");
  private static final List<RunNote> NOTES =
      JSON_KEYS.keySet().stream().sorted().map(it -> it.note("planted-" + it)).toList();
  private static final List<String> TEXTS = NOTES.stream().map(RunNote::text).toList();

  @TempDir private static Path originals;
  private static RunResult passed;
  private static RunResult failed;
  private static String verdictOfPass;

  @TempDir private Path store;
  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
  private final TestOutput output =
      TestOutput.plain(new PrintStream(terminal, true, StandardCharsets.UTF_8));
  private final VerdictPrinter printer = new VerdictPrinter(output, false);

  /** The store does not replicate, so it fails with two nodes. */
  @BeforeAll
  static void runTests() throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    passed = test(1, printed);
    verdictOfPass = printed.toString(StandardCharsets.UTF_8);
    failed = test(2, printed);
  }

  private static RunResult test(int nodes, OutputStream printed) throws Exception {
    String program = Path.of("src/test/python/aging_store.py").toAbsolutePath().toString();
    TestSpec plan =
        TestOptions.parse(
                List.of(
                    "--start=python3 " + ShellQuotes.quote(program),
                    "--env=BUSY=" + originals.resolve("busy"),
                    "--rate=100",
                    "--concurrency=4"))
            .nodes(nodes)
            .seconds(1)
            .nemesis("none")
            .store(originals)
            .resolve();
    TestOutput output = TestOutput.plain(new PrintStream(printed, true, StandardCharsets.UTF_8));
    NOTES.forEach(output::keep);
    WholeTest test = new WholeTest(plan, new VerdictPrinter(output, false), stored -> {});
    TargetNodes target = new TargetNodes(plan.target());
    test.run(
        LocalLabChoice.of("proxy").factory(target.program(), DataDisks.ORDINARY),
        target.connector());
    return RunResult.read(test.directory());
  }

  private void assertShown(RunResult result) throws Exception {
    assertThat(terminal.toString(StandardCharsets.UTF_8)).contains(TEXTS);
    terminal.reset();
    assertThat(result.directory().resolve("index.html")).content().contains(TEXTS);
    Map<?, ?> json =
        (Map<?, ?>) JsonValues.read(Files.readString(result.directory().resolve(JsonResult.FILE)));
    JSON_KEYS.forEach((kind, key) ->
        assertThat(json.get(key).toString())
            .contains("planted-" + kind)
            .containsOnlyOnce("planted"));
    assertInJunit(report -> {
      report.add(result);
      return Main.DONE;
    });
  }

  private void assertInJunit(JunitReport.ReportedWork work) throws Exception {
    Path file = store.resolve("junit.xml");
    JunitReport report = new JunitReport(file, "suite");
    work.run(report);
    report.write();
    assertThat(file).content().contains(TEXTS);
  }

  @Test
  void aTestShowsThem() throws Exception {
    output.out().print(verdictOfPass);
    assertShown(passed);
    assertThat(passed.notes()).containsAll(NOTES);
  }

  /** Only the first seed has the notes. Without a budget, it is the only one. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aBudgetAndJunitXmlShowThem(int minutes) throws Exception {
    AtomicReference<RepeatedTest> repeated = new AtomicReference<>();
    repeated.set(
        new RepeatedTest(
            TestOptions.parse("--seed 1").resolve(),
            (test, listener) -> {
              listener.accept(test.seed() == 1 ? passed : passed.withNotes(List.of()));
              if (test.seed() == 2) {
                repeated.get().interrupt();
              }
              return new TestProcess.TestResult(Main.DONE, "", 0, store);
            },
            printer));
    assertInJunit(report -> repeated.get().run(minutes, report));
    assertThat(terminal.toString(StandardCharsets.UTF_8)).contains(TEXTS);
  }

  @Test
  void aHuntAndItsRecheckShowThem() throws Exception {
    RunResult hunt = HuntSummary.write(new OneFailure().hunt(), store, "the-recheck", output);
    assertThat(terminal.toString(StandardCharsets.UTF_8)).contains("next         the-recheck");
    assertShown(hunt);
    assertThat(store.resolve("hunt.edn")).content().contains(TEXTS);
    assertThat(hunt.findings().getFirst().sentence()).contains("planted-UNSYNCED");

    RegressionFile file =
        new RegressionFile(List.of(), store, ReplayOptions.of(List.of()), "", Measurement.NONE, "");
    HuntRecheck.RegressionFiles files =
        new HuntRecheck.RegressionFiles() {
          @Override
          public RegressionFile of(HuntCause cause) {
            return file;
          }

          @Override
          public RegressionFile withTodaysOptions(RegressionFile stored) {
            return stored;
          }
        };
    assertShown(new HuntRecheck(store, files, _ -> (_, _) -> failed, output).run(Optional.of(1)));
  }

  /** A hunt that stops at its first failure, which follows a power cut. */
  private final class OneFailure implements HuntLab, Hunt.HuntListener {
    private Hunt hunt;

    HuntRecord hunt() throws Exception {
      Hunt.HuntVariety variety = new Hunt.HuntVariety(List.of(), false, false);
      hunt =
          new Hunt(
              new Hunt.HuntPlan(
                  "mykv",
                  store,
                  List.of("power"),
                  FaultDemand.ANY,
                  "register",
                  List.of("register"),
                  30,
                  1,
                  1,
                  1,
                  1,
                  variety),
              this,
              this);
      return hunt.run(1000);
    }

    @Override
    public Path run(HuntedCluster cluster) throws IOException {
      Path test = Files.createDirectories(cluster.store().resolve("test"));
      PathUtils.copyDirectory(failed.directory(), test);
      Path file = test.resolve(RunResult.TEST_FILE);
      Files.writeString(
          file, EdnMap.read(file).with("nemesis", Edn.parse("[{:kind :power}]")).toString());
      return test;
    }

    @Override
    public MinimalFaults shrink(Path directory, int finding, Path place, ShrinkingTurns turns)
        throws InterruptedException {
      throw new InterruptedException();
    }

    @Override
    public void event(String text) {
      hunt.stop();
    }

    @Override
    public void status(int clusters, HuntNumbers numbers, int causes) {}
  }
}
