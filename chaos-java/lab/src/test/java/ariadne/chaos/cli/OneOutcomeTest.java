package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.SystemTool;
import ariadne.chaos.results.RunResult;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs real commands, and compares the exit code, the terminal and all stored results. */
@Tag("slow")
@Timeout(180)
final class OneOutcomeTest {
  private static final String LATE = "never happens";

  @TempDir Path place;
  private Process process;

  private void start(String command) throws IOException {
    startPlain(command + " --junit-xml=junit.xml");
  }

  private void startPlain(String command) throws IOException {
    Files.writeString(
        place.resolve("late"), "ariadne schedule 1\n0.1 pause n1 for 1\n900 kill n1 for 1\n");
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    String store = Path.of("src/test/python/aging_store.py").toAbsolutePath().toString();
    words.addAll(
        List.of(
            "--start=python3 " + ShellQuotes.quote(store),
            "--env=BUSY=" + place.resolve("busy"),
            "--lab=proxy",
            "--rate=100",
            "--concurrency=3"));
    launch(words);
  }

  private void launch(List<String> words) throws IOException {
    ProcessBuilder child = LabLauncher.child(words);
    // A build ignores SIGINT in the background, and SIGHUP under nohup. Children inherit that.
    String reset = "$SIG{INT} = $SIG{HUP} = 'DEFAULT'; exec @ARGV";
    child.command().addAll(0, List.of("perl", "-e", reset));
    process =
        child
            .directory(place.toFile())
            .redirectErrorStream(true)
            .redirectOutput(place.resolve("terminal").toFile())
            .start();
  }

