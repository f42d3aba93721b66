package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.command.Launcher;
import ariadne.command.Main;
import ariadne.paxos.Block;
import ariadne.repair.LogReplay;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * The chain of a damaged source, with a gap in place of the damage. It ends at the last height
 * whose state the intact snapshots and blocks determine.
 */
public final class SalvagedChain extends RetainedChain {
  private final IntactParts parts;
  private final List<SnapshotCopy> snapshots = new ArrayList<>();
  private long height;

  private SalvagedChain(IntactParts parts) {
    this.parts = parts;
  }

  /**
   * Opens an export or a data directory. One without damage is read as usual.
   *
   * @param warnings told of the damage, and of blocks that are lost at the end
   * @throws ChainException if no state can be recovered
   */
  public static ChainSource open(Path path, Consumer<String> warnings)
      throws ChainException, IOException {
    return open(path, Files.isDirectory(path) ? new DirectoryChain(path) : null, warnings);
  }

  /**
   * The same with a directory that is open already. The result closes it.
   *
   * @param directory null for an export
   */
  public static ChainSource open(Path path, DirectoryChain directory, Consumer<String> warnings)
      throws ChainException, IOException {
    try {
      ChainSource whole = directory == null ? new ExportedChain(path) : directory;
      ChainAudit.verify(whole, null, height -> {});
      return whole;
    } catch (ChainException | IOException e) {
      if (directory == null && !Files.isRegularFile(path)) {
        throw e;
      }
      warnings.accept("salvaging: " + Launcher.named(Main.message(e)));
    }
    SalvagedChain chain =
        new SalvagedChain(
            directory == null
                ? DamagedExport.scan(path, warnings)
                : directory.intactParts(warnings));
    try {
      chain.findHead(warnings);
      return chain;
    } catch (ChainException | IOException e) {
      chain.close();
      throw e;
    }
  }

  private void findHead(Consumer<String> warnings) throws ChainException, IOException {
    for (SnapshotCopy snapshot : parts.snapshots()) {
      try (InputStream state = snapshot.body().open()) {
        new LogReplay(WireLimits.STANDARD).check(state);
        snapshots.add(snapshot);
        height = Math.max(height, snapshot.height());
      } catch (ChainException | IOException e) {
        warnings.accept("skipped snapshot " + snapshot.height() + ": " + Main.message(e));
      }
    }
    snapshots.sort(Comparator.comparingLong(SnapshotCopy::height));
    for (Block next = parts.blocks().from(height + 1);
        next != null && next.height() == height + 1;
        next = parts.blocks().from(height + 1)) {
      height++;
    }
    if (height == 0) {
      throw new ChainException("neither block 1 nor a snapshot is intact; use another backup");
    }
    HeightRange lost = new HeightRange(height + 1, parts.lastHeight());
    warnings.accept(
        "the salvaged state is that of height "
            + height
            + (lost.isEmpty()
                ? ", the last that the source still names"
                : "; it lacks the writes of " + lost));
  }

  @Override
  public String cluster() {
    return parts.cluster();
  }

  @Override
  public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems) {
    return snapshots.stream().filter(each -> !each.node().isEmpty()).toList();
  }

  @Override
  long decidedHeight() {
    return height;
  }

  @Override
  Block blockFrom(long from) throws ChainException, IOException {
    Block block = parts.blocks().from(from);
    return block == null || block.height() > height ? null : block;
  }

  @Override
  SnapshotCopy snapshotFrom(long from) {
    return snapshots.stream().filter(each -> each.height() >= from).findFirst().orElse(null);
  }

  @Override
  public void close() throws ChainException {
    parts.closer().close();
  }
}
