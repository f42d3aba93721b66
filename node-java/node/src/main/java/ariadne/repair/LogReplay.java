package ariadne.repair;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.NewerStateException;
import ariadne.chain.Snapshot;
import ariadne.chain.SnapshotWriter;
import ariadne.chain.Snapshots;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Position;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.wire.StateReader;
import ariadne.wire.StateWriter;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Restores a state machine from the disk: the newest snapshot, then the blocks above it. */
public final class LogReplay {
  private static final int PIECE_BYTES = 64 << 10;

  /** Takes some milliseconds to read or write. */
  public static final long RESTED_BYTES = 1 << 20;

  private final WireLimits limits;
  private final TransactionCodec transactions;
  private final Consumer<ExecutedRequest> onExecuted;

  public LogReplay(WireLimits limits) {
    this(limits, executed -> {});
  }

  /** A replay that reports the result of each transaction. */
  public LogReplay(WireLimits limits, Consumer<ExecutedRequest> onExecuted) {
    this.onExecuted = onExecuted;
    this.limits = limits;
    this.transactions = new TransactionCodec(limits);
  }

  /** Applies all decided blocks to an empty store. */
  public void replay(Store store, ChainStore chain) throws ChainException {
    Snapshot snapshot = chain.startReport().snapshot();
    long applied = 0;
    if (snapshot != null) {
      store.restore(readImage(chain.snapshots(), snapshot));
      applied = snapshot.height();
    }
    while (applied < chain.decided()) {
      apply(store, chain.block(++applied));
    }
  }

  /** Applies one decided block. */
  public void apply(Store store, Block block) {
    int index = 0;
    for (byte[] transaction : block.transactions()) {
      Position position = new Position(block.height(), index++);
      onExecuted.accept(store.apply(position, transactions.decodeChecked(transaction)));
    }
  }

  /**
   * Reads the state from a snapshot.
   *
   * @throws ChainException when it can't be read or its hash is wrong
   */
  public StateImage readImage(Snapshots snapshots, Snapshot snapshot) throws ChainException {
    try (InputStream body = snapshots.read(snapshot)) {
      return readImage(body);
    } catch (IOException e) {
      throw new ChainException("can't read " + snapshot + ": " + e.getMessage(), e);
    }
  }

  /**
   * Reads the state from the body of a snapshot.
   *
   * @throws IOException when it can't be read or its hash is wrong
   */
  public StateImage readImage(InputStream body) throws IOException {
    StateReader reader = new StateReader(limits);
    try {
      feed(body, reader, () -> {});
      return reader.image();
    } catch (WireException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Writes a snapshot of the state after a block, in the calling thread. */
  static void writeImage(Snapshots snapshots, long height, Hash hash, StateImage image)
      throws ChainException, IOException {
    try (SnapshotWriter out =
        snapshots.write(height, hash, StateWriter.encodeClusterConfig(image.clusterConfig()))) {
      StateWriter parts = new StateWriter(image);
      while (parts.hasNext()) {
        out.write(parts.next());
      }
      out.publish();
    }
  }

  /**
   * Checks that the body of a snapshot can be read, without keeping its state.
   *
   * @throws IOException as {@link #readImage(InputStream)}
   */
  public void check(InputStream body) throws IOException {
    check(body, () -> {});
  }

  /**
   * The same in the background of a node.
   *
   * @param rest called after each {@link #RESTED_BYTES}
   * @return the state hash
   */
  public long check(InputStream body, Runnable rest) throws IOException {
    try {
      StateReader reader = StateReader.checkOnly(limits);
      feed(body, reader, rest);
      return reader.stateHash();
    } catch (WireException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Refuses a directory of a newer release before anything in it is changed.
   *
   * @throws ChainException in one line that says what to do
   */
  public static void requireKnownFormats(Path directory) throws ChainException {
    ChainStore.requireKnownFormats(
        directory, state -> requireKnownVersion(state.readNBytes(StateReader.VERSION_END)));
  }

  private static void requireKnownVersion(byte[] beginning) throws NewerStateException {
    if (beginning.length >= StateReader.VERSION_END
        && StateReader.version(beginning) > StateReader.NEWEST_VERSION) {
      throw new NewerStateException(StateReader.version(beginning), StateReader.NEWEST_VERSION);
    }
  }

  private static void feed(InputStream body, StateReader reader, Runnable rest)
      throws IOException, WireException {
    byte[] beginning = body.readNBytes(StateReader.VERSION_END);
    requireKnownVersion(beginning);
    reader.read(ByteBuffer.wrap(beginning));
    byte[] piece = new byte[PIECE_BYTES];
    long unrested = 0;
    for (int count = body.read(piece); count >= 0; count = body.read(piece)) {
      reader.read(ByteBuffer.wrap(piece, 0, count));
      unrested += count;
      if (unrested >= RESTED_BYTES) {
        rest.run();
        unrested = 0;
      }
    }
    reader.check();
  }
}
