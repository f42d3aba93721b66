package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Sha256Hasher;
import ariadne.command.FreePorts;
import ariadne.command.ShellQuotes;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that can't start says why in one line, and exits with 254. */
class ServerCommandTest {
  @TempDir private Path dir;

  private final Map<String, String> settings = new TreeMap<>();

  @BeforeEach
  void createValidSettings() {
    settings.putAll(
        Map.of(
            "cluster",
            "c",
            "node",
            "n1",
            "listen",
            "127.0.0.1:2",
            "admin",
            "127.0.0.1:3",
            "data",
            dir.resolve("data").toString(),
            "member.n1",
            "127.0.0.1:2",
            "member.n2",
            "127.0.0.1:4"));
  }

  private Path config() {
    Path file = dir.resolve("n1.properties");
    List<String> lines = new ArrayList<>();
    settings.forEach((key, value) -> lines.add(key + "=" + value));
    try {
      Files.write(file, lines);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return file;
  }

  private CommandOutput runServer() {
    return CommandOutput.of("server", "--config", config().toString());
  }

  private CommandOutput runServerWith(String key, String value) {
    settings.put(key, value);
    return runServer();
  }

  private CommandOutput runServerWithout(String key) {
    settings.remove(key);
    return runServer();
  }

  private void format() {
    assertThat(CommandOutput.of("format", "--config", config().toString()).code()).isZero();
  }

  /** The cluster id in the data directory: the name and a random suffix. */
  private String cluster() throws ChainException {
    return ChainStore.identity(dir.resolve("data")).cluster();
  }

  /** Two ports that were free a moment ago. */
  private void freePorts() {
    settings.put("listen", "127.0.0.1:" + FreePorts.next());
    settings.put("admin", "127.0.0.1:" + FreePorts.next());
  }

  @Test
  void noConfigFile() {
    CommandOutput.of("server", "--config", dir.resolve("none").toString())
        .assertBadInput("can't read the config file", "none", "no such file");
  }

  @Test
  void configFileIsADirectory() {
    CommandOutput.of("server", "--config", dir.toString())
        .assertBadInput("can't read the config file", dir.toString());
  }

  @Test
  void configFileThatIsNotUtf8() throws IOException {
    Path file = Files.write(dir.resolve("bytes"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});
    CommandOutput.of("server", "--config", file.toString())
        .assertBadInput("can't read the config file", "bytes", "save it as UTF-8");
  }

  @Test
  void configFileWithInvalidEscape() throws IOException {
    Path file = Files.writeString(dir.resolve("escape"), "cluster=\\uXYZW\n");
    CommandOutput.of("server", "--config", file.toString())
        .assertBadInput("can't read the config file", "escape");
  }

  /** The first release made a folder that was called so. It must still open. */
  @Test
  void aCommentMayFollowAValue() throws IOException {
    String data = settings.get("data");
    settings.put("data", data + "   # the chain");
    settings.put("cluster", "c # ours");
    settings.put("member.n2", "127.0.0.1:4 # the second");
    format();
    assertThat(Path.of(data)).isDirectory();
    Files.move(Path.of(data), Path.of(data + "   # the chain"));
    freePorts();
    assertThat(runServerWith("cluster", "other # name").err())
        .contains("a comment needs its own line", "belongs to cluster c-");
  }

  @Test
  void unknownSetting() {
    runServerWith("colour", "blue").assertBadInput("n1.properties", "unknown setting colour");
  }

  @Test
  void invalidKnownAddresses() {
    runServerWith("known", "127.0.0.1:9,nowhere").assertBadInput("known=nowhere is not HOST:PORT");
    runServerWith("known", String.join(",", Collections.nCopies(10, "127.0.0.1:9")))
        .assertBadInput("known= has 10 addresses; at most 9 are allowed");
  }

  @Test
  void missingSettings() {
    for (String key : List.of("cluster", "node", "data")) {
      settings.clear();
      createValidSettings();
      runServerWithout(key).assertBadInput("the setting " + key + " is missing");
    }
  }

  /** No {@code member.} line has the address of a node that joins. */
  @Test
  void joiningNodeNeedsAListenAddress() {
    settings.putAll(Map.of("node", "n3", "id", "3"));
    runServerWithout("listen").assertBadInput("the setting listen is missing");
  }

  @Test
  void blankSettingCountsAsMissing() {
    runServerWith("cluster", "  ").assertBadInput("the setting cluster is missing");
  }

  @Test
  void badPorts() {
    for (String bad :
        List.of(
            "127.0.0.1",
            "127.0.0.1:",
            "127.0.0.1:x",
            "127.0.0.1:0",
            "127.0.0.1:65536",
            "127.0.0.1:-1",
            ":7001",
            "7001")) {
      for (String key : List.of("listen", "admin", "member.n2")) {
        settings.clear();
        createValidSettings();
        runServerWith(key, bad).assertBadInput(key + "=" + bad, "is not HOST:PORT");
      }
    }
  }

  @Test
  void sameAddressForClientsAndConsole() {
    runServerWith("admin", "127.0.0.1:2").assertBadInput("listen and admin", "127.0.0.1:2");
  }

  @Test
  void twoMembersAtOneAddress() {
    runServerWith("member.n2", "127.0.0.1:2")
        .assertBadInput("member.n1 and member.n2", "127.0.0.1:2");
  }

  @Test
  void invalidPath() {
    runServerWith("data", "a\\u0000b").assertBadInput("data=", "is not a valid path");
  }

  @Test
  void nodeIsNotAMember() {
    runServerWith("node", "n3").assertBadInput("node=n3 has no member.n3");
  }

  @Test
  void wrongNumberOfMembers() {
    settings.keySet().removeIf(key -> key.startsWith("member."));
    runServer().assertBadInput("1 to 9 member.NAME=HOST:PORT lines are needed, not 0");
    for (int i = 1; i <= 10; i++) {
      settings.put("member.n" + i, "127.0.0.1:" + (i + 10));
    }
    runServer().assertBadInput("1 to 9 member.NAME=HOST:PORT lines are needed, not 10");
  }

  /** Else somebody formats three machines, and has three clusters. */
  @Test
  void formatSaysWhatToCopyFirst() {
    settings.put("data", dir.resolve("new/folder/data").toString());
    CommandOutput first = CommandOutput.of("format", "--config", config().toString());
    assertThat(first.out())
        .contains(
            "made " + dir.resolve("new/folder/cluster.secret"),
            "Copy this file to the other machines first",
            "next: ./ariadne server --config "
                + ShellQuotes.quote(dir.resolve("n1.properties").toString()));
    settings.put("data", dir.resolve("new/folder/data2").toString());
    settings.put("node", "n2");
    assertThat(CommandOutput.of("format", "--config", config().toString()).out())
        .contains("for n2 of cluster c")
        .doesNotContain("Copy");
  }

  @Test
  void formatRefusesInvalidNames() {
    settings.put("cluster", "two words");
    CommandOutput.of("format", "--config", config().toString())
        .assertBadInput("cluster id 'two words-", "letters, digits, dots");
    assertThat(dir.resolve("data")).doesNotExist();
  }

  @Test
  void portsInUse() throws IOException {
    freePorts();
    format();
    for (String key : List.of("listen", "admin")) {
      freePorts();
      try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        runServerWith(key, "127.0.0.1:" + other.getLocalPort())
            .assertBadInput(
                "can't listen at " + key + "=127.0.0.1:" + other.getLocalPort(),
                "is the port in use?");
      }
    }
  }

