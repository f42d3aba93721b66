package ariadne.chaos.crash;

import ariadne.disk.TraceFile;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * The runs without faults. The first worker records them, and all workers explore them.
 *
 * @param setupMillis how long {@code --setup} took, which does not count against the time limit
 */
record SharedRecording(CrashWorkload workload, List<RecordedRun> runs, long setupMillis)
    implements Serializable {
  private static final String FILE = "recording";

  static boolean existsIn(Path directory) {
    return Files.exists(directory.resolve(FILE));
  }

  static SharedRecording read(Path directory) throws IOException {
    return TraceFile.read(directory.resolve(FILE), SharedRecording.class);
  }

  void write(Path directory) throws IOException {
    Path draft = directory.resolve(FILE + ".new");
    TraceFile.write(draft, this);
    Files.move(draft, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
  }
}
