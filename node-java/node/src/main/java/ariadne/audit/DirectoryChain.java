package ariadne.audit;

import ariadne.audit.StateFinding.StateSubject;
import ariadne.audit.StateFinding.StateVerdict;
import ariadne.chain.ChainException;
import ariadne.chain.CorruptRange;
import ariadne.chain.DirectoryReader;
import ariadne.chain.FileSystem;
import ariadne.chain.HeightRange;
import ariadne.chain.IntactBlocks;
import ariadne.chain.LocalFileSystem;
import ariadne.chain.Snapshot;
import ariadne.paxos.Block;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The chain in a data directory and its archive. */
public final class DirectoryChain extends RetainedChain {
  private final DirectoryReader reader;

  public DirectoryChain(Path directory) throws ChainException {
    this(new LocalFileSystem(), directory);
  }

  public DirectoryChain(FileSystem disk, Path directory) throws ChainException {
    reader = DirectoryReader.open(disk, directory);
  }

  @Override
  public String cluster() {
    return reader.identity().cluster();
  }

  @Override
  public List<String> nodesRead() {
    return List.of(reader.identity().name());
  }

  @Override
  public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems) {
    String node = reader.identity().name();
    for (CorruptRange damage : reader.snapshots().corruptRanges()) {
      problems.accept(
          StateFinding.uncompared(
              node, StateSubject.SNAPSHOT, 0, StateVerdict.DAMAGED, damage.toString()));
    }
    return reader.snapshots().intact().reversed().stream().map(this::copyOf).toList();
  }

  /** Names the {@link DirectoryReader#undecidedBlocks}, if they begin at or below this height. */
  public Optional<String> describeUndecided(long lastHeight) throws ChainException {
    HeightRange undecided = reader.undecidedBlocks();
    return undecided.isEmpty() || lastHeight < undecided.first()
        ? Optional.empty()
        : Optional.of(
            "%s accepted %s without learning of a decision"
                .formatted(reader.identity().name(), undecided));
  }

  /** Makes those blocks a part of the chain. Call it before any read. */
  public void includeUndecided() throws ChainException {
    reader.includeUndecided();
  }

  @Override
  long decidedHeight() throws ChainException {
    return reader.decidedHeight();
  }

  @Override
  Block blockFrom(long height) throws ChainException {
    return reader.decidedFrom(height);
  }

  @Override
  SnapshotCopy snapshotFrom(long height) {
    return reader.snapshots().intact().reversed().stream()
        .filter(snapshot -> snapshot.height() >= height)
        .findFirst()
        .map(this::copyOf)
        .orElse(null);
  }

  /** The parts that are readable in spite of damage. Closing them closes this chain. */
  IntactParts intactParts(Consumer<String> warnings) throws IOException {
    IntactBlocks blocks = reader.intactBlocks(warnings);
    return new IntactParts(
        cluster(),
        blocks.decidedHeight(),
        blocks::from,
        snapshots(problem -> warnings.accept(problem.detail())),
        reader::close);
  }

  private SnapshotCopy copyOf(Snapshot snapshot) {
    return new SnapshotCopy(
        reader.identity().name(), BlockId.of(snapshot), () -> reader.snapshots().read(snapshot));
  }

  @Override
  public void close() throws ChainException {
    reader.close();
  }
}