  @Test
  void plainListenerBeyondLoopback() {
    format();
    runServerWith("listen", "192.0.2.1:7001")
        .assertBadInput("n1.properties: listen=192.0.2.1:7001", "tls.cert=", "insecure=yes");
    // This machine lacks the address, so the opt-out gets as far as binding it.
    runServerWith("insecure", "yes").assertBadInput("can't listen at listen=192.0.2.1:7001");
  }

  @Test
  void unresolvableAddress() {
    format();
    runServerWith("listen", "no.such.host.invalid:7001")
        .assertBadInput("can't listen at listen=no.such.host.invalid:7001");
  }

  @Test
  void unformattedDataDirectory() throws IOException {
    freePorts();
    runServer().assertBadInput("for a new cluster ./ariadne format makes it");
    format();
    Files.move(dir.resolve("data"), dir.resolve("elsewhere"));
    runServer().assertBadInput("is not a data directory", "create it with ./ariadne format");
    Files.createDirectory(dir.resolve("data"));
    runServer().assertBadInput("is not a data directory", "create it with ./ariadne format");
  }

  @Test
  void directoryOfAnotherCluster() throws IOException {
    freePorts();
    format();
    runServerWith("cluster", "other").assertBadInput("belongs to cluster c-", ", not to other-");
  }

  private String formatted(String directory, String node) throws Exception {
    settings.put("node", node);
    settings.put("data", dir.resolve(directory).resolve(node).toString());
    format();
    CommandOutput verified = CommandOutput.of("verify", settings.get("data"));
    assertThat(verified.out()).contains(node + " of cluster c", "height 0");
    return verified.out().replaceAll("(?s).*tip (\\w+).*", "$1");
  }

  /** Two clusters never share a block, even if they have the same name. */
  @Test
  void clustersWithTheSameNameHaveDifferentGenesisHashes() throws Exception {
    Files.createDirectories(dir.resolve("one"));
    Files.createDirectories(dir.resolve("two"));
    String one = formatted("one", "n1");
    assertThat(formatted("one", "n2")).isEqualTo(one);
    assertThat(formatted("two", "n1")).isNotEqualTo(one);
  }

