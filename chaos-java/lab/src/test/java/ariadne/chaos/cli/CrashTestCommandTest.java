package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.api.ChaosLab;
import ariadne.chaos.tested.TestedStore;
import ariadne.command.Main;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whole crash tests of small programs: each bug is found as itself, and its fix passes. */
@Tag("slow")
final class CrashTestCommandTest {
  private static final String OLD_OR_NEW = "grep -qx -e old -e new f";
  private static final String DURABLE = "test $(cat f) -ge $LAB_ACKNOWLEDGED";
  private static final String REPLACE = "echo $LAB_STARTED >t && sync t && mv t f";
  private static final String QUORUM_STORE =
      "--start=src/test/resources/ariadne/chaos/cli/quorum_store.py";

  private static final String FAULTY_STORE =
      "--start=exec src/test/resources/ariadne/chaos/cli/faulty_store.py";

  @TempDir private Path store;

  @BeforeEach
  void needsDisks() {
    ScheduledRun.assumeFaultyDisks();
  }

  private CommandOutput crashTest(String... options) {
    List<String> words = new ArrayList<>(List.of("crash-test", "--store=" + store));
    words.addAll(List.of(options));
    return CommandOutput.of(words.toArray(String[]::new));
  }

  /**
   * Ends a crash test when a worker reports a finding or so many states. A time limit would leave
   * it to the load of the machine how far the test gets.
   */
  private CommandOutput crashTestUntil(int states, String... options) throws Exception {
    String[] all =
        Stream.concat(Stream.of(options), Stream.of("--time-limit=300")).toArray(String[]::new);
    FutureTask<CommandOutput> test = new FutureTask<>(() -> crashTest(all));
    Thread.ofPlatform().start(test);
    Pattern count = Pattern.compile(":states,?\\s+:value (\\d+)");
    for (; !test.isDone(); Thread.sleep(200)) {
      for (Path report : workerReports()) {
        try {
          String text = Files.readString(report);
          if (text.contains(":confirmed")
              || text.contains(":seen-in-recording")
              || text.contains(":stalls")
              || count
                  .matcher(text)
                  .results()
                  .anyMatch(it -> Integer.parseInt(it.group(1)) >= states)) {
            Files.writeString(report.resolveSibling("stop"), "");
            return test.get();
          }
        } catch (NoSuchFileException e) {
          break; // The test has ended by itself.
        }
      }
    }
    return test.get();
  }

  private List<Path> workerReports() throws IOException {
    try (Stream<Path> files = Files.walk(store, 4)) {
      return files
          .filter(file -> file.getFileName().toString().matches("worker\\d+[.]edn"))
          .toList();
    } catch (UncheckedIOException e) {
      return List.of(); // A file went away during the walk.
    }
  }

  private CommandOutput commands(String setup, String run, String check, String... more) {
    return crashTest(
        Stream.concat(
                Stream.of("--setup=" + setup, "--run=" + run, "--check=" + check), Stream.of(more))
            .toArray(String[]::new));
  }

  private static String text(CommandOutput output) {
    return (output.out() + output.err()).replaceAll("\\s+", " ");
  }

  @Test
  void aFileThatIsRewrittenInPlaceIsFoundOnceAndReplayed() throws IOException {
    Path xml = store.resolve("junit.xml");
    CommandOutput found = commands("echo old >f", "echo new >f", OLD_OR_NEW, "--junit-xml=" + xml);
    assertThat(found.exitCode()).as(text(found)).isEqualTo(Main.NOT_DONE);
    assertThat(text(found))
        .contains(
            "After a kill right after the truncation of f",
            "1 cause proved",
            "f has 0 bytes instead of 4")
        .doesNotContain("ruled out");
    assertThat(xml).content().contains("failures=\"1\"", "truncation of f");
    assertThat(store.resolve("latest/index.html")).content().contains("<rect class=\"failed\"");
    Path finding = store.resolve("latest/finding-1");
    assertThat(finding.resolve("state/f")).isEmptyFile();
    assertThat(commands("", "true", OLD_OR_NEW, "--replay=" + finding).exitCode())
        .isEqualTo(Main.NOT_DONE);
    assertThat(commands("", "true", "rm f", "--replay=" + finding).exitCode()).isEqualTo(Main.DONE);
    assertThat(finding.resolve("state/f")).exists();
  }

