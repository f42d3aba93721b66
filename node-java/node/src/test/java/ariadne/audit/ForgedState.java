package ariadne.audit;

import static ariadne.server.StateMachineCluster.bytes;

import ariadne.chain.ChainStore;
import ariadne.chain.Snapshot;
import ariadne.chain.SnapshotWriter;
import ariadne.kv.Bytes;
import ariadne.kv.Item;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.StateImage;
import ariadne.repair.LogReplay;
import ariadne.settings.NodeConfig;
import ariadne.wire.StateWriter;
import ariadne.wire.WireLimits;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Edits snapshots, and makes their checksums and state hashes fit. */
public final class ForgedState {
  private ForgedState() {}

  /** Changes the value of a key in the newest snapshot of a stopped node. */
  public static void inDirectory(NodeConfig node, String key, String value) throws Exception {
    try (ChainStore chain = ChainStore.open(node.data(), node.cluster(), node.self().id())) {
      Snapshot newest = chain.snapshots().newest();
      StateImage image = new LogReplay(WireLimits.STANDARD).readImage(chain.snapshots(), newest);
      try (SnapshotWriter out =
          chain.snapshots().write(newest.height(), newest.hash(), newest.clusterConfig())) {
        out.write(encode(with(image, key, value)));
        out.publish();
      }
    }
  }

  /** Adds or changes a key, or with null removes it. Revisions stay. */
  static StateImage with(StateImage image, String name, String value) {
    KeyTable old = image.entries();
    Bytes key = bytes(name);
    Map<Bytes, Item> items = new TreeMap<>();
    Stream.generate(old.items(KeyRange.ALL, old.revision()))
        .takeWhile(Objects::nonNull)
        .forEach(item -> items.put(item.key(), item));
    Item item = items.remove(key);
    if (value != null) {
      KeyValue was = item == null ? new KeyValue(key, key, 2, 2, 1, 0) : item.keyValue();
      items.put(
          key,
          new Item(
              new KeyValue(
                  key,
                  bytes(value),
                  was.createRevision(),
                  was.modRevision(),
                  was.version(),
                  was.lease()),
              image.last(),
              0));
    }
    KeyTable forged = new KeyTable(old.revision(), old.compacted(), old.changesFrom());
    items.values().forEach(forged::add);
    Stream.generate(old.endedItems()).takeWhile(Objects::nonNull).forEach(forged::add);
    forged.finish();
    return new StateImage(
        image.last(),
        image.stateHash() - old.hash() + forged.hash(),
        image.clusterConfig(),
        image.clusterConfigSince(),
        forged,
        image.sessions(),
        image.ended(),
        image.leases(),
        image.rules());
  }

  static byte[] encode(StateImage image) {
    ByteArrayOutputStream state = new ByteArrayOutputStream();
    new StateWriter(image).forEachRemaining(state::writeBytes);
    return state.toByteArray();
  }
}
