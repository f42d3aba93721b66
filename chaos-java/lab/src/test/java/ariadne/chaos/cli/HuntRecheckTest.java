package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.hunt.HuntRecheck;
import ariadne.chaos.json.JsonValues;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.FailureRate;
import ariadne.chaos.replay.Measurement;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.RegressionFormat;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.RunNotes;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.results.TestReach;
import ariadne.chaos.terminal.TestOutput;
import ariadne.command.FileTrees;
import ariadne.faults.schedule.FaultPace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rechecks a hunt that commit 23362612 stored: a stale read of mykv.py under partitions. */
final class HuntRecheckTest {
  private static final Path RECORDINGS = Path.of("src/test/resources/ariadne/chaos/cli");
  private static final String ROUND = "clusters/1/register-mykv/20261231T190120.283";
  private static final String CUT = "{:kind :partition}";
  private static final String STALE = "wrong answers: stale state";
  private static final String LOST = "wrong answers: lost writes";
  private static final String CRASH = "fatal-signal";
  private static final String PARTIAL = "class=\"verdict partial\"";
  private static final String CUTS = ":nemesis [" + CUT.repeat(9) + "]";
  private static final String TWO_CUTS = "1.000 cut n1-n2 for 1.000\\n3.000 cut n1-n3 for 9.000\\n";

  /** The contents of results.edn, by the names that the tests use. */
  private static final Map<String, String> RESULTS =
      Map.ofEntries(
          Map.entry("pass", ":valid? true " + CUTS),
          Map.entry("unknown", ":valid? :unknown :why \"unavailable\" " + CUTS),
          Map.entry("far", ":valid? true :reached {:writes 500}"),
          Map.entry("warning", ":warnings [\"n2 was slow\"] " + passed(CUT)),
          Map.entry("no-event", ":valid? true :missed-events [\"fsync\"] " + CUTS),
          Map.entry("stale", failed("false", "proved", STALE)),
          Map.entry("lost", failed("false", "proved", LOST)),
          Map.entry("crash", failed("false", "proved", CRASH)),
          Map.entry("crash-and-stale", failed("false", "proved", CRASH, STALE)),
          Map.entry("allowed", failed("false", "allowed", "wrong answers: lost writes, allowed")),
          Map.entry("slow", failed(":unknown", "suspected", "slow-recovery, suspected")));

  @TempDir private Path store;
  private Path hunt;
  private String obstacles = "";
  private final List<String> options = new ArrayList<>(List.of("--start=true", "--rate=7"));
  private final List<TestSpec> tests = new ArrayList<>();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private static String passed(String faults) {
    return ":valid? true :nemesis [" + faults + "]";
  }

  private static String failed(String validity, String standing, String... groups) {
    StringBuilder findings = new StringBuilder();
    for (String group : groups) {
      findings.append(
          "{:standing :%s :group \"%s\" :sentence \"It broke.\"}".formatted(standing, group));
    }
    return ":valid? %s :findings [%s] %s".formatted(validity, findings, CUTS);
  }

  @BeforeEach
  void copyRecording() throws IOException {
    hunt = Files.createDirectory(store.resolve("hunt-true"));
    PathUtils.copyDirectory(RECORDINGS.resolve("hunt-23362612"), hunt);
  }

  /** The replays end as the script says. Its last word repeats. */
  private RunResult recheck(Integer tries, String script) throws Exception {
    tests.clear();
    List<String> names = List.of(script.split(" "));
    ReplayProcess.TestStarter starter =
        (test, place) -> {
          String name = names.get(Math.min(tests.size(), names.size() - 1));
          tests.add(test);
          if (name.equals("broken")) {
            throw new LabException("n1 did not start");
          }
          Path directory = Files.createDirectories(test.store().resolve("test-" + tests.size()));
          Files.writeString(
              directory.resolve("results.edn"), "{" + RESULTS.get(name) + obstacles + "}");

          return new TestProcess.TestResult(0, "", 0, directory);
        };
    PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    return new HuntRecheck(
            hunt, files(), it -> new ReplayProcess(it, out, starter), TestOutput.plain(out))
        .run(Optional.ofNullable(tries));
  }