  @Test
  void aRenameNeedsAnFsyncOfItsDirectoryToBeDurable() {
    CommandOutput lost = commands("echo 0 >f", REPLACE, DURABLE);
    assertThat(text(lost))
        .contains(
            "a power loss that drops the unsynced changes to f",
            "1 cause proved",
            "--run had exited with 0.",
            "an fsync of the directory . after the rename of t");
    CommandOutput kept = commands("echo 0 >f", REPLACE + " && sync .", DURABLE, "--writes=3");
    assertThat(kept.exitCode()).as(text(kept)).isEqualTo(Main.DONE);
    assertThat(text(kept)).doesNotContain("allowed", "suspected", "for lack of time");
    assertThat(store.resolve("latest/crash-test.edn")).content().contains(":files [\"t\"]");
    assertThat(store.resolve("latest/index.html")).content().contains("written</dt><dd>t</dd>");
  }

  @Test
  void whatOnlyStrictPosixAllowsDoesNotFailTheTest() {
    CommandOutput output = commands("echo 0 >f", REPLACE + " && sync f", DURABLE);
    assertThat(output.exitCode()).as(text(output)).isEqualTo(Main.DONE);
    assertThat(text(output)).contains("allowed On a file system that keeps only what POSIX");
  }

  @ParameterizedTest
  @CsvSource({
    "echo $LAB_STARTED >t; sync t && mv t f && sync ., a failed append to t",
    ": >t && chmod +x t && echo >>t && chmod -x t || exit; echo $LAB_STARTED >>t;"
        + " sync t && mv t f && sync ., a failed append to t",
    "echo $LAB_STARTED >t && { sync t; mv t f && sync .; }, a failed fsync of t",
    "echo $LAB_STARTED >t && sync t && { mv t f; sync .; }, a failed rename of t"
  })
  void anIgnoredErrorIsFound(String run, String finding) {
    CommandOutput output = commands("echo 0 >f", run, DURABLE);
    assertThat(text(output)).contains("proved After " + finding, "1 cause proved");
  }

  /** Each row has --setup, --run, --check, and the expected output. */
  static Stream<List<String>> fileSystemCalls() {
    String steps = "for i in 1 2; do echo $i >t && sync t && mv t f && %s || exit; done; sync .";
    String printed = "n=$(tail -n 1 $LAB_OUTPUT); test $(cat f) -ge ${n:-0}";
    return Stream.of(
        List.of(
            "echo old >f",
            "echo new >t && mv t f && sync .",
            OLD_OR_NEW,
            "f has only zeros. This state is ruled out by an fsync of t after the append to t"),
        List.of(
            "echo 0 >f; mkfifo p; seq 9999 >big; touch -d 2020-01-01 big",
            "echo 1 >t && sync && mv t f && sync -f .",
            DURABLE + " -a -p p -a big -ot p && seq 9999 | cmp big",
            "Valid."),
        List.of(
            "touch f",
            "chmod +x f; chmod -x f; sync f",
            "test ! -x f",
            "proved After a kill right after the attribute change of f"),
        List.of(
            "head -c 20000 /dev/zero >f",
            "t=$(mktemp -p . XXXXXXXXXXX) && perl -e 'syswrite STDOUT, 1 x 20000 or die' >$t"
                + " && sync $t && mv $t f",
            "test $(wc -c <f) = 20000",
            "proved After a short append"),
        List.of("echo 0 >f", steps.formatted("echo $i"), printed, "Its last output was"),
        List.of("echo 0 >f", steps.formatted("sync . && echo $i"), printed, "Valid."),
        List.of(
            "echo 0 >f; echo 0 >$NOTE",
            steps.formatted("sync . && echo $i >$NOTE"),
            "test $(cat f) -ge $(cat $NOTE)",
            "Unknown. States failed, but so did their controls"));
  }

