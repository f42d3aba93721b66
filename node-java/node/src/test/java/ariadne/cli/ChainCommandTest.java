package ariadne.cli;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.audit.ChainReplay;
import ariadne.audit.ExportedChain;
import ariadne.audit.ForgedState;
import ariadne.chain.ChainStore;
import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.paxos.Block;
import ariadne.paxos.LogRecord;
import ariadne.process.RestoreCheck;
import ariadne.repair.InitialState;
import ariadne.server.HistoryFixture;
import ariadne.server.MemoryCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chain commands on data directories and exports. */
@Timeout(60)
class ChainCommandTest extends HistoryFixture {
  private static CommandOutput chain(Object... words) {
    return CommandOutput.of(
        Stream.concat(Stream.of("chain"), Stream.of(words).map(Object::toString))
            .toArray(String[]::new));
  }

  private static String expect(int code, Object... words) {
    CommandOutput output = chain(words);
    assertThat(output.code()).as("%s", output).isEqualTo(code);
    return output.out() + output.err();
  }

  private Path data() throws Exception {
    cluster.settled();
    cluster.restartAll(); // Writes the decided height.
    cluster.rounds(20); // The new leader's first block is decided.
    return cluster.config("n1", 0).data();
  }

  private AriadneClient client() {
    return cluster.client(MemoryCluster.settings(ALL));
  }

  @Test
  void historyShowsOutcomesAndIndirectDeletes() throws Exception {
    AriadneClient client = client();
    cluster.ok(client.put(bytes("ab"), bytes("\033[2J\n" + Character.toString(0x202e))));
    long failed = cluster.ok(client.cas(bytes("ab"), bytes("4"), bytes("6"))).position().height();
    cluster.ok(client.put(bytes("other"), bytes("secret")));
    cluster.ok(
        client.txn(Txn.of(new TxnOperation.RangeDelete(KeyRange.startingWith(bytes("a")), false))));
    cluster.ok(client.grantLease(7, 2));
    cluster.ok(client.txn(Txn.of(new TxnOperation.KeyPut(bytes("ab"), bytes("leased"), 7, false))));
    cluster.rounds(300);
    addMember("n4", 4);
    Path data = data();
    String history = expect(0, "history", "ab", data);
    assertThat(history)
        .containsSubsequence(
            "put ab $'\\x1b[2J\\n\\xe2\\x80\\xae'",
            "cas ab 4 -> 6 (failed: the key had another value)\n",
            "{delete prefix a}  => (absent)",
            "=> leased",
            "lease 7 has expired",
            "=> (absent)",
            "read blocks 1 to")
        .doesNotContain("secret");
    Path export = dir.resolve("export");
    expect(0, "export", export, data);
    assertThat(chain("history", "ab", export).out()).isEqualTo(chain("history", "ab", data).out());
    assertThat(expect(0, "history", "ab", export, "--output=json"))
        .contains("\"rangeEnd\":\"b\"", "\"after\":\"leased\"", "\"gaps\":[]");
    assertThat(expect(0, "show", failed, export, "--output=json"))
        .contains("\"outcome\":\"mismatch\"");
    assertThat(expect(1, "show", 999, data)).contains("there is no block 999");
    expect(0, "verify", "--state", data);
    expect(0, "verify", export, "--against", chain("head", data).out());
    assertThat(expect(1, "verify", export, "--against", "2:" + "0".repeat(64)))
        .contains("the history differs");
    assertThat(expect(1, "verify", export, "--against", "999:" + "0".repeat(64)))
        .contains("the chain ends");
    chain("verify", export, "--against", "2:abc").assertBadInput("HEIGHT:HASH");
    chain("verify", dir).assertBadInput("not a data directory");
    chain("export", Files.writeString(dir.resolve("notes"), "mine"), data)
        .assertBadInput("not overwritten");
    chain("export", dir, data).assertBadInput("not a regular file");
  }

  @Test
  void aDroppedLogIsAGapUnlessAnEarlierExportHasIt() throws Exception {
    put(1, 70);
    Path whole = dir.resolve("whole");
    expect(0, "export", whole, data());
    cluster.settings.put("log", "drop");
    cluster.restartAll();
    put(71, 74);
    for (int i = 0; i < 30; i++) {
      cluster.ok(client().put(bytes("small"), bytes("" + i)));
    }
    Path data = data();
    Path partial = dir.resolve("partial");
    assertThat(expect(1, "export", partial, data)).contains("lacks blocks 1 to");
    expect(1, "verify", partial);
    expect(0, "verify", partial, "--allow-gaps");
    assertThat(expect(1, "show", 2, data)).contains("in a gap");
    assertThat(expect(1, "history", "small", partial))
        .containsSubsequence("(outcome unknown)", "snapshot  => ", "=> 29");
    assertThat(ChainReplay.of(new ExportedChain(partial)).store().stateHash())
        .isEqualTo(cluster.nodes.get("n1").stateMachine.store.stateHash());
    expect(0, "export", whole, partial);
    assertThat(chain("head", whole).out()).isEqualTo(chain("head", data).out());
    assertThat(expect(0, "export", partial, whole)).contains("exported blocks 1 to");
  }

