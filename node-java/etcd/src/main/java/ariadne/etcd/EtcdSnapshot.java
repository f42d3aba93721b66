package ariadne.etcd;

import ariadne.chain.Sha256Hasher;
import ariadne.command.BadInput;
import ariadne.etcd.api.EtcdApi;
import ariadne.kv.Bytes;
import ariadne.kv.KeyValue;
import ariadne.kv.Lease;
import ariadne.repair.InitialState;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads a file that {@code etcdctl snapshot save} has written, from this server or from etcd: a
 * file of bbolt with its SHA-256 behind it.
 */
final class EtcdSnapshot {
  static final int HASH_BYTES = 32;

  /** A file of bbolt has whole pages, which tells whether a hash follows. */
  private static final int SECTOR_BYTES = 512;

  private static final int PIECE_BYTES = 1 << 16;

  private final Map<Bytes, KeyValue> present = new TreeMap<>();
  private final Map<Long, Lease> leases = new TreeMap<>();
  private long revision;

  private EtcdSnapshot() {}

  /**
   * The keys and leases in a file.
   *
   * @throws BadInput when it is damaged, or no such file
   */
  static InitialState read(Path file) {
    try {
      checkHash(file);
      EtcdSnapshot snapshot = new EtcdSnapshot();
      try (BoltReader reader = new BoltReader(file)) {
        reader.forEach("auth", EtcdSnapshot::requireNoUsers);
        reader.forEach(StoredVersions.LEASES, (id, lease) -> snapshot.addLease(lease));
        reader.forEach(StoredVersions.KEYS, snapshot::addChange);
        reader.forEach(StoredVersions.META, snapshot::addMeta);
      }
      Collection<KeyValue> keyValues = snapshot.present.values();
      return new InitialState(
          snapshot.revision, List.copyOf(keyValues), new ArrayList<>(snapshot.leases.values()));
    } catch (IOException e) {
      throw new BadInput("can't restore " + file + ": " + e.getMessage());
    }
  }

  private static void checkHash(Path file) throws IOException {
    long size = Files.size(file);
    if (size % SECTOR_BYTES != HASH_BYTES) {
      throw new IOException("it has no checksum; make it with etcdctl snapshot save");
    }
    MessageDigest digest = Sha256Hasher.newDigest();
    try (InputStream in = Files.newInputStream(file)) {
      for (long left = size - HASH_BYTES; left > 0; ) {
        byte[] piece = in.readNBytes((int) Math.min(PIECE_BYTES, left));
        digest.update(piece);
        left -= piece.length;
      }
      if (!Arrays.equals(digest.digest(), in.readNBytes(HASH_BYTES))) {
        throw new IOException("its checksum is wrong; take another copy");
      }
    }
  }

  /** Else everybody could read what was protected. */
  private static void requireNoUsers(byte[] name, byte[] value) throws IOException {
    if (new String(name, StandardCharsets.US_ASCII).equals("authEnabled") && value[0] == 1) {
      throw new IOException(
          "it asks for passwords, and there are no users here; etcdctl auth disable, then save"
              + " another one");
    }
  }

  private void addLease(byte[] stored) throws IOException {
    UnknownFieldSet fields = UnknownFieldSet.parseFrom(stored);
    long id = fields.getField(1).getVarintList().getFirst();
    leases.put(id, InitialState.lease(id, fields.getField(2).getVarintList().getFirst()));
  }

  private void addChange(byte[] at, byte[] stored) throws IOException {
    revision = Math.max(revision, ByteBuffer.wrap(at).getLong());
    EtcdApi.KeyValue version = EtcdApi.KeyValue.parseFrom(stored);
    Bytes key = ApiMessages.bytes(version.getKey());
    if (StoredVersions.isDeletion(at)) {
      present.remove(key);
      return;
    }
    present.put(
        key,
        new KeyValue(
            key,
            ApiMessages.bytes(version.getValue()),
            version.getCreateRevision(),
            version.getModRevision(),
            version.getVersion(),
            leases.containsKey(version.getLease()) ? version.getLease() : 0));
  }

  /** The last changes may have been compacted. */
  private void addMeta(byte[] name, byte[] value) {
    if (Arrays.equals(name, StoredVersions.COMPACTED)) {
      revision = Math.max(revision, ByteBuffer.wrap(value).getLong());
    }
  }
}
