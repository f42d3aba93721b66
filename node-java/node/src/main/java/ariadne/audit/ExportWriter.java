package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.Sha256Hasher;
import ariadne.paxos.Block;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** Writes an export. node-java/STORAGE.md specifies the formats. */
final class ExportWriter implements ChainVisitor {
  static final String MAGIC = "ariadne chain export ";
  static final int FORMAT = 1;
  static final int FORMAT_WITH_COPIES = 2;
  static final int FORMAT_SHARED = 3;
  static final int COPY = 'C';
  static final int REFERENCE = 'R';
  static final int BLOCK = 'B';
  static final int SNAPSHOT = 'S';
  static final int STATE = 'D';
  static final int END = 'E';
  static final int ID_BYTES = Long.BYTES + Sha256Hasher.HASH_BYTES;
  static final int BUFFER_BYTES = 64 << 10;

  private final MessageDigest digest = Sha256Hasher.newDigest();
  private final DataOutputStream out;

  ExportWriter(OutputStream file, String cluster) throws IOException {
    this(file, cluster, FORMAT);
  }

  ExportWriter(OutputStream file, String cluster, int format) throws IOException {
    out =
        new DataOutputStream(
            new BufferedOutputStream(new DigestOutputStream(file, digest), BUFFER_BYTES));
    out.writeBytes(MAGIC + format + "\n" + cluster + "\n");
  }

  @Override
  public void onBlock(Block block) throws IOException {
    write(BLOCK, Sha256Hasher.encode(block));
  }

  @Override
  public void onSnapshot(BlockId after, InputStream state) throws IOException {
    write(SNAPSHOT, encode(after));
    writeState(state);
  }

  /** Writes a node's snapshot. All of these come before the chain. */
  void writeCopy(SnapshotCopy copy) throws ChainException, IOException {
    byte[] node = copy.node().getBytes(StandardCharsets.UTF_8);
    write(
        COPY,
        ByteBuffer.allocate(ID_BYTES + node.length).put(encode(copy.after())).put(node).array());
    try (InputStream state = copy.body().open()) {
      writeState(state);
    }
  }

  void writeReference(BlockFile blocks) throws IOException {
    write(
        REFERENCE,
        ByteBuffer.allocate(BlockFile.RECORD_BYTES)
            .putLong(blocks.first())
            .put(encode(blocks.last()))
            .array());
  }

  private void writeState(InputStream state) throws IOException {
    byte[] part;
    do {
      part = state.readNBytes(BUFFER_BYTES);
      write(STATE, part);
    } while (part.length > 0);
  }

  void finish(BlockId head) throws IOException {
    write(END, encode(head));
    out.flush();
    out.write(digest.digest());
    out.flush();
  }

  private static byte[] encode(BlockId id) {
    ByteBuffer bytes = ByteBuffer.allocate(ID_BYTES).putLong(id.height());
    Sha256Hasher.put(bytes, id.hash());
    return bytes.array();
  }

  private void write(int type, byte[] body) throws IOException {
    out.write(type);
    out.writeInt(body.length);
    out.write(body);
  }
}
