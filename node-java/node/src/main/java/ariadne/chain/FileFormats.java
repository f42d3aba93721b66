package ariadne.chain;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * Refuses a directory that has a file of an unknown format, before anything in it is changed. Else
 * that file would look damaged, and be repaired or replaced.
 *
 * <p>So later formats must keep these places: in segments and snapshots the magic, the header's
 * checksum, what it covers, and the version; in the identity the line {@code format=} and the
 * checksum; in the file {@code start} the last line, which is the checksum of those above. A later
 * format of {@code start} begins with the line {@code format=2}. The line {@code release=} of the
 * identity names the first release that reads its format.
 */
final class FileFormats {
  private static final int HEADER_BUFFER_BYTES = 4096;

  private FileFormats() {}

  /**
   * Reads the header of each file. Damage does not matter here.
   *
   * @param stateFormat gets the beginning of the state in each snapshot
   */
  static void requireKnown(FileSystem fileSystem, Path directory, SnapshotCheck stateFormat)
      throws ChainException {
    IdentityFile.requireKnownFormat(fileSystem, directory);
    for (Path file : files(fileSystem, directory)) {
      try (DataFile open = fileSystem.openForReading(file)) {
        if (LogLayout.isSegment(file)) {
          ReadBuffer buffer = new ReadBuffer(fileSystem, open, HEADER_BUFFER_BYTES);
          SegmentHeader.requireKnownFormat(file, buffer.tolerateReadErrors(), open.size());
        } else if (StartFile.isStartFile(file)) {
          StartFile.parse(file, open);
        } else {
          requireKnownState(file, open, stateFormat);
        }
      } catch (NewerStateException e) {
        throw new NewerFormatException(file, e);
      } catch (IOException | SnapshotFile.CorruptSnapshotException e) {
        // Whoever needs the file reports it, or can do without it.
      }
    }
  }

  private static List<Path> files(FileSystem fileSystem, Path directory) {
    try {
      return fileSystem.list(directory).stream()
          .filter(file ->
              LogLayout.isSegment(file)
                  || StartFile.isStartFile(file)
                  || SnapshotFile.height(file) >= 0)
          .toList();
    } catch (IOException e) {
      return List.of(); // Reported by whoever needs the directory.
    }
  }

  private static void requireKnownState(Path file, DataFile open, SnapshotCheck stateFormat)
      throws IOException, ChainException, SnapshotFile.CorruptSnapshotException {
    SnapshotFile.SnapshotFileReader reader = new SnapshotFile.SnapshotFileReader(open);
    reader.header(file);
    ByteBuffer beginning = reader.frame();
    if (beginning != null) {
      stateFormat.check(new ByteArrayInputStream(beginning.array()));
    }
  }
}
