package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.paxos.Block;
import ariadne.repair.LogReplay;
import ariadne.repair.RestoreBlock;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the intact blocks and snapshots of an export.
 *
 * <p>After a malformed record, the search continues byte by byte. It may then find records inside a
 * stored value. So a stretch of records counts only if it begins or ends the file, continues a
 * known snapshot, or is too long for a value.
 */
final class DamagedExport {
  private static final Pattern HEADER =
      Pattern.compile("(?s).{%d}([\\w.-]{1,128})\n".formatted(ExportWriter.MAGIC.length() + 2));

  /** By their last heights. */
  private final TreeMap<Long, ExportStretch.IntactRun> runs = new TreeMap<>();

  private final List<SnapshotCopy> snapshots = new ArrayList<>();
  private final Set<BlockId> known = new HashSet<>();
  private final List<BlockFile> blockFiles = new ArrayList<>();
  private final String cluster;

  /** The position of a sequential read: the block at this height is at this offset of the run. */
  private ExportStretch.IntactRun run;

  private ExportRecords records;
  private long height;
  private long offset;

  private DamagedExport(String cluster) {
    this.cluster = cluster;
  }

  static IntactParts scan(Path file, Consumer<String> warnings) throws ChainException, IOException {
    Matcher header = header(file);
    DamagedExport export = new DamagedExport(header.lookingAt() ? header.group(1) : "unknown");
    BlockId head = export.scanFile(file);
    if (head == null) {
      warnings.accept("the end of " + file + " is damaged, so its last height is unknown");
    }
    for (BlockFile blocks : List.copyOf(export.blockFiles)) {
      Path path = blocks.in(file.toRealPath().getParent());
      if (Files.isRegularFile(path)) {
        export.scanFile(path);
      }
    }
    List<SnapshotCopy> usable = new ArrayList<>();
    for (SnapshotCopy snapshot : export.snapshots) {
      if (export.isIntact(snapshot, head)) {
        usable.add(snapshot);
      } else {
        warnings.accept(
            "skipped snapshot "
                + snapshot.height()
                + ": it is damaged, or its height is unconfirmed");
      }
    }
    long lastIntact = export.runs.isEmpty() ? 0 : export.runs.lastKey();
    return new IntactParts(
        export.cluster,
        Math.max(lastIntact, head == null ? 0 : head.height()),
        export::blockFrom,
        usable,
        () -> {});
  }

  private static Matcher header(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return HEADER.matcher(
          new String(in.readNBytes(ExportedChain.MAX_HEADER_BYTES), StandardCharsets.ISO_8859_1));
    }
  }

  /** Returns the recorded head; null if it is missing. */
  private BlockId scanFile(Path file) throws IOException {
    ExportRecords all = new ExportRecords(file);
    Matcher header = header(file);
    long first = header.lookingAt() ? header.end() : 1;
    for (long start = first; start < all.sizeBytes; ) {
      ExportStretch stretch = new ExportStretch(all, start, known);
      if (start == first
          || stretch.head != null
          || stretch.anchored
          || stretch.end - start > ExportedChain.MAX_RECORD_BYTES) {
        stretch.runs.forEach(each -> runs.put(each.last(), each));
        stretch.snapshots.forEach(each -> known.add(each.after()));
        snapshots.addAll(stretch.snapshots);
        blockFiles.addAll(stretch.blockFiles);
      }
      if (stretch.head != null) {
        return stretch.head;
      }
      start = stretch.end + 1;
    }
    return null;
  }

  /** The state's own hash covers neither its position nor the block that its first record names. */
  private boolean isIntact(SnapshotCopy snapshot, BlockId head) throws ChainException, IOException {
    long lastWrite;
    try (InputStream state = snapshot.body().open()) {
      lastWrite = new LogReplay(WireLimits.STANDARD).readImage(state).last().height();
    } catch (IOException damaged) {
      return false;
    }
    Block block = blockFrom(snapshot.height());
    return (block == null
            ? Stream.ofNullable(head)
            : Stream.of(BlockId.of(block), BlockId.parentOf(block)))
        .filter(id -> id.height() == snapshot.height())
        .findFirst()
        .map(id -> id.equals(snapshot.after()) && lastWrite <= id.height())
        .orElse(lastWrite == snapshot.height());
  }

  private Block blockFrom(long wanted) throws IOException {
    Map.Entry<Long, ExportStretch.IntactRun> found = runs.ceilingEntry(wanted);
    if (found == null) {
      return null;
    }
    if (!found.getValue().equals(run) || wanted < height) {
      run = found.getValue();
      records = new ExportRecords(run.file());
      height = run.first();
      offset = run.offset();
    }
    for (; height < wanted; height++) {
      offset = records.at(offset).end();
    }
    Block block = records.at(offset).block();
    // A restore block is rebuilt from its snapshot. Another genesis means a damaged cluster id.
    boolean unusable =
        RestoreBlock.matches(block)
            || (height == 1 && !BlockId.parentOf(block).equals(BlockId.genesis(cluster)));
    return unusable ? blockFrom(2) : block;
  }
}
