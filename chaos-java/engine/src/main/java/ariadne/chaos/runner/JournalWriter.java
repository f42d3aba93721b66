package ariadne.chaos.runner;

import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.results.JournalFile;
import ariadne.checker.history.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Writes the journal and the history of the current round five times a second. Thread-safe. */
final class JournalWriter {
  private static final Logger LOG = LogManager.getLogger(JournalWriter.class);
  private static final long PERIOD_MILLIS = 200;

  private final Path directory;

  /** Null before the first round, and after the end. */
  private JournalFile file;

  JournalWriter(Path directory) {
    this.directory = directory;
  }

  /**
   * Replaces the files of the previous round.
   *
   * @param observer adds entries before each write
   */
  synchronized void begin(RoundJournal journal, HistoryRecorder history, Runnable observer) {
    JournalFile begun =
        new JournalFile(
            directory,
            journal,
            index -> {
              List<Op> ops = history.since(index);
              observer.run();
              return ops;
            });
    file = begun;
    Thread.ofPlatform().daemon().name("journal").start(() -> follow(begun));
  }

  private void follow(JournalFile followed) {
    while (!JvmExit.hasBegun() && flush(followed)) {
      LockSupport.parkNanos(PERIOD_MILLIS * 1_000_000);
    }
  }

  private synchronized boolean flush(JournalFile followed) {
    try {
      if (followed.equals(file)) {
        file.flush();
      }
    } catch (IOException | LabException e) {
      LOG.debug("the next write of the journal tries again", e);
    }
    return followed.equals(file);
  }

  /** Writes the rest of the last round. Only the journal of a finished run gets its end. */
  synchronized void close(boolean isFinished) throws IOException {
    if (file != null && isFinished) {
      file.end();
    } else if (file != null) {
      file.flush();
    }
    file = null;
  }
}