  @ParameterizedTest
  @MethodSource("fileSystemCalls")
  void statesFollowWhatTheProgramDid(List<String> row) {
    CommandOutput output =
        commands(
            row.get(0),
            row.get(1),
            row.get(2),
            "--workers=1",
            "--env=NOTE=" + store.resolve("note"));
    assertThat(text(output)).contains(row.get(3)).doesNotContain("hit no call");
    if (row.get(2).contains("LAB_OUTPUT") && output.exitCode() == Main.NOT_DONE) {
      assertThat(
              commands("", "true", row.get(2), "--replay=" + store.resolve("latest/finding-1"))
                  .exitCode())
          .isEqualTo(Main.NOT_DONE);
    }
  }

  @Test
  void partsAreResumedAndMerged() throws IOException {
    List<String> merge = new ArrayList<>(List.of("--merge"));
    for (String part : List.of("--part=1/2", "--part=2/2")) {
      commands("echo 0 >f", REPLACE, DURABLE, part, "--workers=1");
      merge.add(store.resolve("latest").toRealPath().toString());
    }
    String resume = "--resume=" + merge.removeLast();
    assertThat(text(commands("echo 0 >f", REPLACE, "true", resume))).contains("another test");
    commands("echo 0 >f", REPLACE, DURABLE, "--part=2/2", "--workers=1", resume);
    merge.add(store.resolve("latest").toRealPath().toString());
    assertThat(text(crashTest(merge.toArray(String[]::new))))
        .contains("1 cause proved", "Full coverage: 6 of 6 groups of crash points, 5 of 5");
    assertThat(store.resolve("latest/finding-1/state/f")).hasContent("0");
    assertThat(text(crashTest("--merge", merge.get(1), merge.get(1)))).contains("repeats a part");
  }

  @ParameterizedTest
  @CsvSource({
    "delete-not-synced, 1, That key had been deleted",
    "skips-running-sync, 1, acknowledged writes are lost",
    "moves-reads, 254, MOVED",
    "moves-writes, 254, MOVED"
  })
  void theRecordedRunDeletesOverlapsAndNeedsAnswers(String bug, int exitCode, String words)
      throws Exception {
    CommandOutput output =
        crashTestUntil(
            100,
            "--start=exec src/test/resources/ariadne/chaos/cli/log_store.py " + bug,
            "--writes=10",
            "--workers=1");
    assertThat(text(output)).contains(words);
    assertThat(output.exitCode()).as(text(output)).isEqualTo(exitCode);
  }

  @Test
  void aProgramThatWaitsForSpaceIsTestedAfterTheWait() {
    String run =
        "while LC_ALL=C /bin/echo $LAB_STARTED 2>&1 >t | grep -q space; do waited=1; sleep 0.1;"
            + " done; [ $waited ] || { [ -s t ] && sync t && mv t f && sync .; }";
    assertThat(text(commands("echo 0 >f; touch t", run, DURABLE, "--start-seconds=10")))
        .contains("proved After a failed append to t (ENOSPC)", "1 cause proved");
  }

  @Test
  void workersThatHelpEachOtherTryEachFailingCallOnce() {
    List<String> counts = new ArrayList<>();
    for (String workers : List.of("--workers=1", "--workers=3")) {
      String text = text(commands("echo 0 >f", REPLACE + " && sync .", DURABLE, workers));
      Matcher count = Pattern.compile("and ([1-9]\\d*) failed calls").matcher(text);
      assertThat(count.find()).as(text).isTrue();
      assertThat(text).doesNotContain("for lack of time");
      counts.add(count.group(1));
    }
    assertThat(counts.getLast()).isEqualTo(counts.getFirst());
  }

