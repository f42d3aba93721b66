package ariadne.etcd;

import ariadne.etcd.api.EtcdApi;
import ariadne.kv.Item;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.Lease;
import ariadne.kv.StateImage;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * All versions of all keys as etcd stores them: in the order of their revisions, each under its
 * revision. Members of one cluster have the same, so they have the same hash.
 */
final class StoredVersions {
  static final String KEYS = "key";
  static final String LEASES = "lease";
  static final String META = "meta";
  static final byte[] COMPACTED = "finishedCompactRev".getBytes(StandardCharsets.US_ASCII);

  /** Of a revision: its number, an underscore, the number of the change. */
  static final int REVISION_BYTES = 17;

  /** Follows the revision at which a key was deleted. */
  private static final byte DELETED = 't';

  /** A {@link StoredChange} and its slots in the list, while that grows or is sorted. */
  private static final int CHANGE_BYTES = 48;

  /** The largest value, as a message and as pages. */
  private static final int BUFFER_BYTES = 4 << 20;

  /**
   * One change.
   *
   * @param item the version that was put; if the key was deleted, the one before
   */
  private record StoredChange(long revision, Item item, boolean deleted) {}

  private final long revision;
  private final long compacted;
  private final List<StoredChange> changes = new ArrayList<>();
  private final List<Lease> leases;

  StoredVersions(StateImage image) {
    KeyTable entries = image.entries();
    this.revision = entries.revision();
    this.compacted = entries.oldestRevision();
    this.leases =
        image.leases().stream()
            .sorted((one, other) -> Long.compareUnsigned(one.id(), other.id()))
            .toList();
    Supplier<Item> present = entries.items(KeyRange.ALL, revision);
    for (Item item = present.get(); item != null; item = present.get()) {
      changes.add(new StoredChange(item.keyValue().modRevision(), item, false));
    }
    Supplier<Item> ended = entries.endedItems();
    for (Item item = ended.get(); item != null; item = ended.get()) {
      if (item.ended() > compacted) {
        changes.add(new StoredChange(item.keyValue().modRevision(), item, false));
        if (entries.items(KeyRange.of(item.key()), item.ended()).get() == null) {
          changes.add(new StoredChange(item.ended(), item, true));
        }
      }
    }
    changes.sort(
        Comparator.comparingLong(StoredChange::revision)
            .thenComparing(change -> change.item().key()));
  }

  /** Estimates the heap that the versions of an image take while they are hashed or written. */
  static long heapBytes(StateImage image) {
    long ended = Stream.generate(image.entries().endedItems()).takeWhile(Objects::nonNull).count();
    return BUFFER_BYTES
        + CHANGE_BYTES * (2 * ended + image.entries().size() + image.leases().size());
  }

  long revision() {
    return revision;
  }

  /** The oldest revision that can be read; 0 if all can. */
  long compacted() {
    return compacted;
  }

  private void forEach(BoltReader.BucketVisitor entries) throws IOException {
    long last = 0;
    long index = 0;
    for (StoredChange change : changes) {
      index = change.revision() == last ? index + 1 : 0;
      last = change.revision();
      KeyValue version = change.item().keyValue();
      if (change.deleted()) {
        EtcdApi.KeyValue key =
            EtcdApi.KeyValue.newBuilder().setKey(ApiMessages.bytes(version.key())).build();
        byte[] at = revisionBytes(last, index, REVISION_BYTES + 1);
        at[REVISION_BYTES] = DELETED;
        entries.accept(at, key.toByteArray());
      } else {
        entries.accept(
            revisionBytes(last, index, REVISION_BYTES),
            ApiMessages.keyValue(version).toByteArray());
      }
    }
  }

  private static byte[] revisionBytes(long revision, long index, int length) {
    return ByteBuffer.allocate(length).putLong(revision).put((byte) '_').putLong(index).array();
  }

  static boolean isDeletion(byte[] revision) {
    return revision.length > REVISION_BYTES;
  }

  /**
   * The hash of what was there at a revision, computed as etcd does.
   *
   * @param upTo from {@link #compacted} to {@link #revision}
   */
  int hash(long upTo) {
    CRC32C crc = new CRC32C();
    crc.update(KEYS.getBytes(StandardCharsets.US_ASCII));
    try {
      forEach((at, version) -> {
        if (ByteBuffer.wrap(at).getLong() <= upTo) {
          crc.update(at);
          crc.update(version);
        }
      });
    } catch (IOException e) {
      throw new IllegalStateException("nothing is read or written here", e);
    }
    return (int) crc.getValue();
  }

  /** A message whose first fields are these numbers. etcd stores a lease like that. */
  private static byte[] numbers(long... numbers) {
    UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
    for (int i = 0; i < numbers.length; i++) {
      fields.addField(i + 1, UnknownFieldSet.Field.newBuilder().addVarint(numbers[i]).build());
    }
    return fields.build().toByteArray();
  }

  /** Writes the buckets of a file that etcd can restore. */
  void write(BoltWriter out) throws IOException {
    try (BoltWriter.Bucket keys = out.bucket(KEYS)) {
      forEach(keys::put);
    }
    try (BoltWriter.Bucket bucket = out.bucket(LEASES)) {
      for (Lease lease : leases) {
        byte[] id = ByteBuffer.allocate(Long.BYTES).putLong(lease.id()).array();
        bucket.put(id, numbers(lease.id(), lease.ttlSeconds()));
      }
    }
    try (BoltWriter.Bucket meta = out.bucket(META)) {
      if (compacted > 0) {
        meta.put(COMPACTED, revisionBytes(compacted, 0, REVISION_BYTES));
      }
    }
  }
}
