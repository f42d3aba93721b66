package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any bad input gives one line that says what is wrong, and exit code 254. */
final class BadInputTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test --nemesis earthquake          | unknown nemesis "earthquake"; known are: partition
          test --nemesis kill,kill           | nemesis kill is named twice
          test --nemesis partition:star      | unknown partition shape "star"; known are: one
          test --nemesis kill:bridge         | unknown kill shape "bridge"
          test --nodes 2                     | --nodes 2: 3 to 9
          test --nodes 10                    | --nodes 10: 3 to 9
          test --nodes x                     | --nodes': 'x' is not an integer
          test --workload tree               | unknown workload tree; there are: register, set
          test --lab cloud --nodes 3         | unknown lab "cloud"; known are: auto
          test --lab ssh                     | --lab ssh needs --inventory FILE
          test --lab ssh --inventory no.ini  | can't read the inventory no.ini: there is no
          test --inventory no.ini            | --inventory no.ini belongs to --lab ssh
          test --lab proxy --expect-restarts | --expect-restarts belongs to --lab ssh
          test --lab ssh --inventory x --mutant stale-reads | deploy the mutant with ansible
          test --rate 0                      | --rate 0.0: above 0
          test --rate NaN                    | --rate NaN: above 0
          test --rate many                   | --rate': 'many' is not a number, such as 0.5
          test --time-limit 0                | --time-limit 0: 1 to 86400
          test --time-limit -5               | --time-limit -5: 1 to 86400
          test --concurrency 0               | --concurrency 0: 1 to 1000
          test --seed heads                  | --seed': 'heads' is not an integer
          test --port 7                      | --port belongs to --start COMMAND or --target DIR
          test --target nowhere              | --target nowhere is not a folder; the bundled targets
          test --start x --target y          | --target DIR replaces --start COMMAND
          test --start x --port 70000        | port 70000: 1 to 65535
          test --start x --lab ssh           | --lab ssh needs --inventory FILE
          test --start x --mutant y          | --mutant y is a bug of Ariadne's own database
          test --start x --fault-seconds y   | --fault-seconds y: a number, or a range such as 2-5
          test --start x --answer-seconds 0  | --answer-seconds 0: a number from 0.1 to 60
          test --start x --answer-seconds 2s | --answer-seconds 2s: a number from 0.1 to 60
          test --start x --nemesis kill:primaries | these faults target the leader
          test --schedule nowhere            | can't read the schedule nowhere: there is no such
          test --workload set:size=5         | set has no setting "size=5"
          try                                | which database? ./ariadne try FOLDER
          try nowhere                        | --target nowhere is not a folder; the bundled targets
          try redis --target y               | --target y and redis: name one database
          try x --start y                    | --target DIR replaces --start COMMAND
          shrink nowhere                     | there are no results of a test in nowhere
          shrink --budget 0                  | --budget 0: at least 1
          known-bugs nowhere                 | --target nowhere is not a folder
          test --earthquake                  | unknown option --earthquake (./ariadne test --help
          test --nodes                   | missing required parameter for option '--nodes' (N)
          test --nodes 3 --nodes 5           | option '--nodes' (N) should be specified only once
          test register                      | one argument too many: register
          check                              | missing required parameter: 'FILE'
          check nowhere.edn                  | there is no file nowhere.edn
          check nowhere.edn --model bank     | there is no file nowhere.edn
          check nowhere.edn --time-limit 0   | --time-limit 0: at least 1
          sail                               | unknown command sail
          test --nemsis kill                 | unknown option --nemsis; did you mean --nemesis?
          """)
  void badInputIsReportedInOneLine(String command, String line) {
    assertRejected(CommandOutput.of(command.split(" ")), line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash-test                         | which database?
          try redis more                     | one argument too many: more (./ariadne try --help
          test a                             | one argument too many: a (./ariadne test --help
          replay nowhere                     | there is no test or regression file at nowhere
          replay --times 0                   | --times 0: at least 1
          replay one two                     | replay takes one file or directory
          hunt --tries 3                     | --tries belongs to --recheck
          hunt --recheck --tries 0           | at least 1
          hunt --recheck --merge a           | --merge accepts no other option
          hunt --rounds 3                    | --rounds is only for ./ariadne test
          test --workload append             | only register and set; --target ariadne
          hunt --workload lease,feed         | only register and set; --target ariadne
          test --client h2:mem:a             | a database URL begins with jdbc:
          test --start x --client sqlite:a   | a database URL begins with jdbc:
          hunt --client jdbc:h2:mem:x        | a hunt injects faults
          crash-test --run x                 | --run and --check need each other
          crash-test --setup x --start y     | --setup belongs to --run
          crash-test --run x --check y --start z | --run and --check replace --target
          crash-test --run x --check y --port 1  | --port belongs to --start
          crash-test --start x --part 3/2    | --part 3/2
          crash-test --start x --start-seconds 0 | --start-seconds 0
          crash-test --start x --replay nowhere  | --replay nowhere is not the folder of a finding
          crash-test --start x --resume nowhere  | nowhere has no progress.edn
          crash-test --start x --nodes 2     | --nodes 2: 1, or 3 to 9
          test --start x --nodes 2 --nemesis corruption | --nodes 2: corruption damages only
          crash-test --start x --mutant y    | is a bug of Ariadne's own database
          crash-test --repair x              | --repair belongs to --start
          crash-test --run x --check y --nodes 3 | --run tests one program
          crash-test --start x --writes 0    | --writes 0: 1 to 10000
          """)
  void badInputOfOtherCommandsIsReportedInOneLine(String command, String line) {
    assertRejected(CommandOutput.of(command.split(" ")), line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test --ports 7                     | --ports belongs to --start COMMAND or --target DIR
          test --start x --ports 1,,3        | --ports 1,,3: expected each node's ports
          test --start x --ports 1,2+1       | 1 is listed twice
          test --start x --ports 0,1         | a port is 1 to 65534
          test --start x --ports 1,2,3,4,5,6,7,8,9,10 | at most 9 nodes
          test --start x --ports 1,2 --port 3    | --ports replaces --port
          test --start x --ports 1,2 --nodes 3   | --nodes 3: --ports 1,2 describes 2 nodes
          test --start x --ports 1,2 --lab proxy | --ports needs --lab namespaces
          test --start x --ports 1,2 --lab ssh   | --ports is for nodes on this machine
          try --start x --ports 1,2 --nodes 3    | --nodes 3: --ports 1,2 describes 2 nodes
          try --start x --start-seconds 0        | --start-seconds 0: 1 to 3600
          crash-test --start x --ports 1,2       | a crash test has 1 node, or 3 to 9
          """)
  void badPortsAreReportedInOneLine(String command, String line) {
    assertRejected(CommandOutput.of(command.split(" ")), line);
  }

  @ParameterizedTest
  @ValueSource(strings = {"test", "check"})
  void eachCommandHasHelp(String command) {
    CommandOutput output = CommandOutput.of(command, "--help");
    assertThat(output.exitCode()).isZero();
    assertThat(output.out()).startsWith("Usage: ariadne " + command).contains("--time-limit");
  }

  @Test
  void aMissingCommandIsReported() {
    assertRejected(CommandOutput.of(), "missing required subcommand");
  }

  @Test
  void anUnknownModelIsRejected() throws Exception {
    assertRejected(
        CommandOutput.of("check", sample("old-register.edn"), "--model", "tree"),
        "no model is called tree; there are [register, cas-register, set, queue, queue-twice, lock,"
            + " counter, list-append, rw-register, bank, lease, watch, log, broadcast, unique-ids,"
            + " echo, feed, registers-and-sets]");
  }

  @Test
  void aModelThatDoesNotSuitTheHistoryIsRejected() throws Exception {
    assertRejected(
        CommandOutput.of("check", sample("new-set.edn"), "--model", "register"),
        ":add is not an operation of the model register");
  }

  @Test
  void aTruncatedHistoryIsRejected() throws Exception {
    assertRejected(
        CommandOutput.of("check", sample("truncated.edn")),
        "truncated.edn, line 7: ",
        "the file is cut off");
  }

  @Test
  void anEmptyHistoryIsRejected() throws Exception {
    String file = Files.createFile(directory.resolve("empty.edn")).toString();
    assertRejected(
        CommandOutput.of("check", file), "empty.edn, line 1: the file holds no operation");
  }

  @Test
  void aDirectoryIsNoHistory() {
    assertRejected(
        CommandOutput.of("check", directory.toString()), directory.toString(), "irectory");
  }

  @Test
  void aBinaryFileIsNoHistory() throws Exception {
    Path file = Files.write(directory.resolve("binary.edn"), new byte[] {(byte) 0xff, 0, 1, 2});
    assertRejected(CommandOutput.of("check", file.toString()), "is not UTF-8 text");
  }

  @Test
  void aHistoryThatIsNestedTooDeepIsRejected() throws Exception {
    Path file = Files.writeString(directory.resolve("deep.edn"), "[".repeat(1_000_000));
    assertRejected(CommandOutput.of("check", file.toString()), "deep.edn");
  }

  @Test
  void anInventoryNeedsThreeNodes() throws Exception {
    String file = Files.writeString(directory.resolve("two.ini"), "[nodes]\nn1\nn2\n").toString();
    assertRejected(
        CommandOutput.of("test", "--lab", "ssh", "--inventory", file),
        file + " has 2 hosts in [nodes]; 3 to 9 are needed, since fewer than 3 survive no");
  }

  @Test
  void theNumberOfNodesMustBeThatOfTheInventory() throws Exception {
    String file = Files.writeString(directory.resolve("three.ini"), "[nodes]\nn[1:3]\n").toString();
    assertRejected(
        CommandOutput.of("test", "--lab", "ssh", "--inventory", file, "--nodes", "5"),
        "--nodes 5: the inventory " + file + " names 3");
  }

  static String sample(String name) throws Exception {
    return Path.of(BadInputTest.class.getResource(name).toURI()).toString();
  }

  static void assertRejected(CommandOutput output, String... parts) {
    assertThat(output.err()).startsWith("ariadne: ").endsWith("\n").contains(parts);
    assertThat(output.err().lines()).as(output.err()).hasSize(1);
    assertThat(output.err()).doesNotContain("Exception", "\tat ");
    assertThat(output.out()).isEmpty();
    assertThat(output.exitCode()).isEqualTo(254);
  }

  @ParameterizedTest
  @CsvSource({"crash-test, --fault-seconds", "crash-test, --upgrade", "try, --upgrade-image"})
  void aCommandWithoutTimedFaultsRefusesTheirOptions(String command, String option) {
    CommandOutput output = CommandOutput.of(command, "--start=x", option + "=3");
    assertThat(output.exitCode()).isEqualTo(254);
    assertThat(output.err()).containsIgnoringCase("unknown option").contains(option);
  }
}
