package ariadne.audit;

import static ariadne.server.StateMachineCluster.bytes;

import ariadne.chain.Sha256Hasher;
import ariadne.kv.Command;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.paxos.Block;
import ariadne.repair.RestoreBlock;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** A random chain of which some blocks are kept. Tests edit its fields, and then export it. */
final class GeneratedChain {
  static final String CLUSTER = "generated";
  static final int KEYS = 4;

  final int length;
  final TreeMap<Integer, Block> blocks = new TreeMap<>();
  final TreeMap<Integer, byte[]> bridges = new TreeMap<>();
  final List<SnapshotCopy> copies = new ArrayList<>();

  /** By height, including the gaps. */
  final List<BlockId> ids = new ArrayList<>(List.of(BlockId.genesis(CLUSTER)));

  final List<StateImage> images = new ArrayList<>();

  /** The keys at each height, computed without a store. */
  final List<Map<String, String>> model = new ArrayList<>(List.of(Map.of()));

  /**
   * @param seed chains with the same seed have the same blocks below the fork
   * @param fork the height of a block that differs; 0 for none
   * @param garbage the height of a correctly linked block with an invalid transaction; 0 for none
   */
  GeneratedChain(long seed, int length, boolean restored, int fork, int garbage) {
    this.length = length;
    Random random = new Random(seed);
    Store store = new Store(SessionLimits.DEFAULT);
    Map<String, String> keys = new TreeMap<>();
    images.add(store.image());
    for (int height = 1; height <= length; height++) {
      String key = "k" + random.nextInt(KEYS);
      String value = height == fork ? "fork" : random.nextInt(4) == 0 ? null : "v" + height;
      keys.compute(key, (name, old) -> value);
      Command command =
          value == null
              ? new Command.Delete(bytes(key))
              : new Command.Put(bytes(key), bytes(value));
      Transaction write = new Transaction(7, height, height, command, new SessionOpening(0));
      store.apply(new Position(height, 0), write);
      byte[] encoded =
          height == garbage ? new byte[3] : new TransactionCodec(WireLimits.STANDARD).encode(write);
      blocks.put(
          height,
          restored && height == 1
              ? RestoreBlock.of(CLUSTER, store.image())
              : new Sha256Hasher().block(height, ids.getLast().hash(), List.of(encoded)));
      ids.add(BlockId.of(blocks.get(height)));
      images.add(store.image());
      model.add(Map.copyOf(keys));
    }
  }

  /** Drops runs of blocks, and adds a snapshot at or above the end of each gap. */
  GeneratedChain withGaps(Random random) {
    for (int gaps = random.nextInt(3); gaps > 0; gaps--) {
      int first = random.nextInt(1, length + 1);
      blocks.subMap(first, first + random.nextInt(1, 4)).clear();
    }
    boolean unknown = false;
    for (int height = 1; height <= length; height++) {
      unknown |= !has(height);
      if ((has(height) && RestoreBlock.matches(blocks.get(height)))
          || (unknown && (height == length || random.nextBoolean()))) {
        bridges.put(height, ForgedState.encode(images.get(height)));
        unknown = false;
      }
    }
    return this;
  }

  boolean has(int height) {
    return blocks.containsKey(height);
  }

  boolean determinesStateAt(int height) {
    return height == 0
        || bridges.containsKey(height)
        || (has(height)
            && !RestoreBlock.matches(blocks.get(height))
            && determinesStateAt(height - 1));
  }

  SnapshotCopy copy(String node, int height, StateImage image) {
    return new SnapshotCopy(
        node, ids.get(height), () -> new ByteArrayInputStream(ForgedState.encode(image)));
  }

  Path export(Path file) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ExportWriter writer = new ExportWriter(bytes, CLUSTER, copies.isEmpty() ? 1 : 2);
    for (SnapshotCopy copy : copies) {
      writer.writeCopy(copy);
    }
    for (int height = 1; height <= length; height++) {
      if (has(height)) {
        writer.onBlock(blocks.get(height));
      }
      if (bridges.containsKey(height)) {
        writer.onSnapshot(ids.get(height), new ByteArrayInputStream(bridges.get(height)));
      }
    }
    writer.finish(ids.getLast());
    Files.deleteIfExists(file); // Truncation would make ext4 flush the file.
    return Files.write(file, bytes.toByteArray());
  }
}
