package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.paxos.Block;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;

/** A chain as it was after one block. A read fails if the source does not have that height. */
public record ChainPrefix(ChainSource source, long height) implements ChainSource {
  @Override
  public String cluster() {
    return source.cluster();
  }

  @Override
  public BlockId head() throws ChainException, IOException {
    return ChainAudit.verify(this, null, reached -> {}).head();
  }

  @Override
  public void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException {
    var filter =
        new ChainVisitor() {
          boolean reached;

          @Override
          public void onBlock(Block block) throws ChainException, IOException {
            if (admit(block.height())) {
              visitor.onBlock(block);
            }
          }

          @Override
          public void onSnapshot(BlockId after, InputStream state)
              throws ChainException, IOException {
            if (admit(after.height())) {
              visitor.onSnapshot(after, state);
            }
          }

          private boolean admit(long next) {
            reached |= next == height;
            return next <= height;
          }
        };
    source.read(new HeightRange(1, height), filter);
    if (!filter.reached) {
      throw new ChainException(
          "the source lacks block " + height + "; chain verify lists the blocks that it has");
    }
  }

  @Override
  public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems)
      throws ChainException, IOException {
    return source.snapshots(problems).stream().filter(copy -> copy.height() <= height).toList();
  }

  /** Leaves the source open. */
  @Override
  public void close() {}
}
