package ariadne.audit;

import ariadne.chain.Sha256Hasher;
import ariadne.paxos.Block;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Consecutive well-formed records in a damaged export. Records have no checksums, so a block counts
 * as intact only if the next record names its hash.
 */
final class ExportStretch {
  /** Intact blocks in consecutive records, from an offset on. */
  record IntactRun(Path file, long offset, long first, long last) {}

  final List<IntactRun> runs = new ArrayList<>();
  final List<SnapshotCopy> snapshots = new ArrayList<>();
  final List<BlockFile> blockFiles = new ArrayList<>();

  /** The offset after the last record. */
  long end;

  /** The head in the file's last record; null unless the stretch reaches the end of the file. */
  BlockId head;

  /** Whether one of the blocks has a known parent. */
  boolean anchored;

  private final ExportRecords records;
  private final Set<BlockId> known;
  private Block unconfirmed;
  private long unconfirmedOffset;
  private long runEnd;

  /**
   * Reads from an offset up to the next malformed record.
   *
   * @param known hashes that belong to this chain
   */
  ExportStretch(ExportRecords records, long offset, Set<BlockId> known) throws IOException {
    this.records = records;
    this.known = known;
    for (OptionalLong next = OptionalLong.of(offset); next.isPresent(); next = readRecord()) {
      end = next.getAsLong();
    }
  }

  /** Returns the offset of the following record; empty if the stretch ends here. */
  private OptionalLong readRecord() throws IOException {
    ExportRecords.ExportRecord record = records.at(end);
    if (record == null) {
      return OptionalLong.empty();
    }
    Block block = record.block();
    if (block != null) {
      confirm(BlockId.parentOf(block));
      unconfirmed = block;
      unconfirmedOffset = end;
      anchored |= known.contains(BlockId.parentOf(block));
      return OptionalLong.of(record.end());
    } else if (record.type() == ExportWriter.REFERENCE) {
      blockFiles.add(BlockFile.decode(record.body()));
      return OptionalLong.of(record.end());
    } else if (record.type() == ExportWriter.BLOCK || record.type() == ExportWriter.STATE) {
      return OptionalLong.empty();
    }
    BlockId id = new BlockId(record.body().getLong(), Sha256Hasher.get(record.body()));
    confirm(id);
    if (record.type() == ExportWriter.END) {
      head = records.sizeBytes - record.end() <= Sha256Hasher.HASH_BYTES ? id : null;
      return OptionalLong.empty();
    }
    Path file = records.file;
    long state = record.end();
    snapshots.add(
        new SnapshotCopy(
            StandardCharsets.UTF_8.decode(record.body()).toString(),
            id,
            () -> ExportedChain.stateAt(file, state)));
    return records.endOfState(state);
  }

  private void confirm(BlockId named) {
    if (unconfirmed != null && BlockId.of(unconfirmed).equals(named)) {
      IntactRun before =
          runEnd == unconfirmedOffset
              ? runs.removeLast()
              : new IntactRun(records.file, unconfirmedOffset, named.height(), 0);
      runs.add(new IntactRun(before.file, before.offset, before.first, named.height()));
      runEnd = end;
    }
    unconfirmed = null;
  }
}