  private CauseFiles files() {
    return new CauseFiles(hunt, stored -> TestOptions.parse(options));
  }

  private void journal(String event, int finding, String keys) throws IOException {
    Files.writeString(
        hunt.resolve("hunt.edn"),
        "{:event \"%s\" :directory \"%s\" :finding %d :kinds [\"partition\"] %s}\n"
            .formatted(event, ROUND, finding, keys),
        StandardOpenOption.APPEND);
  }

  private void minimized(int finding, int failures) throws IOException {
    journal("shrunk", finding, ":of 5 :with " + failures + " :schedule \"" + TWO_CUTS + "\"");
  }

  private void edit(String name, String regex, String replacement) throws IOException {
    Path file = hunt.resolve(ROUND).resolve(name);
    assertThat(file).content().containsPattern(regex);
    Files.writeString(file, Files.readString(file).replaceFirst(regex, replacement));
  }

  @ParameterizedTest
  @CsvSource({
    "pass,                 NOT_REPRODUCED,    0, 2",
    "unknown unknown pass, NOT_REPRODUCED,    0, 4",
    "stale,                STILL_FAILS,       1, 1",
    "unknown pass lost,    STILL_FAILS,       1, 3",
    "crash-and-stale,      STILL_FAILS,       1, 1",
    "crash,                FAILS_DIFFERENTLY, 1, 1",
    "pass unknown,         INCONCLUSIVE,      2, 5",
    "slow,                 INCONCLUSIVE,      2, 1",
    "no-event,             INCONCLUSIVE,      2, 3",
    "pass broken,          INCONCLUSIVE,      2, 2"
  })
  void onlyConclusiveReplaysCount(String script, FindingStatus status, int exitCode, int replays)
      throws Exception {
    RunResult result = recheck(2, script);
    assertThat(result.findings()).extracting(StoredFinding::status).containsExactly(status);
    assertThat(result.validity().exitCode()).isEqualTo(exitCode);
    assertThat(tests).hasSize(replays);

    JunitReport report = new JunitReport(store.resolve("junit.xml"), "recheck");
    report.add(result);
    report.write();
    assertThat(store.resolve("junit.xml"))
        .content()
        .contains(
            "tests=\"1\" failures=\"%d\" errors=\"%d\"".formatted(exitCode % 2, exitCode / 2),
            "cause 1: stale read");
  }

  @ParameterizedTest
  @CsvSource({
    "stale,   failed,  '1 failing, 0 not reproduced, 0 inconclusive.', 'Still fails, in try 1. '",
    "pass,    passed,  '0 failing, 1 not reproduced, 0 inconclusive.', Not reproduced in 2 tries.",
    "unknown, unknown, '0 failing, 0 not reproduced, 1 inconclusive.', 'Inconclusive in try 1: '"
  })
  void thePageAndTheSummaryAgreeWithTheReplays(
      String script, String standing, String counts, String outcome) throws Exception {
    RunResult result = recheck(2, script);
    assertThat(result.summary()).endsWith(counts);
    assertThat(result.findings().getFirst().sentence())
        .startsWith(outcome)
        .doesNotContain("..", "0 rechecks");
    assertThat(result.findings().getFirst().sentence().contains("No replay has ever"))
        .isEqualTo(script.equals("pass"));
    assertThat(page()).contains("standing " + standing + "\">", "<dd>new schedules");
  }

  private String page() throws IOException {
    return Files.readString(hunt.resolve("recheck/index.html"));
  }