  @AfterEach
  void stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }

  private String read(String file) throws IOException {
    return Files.readString(place.resolve(file)).replaceAll("\\s+", " ");
  }

  private void signalWhen(String signal, Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      assertThat(process.waitFor(50, TimeUnit.MILLISECONDS)).as(read("terminal")).isFalse();
    }
    SystemTool.run("/bin/sh", "-c", "kill -" + signal + " " + process.pid());
  }

  private void assertOutcome(int exitCode, String folder, String... everywhere) throws Exception {
    assertThat(process.waitFor()).as(read("terminal")).isEqualTo(exitCode);
    String verdict = List.of("valid", "invalid", "unknown").get(Math.min(exitCode, 2));
    assertThat(read("terminal")).contains(everywhere);
    assertThat(read(folder + "/results.json"))
        .contains("\"verdict\":\"" + verdict)
        .contains(everywhere);
    assertThat(read(folder + "/index.html")).contains("Verdict: " + verdict).contains(everywhere);
    assertThat(read("junit.xml"))
        .contains(
            "failures=\"%d\" errors=\"%d\"".formatted(exitCode == 1 ? 1 : 0, exitCode > 1 ? 1 : 0))
        .contains(everywhere)
        .endsWith("</testsuite>");
    if (folder.endsWith("latest")) {
      assertThat(RunResult.read(place.resolve(folder)).validity().exitCode())
          .isEqualTo(Math.min(exitCode, 2));
      assertThat(read(folder + "/results.edn")).contains(everywhere);
    }
  }

  @Test
  void aFailedStartReplacesAPass() throws Exception {
    start("test --nodes=1 --schedule=late --time-limit=1 --may-lag=1 --require-faults=none");
    assertOutcome(0, "store/latest", LATE, "may-lag=1", "disk errors", "But --may-lag excused");
    start("test --nodes=1 --schedule=late --time-limit=1 --env=BUG=start");
    assertOutcome(254, "store/latest", LATE, "store.conf is missing");
  }

  @Test
  void anInterruptedTestKeepsItsFailure() throws Exception {
    start("test --nodes=2 --schedule=late");
    signalWhen("INT", () -> Files.exists(place.resolve("busy")));
    assertOutcome(1, "store/latest", "Not linearizable", "n2 never showed a write", "ended early");
    assertThat(read("store/latest/index.html"))
        .as("separate nodes also differ in their final reads")
        .doesNotContain("add --may-lag");
  }

  @Test
  void oneInterruptEndsTheChecksAndKeepsTheHistory() throws Exception {
    startPlain("test --nodes=1 --nemesis=none --time-limit=1 --may-lag=600");
    signalWhen("INT", () -> read("terminal").contains("reading once more"));

    assertThat(process.waitFor()).isEqualTo(2);
    assertThat(read("terminal")).contains("Ctrl-C ended the checks after the workload");
    assertThat(read("store/latest/history.edn")).contains(":ok");
    assertThat(analyze(place.resolve("store/latest"))).isEqualTo(2);
  }

  @Test
  void anInterruptLeavesMessagesTheirTimeToArrive() throws Exception {
    Files.copy(Path.of("src/test/python/gossip_client.py"), place.resolve("client"));
    startPlain("test --nodes=2 --nemesis=none --workload=broadcast --client=./client");
    Path messages = place.resolve("busy");
    signalWhen("INT", () -> Files.exists(messages) && Files.readAllLines(messages).size() > 50);

    assertThat(process.waitFor()).as(read("terminal")).isZero();
    assertThat(read("terminal")).contains("ended early");
  }

  @ParameterizedTest
  @CsvSource({"INT, 2, interrupted", "TERM, 143, signal ended the run"})
  void aCancelledTestDoesNotPass(String signal, int exitCode, String reason) throws Exception {
    start("test --nodes=1 --schedule=late --time-limit=60 --budget=5");
    signalWhen(signal, () -> Files.exists(place.resolve("busy")));
    assertOutcome(exitCode, "store/latest", LATE, reason);
  }

  @ParameterizedTest
  @CsvSource({"TERM, 143", "HUP, 129", "KILL, 137"})
  void aProofSurvivesASignal(String signal, int exitCode) throws Exception {
    startPlain("test --nodes=2 --schedule=late");
    Path latest = place.resolve("store/latest");

    signalWhen(signal, () -> read("terminal").contains("FAILED") && analyze(latest) == 1);
    assertThat(process.waitFor()).isEqualTo(exitCode);
    assertThat(analyze(latest)).isOne();
    if (!signal.equals("KILL")) {
      assertThat(read("terminal")).contains("Invalid.", "a signal ended the run");
      assertThat(read("store/latest/results.json")).contains("\"verdict\":\"invalid", "proved");
      assertThat(RunResult.read(latest).failures()).hasSize(1);
    }
  }

  @Test
  void aCancelledMaelstromTestPrintsNoStackTrace() throws Exception {
    Path echo = Path.of("../examples/maelstrom/echo.py").toAbsolutePath();
    String history = "store/latest/history.edn";
    launch(List.of("maelstrom", "test", "--workload=echo", "--node-count=1", "--bin=" + echo));
    signalWhen("TERM", () -> Files.exists(place.resolve(history)) && read(history).contains(":ok"));

    assertThat(process.waitFor()).isEqualTo(143);
    assertThat(read("terminal")).contains("a signal ended the run").doesNotContain("Exception");
  }

  @Test
  void aProofBeforeASignalIsAFailureInTheJunitReport() throws Exception {
    start("test --nodes=2 --schedule=late");
    signalWhen("TERM", this::hasChildFailed);

    assertThat(process.waitFor()).isEqualTo(143);
    assertThat(read("junit.xml")).contains("failures=\"1\" errors=\"0\"", "a signal ended the run");
  }

  /** The output of a test that runs in a child is a file in the store. */
  private boolean hasChildFailed() throws IOException {
    Path store = Files.createDirectories(place.resolve("store"));
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(store, "*.log")) {
      Iterator<Path> log = logs.iterator();
      return log.hasNext() && Files.readString(log.next()).contains("FAILED");
    }
  }

  private static int analyze(Path test) {
    return CommandOutput.of("analyze", test.toString()).exitCode();
  }

  @Test
  void aRecheckRepeatsTheRoundsThatABugNeeds() throws Exception {
    String hunt = "hunt --nodes=1 --nemesis=none --workload=register --time-limit=1 --clusters=1";
    start(hunt + " --env=BUG=aged");
    signalWhen("HUP", () -> read("terminal").contains("new: "));
    String folder = "store/" + place.resolve("store").toFile().list()[0];
    assertThat(process.waitFor()).isEqualTo(129);
    assertThat(read(folder + "/results.json")).contains("\"verdict\":\"invalid", "proved");
    assertThat(read("junit.xml")).contains("cause 1", "errors=\"1\"", "a signal ended the run");
    start(hunt + " --recheck --tries=1 --env=BUG=aged");
    assertOutcome(1, folder + "/recheck", "Still fails");
    start(hunt + " --recheck --tries=1");
    assertOutcome(0, folder + "/recheck", "Only in the hunt: --env BUG=aged");
  }
}
