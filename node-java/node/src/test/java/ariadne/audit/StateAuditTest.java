package ariadne.audit;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.audit.StateFinding.StateSubject;
import ariadne.audit.StateFinding.StateVerdict;
import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.paxos.Hash;
import ariadne.process.StateFindingText;
import ariadne.server.RecordedData;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Differences other than a value, and nodes that change during an audit. */
class StateAuditTest {
  @TempDir private Path dir;
  private int keysPerPage = 1;
  private final GeneratedChain chain = new GeneratedChain(10, 9, false, 0, 0);

  private static Store after(Command... commands) {
    Store store = new Store(SessionLimits.DEFAULT);
    for (int i = 1; i <= commands.length; i++) {
      store.apply(
          new Position(i, 0), new Transaction(7, i, i, commands[i - 1], new SessionOpening(0)));
    }
    return store;
  }

  private static Command put(String value, long lease) {
    return new Command.Transact(
        Txn.of(new TxnOperation.KeyPut(bytes("a"), bytes(value), lease, false)));
  }

  private static String difference(Store expected, Store found) {
    return StateFindingText.of(
        new StateFinding(
            "n1",
            StateSubject.SNAPSHOT,
            2,
            0,
            StateVerdict.DIFFERS,
            StateComparison.ofSnapshot(expected, found.image()).orElseThrow(),
            ""));
  }

  @Test
  void leasesOldVersionsAndRevisionsAreCompared() {
    Command grant = new Command.GrantLease(5, 10);
    assertThat(difference(after(grant, put("1", 0)), after(grant, put("1", 5))))
        .containsSubsequence("key a is 1", "lease 5", "expected 1", "lease 0");
    assertThat(difference(after(grant), after(new Command.GrantLease(5, 11)))).contains("lease 5");
    assertThat(difference(after(put("1", 0), put("3", 0)), after(put("2", 0), put("3", 0))))
        .contains("an old version of key a is 2, expected 1");
    assertThat(
            difference(
                after(),
                after(new Command.Put(bytes("a"), bytes("1")), new Command.Delete(bytes("a")))))
        .contains("revision is 3, expected 1");
  }

  /** Audits the chain with a member that serves one key per page, at these heights in turn. */
  private List<StateVerdict> audit(Supplier<List<SnapshotCopy>> snapshots, Integer... pageHeights)
      throws Exception {
    Iterator<Integer> heights = List.of(pageHeights).iterator();
    ServedKeys member =
        new ServedKeys() {
          @Override
          public String node() {
            return "n1";
          }

          @Override
          public KeyPage pageFrom(Bytes first) throws IOException {
            if (!heights.hasNext()) {
              throw new IOException("timeout");
            }
            int height = heights.next();
            List<KeyValue> keys =
                StateComparison.keys(
                        chain.images.get(height).entries(), new KeyRange(first, KeyRange.NO_END))
                    .toList();
            return new KeyPage(height, keys.stream().limit(keysPerPage).toList(), keys.size() > 1);
          }
        };
    return StateAudit.verify(
            new ScriptedSource(
                new ExportedChain(chain.export(dir.resolve("export"))),
                snapshots,
                heights.hasNext() ? List.of(member) : List.of()),
            null,
            height -> {})
        .findings()
        .stream()
        .map(StateFinding::verdict)
        .toList();
  }

  @Test
  void eachPageIsComparedAtItsOwnHeight() throws Exception {
    assertThat(chain.model.subList(6, 10)).as("four pages").allMatch(keys -> keys.size() == 4);
    assertThat(chain.model.get(6)).isNotEqualTo(chain.model.get(7));
    assertThat(audit(List::of, 6, 7, 8, 9)).containsExactly(StateVerdict.MATCHES);
    assertThat(audit(List::of, 0)).containsExactly(StateVerdict.MATCHES);
    assertThat(audit(List::of, 9, 2)).containsExactly(StateVerdict.UNAVAILABLE);
    assertThat(audit(List::of, 9)).containsExactly(StateVerdict.UNAVAILABLE);
    chain.blocks.remove(3);
    chain.bridges.put(5, ForgedState.encode(chain.images.get(5)));
    assertThat(audit(List::of, 4, 4)).containsExactly(StateVerdict.GAP);
    assertThat(audit(List::of, 4, 9, 9, 9, 9)).containsExactly(StateVerdict.MATCHES);
  }

  @Test
  void aMissingChangedOrExtraKeyIsFoundOnEveryPage() throws Exception {
    assertThat(chain.model.get(9))
        .as("a first, a middle and a last page even without one key")
        .hasSize(4);
    assertThat(audit(List::of, 9, 9, 9, 9)).containsExactly(StateVerdict.MATCHES);
    StateImage whole = chain.images.get(9);
    for (String key : chain.model.get(9).keySet()) {
      for (StateImage forged :
          List.of(
              ForgedState.with(whole, key, null),
              ForgedState.with(whole, key, "changed"),
              ForgedState.with(whole, key + "x", "extra"),
              ForgedState.with(whole, "a" + key, "extra"))) {
        chain.images.set(9, forged);
        assertThat(audit(List::of, 9, 9, 9, 9, 9)).as(key).containsExactly(StateVerdict.DIFFERS);
      }
    }
  }