  @ParameterizedTest
  @CsvSource({"echo new >f, :confirmed, true", "echo new >t && sync t && mv t f, :states, false"})
  void aWorkerThatDiesHidesNoProvedBugAndLetsNothingPass(String run, String reported, boolean isBug)
      throws Exception {
    List<ProcessHandle> others = ProcessHandle.current().children().toList();
    String[] options = {"--workers=1", "--writes=50", "--time-limit=300"};
    FutureTask<CommandOutput> test =
        new FutureTask<>(() -> commands("echo old >f", run, "sleep 0.1; " + OLD_OR_NEW, options));
    Thread.ofPlatform().start(test);
    while (!test.isDone()
        && (workerReports().isEmpty()
            || !Files.readString(workerReports().getFirst()).contains(reported))) {
      Thread.sleep(50);
    }
    ProcessHandle.current()
        .children()
        .filter(it -> !others.contains(it))
        .forEach(ProcessHandle::destroyForcibly);
    String text = text(test.get());
    assertThat(text).contains("a worker failed").doesNotContain("Valid.");
    assertThat(text.contains("Invalid.")).as(text).isEqualTo(isBug);
    assertThat(test.get().exitCode() == Main.NOT_DONE).as(text).isEqualTo(isBug);
  }

  /** The check puts a backup in place, and deletes it before the copy is complete. */
  @Test
  void aRecoveryIsCrashedToo() {
    String run = "cp f t && sync t && mv t backup && sync . && echo new >f && sync f && rm backup";
    String recover = "if [ -e backup ]; then old=$(cat backup) && rm backup && echo $old >f; fi; ";
    assertThat(text(commands("echo old >f", run, recover + OLD_OR_NEW)))
        .contains("After a kill during crash recovery");
  }

  @Test
  void aRunThatWritesNothingHasNoVerdict() {
    CommandOutput output = commands("touch f", "cat f", "true");
    assertThat(output.exitCode()).isEqualTo(Main.UNKNOWN);
    assertThat(text(output)).contains("No write reached $LAB_DATA");
  }

  @Test
  void aCheckThatFailsWithoutAFaultIsRefused() {
    CommandOutput output = commands("", "touch f", "echo broken; false");
    assertThat(output.exitCode()).isEqualTo(Main.BAD_INPUT);
    assertThat(output.err()).contains("--check exits with code 1 without any fault: broken");
  }

  @Test
  void theCorrectExamplePassesAndLosesWritesWithoutItsFsync() throws Exception {
    String start = ScheduledRun.CORRECT_STORE + ScheduledRun.NODE_OPTIONS;
    CommandOutput correct = crashTestUntil(10, "--start=" + start, "--writes=6");
    assertThat(correct.exitCode()).as(text(correct)).isEqualTo(Main.DONE);
    Path buggy =
        Files.writeString(
            store.resolve("buggy.py"),
            Files.readString(Path.of("../examples/sound.py"))
                .replace("os.fsync(self.log.fileno())", "pass"));
    CommandOutput found =
        crashTestUntil(
            100, "--start=python3 '" + buggy + "'" + ScheduledRun.NODE_OPTIONS, "--writes=6");
    assertThat(text(found)).contains("operations, acknowledged writes are lost", "1 cause proved");
  }

  /** The correct example without its fsync, and with a client in Java. */
  public static final class ExampleStore implements TestedStore {
    @Override
    public String start() {
      String file = ShellQuotes.quote(Path.of("../examples/sound.py").toAbsolutePath().toString());
      String edit = "s/os.fsync(self.log.fileno())/pass/";
      return "python3 -c \"$(sed \"" + edit + "\" " + file + ")\"" + ScheduledRun.NODE_OPTIONS;
    }

    @Override
    public StoreClient connect(String address) {
      HttpClient http = HttpClient.newHttpClient();
      return new StoreClient() {
        @Override
        public String read(String key) throws Exception {
          HttpResponse<String> answer = send("GET", key, "");
          return answer.statusCode() == 404 ? null : answer.body();
        }

        @Override
        public void write(String key, String value) throws Exception {
          send("PUT", key, value);
        }

        private HttpResponse<String> send(String method, String key, String body) throws Exception {
          HttpRequest.Builder request =
              HttpRequest.newBuilder(URI.create("http://" + address + "/" + key))
                  .method(method, HttpRequest.BodyPublishers.ofString(body));
          HttpResponse<String> answer =
              http.send(request.build(), HttpResponse.BodyHandlers.ofString());
          if (answer.statusCode() >= 500) {
            throw new IOException(answer.body());
          }
          return answer;
        }
      };
    }
  }

