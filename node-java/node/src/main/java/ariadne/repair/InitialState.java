package ariadne.repair;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DirectoryReader;
import ariadne.chain.LocalFileSystem;
import ariadne.chain.Snapshot;
import ariadne.command.BadInput;
import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.ExecutionRules;
import ariadne.kv.Item;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.Lease;
import ariadne.kv.NewerRulesException;
import ariadne.kv.Position;
import ariadne.kv.StateHash;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.paxos.Hash;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The keys and leases with which a new cluster begins, in place of none: those of a backup, or of a
 * node that is left of a lost cluster. They are the snapshot of its first block, so all its first
 * members must begin with the same.
 *
 * @param revision of the state that they were taken from
 * @param keepsVersions whether the new cluster keeps old versions of keys until a compaction
 */
public record InitialState(
    long revision, List<KeyValue> keyValues, List<Lease> leases, boolean keepsVersions) {
  /**
   * Clients of the lost cluster may have seen later revisions than the backup has. None of those
   * may come again, so the new cluster begins far above, as etcd's manual advises.
   */
  static final long SKIPPED_REVISIONS = 1_000_000_000L;

  private static final Position WRITTEN = new Position(1, 0);

  /** Sorts the leases. */
  public InitialState {
    leases = leases.stream().sorted(Comparator.comparingLong(Lease::id)).toList();
  }

  /** A state for etcd's API, which always keeps versions. */
  public InitialState(long revision, List<KeyValue> keyValues, List<Lease> leases) {
    this(revision, keyValues, leases, true);
  }

  /** Tells states apart, so that members with different ones don't take each other for theirs. */
  public String fingerprint() {
    StateHash hash = new StateHash();
    keyValues.forEach(keyValue -> hash.addItem(new Item(keyValue, WRITTEN, 0).hash()));
    leases.forEach(hash::add);
    return String.format("%d-%016x", revision, hash.value());
  }

  /** A lease of the new cluster. */
  public static Lease lease(long id, long ttlSeconds) {
    return new Lease(id, ttlSeconds, WRITTEN);
  }

  /**
   * Everything that a node's directory has, which stays unchanged. That includes its last blocks,
   * though it does not know whether they were decided: clients may have been told so by other
   * nodes.
   *
   * @throws BadInput when the directory can't be read as a whole
   */
  public static InitialState ofNode(Path directory) {
    try (DirectoryReader reader = DirectoryReader.open(new LocalFileSystem(), directory)) {
      LogReplay.requireKnownFormats(directory);
      Store store =
          new Store(NodeLimits.STANDARD.sessions(), RepairPeers.firstMembers(reader.identity()));
      LogReplay replay = new LogReplay(NodeLimits.STANDARD.wire());
      Snapshot snapshot = reader.snapshots().newest();
      if (snapshot != null) {
        store.restore(replay.readImage(reader.snapshots(), snapshot));
      }
      reader.forEachAboveSnapshot(block -> replay.apply(store, block));
      return of(store);
    } catch (ChainException | NewerRulesException e) {
      throw new BadInput(e.getMessage());
    }
  }

  /** The state of a store with one more put. It keeps versions only if the store does. */
  public static InitialState afterPut(Store store, Bytes key, Bytes value) {
    InitialState before = of(store);
    long revision = before.revision + 1;
    List<KeyValue> keyValues = new ArrayList<>(before.keyValues);
    keyValues.removeIf(old -> old.key().equals(key));
    keyValues.add(new KeyValue(key, value, revision, revision, 1, 0));
    keyValues.sort(Comparator.comparing(KeyValue::key));
    return new InitialState(revision, keyValues, before.leases, store.entries().keepsVersions());
  }

  private static InitialState of(Store store) {
    KeyTable entries = store.entries();
    List<KeyValue> keyValues = new ArrayList<>();
    Supplier<Item> items = entries.items(KeyRange.ALL, entries.revision());
    for (Item item = items.get(); item != null; item = items.get()) {
      keyValues.add(item.keyValue());
    }
    return new InitialState(
        entries.revision(),
        keyValues,
        store.leases().stream().map(lease -> lease(lease.id(), lease.ttlSeconds())).toList());
  }

  /** The state after the first block of a cluster. All earlier revisions count as compacted. */
  private StateImage image(ClusterConfig members) {
    long first = revision + SKIPPED_REVISIONS;
    KeyTable entries =
        keepsVersions ? new KeyTable(first, first, first) : new KeyTable(first, 0, 0);
    for (KeyValue keyValue : keyValues) {
      Optional<String> violation =
          NodeLimits.STANDARD.wire().violation(new Command.Put(keyValue.key(), keyValue.value()));
      if (violation.isPresent()) {
        throw new BadInput("it has a key that is not possible here: " + violation.get());
      }
      entries.add(new Item(keyValue, WRITTEN, 0));
    }
    entries.finish();
    StateHash hash = new StateHash();
    hash.add(members);
    leases.forEach(hash::add);
    return new StateImage(
        WRITTEN,
        hash.value() + entries.hash(),
        members,
        0,
        entries,
        List.of(),
        List.of(),
        leases,
        ExecutionRules.FIRST);
  }

  /**
   * Formats the data directory of a first member with this state. The directory gets its name last,
   * so that an interrupted restore leaves none that would start empty.
   *
   * @throws BadInput when it can't be written
   */
  public void format(NodeConfig config) {
    Path data = config.data().toAbsolutePath();
    Path draft = data.resolveSibling(data.getFileName() + ".new");
    try {
      delete(draft);
      ChainStore.format(draft, config.identity());
      try (ChainStore chain = ChainStore.open(draft, config.cluster(), config.self().id())) {
        write(chain, image(RepairPeers.firstMembers(config.identity())));
      }
      Files.move(draft, data, StandardCopyOption.ATOMIC_MOVE);
    } catch (ChainException | IOException e) {
      throw new BadInput("can't restore into " + data + ": " + e.getMessage());
    }
  }

  private static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(directory);
    }
  }

  private static void write(ChainStore chain, StateImage image) throws ChainException, IOException {
    Hash hash = RestoreBlock.of(chain.identity().cluster(), image).hash();
    LogReplay.writeImage(chain.snapshots(), WRITTEN.height(), hash, image);
  }
}
