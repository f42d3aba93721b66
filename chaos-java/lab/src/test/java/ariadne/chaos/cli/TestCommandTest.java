package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.targets.KnownTargets;
import ariadne.command.ShellQuotes;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parses options into a plan, and turns the plan back into a command. */
final class TestCommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--seed 7",
        "--seed 7 --rate 300 --concurrency 20",
        "--seed 7 --pace standard",
        "--seed=7 --workload set --nodes 3 --time-limit 5 --nemesis none --rate 0.5",
        "--seed -3 --nemesis partition:one+bridge+one-way,clock:strobe --concurrency 4",
        "--seed 9223372036854775807 --lab proxy --mutant stale-reads --rate 1e4",
        "--seed 1 --store /tmp/other/store --nemesis kill",
        "--seed 1 --served 99.5"
      })
  void theCommandOfAPlanGivesTheSamePlan(String text) throws Exception {
    TestSpec plan = parse(List.of(text.split(" ")));
    assertThat(parse(splitInShell(plan.command()))).isEqualTo(plan);
  }

  @Test
  void theOptionsOfAnotherDatabaseAreInTheCommand() throws Exception {
    String start = "./mykv --listen $LAB_IP:8080";
    for (List<String> options :
        List.of(
            List.of("--start", start),
            List.of("--start", start, "--client", "redis", "--port", "7", "--env", "MODE=a b"),
            List.of("--start", start, "--read", "GET /v1/{key}", "--cas", "POST /{key} {old}"),
            List.of("--start", start, "--fault-interval", "8-9"),
            List.of("--start", start, "--fault-seconds", "20-60", "--nemesis", "kill:one"))) {
      TestSpec plan = parse(options);
      assertThat(plan.program().start()).isEqualTo(start);
      assertThat(parse(splitInShell(plan.command())))
          .usingRecursiveComparison()
          .ignoringFields("target.program.clients", "tempo.scalable")
          .isEqualTo(plan);
      assertThat(splitInShell(plan.command())).containsAll(options);
    }
  }

  @Test
  void aScheduleCanBeInTheFolderOfTheDatabase(@TempDir Path folder) throws Exception {
    for (String program : List.of("start", "client")) {
      assertThat(Files.createFile(folder.resolve(program)).toFile().setExecutable(true)).isTrue();
    }
    for (String name : List.of("faults", "src")) { // The working directory has a directory src.
      Path schedule = Files.writeString(folder.resolve(name), "ariadne schedule 1\n1 kill n1");
      TestSpec plan = parse(List.of("--target", folder.toString(), "--schedule", name));
      assertThat(plan.schedule()).isEqualTo(schedule.toString());
    }
  }

  /** The tables of the databases that come with the lab, with their schedules and properties. */
  @Test
  void eachKnownBugIsATestThatTheLabAccepts() throws Exception {
    for (String name : KnownTargets.names()) {
      assertThat(parse(List.of("--target", name)).program().name()).isEqualTo(name);
      Path table = KnownTargets.folder(Path.of(name)).resolve("known-bugs");
      if (Files.exists(table)) {
        List<KnownBug> bugs = KnownBug.parse(name, Files.readAllLines(table));
        assertThat(bugs).extracting(KnownBug::exitCode).contains(0, 1);
        for (KnownBug bug : bugs) {
          assertThat(bug.tags().isEmpty()).as(bug.command()).isEqualTo(bug.exitCode() == 0);
        }
        for (int index : Scale.sample(bugs.size(), 1)) {
          KnownBug bug = bugs.get(index);
          if (bug.isCrashTest()) {
            assertThat(bug.crashTest(Path.of("s")).maxStates()).isPresent();
            continue;
          }
          assertThat(parse(splitInShell(bug.command())).program().folder()).endsWith(bug.target());
        }
      }
    }
  }

  @Test
  void aScheduleMaySpeakOfLeadersInItsComments(@TempDir Path folder) throws Exception {
    Path schedule =
        Files.writeString(folder.resolve("faults"), "ariadne schedule 1\n1 kill n1 # a leader\n");
    assertThat(parse(List.of("--start", "x", "--schedule", schedule.toString())).schedule())
        .isEqualTo(schedule.toString());
  }

  @Test
  void theNameOfTheStoreIsQuoted() throws Exception {
    for (String name : List.of("my store", "it's", "$HOME", "a;b", "\u00fc")) {
      TestSpec plan = parse(List.of("--seed", "1", "--store", name));
      assertThat(plan.store()).isEqualTo(Path.of(name));
      assertThat(parse(splitInShell(plan.command()))).isEqualTo(plan);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", ""})
  void withoutNemesisTheCommandSaysNone(String text) throws Exception {
    TestSpec plan = parse(List.of("--seed", "1", "--nemesis", text));
    assertThat(plan.nemeses()).isEmpty();
    assertThat(plan.command()).contains(" --nemesis none ");
  }

  @Test
  void anOptionNamesTheLogLinesThatProveACrash() throws Exception {
    TestSpec plan = parse(List.of("--start", "true", "--crash", "^Trace"));
    assertThat(parse(splitInShell(plan.command())).contract().crash().map(Object::toString))
        .contains("^Trace");
  }

  @Test
  void listsMayHaveSpaces() throws Exception {
    TestSpec plan = parse(List.of("--nemesis", " partition , kill : one + minority "));
    assertThat(plan.nemeses()).containsExactly("partition", "kill:one+minority");
    assertThat(plan.command()).contains(" --nemesis partition,kill:one+minority ");
    assertThat(parse(splitInShell(plan.command())).nemeses()).isEqualTo(plan.nemeses());
  }

  /** A child process gets the arguments; a person gets them quoted for a shell. */
  @Test
  void anyTestSurvivesTheWayToAnotherProcess(@TempDir Path folder) throws IOException {
    assertThat(Files.createFile(folder.resolve("start")).toFile().setExecutable(true)).isTrue();
    Files.writeString(
        folder.resolve("target.properties"), "client=http\nnodes=3\nstart-seconds=9\nserved=50\n");
    Path inventory = Files.writeString(folder.resolve("hosts"), "[nodes]\nn[1:7]\n");
    List<String> targets =
        List.of(
            "",
            "--start 'a \"$B\"' --value-at '' --header 'Key: s3cret' --env 'A=-x y'",
            ShellQuotes.words(List.of("--target", folder.toString())),
            ShellQuotes.words(
                List.of("--target=" + folder, "--lab=ssh", "--inventory=" + inventory)),
            "--image x:1 --argument '' --argument=-- --argument=--seed --volume /a");
    List<String> options =
        List.of(
            "--nodes 5",
            "--start-seconds 60",
            "--rate 0.5",
            "--concurrency 7",
            "--rounds 3",
            "--pace serial",
            "--seed=-4",
            "--served 99",
            "--may-exit disk",
            "--nemesis kill:one,clock",
            "--workload set,append --level repeatable-read",
            "--store=-s");
    Random random = new Random(1);
    for (int round = 0; round < Scale.rounds(8); round++) {
      String text =
          targets.get(round % targets.size())
              + options.stream()
                  .filter(it -> random.nextBoolean())
                  .collect(Collectors.joining(" ", " ", ""));
      TestSpec test = TestOptions.parse(text).resolve();
      String sent = ShellQuotes.words(LabLauncher.arguments(test).stream().skip(1).toList());
      assertThat(sent).doesNotContain("s3cret");
      assertThat(TestOptions.parse(sent).resolve())
          .as(text)
          .usingRecursiveComparison()
          .ignoringFields("target.program.clients")
          .isEqualTo(test);
    }
  }

  private static TestSpec parse(List<String> text) {
    return TestOptions.parse(text).resolve();
  }

  /** Lets a shell split the command into words, without {@code ./ariadne test}. */
  private static List<String> splitInShell(String command) throws IOException {
    assertThat(command).startsWith("./ariadne test ");

    return OptionWords.split(command.substring("./ariadne test ".length()));
  }
}