  @Test
  void junitGetsTheVerdictOfACrashTest() {
    ChaosLab.CrashResult result =
        ChaosLab.of(ExampleStore.class).store(store).seconds(20).options("--writes 3").crashTest();
    assertThatThrownBy(result::assertCrashSafe)
        .hasMessageContainingAll("acknowledged writes are lost", "index.html");
  }

  /** With all three nodes up, the one that has synced a write would hide the loss. */
  @Test
  void replicasThatAnswerBeforeTheirFsyncAreFound() throws Exception {
    String start = QUORUM_STORE;
    CommandOutput correct = crashTestUntil(6, start, "--nodes=3", "--writes=3");
    assertThat(correct.exitCode()).as(text(correct)).isEqualTo(Main.DONE);
    assertThat(text(correct)).doesNotContain("In a recorded run");
    String bug = "--env=REPLICA_FSYNC=no";
    CommandOutput found = crashTestUntil(100, start, bug, "--nodes=3", "--writes=3");
    assertThat(text(found))
        .containsPattern(
            "proved After a power loss of all nodes .*n#/log, acknowledged writes are lost");
    String replay = "--replay=" + store.resolve("latest/finding-1");
    assertThat(crashTest(start, bug, "--nodes=3", replay).exitCode()).isEqualTo(Main.NOT_DONE);
    assertThat(text(crashTest(start, bug, replay))).contains("needs --nodes 3");
  }

  @Test
  void aLateNodeMustNotUndoAWriteOfTheOthers() throws IOException {
    Path kept = Files.createDirectories(store.resolve("kept/state")).getParent();
    Files.writeString(
        kept.resolve("replay.edn"),
        """
        {:format 1, :workload {:large-values false, :transactions false},
         :ledger {:sent 0, :uncertain []}, :owners [], :nodes 3}
        """);
    String replay = "--replay=" + kept;
    assertThat(crashTest(QUORUM_STORE, "--nodes=3", replay).exitCode()).isEqualTo(Main.DONE);
    assertThat(crashTest(QUORUM_STORE, "--env=JOIN=overrule", "--nodes=3", replay).exitCode())
        .isEqualTo(Main.NOT_DONE);
  }

  @ParameterizedTest
  @CsvSource({"read", "write"})
  void aPeerThatCrashesInARecoveryIsNeitherRestartedNorReportedAsATimeout(String request)
      throws Exception {
    CommandOutput output =
        crashTestUntil(1, QUORUM_STORE, "--env=CRASH=" + request, "--nodes=3", "--writes=2");
    assertThat(text(output)).containsPattern("does not start or exits: \"n\\d: replica crashed");
  }

  @Test
  void aNodeThatCrashesOnlyWhileTheRunIsRecordedIsReported() throws Exception {
    CommandOutput output =
        crashTestUntil(
            1, QUORUM_STORE, "--env=CRASH=failover", "--nodes=3", "--writes=6", "--workers=1");
    assertThat(text(output))
        .containsPattern("suspected In a recorded run during a failover.*\"n2: lost a peer")
        .contains("part of the recording, as");
    assertThat(store.resolve("latest/finding-1/output.log")).content().contains("lost a peer");
  }

  @Test
  void aNodeThatCrashesOnAPeersDiskErrorIsReported() throws Exception {
    CommandOutput output =
        crashTestUntil(100, QUORUM_STORE, "--env=CRASH=error", "--nodes=3", "--writes=2");
    assertThat(text(output))
        .containsPattern("suspected In a recorded run.* on another node, .*a peer cannot write");
  }

  @Test
  void aRefusedStartIsNoBugIfTheRepairProgramFixesIt() throws Exception {
    String start =
        "--start=cd $LAB_DATA; [ ! -e running ] || { echo error: unclean; exit 1; }; touch running;"
            + " sync .; exec "
            + Path.of("../examples/sound.py").toAbsolutePath()
            + ScheduledRun.NODE_OPTIONS;
    // Every control has the mark of an unclean stop, too, so nothing is proved.
    assertThat(text(crashTestUntil(5, start, "--repair=true", "--writes=2", "--workers=1")))
        .contains("does not start or exits: \"unclean\"", "Unknown.");
    CommandOutput repaired =
        crashTestUntil(2, start, "--repair=rm $LAB_DATA/running", "--writes=2", "--workers=1");
    assertThat(text(repaired))
        .contains("it started only after its repair program", "No bug was proved")
        .doesNotContain("suspected");
  }

