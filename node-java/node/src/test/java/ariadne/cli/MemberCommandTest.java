package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.Member;
import ariadne.settings.ClusterSecret;
import ariadne.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster whose nodes were formatted by hand: clients use the file of a node. */
class MemberCommandTest {
  @TempDir private Path dir;

  private FakeNode node;
  private Path file;
  private Path secret;

  @BeforeEach
  void open() throws IOException {
    node = new FakeNode();
    Path data = Files.createDirectories(dir.resolve("var/data"));
    secret = data.resolveSibling(ClusterSecret.NAME);
    file =
        Files.write(
            dir.resolve("n1.properties"),
            List.of(
                "cluster=" + FakeNode.CLUSTER,
                "member.n1=" + node.address,
                "node=n1",
                "data=" + data));
  }

  @AfterEach
  void close() throws InterruptedException {
    node.close();
  }

  private CommandOutput member(String... words) {
    String[] all = new String[words.length + 3];
    all[0] = "member";
    System.arraycopy(words, 0, all, 1, words.length);
    all[words.length + 1] = "--cluster-file";
    all[words.length + 2] = file.toString();
    return CommandOutput.of(all);
  }

  private CommandOutput join(String name) {
    return member(
        "join", name, "127.0.0.1:7004", "--admin=127.0.0.1:7104", "--dir=" + dir.resolve("new"));
  }

  @Test
  void aNewNodeGetsTheSecretFromWhereFormatPutIt() {
    ClusterSecret.readOrCreate(secret);
    assertThat(join("n4").code()).isZero();
    assertThat(NodeConfig.load(dir.resolve("new/n4.properties")).self().id()).isEqualTo(2);
  }

  @Test
  void aNewNodeIsInsecureOnlyIfTheClusterIs() {
    ClusterSecret.readOrCreate(secret);
    join("n4");
    assertThat(NodeConfig.load(dir.resolve("new/n4.properties")).ports().insecure()).isFalse();
    node.statusOverrides = Map.of("insecure", "yes");
    join("n5");
    assertThat(NodeConfig.load(dir.resolve("new/n5.properties")).ports().insecure()).isTrue();
  }

  @Test
  void theNextCommandIsTold() {
    ClusterSecret.readOrCreate(secret);
    assertThat(join("n4").out()).contains("ariadne member add n4 127.0.0.1:7004\n");
    assertThat(join("n1").out()).contains("ariadne member replace n1 127.0.0.1:7004\n");
  }

  @Test
  void withoutTheSecretNothingIsWritten() {
    join("n4").assertBadInput("secret " + secret + " is missing");
    assertThat(dir.resolve("new")).doesNotExist();
  }

  /** The chain has no addresses of the first members. */
  @Test
  void aReplacedMemberKeepsItsAddress() throws IOException {
    Files.write(file, List.of("cluster=" + FakeNode.CLUSTER, "member.n1=" + node.address));
    assertThat(member("replace", "n1").out()).contains("2   n1    " + node.address);
    assertThat(file).content().contains("member.n1=" + node.address);
  }

  @Test
  void theFileOfANodeKeepsItsSettings() throws IOException {
    String before = Files.readString(file);
    assertThat(member("remove", "n4").code()).isZero();
    assertThat(file).hasContent(before);
  }

  private static Map<String, String> history(int id, String blocks) {
    return Map.of("id", "" + id, "applied", "100", "log-start", "81", "history", blocks);
  }

  /** The cluster file lacks n2. With another id, a new node runs at its address. */
  @ParameterizedTest
  @CsvSource({
    "remove n2, 2, 41-100, 1, n2 has the ONLY COPY of blocks 1-40",
    "replace n2, 2, 41-100, 1, n2 has the ONLY COPY of blocks 1-40",
    "remove n2, 3, 41-100, 1, n2 may have the ONLY COPY of blocks 1-40",
    "remove n2 --force, 2, 41-100, 0, keep its disk",
    "replace n2, 3, 41-100, 0, done",
    "remove n2, 2, 1-100, 0, done",
    "remove n2, 3, 1-100, 0, done",
    "remove n1, 2, 41-100, 0, done",
    "remove n1, 3, 41-100, 1, blocks 41-100"
  })
  void theOnlyCopyOfBlocksStays(String command, int id, String onFirst, int code, String message)
      throws Exception {
    try (FakeNode second = new FakeNode()) {
      node.otherMembers = List.of(new Member(2, "n2", second.address));
      node.statusOverrides = history(1, onFirst);
      second.statusOverrides = history(id, "1-100");
      CommandOutput output = member(command.split(" "));
      assertThat(output.out() + output.err()).contains(message);
      assertThat(output.code()).isEqualTo(code);
      assertThat(node.changedMembers).isEqualTo(code == 0);
    }
  }

  @Test
  void refetchRejectsWrongArguments() {
    member("refetch", "n9").assertBadInput("no node n9");
    for (String blocks : List.of("", "7-3", "none", "1-2,5-6", "1-99999999999999999999")) {
      member("refetch", "n1", "--blocks=" + blocks).assertBadInput("not a range of heights");
    }
  }
}
