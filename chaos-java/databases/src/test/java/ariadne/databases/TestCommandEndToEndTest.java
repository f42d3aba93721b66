package ariadne.chaos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.network.NetworkNamespaces;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.command.ChildJvm;
import ariadne.command.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whole tests of the unmodified node, as a user does. */
@Tag("slow")
@Timeout(180)
final class TestCommandEndToEndTest {
  private static final long SEED = 11;
  private static final Path HOME = Path.of("").toAbsolutePath().getParent().getParent();

  @TempDir Path store;

  @ParameterizedTest
  @ValueSource(strings = {"proxy", "namespaces"})
  void theUnmodifiedNodeIsLinearizableUnderAllFourFaults(String lab) throws Exception {
    assumeLab(lab);
    Process test = start(lab, 15, "partition,kill,pause,clock");
    try (BufferedReader reader = test.inputReader()) {
      List<String> lines = reader.lines().toList();
      lines.forEach(System.out::println);
      assertThat(test.waitFor()).isZero();
      assertThat(lines).contains("Linearizable.");
    } finally {
      test.destroyForcibly();
    }
    Path directory = store.resolve("latest").toRealPath();
    Map<?, ?> results = (Map<?, ?>) Edn.parse(Files.readString(directory.resolve("results.edn")));
    assertThat(results.get(Keyword.of("valid?"))).isEqualTo(true);
    Map<?, ?> stats = (Map<?, ?>) results.get(Keyword.of("stats"));
    assertThat((Long) stats.get(Keyword.of("ok-count"))).isGreaterThan(100);
    Set<Object> kinds =
        ((List<?>) results.get(Keyword.of("nemesis")))
            .stream()
                .map(fault -> ((Map<?, ?>) fault).get(Keyword.of("kind")))
                .collect(Collectors.toSet());
    assertThat(kinds)
        .containsExactlyInAnyOrder(
            Keyword.of("partition"), Keyword.of("kill"), Keyword.of("pause"), Keyword.of("clock"));
    assertPage(directory);
    assertThat(Main.run("check", directory.resolve("history.edn").toString())).isZero();
  }

  private static void assertPage(Path directory) throws IOException {
    String page = Files.readString(directory.resolve("index.html"));
    assertThat(page).contains("<h1>Linearizable</h1>").hasSizeGreaterThan(100_000);
    Matcher links = Pattern.compile("href=\"(?:\\./)?([^\"#:]+)\"").matcher(page);
    List<String> found = new ArrayList<>();
    while (links.find()) {
      found.add(links.group(1));
      assertThat(directory.resolve(links.group(1))).isNotEmptyFile();
    }
    assertThat(found)
        .contains("history.edn", "results.edn", "test.edn", "n1/node.log", "n3/chain.edn");
  }

  @ParameterizedTest
  @ValueSource(strings = {"proxy", "namespaces"})
  void ctrlCEndsTheTestEarlyWithAVerdict(String lab) throws Exception {
    assumeLab(lab);
    Process test = start(lab, 60, "partition,pause,clock");
    try (BufferedReader reader = test.inputReader()) {
      List<ProcessHandle> processes = awaitPause(test, reader);
      assertThat(store.resolve("latest/journal.edn")).exists();
      assertThat(store.resolve("latest/results.json")).doesNotExist();
      interrupt(test);
      List<String> lines = reader.lines().toList();
      lines.forEach(System.out::println);
      assertThat(test.waitFor()).isZero();
      assertThat(lines)
          .contains("Linearizable.")
          .anyMatch(line -> line.matches("ended early  after \\d+\\.\\d of 60 s"));
      assertThat(processes).noneMatch(TestCommandEndToEndTest::isRunning);
    } finally {
      test.destroyForcibly();
    }
    assertPage(store.resolve("latest").toRealPath());
  }

