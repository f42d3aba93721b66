package ariadne.backup;

import ariadne.audit.BlockId;
import ariadne.audit.ChainSource;
import ariadne.audit.ChainVisitor;
import ariadne.audit.ServedKeys;
import ariadne.audit.SnapshotCopy;
import ariadne.audit.StateFinding;
import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * A new backup, followed by the blocks that its cluster has decided since. An audit of it compares
 * the members' live keys with the whole history, without fetching that history again.
 */
record ContinuedBackup(ChainSource backup, long height, ChainSource source) implements ChainSource {
  @Override
  public String cluster() {
    return backup.cluster();
  }

  @Override
  public BlockId head() throws ChainException, IOException {
    return source.head();
  }

  @Override
  public void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException {
    backup.read(wanted, visitor);
    if (!source.members(problem -> {}).isEmpty()) {
      source.read(new HeightRange(height + 1, wanted.last()), visitor);
    }
  }

  @Override
  public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems)
      throws ChainException, IOException {
    return backup.snapshots(problems);
  }

  @Override
  public List<ServedKeys> members(Consumer<StateFinding> problems) {
    return source.members(problems);
  }

  /** Leaves both sources open. */
  @Override
  public void close() {}
}