  @Test
  void onlyASnapshotThatIsNoLongerListedCountsAsDeleted() throws Exception {
    SnapshotCopy gone =
        new SnapshotCopy(
            "n1",
            chain.ids.get(3),
            () -> {
              throw new IOException("no such snapshot");
            });
    SnapshotCopy newer = chain.copy("n1", 8, chain.images.get(8));
    assertThat(audit(List.of(List.of(gone), List.of(newer)).iterator()::next))
        .containsExactly(StateVerdict.DELETED, StateVerdict.MATCHES);
    List<SnapshotCopy> unrelated =
        List.of(chain.copy("n1", 2, chain.images.get(2)), chain.copy("n2", 8, chain.images.get(8)));
    assertThat(audit(List.of(List.of(gone), unrelated).iterator()::next))
        .containsExactly(StateVerdict.UNAVAILABLE);
    assertThat(audit(() -> List.of(gone, newer)))
        .containsExactly(StateVerdict.UNAVAILABLE, StateVerdict.MATCHES);
  }

  @Test
  void aSnapshotMustBeReadableAndNameABlockOfTheChain() throws Exception {
    SnapshotCopy copy = chain.copy("n1", 8, chain.images.get(8));
    assertThat(
            audit(
                () -> List.of(new SnapshotCopy("n1", copy.after(), InputStream::nullInputStream))))
        .containsExactly(StateVerdict.DAMAGED);
    assertThat(audit(() -> List.of(new SnapshotCopy("n1", new BlockId(8, Hash.ZERO), copy.body()))))
        .containsExactly(StateVerdict.DIFFERS);
    assertThatThrownBy(() ->
            audit(() -> List.of(new SnapshotCopy("n1", new BlockId(10, Hash.ZERO), copy.body()))))
        .hasMessageContaining("n1 has a later state");
  }

  @Test
  void theDataOfEarlierReleasesMatchesItsChain() throws Exception {
    List<StateFinding> findings = new ArrayList<>();
    for (String name : List.of("archive.zip", "etcd.zip", "three-nodes.zip")) {
      for (Path recording : RecordedData.named(name)) {
        RecordedData.unpack(recording, Files.createTempDirectory(dir, name));
      }
    }
    for (Path data : RecordedData.directories(dir)) {
      try (ChainSource source = new DirectoryChain(data)) {
        findings.addAll(StateAudit.verify(source, null, height -> {}).findings());
      }
    }
    assertThat(findings)
        .extracting(StateFinding::verdict)
        .contains(StateVerdict.MATCHES)
        .isSubsetOf(StateVerdict.MATCHES, StateVerdict.GAP);
  }

  @Test
  void theNextPageSkipsNoKeyAndFitsARequest() {
    String prefix = "a".repeat(WireLimits.STANDARD.keyBytes() - 1);
    assertThat(StateAudit.keyAfter(bytes(prefix))).isEqualTo(bytes(prefix + "\0"));
    assertThat(StateAudit.keyAfter(bytes(prefix + "a"))).isEqualTo(bytes(prefix + "b"));
  }

  @Test
  void aMemberCannotEvadeTheComparison() throws Exception {
    chain.images.add(chain.images.getLast());
    assertThatThrownBy(() -> audit(List::of, 10)).hasMessageContaining("n1 has a later state");
    keysPerPage = 0;
    assertThat(audit(List::of, 9)).containsExactly(StateVerdict.DIFFERS);
  }

  @Test
  void aMissingKeyIsNotComparedWithTheNextOne() {
    Command first = new Command.Put(bytes("a"), bytes("1"));
    Command second = new Command.Put(bytes("b"), bytes("2"));
    var mismatch =
        (StateDifference.KeyMismatch)
            StateComparison.ofSnapshot(after(first), after(second).image()).orElseThrow();
    assertThat(mismatch.key()).isEqualTo(bytes("a"));
    assertThat(mismatch.found()).isNull();
  }

  @Test
  void damageCountsEvenIfTheSnapshotIsDeletedAfterwards() throws Exception {
    SnapshotCopy damaged = new SnapshotCopy("n1", chain.ids.get(3), InputStream::nullInputStream);
    SnapshotCopy newer = chain.copy("n1", 8, chain.images.get(8));
    assertThat(audit(List.of(List.of(damaged), List.of(newer)).iterator()::next))
        .containsExactly(StateVerdict.DAMAGED);
    assertThat(
            StateFinding.unreadable(newer, new ChainException("can't open it", new IOException()))
                .verdict())
        .isEqualTo(StateVerdict.UNAVAILABLE);
  }

  @Test
  void aSnapshotAfterALostFirstBlockIsNoRestoredState() throws Exception {
    chain.blocks.remove(1);
    chain.bridges.put(1, ForgedState.encode(chain.images.get(1)));
    assertThat(audit(() -> List.of(chain.copy("n1", 1, chain.images.get(1)))))
        .containsExactly(StateVerdict.GAP);
  }

  @Test
  void aDifferenceDamageOrAnAlarmFailsTheAudit() {
    assertThat(StateVerdict.values())
        .filteredOn(StateVerdict::isFailure)
        .containsExactlyInAnyOrder(StateVerdict.DIFFERS, StateVerdict.DAMAGED, StateVerdict.ALARM);
  }

  private record ScriptedSource(
      ChainSource blocks, Supplier<List<SnapshotCopy>> listings, List<ServedKeys> live)
      implements ChainSource {
    @Override
    public String cluster() {
      return blocks.cluster();
    }

    @Override
    public BlockId head() throws ChainException, IOException {
      return blocks.head();
    }

    @Override
    public void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException {
      blocks.read(wanted, visitor);
    }

    @Override
    public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems) {
      return listings.get();
    }

    @Override
    public List<ServedKeys> members(Consumer<StateFinding> problems) {
      return live;
    }

    @Override
    public void close() {}
  }
}