  @ParameterizedTest
  @ValueSource(strings = {"keep", "archive"})
  void aDamagedDirectoryIsExportedOnlyWithSalvage(String log) throws Exception {
    cluster.settings.put("log", log);
    cluster.restartAll();
    put(1, 75);
    Path data = data();
    long state = cluster.nodes.get("n1").stateMachine.store.stateHash();
    cluster.stop("n1");
    String head = chain("head", data).out();
    Path segment = data.resolve(log.equals("keep") ? "" : "archive").resolve("00000001.seg");
    String content = Files.readString(segment, StandardCharsets.ISO_8859_1);
    Files.writeString(
        segment, content.replace("<value 5>", "<value 4>"), StandardCharsets.ISO_8859_1);
    Path export = dir.resolve("export");
    expect(1, "export", "--allow-gaps", export, data);
    assertThat(expect(0, "export", "--salvage", "--state", export, data))
        .contains("exported blocks 1 to", "lacks block", "not checked", head)
        .doesNotContain("lacks the writes");
    assertThat(ChainReplay.of(new ExportedChain(export)).store().stateHash()).isEqualTo(state);
    assertThat(expect(0, "history", "--allow-gaps", "key", export))
        .contains("<value 3>", "<value 6>")
        .doesNotContain("<value 5>");
    chain("export", "--height=2", export, data).assertBadInput("never shortens");
    assertThat(expect(0, "export", "--height=2", "--salvage", dir.resolve("two"), data))
        .contains("exported blocks 1 to 2 ");
    assertThat(expect(0, "export", "--allow-gaps", export, dir.resolve("two")))
        .contains("rolled back");
  }