  @Test
  void secretIsReadableOnlyByItsOwner() throws Exception {
    freePorts();
    format();
    Path secret = dir.resolve("cluster.secret");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
        .isEqualTo("rw-------");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r--r--"));
    runServer().assertBadInput("every user of this machine can read", "chmod 600");
    Files.delete(secret);
    runServer().assertBadInput("cluster.secret is missing: copy it from another node");
    Files.writeString(secret, "id=1\n");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    runServer().assertBadInput("cluster.secret is damaged: copy it from another node");
  }

  /** With its own secret the other nodes would refuse it. */
  @Test
  void joiningNodeCreatesNoSecret() {
    settings.put("node", "n3");
    settings.put("id", "3");
    CommandOutput.of("format", "--config", config().toString())
        .assertBadInput("cluster.secret is missing: copy it from another node");
    assertThat(dir.resolve("data")).doesNotExist();
  }

  @Test
  void directoryOfAnotherMember() throws IOException {
    freePorts();
    format();
    runServerWith("node", "n2").assertBadInput("belongs to member 1, not to 2");
  }

  @Test
  void directoryFormattedForOtherMembers() throws IOException {
    freePorts();
    format();
    runServerWith("member.n3", "127.0.0.1:5")
        .assertBadInput("was formatted for the members [n1, n2]", "[n1, n2, n3]");
  }

  @Test
  void directoryIsFormattedOnce() {
    format();
    CommandOutput.of("format", "--config", config().toString())
        .assertBadInput("is formatted already");
  }

  @Test
  void directoryInUse() throws Exception {
    freePorts();
    format();
    try (ChainStore open = ChainStore.open(dir.resolve("data"), cluster(), 1)) {
      assertThat(open.tip()).isZero();
      runServer().assertBadInput("is in use by another process");
    }
  }

  @Test
  void damagedBlockIsReportedWithItsHeight() throws Exception {
    settings.remove("member.n2"); // No other member has the block that will be damaged.
    freePorts();
    format();
    Path data = dir.resolve("data");
    try (ChainStore chain = ChainStore.open(data, cluster(), 1)) {
      Sha256Hasher hasher = new Sha256Hasher();
      Hash parent = Sha256Hasher.genesis(cluster());
      List<LogRecord> records = new ArrayList<>();
      for (int height = 1; height <= 9; height++) {
        Block block =
            hasher.block(
                height,
                parent,
                List.of(("transaction " + height).getBytes(StandardCharsets.UTF_8)));
        records.add(new LogRecord.BlockAppended(block));
        parent = block.hash();
        chain.write(records);
        chain.force();
        records.clear();
      }
      chain.write(List.of(new LogRecord.BallotAccepted(new Ballot(0, 1, 1))));
      chain.force();
    }
    CommandOutput sound = CommandOutput.of("verify", data.toString());
    assertThat(sound.code()).isZero();
    assertThat(sound.out()).contains("n1 of cluster c", "height 9", "sound");

    Path segment;
    try (Stream<Path> files = Files.list(data)) {
      segment =
          files.max((a, b) -> Long.compare(a.toFile().length(), b.toFile().length())).orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(segment);
    int inTheMiddle = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("transaction 5");
    bytes[inTheMiddle] ^= 1; // A changed byte in the padding between records does no harm.
    Files.write(segment, bytes);
    CommandOutput broken = CommandOutput.of("verify", data.toString());
    assertThat(broken.code()).as(broken.out()).isEqualTo(1);
    assertThat(broken.out()).contains("damaged: ", "not sound: this node must not vote");
    runServer().assertBadInput("damaged: ", "there is no other member to fetch it from");
    assertThat(Files.readAllBytes(segment)).as("nothing was mended nor cut").isEqualTo(bytes);

    try (ChainStore chain = ChainStore.open(data, cluster(), 1)) {
      chain.truncateAtFirstLostBlock();
    }
    assertTimeoutPreemptively(Duration.ofSeconds(30), this::runServer)
        .assertBadInput("cut off the end of the log", "there is no other member");
  }

  @Test
  void verifyOfNoDataDirectory() {
    CommandOutput.of("verify", dir.toString()).assertBadInput("is not a data directory");
  }

  @Test
  void readingTheFileDoesNotDependOnTheOrderOfItsLines() throws IOException {
    Path file = dir.resolve("order");
    List<String> lines = new ArrayList<>();
    settings.forEach((key, value) -> lines.addFirst(key + " : " + value));
    Files.write(file, lines, StandardCharsets.UTF_8);
    assertThat(CommandOutput.of("format", "--config", file.toString()).code()).isZero();
  }
}
