package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import ariadne.command.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class MaelstromCommandTest {
  @TempDir private Path folder;

  private static String translated(String words) {
    MaelstromCommand command = new MaelstromCommand();
    new CommandLine(command).parseArgs(words.replace("./node", "/bin/sh").split(" "));
    return command.test().command();
  }

  @Test
  void theOptionsOfMaelstromMeanTheSame() {
    assertThat(
            translated(
                "test -w broadcast --bin ./node --node-count 25 --time-limit 20 --rate 100"
                    + " --latency 100 --concurrency 2n --nemesis partition --topology tree4"))
        .contains("--maelstrom /bin/sh", "--nodes 25", "--first-node 0", "--workload broadcast")
        .contains("--time-limit 20", "--rate 100", "--concurrency 50", "--nemesis partition")
        .contains("--latency 100", "--topology tree4");
  }

  @Test
  void theRequiredAvailabilityIsPartOfTheTest() {
    assertThat(translated("test --bin ./node --availability total"))
        .contains("--availability total");
    assertThatThrownBy(() -> translated("test --bin ./node --availability 99"))
        .isInstanceOf(BadInput.class)
        .hasMessage("--availability 99: a fraction such as 0.99, or total");
  }

  /** Programs look for n0, or for n1. */
  @Test
  void withoutANumberTheNodesBeginWithOne() {
    assertThat(translated("test --bin ./node")).doesNotContain("--nodes", "--first-node");
  }

  @Test
  void oneNodeHasNoLinksToCut() {
    assertThat(translated("test --bin ./node --node-count 1 --nemesis partition"))
        .contains("--nodes 1 ", "--nemesis none");
    assertThat(translated("test --bin ./node --node-count 2 --nemesis partition"))
        .contains("--nodes 2 ", "--nemesis partition");
  }

  @Test
  void onlyTransactionsHaveLevels() {
    String options = " --bin ./node --consistency-models read-committed";
    assertThat(translated("test -w txn-list-append" + options)).contains("--level read-committed");
    assertThat(translated("test -w lin-kv" + options)).doesNotContain("--level");
  }

  @Test
  void severalLevelsAreTheStrongestOfThem() {
    assertThat(
            translated(
                "test -w txn-rw-register --bin ./node --consistency-models"
                    + " read-committed,serializable,read-uncommitted"))
        .contains("--level serializable");
  }

  /** Each of these was judged by a test for another level, which the history can keep. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "strong-session-snapshot-isolation,serializable",
        "serializable,strong-session-snapshot-isolation,read-committed",
        "snapshot-isolation,update-serializable",
        "cursor-stability,monotonic-view"
      })
  void levelsWithoutAStrongestAreRefused(String levels) {
    assertThatThrownBy(
            () -> translated("test -w txn-rw-register --bin x --consistency-models " + levels))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("none of these implies the others");
  }

  @Test
  void levelsOfElleAreKnown() {
    String options = "test -w txn-list-append --bin ./node --consistency-models ";
    assertThatThrownBy(() -> translated(options + "monotonic-atomic-view"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("the next weaker isolation level is read-committed");
    assertThat(translated(options + "PL-SI,strong-session-snapshot-isolation"))
        .contains("--level strong-session-snapshot-isolation");
    assertThatThrownBy(() -> translated(options + "PRAM"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("no isolation level is called PRAM");
  }

  @Test
  void nodesCanBeNamed() {
    assertThat(translated("test --bin ./node --nodes n1,n2,n3"))
        .contains("--nodes 3")
        .doesNotContain("--first-node");
    assertThat(translated("test --bin ./node --nodes n0,n1"))
        .contains("--nodes 2", "--first-node 0");
    assertThat(translated("test --bin ./node --nodes a,b --concurrency 4n"))
        .contains("--nodes 2", "--concurrency 8")
        .doesNotContain("--first-node");
  }

  @Test
  void argumentsOfTheProgramComeAfterTwoDashes() {
    assertThat(translated("test --bin ./node -- --verbose 7"))
        .contains("--argument=--verbose --argument 7");
  }

  @Test
  void whatIsWrongIsNamed() throws Exception {
    assertThatThrownBy(() -> translated("test --bin ./node --node-count 0"))
        .isInstanceOf(BadInput.class)
        .hasMessage("--node-count 0: 1 to 100");
    assertThatThrownBy(() -> translated("test --bin ./node -w lin-kw"))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("unknown workload \"lin-kw\"; known are: echo, ");
    Path program = Files.writeString(folder.resolve("node.py"), "print()");
    assertThat(
            Main.run(
                new MaelstromCommand(),
                "maelstrom",
                "test",
                "--bin",
                program.toString(),
                "-w",
                "echo"))
        .isEqualTo(Main.BAD_INPUT);
  }

  @Test
  @Tag("slow")
  void withARateOfZeroTheNodesOnlyRunAndLog() throws Exception {
    String node =
        """
        while read -r line; do
          echo "got $line" >&2
          echo "$line" | sed -E 's/"src"/"DEST"/; s/"dest"/"src"/; s/"DEST"/"dest"/
            s/"type":"(\\w+)"/"type":"\\1_ok"/; s/"msg_id"/"in_reply_to"/'
        done
        """;
    Path script = Files.writeString(folder.resolve("node"), node);
    String words =
        "maelstrom test -w broadcast --bin /bin/sh --node-count 1 --time-limit 6 --rate 0"
            + " --nemesis pause --nemesis-interval 1 --seed 1 --store";
    List<String> arguments = new ArrayList<>(List.of(words.split(" ")));
    arguments.addAll(List.of(folder.toString(), script.toString(), "–-nemesis"));
    assertThat(Main.run(new MaelstromCommand(), arguments.toArray(String[]::new)))
        .isEqualTo(Main.UNKNOWN);
    assertThat(Files.readAllLines(folder.resolve("latest/n0/node.log")))
        .filteredOn(line -> line.startsWith("got "))
        .extracting(line -> line.replaceFirst(".*\"type\":\"(\\w+).*", "$1"))
        .containsExactly("init", "topology");
    assertThat(folder.resolve("latest/schedule.txt")).content().contains("pause n0");
    assertThat(folder.resolve("latest/results.json"))
        .content()
        .contains("--rate 0", "typographic dash");
  }
}