  @Test
  void theStoredRoundRunsAgainstTodaysProgram() throws Exception {
    recheck(1, "pass");
    StoredTest stored = StoredTest.read(hunt.resolve(ROUND));
    TestSpec test = tests.getFirst();
    assertThat(test.arguments()).containsSequence("--start", "true");
    assertThat(test.nodes()).isEqualTo(3);
    assertThat(test.rate()).isEqualTo(100);
    assertThat(test.seed()).isEqualTo(stored.settings().seed());
    assertThat(test.readSchedule().faults()).isNotEmpty();
    assertThat(stored.schedule().lines(stored.settings().nodes()))
        .startsWith(test.readSchedule().lines(stored.settings().nodes()));
    assertThat(printed.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " "))
        .contains("Only in the hunt: --", "Only now: --start true.");
  }

  @Test
  void theOutputNamesEachTryAndWhyOneDidNotCount() throws Exception {
    recheck(2, "unknown warning stale");
    assertThat(printed.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " "))
        .containsSubsequence(
            "cause 1 stale read",
            "does not count",
            "passes; 1 more must pass",
            "Still fails, in try 2.",
            "n2 was slow");
  }

  @Test
  void aStaleReadReproducesALostWrite() throws Exception {
    journal("failure", 1, ":group \"" + LOST + "\" :symptom \"lost write\"");
    assertThat(recheck(1, "stale").findings())
        .extracting(StoredFinding::status)
        .containsExactly(FindingStatus.STILL_FAILS, FindingStatus.STILL_FAILS);
  }

  @Test
  void theSimplestFailureThatHasItsFilesIsReplayed() throws Exception {
    long first = StoredTest.read(hunt.resolve(ROUND)).settings().seed();
    FileTrees.delete(addFailure(2, "\"partition\""));
    addFailure(3, "\"partition\" \"kill\"");
    Path round = Files.move(hunt.resolve(ROUND), hunt.resolve("away"));
    recheck(1, "pass");
    assertThat(tests).extracting(TestSpec::seed).containsExactly(3L);

    Files.move(round, hunt.resolve(ROUND));
    recheck(1, "pass");
    assertThat(tests).extracting(TestSpec::seed).containsExactly(first);
  }

  /** Stores a copy of the recorded failure with another seed. */
  private Path addFailure(long seed, String kinds) throws IOException {
    Path copy = Files.createDirectory(hunt.resolve("round-" + seed));
    PathUtils.copyDirectory(hunt.resolve(ROUND), copy);
    Path settings = copy.resolve("test.edn");
    Files.writeString(
        settings, Files.readString(settings).replaceAll(":seed \\d+", ":seed " + seed));
    Files.writeString(
        hunt.resolve("hunt.edn"),
        "{:event \"failure\" :directory \"round-%d\" :finding 0 :kinds [%s] :group \"%s\"}\n"
            .formatted(seed, kinds, STALE),
        StandardOpenOption.APPEND);
    return copy;
  }

  @Test
  void theJournalOfAnEarlierReleaseSuppliesTheMinimizedSchedule() throws Exception {
    minimized(0, 5);

    assertThat(recheck(null, "pass").findings().getFirst().sentence())
        .contains("Not reproduced in 3 tries.", "5 of 5 replays", "weak evidence")
        .doesNotContain("No replay has ever", "%");
    assertThat(page()).contains("1.000 cut n1-n2", PARTIAL);
    assertThat(Path.of(tests.getFirst().schedule())).content().contains("1.000 cut n1-n2");
    assertThat(tests).allMatch(TestSpec::namesFaults);
  }

  @ParameterizedTest
  @CsvSource({"5, 3", "3, 8", "1, 60", "0, 60"})
  void aRareFailureGetsMoreTries(int failures, int tries) throws Exception {
    minimized(0, failures);
    recheck(null, "pass");
    assertThat(tests).hasSize(tries);
    assertThat(Files.readString(Path.of(tests.getFirst().schedule())).contains("1.000 cut n1-n2"))
        .as("uses the minimized schedule")
        .isEqualTo(failures > 0);
  }

  @Test
  void aFailoverRoundIsPacedAgain() throws Exception {
    edit("test.edn", "(:options .*?)( --pace \\w+)?\",", "$1 --pace failover\",");
    assertThat(recheck(1, "unknown pass").validity()).isEqualTo(Validity.VALID);
    assertThat(tests)
        .hasSize(2)
        .allMatch(it -> it.pace() == FaultPace.FAILOVER && it.pacesFailovers());
  }

  @Test
  void onlyAConfirmedSuspicionIsReplayed() throws Exception {
    journal("suspicion", 1, ":group \"slow-recovery, suspected\" :symptom \"slow\"");
    assertThat(recheck(1, "pass").findings()).hasSize(1);
    assertThat(page()).contains("<dd>1 unconfirmed or allowed finding;");
    minimized(1, 5);
    RunResult result = recheck(1, "slow");
    assertThat(result.findings())
        .extracting(StoredFinding::status)
        .containsExactly(FindingStatus.STILL_FAILS, FindingStatus.INCONCLUSIVE);
    assertThat(result.validity()).isEqualTo(Validity.INVALID);
    assertThat(result.summary()).startsWith("1 of 2 causes still fails ");
    assertThat(recheck(1, "crash").summary()).startsWith("2 of 2 causes still fail ");
  }

  @Test
  void anAllowedLossPassesOnlyIfTheDatabaseWasAvailable() throws Exception {

    assertThat(recheck(1, "allowed").validity()).isEqualTo(Validity.VALID);
    obstacles = " :obstacles [:low-availability]";
    assertThat(recheck(1, "allowed").validity()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void aForgottenAvailabilityRequirementIsNoFix() throws Exception {
    edit("test.edn", ":options \"", "$0 --served 90");
    assertThat(recheck(1, "pass").validity()).isEqualTo(Validity.UNKNOWN);
    options.add("--served=90");
    assertThat(recheck(1, "pass").validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void aPassIsWeakEvidenceUntilAReplayHasFailed() throws Exception {
    assertThat(recheck(1, "pass").findings().getFirst().sentence()).contains("No replay has ever");
    assertThat(page()).contains(PARTIAL);
    recheck(1, "stale");
    assertThat(recheck(1, "pass").findings().getFirst().sentence())
        .contains("in 1 recheck", "was not measured")
        .doesNotContain("No replay has ever");
  }

  @Test
  void theFileOfAMinimizedCauseSupportsAStatedRisk() throws Exception {
    journal("shrunk", 0, ":of 5 :with 5 :program \"shrunk/run\" :schedule \"" + TWO_CUTS + "\"");
    RegressionFile file = new RegressionSource(StoredTest.read(hunt.resolve(ROUND)), 0).file();
    Measurement measured =
        new Measurement(new FailureRate(5, 5), Optional.of(new TestReach(0, 0, 400)), "");
    RegressionFormat.write(
        files().withTodaysOptions(file).with(measured), hunt.resolve("shrunk/replay.txt"));

    assertThat(recheck(1, "far").findings().getFirst().sentence())
        .contains("5 of 5 before, 0 of 1 after", "at most 16.7 %, so this is weak evidence");
    assertThat(page()).contains(PARTIAL);
    recheck(null, "far");
    assertThat(page()).doesNotContain(PARTIAL);
    recheck(null, "pass");
    assertThat(page()).contains(PARTIAL, "reached only");
  }

  @Test
  void theCommandReportsMissingFilesAsErrors() throws IOException {
    Path xml = store.resolve("junit.xml");
    String[] command = {
      "hunt", "--recheck", "--start=true", "--store=" + store, "--junit-xml=" + xml
    };
    FileTrees.delete(hunt.resolve("clusters"));
    assertThat(CommandOutput.of(command).exitCode()).isEqualTo(2);
    assertThat(xml).content().contains("errors=\"1\"", "there are no results");
    FileTrees.delete(hunt);
    assertThat(CommandOutput.of(command).exitCode()).isEqualTo(254);
    assertThat(xml).content().contains("errors=\"1\"", "there is no hunt");
  }

  /** Keys may be added, and sentences may change. */
  @Test
  void theJsonResultKeepsFormat1() throws Exception {
    recheck(1, "stale");
    assertKeeps(
        JsonValues.read(Files.readString(hunt.resolve("recheck/results.json"))),
        JsonValues.read(Files.readString(RECORDINGS.resolve("results-1.json"))));
  }

  private static void assertKeeps(Object actual, Object recorded) {
    ((Map<?, ?>) recorded)
        .forEach((key, value) -> {
          Object now = ((Map<?, ?>) actual).get(key);
          switch (key.toString()) {
            case "summary", "description", "directory" -> assertThat((String) now).isNotEmpty();
            case "findings" ->
                assertKeeps(((List<?>) now).getFirst(), ((List<?>) value).getFirst());
            default -> assertThat(now).as("%s", key).isEqualTo(value);
          }
        });
  }

  @Test
  void aHuntWithoutCausesPassesOnlyIfItJudgedARound() throws Exception {
    Path journal = Files.writeString(hunt.resolve("hunt.edn"), "{:event \"begin\"}\n");
    assertThat(recheck(1, "pass").validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(page()).contains("has judged no round");
    Files.writeString(journal, "{:event \"round\" :valid? :unknown}\n");
    assertThat(recheck(1, "pass").validity()).isEqualTo(Validity.UNKNOWN);
    Files.writeString(journal, "{:event \"round\" :valid? true}\n");
    assertThat(recheck(1, "pass").validity()).isEqualTo(Validity.VALID);
    assertThat(page()).contains("has found no cause", PARTIAL);
  }

  @Test
  void aCauseIsRecheckedEvenIfNoRoundHadAVerdict() throws Exception {
    Path journal = hunt.resolve("hunt.edn");
    Files.writeString(
        journal, Files.readString(journal).replace(":valid? false", ":valid? :unknown"));
    assertThat(recheck(1, "pass").validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void earlierRoundsAreRepeatedUnlessANewClusterHasFailed() throws Exception {
    String first = "{:seed 7 :workload \"set\" :faults {:kill 2}}\n";
    String both = first + "{:seed 8 :workload \"register\" :faults {:partition 2}}\n";
    Files.writeString(hunt.resolve(ROUND).resolve("rounds.edn"), first);
    recheck(1, "pass");
    assertThat(tests.getFirst().rounds()).isOne();
    Files.writeString(hunt.resolve(ROUND).resolve("rounds.edn"), both);
    assertThat(recheck(2, "pass").validity()).isEqualTo(Validity.VALID);
    assertThat(tests).extracting(TestSpec::seed).containsOnly(7L);
    edit("test.edn", "\\{", "{:spare-majority true ");
    recheck(1, "pass");
    assertThat(tests).singleElement().matches(TestSpec::sparesMajority);
    assertThat(String.join(" ", tests.getFirst().arguments()))
        .contains("each:set,register,register", "--nemesis partition", "--rounds 3")
        .contains("--require fault.partition>=1 ");
    minimized(0, 0);
    recheck(1, "pass");
    assertThat(tests.getFirst().rounds()).isEqualTo(3);
    minimized(0, 1);
    recheck(1, "pass");
    assertThat(tests.getFirst().rounds()).isOne();
  }

  @Test
  void storedOptionsStayText() throws Exception {
    edit("test.edn", ":options \"", "$0 --env A=\\$((1+1))");
    assertThat(RunNotes.texts(recheck(1, "pass").notes(), NoteKind.WARNING))
        .singleElement()
        .asString()
        .contains("Only in the hunt:", "--env 'A=$((1+1))'");
  }
}