  @ParameterizedTest
  @ValueSource(strings = {"proxy", "namespaces"})
  void aSecondCtrlCExitsAndEndsAllProcesses(String lab) throws Exception {
    assumeLab(lab);
    Process test = start(lab, 60, "partition,pause,clock");
    try (BufferedReader reader = test.inputReader()) {
      List<ProcessHandle> processes = awaitPause(test, reader);
      interrupt(test);
      awaitLine(reader, "Ctrl-C");
      TimeUnit.MILLISECONDS.sleep(300); // Two signals within 250 ms count as one.
      interrupt(test);
      assertThat(test.waitFor(60, TimeUnit.SECONDS)).as("it ends").isTrue();
      assertThat(test.exitValue()).as("no verdict").isEqualTo(130);
      // The watchdog kills what other threads have started during the exit, so it ends last.
      List<ProcessHandle> left =
          processes.stream().filter(TestCommandEndToEndTest::isRunning).toList();
      assertThat(left).hasSizeLessThan(2);
      for (ProcessHandle watchdog : left) {
        assertThat(watchdog.info().command().orElse("sh")).endsWith("sh");
        for (int tries = 0; isRunning(watchdog); tries++) {
          assertThat(tries).as("the watchdog ends").isLessThan(100);
          TimeUnit.MILLISECONDS.sleep(50);
        }
      }
    } finally {
      test.destroyForcibly();
    }
    assertThat(store.resolve("latest/results.json")).content().contains("\"unknown\"", "a signal");
  }

  @Test
  void sigtermEndsTheTestWithoutAnErrorOrAVerdict() throws Exception {
    assumeLab("namespaces");
    Process test = start("namespaces", 60, "partition,pause,clock");
    try (BufferedReader reader = test.inputReader()) {
      awaitPause(test, reader);
      test.toHandle().destroy(); // Process.destroy() would close the reader.
      assertThat(reader.lines().toList())
          .noneMatch(line -> line.matches(".*(failed|exited|Exception|ariadne:).*"));
      assertThat(test.waitFor()).isEqualTo(143);
    } finally {
      test.destroyForcibly();
    }
    assertThat(store.resolve("latest/results.json")).content().contains("\"unknown\"", "a signal");
  }

  /** Waits until the test pauses a node. Returns all its processes half a second later. */
  private static List<ProcessHandle> awaitPause(Process test, BufferedReader reader)
      throws Exception {
    awaitLine(reader, " s  pause n");
    TimeUnit.MILLISECONDS.sleep(500);
    List<ProcessHandle> processes = test.descendants().toList();
    assertThat(processes).as("five nodes and their watchdog").hasSizeGreaterThan(5);
    return processes;
  }

  private static void awaitLine(BufferedReader reader, String part) throws IOException {
    String line = reader.readLine();
    while (line != null && !line.contains(part)) {
      System.out.println(line);
      line = reader.readLine();
    }
    System.out.println(line);
  }

  private static void interrupt(Process test) throws Exception {
    new ProcessBuilder("kill", "-INT", Long.toString(test.pid())).start().waitFor();
  }

  /** False for a zombie, which is a process that has ended. */
  private static boolean isRunning(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      return stat.charAt(stat.lastIndexOf(')') + 2) != 'Z';
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void anUnknownMutantIsReportedInOneLine() throws Exception {
    Process test = new ProcessBuilder(command("test", "--mutant", "none-such")).start();
    String err = new String(test.getErrorStream().readAllBytes(), UTF_8);
    assumeTrue(!err.contains("no jar in") && !err.contains("nothing is built"), err);
    assertThat(err).startsWith("ariadne: unknown mutant none-such; there are: ");
    assertThat(err.lines()).hasSize(1);
    assertThat(test.waitFor()).isEqualTo(254);
  }

  private static void assumeLab(String lab) {
    assumeTrue(
        lab.equals("proxy") || NetworkNamespaces.isAvailable(),
        () ->
            "skipped, no network"
                + " namespaces here: "
                + NetworkNamespaces.unavailableReason().orElse(""));
    assumeTrue(
        Files.isDirectory(HOME.resolve("node-java/node/target/lib")),
        "skipped, the node is not packaged; mvn verify packages it");
  }

  private Process start(String lab, int seconds, String nemeses) throws IOException {
    System.out.println("seed " + SEED);
    return new ProcessBuilder(
            command(
                "test",
                "--lab",
                lab,
                "--time-limit",
                Integer.toString(seconds),
                "--seed",
                Long.toString(SEED),
                "--pace=spaced",
                "--rate",
                "100",
                "--concurrency",
                "8",
                "--store",
                store.toString(),
                "--require-faults=any", // A signal may come before some kinds.
                "--nemesis",
                nemeses))
        .redirectErrorStream(true)
        .start();
  }

  private static List<String> command(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "--default-signal=INT", // A build in the background of a shell ignores it.
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                ChildJvm.collectorOption(),
                "-Dariadne.home=" + HOME,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(List.of(arguments));
    return command;
  }
}