  @ParameterizedTest
  @CsvSource({
    "none, 1, The program recovers",
    "exits, 1, does not start or exits",
    "none, 2, acknowledged writes are lost",
    "invents-values, 1, a value that nobody wrote",
    "rejects-writes, 1, rejects writes",
    "never-saves, 1, the next kill loses or changes the key probe"
  })
  void eachConditionOfARecoveryIsChecked(String bug, int writes, String sentence) throws Exception {
    Path state = Files.createDirectories(store.resolve("kept/state"));
    Files.writeString(state.resolve("once1"), "1");
    Files.writeString(
        state.resolveSibling("replay.edn"),
        """
    {:format 1, :workload {:large-values false, :transactions false},
     :ledger {:sent %d, :uncertain []}, :owners []}
    """
            .formatted(writes));
    // A replay prints from a process of its own.
    List<String> words =
        List.of(
            "crash-test",
            FAULTY_STORE,
            "--env=BUG=" + bug,
            "--start-seconds=8",
            "--replay=" + state.getParent());
    Path output = store.resolve("output");
    LabLauncher.child(words)
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start()
        .waitFor();
    assertThat(output).content().containsIgnoringWhitespaces(sentence);
  }

  @ParameterizedTest
  @CsvSource({
    "forgets-once, In a recorded run.* acknowledged writes are lost",
    "segfault-on-stop, In a recorded run during a clean stop.*SIGSEGV",
    "segfault-on-error, In a recorded run.* after a failed .*SIGSEGV",
    "read-only-on-error, After a failed .* for 8 s. That breaks needs-restart=never"
  })
  void anObservedFailureNeedsNoStateThatRepeatsIt(String bug, String pattern) throws Exception {
    CommandOutput output =
        crashTestUntil(
            100,
            FAULTY_STORE,
            "--env=BUG=" + bug,
            "--env=MARK=" + store.resolve("mark"),
            "--needs-restart=never",
            "--start-seconds=8",
            "--writes=2",
            "--workers=1");
    assertThat(text(output)).containsPattern("proved " + pattern);
    assertThat(output.exitCode()).isEqualTo(Main.NOT_DONE);
  }

  @Test
  void aDeclaredQuorumMustSurviveAFailover() throws Exception {
    CommandOutput output =
        crashTestUntil(
            1,
            QUORUM_STORE,
            "--env=NEEDS=all",
            "--quorum=majority",
            "--needs-restart=never",
            "--start-seconds=8",
            "--nodes=3",
            "--writes=2",
            "--workers=1");
    assertThat(text(output))
        .containsPattern("proved In a recorded run during a failover.* no write succeeds for 8 s");
  }

  @Test
  void minCoverageFailsOnlyAPartialTest() throws Exception {
    String run = REPLACE + " && sync .";
    Path xml = store.resolve("junit.xml");
    CommandOutput full =
        commands("echo 0 >f", run, DURABLE, "--min-coverage=100", "--junit-xml=" + xml);
    assertThat(full.exitCode()).as(text(full)).isEqualTo(Main.DONE);
    assertThat(xml).content().containsPattern("Full coverage: (\\d+) of \\1 groups");
    CommandOutput partial =
        crashTestUntil(1, FAULTY_STORE, "--min-coverage=100", "--writes=2", "--workers=1");
    assertThat(text(partial)).contains("requires 100 % of the groups", "Partial coverage");
    assertThat(partial.exitCode()).isEqualTo(Main.UNKNOWN);
  }

  @Test
  void chaosLabPassesItsMinCoverageOn() {
    assertThatThrownBy(ChaosLab.of(ExampleStore.class).store(store).minCoverage(101)::crashTest)
        .hasMessage("--min-coverage 101.0: 0 to 100");
  }
}
