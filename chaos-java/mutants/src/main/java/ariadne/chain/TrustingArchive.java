package ariadne.chain;

/** Takes the name of an indexed file as proof of its content. */
public final class TrustingArchive extends HistoryArchive {
  public TrustingArchive(HistoryArchive real) {
    super(real.directory.disk, real.directory.directory, real.directory.identity);
  }

  @Override
  boolean needsScan(String name) {
    return false;
  }

  @Override
  void check(String name) {
    ArchiveFile file = files.get(name);
    put(name, file.with(file.stamp(), nowMillis));
  }
}
