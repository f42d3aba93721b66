package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.repair.LogReplay;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A chain that was verified and written as an export.
 *
 * @param continuous false if a gap separates added blocks from those of the earlier export, so that
 *     they may belong to different histories
 */
public record ChainExport(ChainCoverage coverage, boolean continuous) {
  /**
   * Writes a whole export.
   *
   * @param earlier an export whose blocks are all kept and which the source must not contradict, or
   *     null
   * @param copies snapshots for a later {@link StateAudit}; without any, the export has format 1
   */
  public static ChainExport write(
      ChainSource earlier,
      ChainSource source,
      List<SnapshotCopy> copies,
      OutputStream out,
      LongConsumer progress)
      throws ChainException, IOException {
    ExportWriter writer =
        new ExportWriter(
            out,
            source.cluster(),
            copies.isEmpty() ? ExportWriter.FORMAT : ExportWriter.FORMAT_WITH_COPIES);
    for (SnapshotCopy copy : copies) {
      writer.writeCopy(copy);
    }
    ChainAudit audit =
        new ChainAudit(source.cluster(), earlier == null ? null : source.head(), writer, progress);
    boolean continuous = true;
    if (earlier == null) {
      source.read(ChainSource.ALL, audit);
    } else {
      continuous = ExportMerge.run(earlier, source, audit);
    }
    audit.requireState();
    writer.finish(audit.head());
    return new ChainExport(audit.coverage(), continuous);
  }

  /** Each node's newest snapshot. An unreadable one is reported, and does not prevent a backup. */
  public static List<SnapshotCopy> newestSnapshots(
      ChainSource source, Consumer<StateFinding> problems) throws ChainException, IOException {
    Map<String, SnapshotCopy> newest = new TreeMap<>();
    source.snapshots(problems).forEach(copy -> newest.put(copy.node(), copy));
    List<SnapshotCopy> readable = new ArrayList<>();
    for (SnapshotCopy copy : newest.values()) {
      try (InputStream state = copy.body().open()) {
        new LogReplay(WireLimits.STANDARD).check(state);
        readable.add(copy);
      } catch (ChainException | IOException e) {
        problems.accept(StateFinding.unreadable(copy, e));
      }
    }
    return readable;
  }
}
