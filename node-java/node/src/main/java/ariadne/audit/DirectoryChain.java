package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.DirectoryReader;
import ariadne.chain.LocalFileSystem;
import ariadne.chain.Snapshot;
import ariadne.paxos.Block;
import java.io.InputStream;
import java.nio.file.Path;

/** The chain in a data directory and its archive. */
public final class DirectoryChain extends RetainedChain {
  private final DirectoryReader reader;

  public DirectoryChain(Path directory) throws ChainException {
    reader = DirectoryReader.open(new LocalFileSystem(), directory);
  }

  @Override
  public String cluster() {
    return reader.identity().cluster();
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
  Snapshot snapshotFrom(long height) {
    return reader.snapshots().intact().reversed().stream()
        .filter(snapshot -> snapshot.height() >= height)
        .findFirst()
        .orElse(null);
  }

  @Override
  InputStream open(Snapshot snapshot) throws ChainException {
    return reader.snapshots().read(snapshot);
  }

  @Override
  public void close() throws ChainException {
    reader.close();
  }
}