  private Path newConfig() throws Exception {
    return Files.writeString(
        dir.resolve("new.properties"),
        "cluster=c\nnode=n1\nmember.n1=127.0.0.1:1\ndata=" + dir.resolve("new/data"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRescueNamesTheUndecidedBlocksAndIncludesThemOnRequest(boolean damaged) throws Exception {
    put(1, 15);
    Path data = data();
    cluster.close();
    assertThat(expect(0, "export", dir.resolve("idle"), data)).doesNotContain("undecided");
    long height;
    try (ChainStore log = ChainStore.open(data, MemoryCluster.NAME, 1)) {
      height = log.tip() + 1;
      Block accepted = new Sha256Hasher().block(height, log.hash(log.tip()), List.of());
      log.write(List.of(new LogRecord.BlockAppended(accepted)));
    }
    if (damaged) {
      damage("n1", 3);
    }
    Path decided = dir.resolve("decided");
    Path backups = dir.resolve("backups");
    assertThat(expect(2, "export", "--salvage", decided, data))
        .contains("accepted block " + height + " without", "--include-undecided");
    assertThat(expect(2, "backup", backups, data)).contains("--decided-only");
    assertThat(decided).doesNotExist();
    assertThat(backups.resolve("latest.chain")).doesNotExist();
    CommandOutput.of("format", "--config", "" + newConfig(), "--salvage", "--restore", "" + data)
        .assertBadInput("--include-undecided");
    if (!damaged) {
      assertThat(expect(0, "head", data)).contains("may be missing");
      expect(0, "export", "--height", height - 1, dir.resolve("below"), data);
      assertThat(expect(0, "backup", "--decided-only", "--min-free-bytes=0", backups, data))
          .contains("up to " + (height - 1));
    }
    assertThat(expect(0, "export", "--salvage", "--decided-only", decided, data))
        .contains("may be missing");
    assertThat(new ExportedChain(decided).head().height()).isEqualTo(height - 1);
    Path all = dir.resolve("all");
    assertThat(expect(0, "export", "--salvage", "--include-undecided", all, data))
        .contains("never acknowledged");
    assertThat(ChainReplay.of(new ExportedChain(all)).head().height()).isEqualTo(height);
    chain("export", "--include-undecided", decided, data).assertBadInput("never extends");
    chain("export", "--include-undecided", dir.resolve("new"), all).assertBadInput("directory");
  }

  @Test
  void aForgedBalanceFailsTheStateAuditAndTheRestore() throws Exception {
    cluster.ok(client().put(bytes("alice"), bytes("100")));
    put(1, 25);
    Path data = data();
    assertThat(expect(0, "verify", "--state", data))
        .containsSubsequence("matches the chain", "matches the chain");
    cluster.stop("n1");
    ForgedState.inDirectory(cluster.config("n1", 0), "alice", "999");
    String difference = "key alice is 999, expected 100";
    assertThat(expect(0, "verify", data)).contains("from n1", "keys and values: not checked");
    assertThat(expect(1, "verify", "--state", data)).contains("n1, snapshot", difference);
    Path export = dir.resolve("export");
    expect(0, "export", export, data);
    assertThat(expect(0, "verify", "--state", export)).contains("not checked");
    expect(0, "export", "--state", export, data);
    assertThat(expect(1, "verify", "--state", export, "--output=json"))
        .contains("\"key\":\"alice\",\"expected\":\"100\",\"found\":\"999\"");

    Path restored = dir.resolve("new/data");
    String config =
        "--config="
            + Files.writeString(
                dir.resolve("config"),
                "cluster=c\nnode=n1\nmember.n1=127.0.0.1:1\ndata=" + restored);
    CommandOutput.of("format", config, "--restore=" + export).assertBadInput(difference);
    assertThat(restored).doesNotExist();
    assertThat(CommandOutput.of("format", config, "--restore=" + export, RestoreCheck.OPTION).err())
        .contains(difference);
    assertThat(InitialState.ofNode(restored).keyValues().getFirst().value())
        .isEqualTo(bytes("100"));
    List<String> warnings = new ArrayList<>();
    assertThatThrownBy(() -> new RestoreCheck(false, warnings::add).stateOf(data))
        .hasMessageContaining(difference);
    assertThat(new RestoreCheck(true, warnings::add).stateOf(data).keyValues().getFirst().value())
        .isEqualTo(bytes("999"));
    assertThat(warnings).singleElement().asString().contains(difference);
  }

  @Test
  void rangeDeletesNameTheirKeysAndEveryKeyCanBeNamed() throws Exception {
    AriadneClient client = client();
    for (String key : List.of("/app/a", "/app/b", "/app0", "{'k': 'v'}")) {
      cluster.ok(client.put(bytes(key), bytes("1")));
    }
    cluster.ok(client.put(Bytes.of(new byte[] {-1, 1}), bytes("binary")));
    Txn delete = Txn.of(new TxnOperation.RangeDelete(KeyRange.startingWith(bytes("/app/")), false));
    long height = cluster.ok(client.txn(delete)).position().height();
    cluster.ok(client.txn(Txn.of(new TxnOperation.KeyPut(bytes("/app0"), null))));
    Path data = data();
    assertThat(expect(0, "show", height, data))
        .contains("{delete prefix /app/}\n    removed /app/a\n    removed /app/b\nread");
    assertThat(expect(0, "show", height, data, "--output=json"))
        .contains("\"removed\":[{\"key\":\"/app/a\"},{\"key\":\"/app/b\"}]");
    assertThat(expect(0, "history", "/app/never", data)).doesNotContain("delete");
    assertThat(expect(0, "history", "--prefix", "/app/", data))
        .containsSubsequence(
            "=> /app/a 1", "=> /app/b 1", "=> /app/a (absent)", "=> /app/b (absent)")
        .doesNotContain("/app0");
    assertThat(expect(0, "history", "/app0", data)).contains("{put /app0 (value kept)}  => 1");
    assertThat(expect(0, "history", "--python", "{'k':'v'}", data)).contains("put {'k': 'v'} 1");
    assertThat(expect(0, "history", "--quoted", "$'\\xff\\x01'", data)).contains("=> binary");
    assertThat(expect(0, "history", "$'\\xff\\x01'", data)).contains("add --quoted");
  }

  @Test
  void aRestoredClusterVerifiesFromItsFirstBlock() throws Exception {
    cluster.close();
    InitialState state =
        new InitialState(5, List.of(new KeyValue(bytes("a"), bytes("b"), 2, 5, 3, 0)), List.of());
    cluster =
        new MemoryCluster(Files.createDirectory(dir.resolve("restored")), 3, seed, state::format);
    keepHistory();
    put(1, 45);
    Path export = dir.resolve("export");
    assertThat(expect(0, "export", export, data())).contains("exported blocks 1 to");
    assertThat(expect(0, "history", "a", export)).startsWith("1  snapshot  => b\n");
    assertThat(expect(0, "verify", "--state", cluster.config("n1", 0).data()))
        .contains(
            "not checked: it is the restored state",
            "matches the chain as replayed from snapshot 1");
    assertThat(expect(0, "show", 1, export)).contains("restored from a backup");
  }
}
