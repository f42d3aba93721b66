package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.TestSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Parses options into a plan, and turns the plan back into a command. */
final class TestCommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--seed 7",
        "--seed=7 --workload set --nodes 3 --time-limit 5 --nemesis none --rate 0.5",
        "--seed -3 --nemesis partition:one+bridge+one-way,clock:strobe --concurrency 4",
        "--seed 9223372036854775807 --lab proxy --mutant stale-reads --rate 1e4",
        "--seed 1 --lab ssh --inventory ansible/inventory.ini --expect-restarts --workload set",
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
            List.of("--start", start, "--fault-seconds", "20-60", "--nemesis", "kill:one"))) {
      TestSpec plan = parseAndCheck(options);
      assertThat(plan.program().start()).isEqualTo(start);
      assertThat(parseAndCheck(splitInShell(plan.command())))
          .usingRecursiveComparison()
          .ignoringFields("program.clients")
          .isEqualTo(plan);
      assertThat(splitInShell(plan.command())).containsAll(options);
    }
  }

  @Test
  void aScheduleCanBeInTheFolderOfTheDatabase(@TempDir Path folder) throws Exception {
    for (String program : List.of("start", "client")) {
      assertThat(Files.createFile(folder.resolve(program)).toFile().setExecutable(true)).isTrue();
    }
    Path schedule = Files.writeString(folder.resolve("faults"), "ariadne schedule 1\n1 kill n1");
    TestSpec plan = parseAndCheck(List.of("--target", folder.toString(), "--schedule", "faults"));
    assertThat(plan.schedule()).isEqualTo(schedule.toString());
  }

  /** The tables of the databases that come with the lab, with their schedules and properties. */
  @Test
  void eachKnownBugIsATestThatTheLabAccepts() throws Exception {
    for (String name : KnownTargets.names()) {
      assertThat(parseAndCheck(List.of("--target", name)).program().name()).isEqualTo(name);
      Path table = KnownTargets.folder(Path.of(name)).resolve("known-bugs");
      if (Files.exists(table)) {
        List<KnownBugsCommand.KnownBug> bugs =
            KnownBugsCommand.parse(name, Files.readAllLines(table));
        assertThat(bugs).extracting(KnownBugsCommand.KnownBug::exitCode).contains(0, 1);
        for (KnownBugsCommand.KnownBug bug : bugs) {
          assertThat(bug.reason().isEmpty()).as(bug.command()).isEqualTo(bug.exitCode() == 0);
          assertThat(parseAndCheck(splitInShell(bug.command())).program().name()).isEqualTo(name);
        }
      }
    }
  }

  @Test
  void aScheduleMaySpeakOfLeadersInItsComments(@TempDir Path folder) throws Exception {
    Path schedule =
        Files.writeString(folder.resolve("faults"), "ariadne schedule 1\n1 kill n1 # a leader\n");
    assertThat(parseAndCheck(List.of("--start", "x", "--schedule", schedule.toString())).schedule())
        .isEqualTo(schedule.toString());
  }

  private static TestSpec parseAndCheck(List<String> text) {
    TestCommand command = new TestCommand();
    new CommandLine(command).parseArgs(text.toArray(String[]::new));
    command.chooseSeed(() -> 1);
    command.checkOptions();
    return command.plan();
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
  void listsMayHaveSpaces() throws Exception {
    TestSpec plan = parseAndCheck(List.of("--nemesis", " partition , kill : one + minority "));
    assertThat(plan.nemeses()).containsExactly("partition", "kill:one+minority");
    assertThat(plan.command()).contains(" --nemesis partition,kill:one+minority ");
    assertThat(parseAndCheck(splitInShell(plan.command()))).isEqualTo(plan);
  }

  @Test
  void theProcessInTheNamespacesGetsTheSeedOnce() {
    assertThat(argumentsInNamespaces("--seed", "7", "--nodes", "3"))
        .doesNotContain("--nodes 3 --seed")
        .contains("--seed 7");
    assertThat(argumentsInNamespaces("--seed=7")).isEqualTo("test --seed=7");
    assertThat(argumentsInNamespaces("--nodes", "3")).isEqualTo("test --nodes 3 --seed 99");
  }

  private static String argumentsInNamespaces(String... text) {
    List<String> args = new ArrayList<>(List.of("test"));
    args.addAll(List.of(text));
    TestCommand command = new TestCommand();
    new CommandLine(CommandSpec.create())
        .addSubcommand(command)
        .parseArgs(args.toArray(String[]::new));
    command.chooseSeed(() -> 99);
    return String.join(" ", command.arguments());
  }

  private static TestSpec parse(List<String> text) {
    TestCommand command = new TestCommand();
    new CommandLine(command).parseArgs(text.toArray(String[]::new));
    return command.plan();
  }

  /** Lets a shell split the command into words, without {@code ./ariadne test}. */
  private static List<String> splitInShell(String command) throws IOException {
    assertThat(command).startsWith("./ariadne test ");
    Process shell =
        new ProcessBuilder(
                "/bin/sh", "-c", "printf '%s\\n' " + command.substring("./ariadne test ".length()))
            .start();
    return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .lines()
        .toList();
  }
}
