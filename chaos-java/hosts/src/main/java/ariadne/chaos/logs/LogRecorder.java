package ariadne.chaos.logs;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;

/**
 * Records when the nodes' logs grow, and bounds their size. The nodes write straight to their
 * files, so they never wait for the lab, and neither the format of a log nor the clock of its node
 * matters.
 */
public final class LogRecorder implements AutoCloseable {
  /** The interval on systems without inotify. */
  private static final long POLL_MILLIS = 10;

  private static final long TICK_NANOS = 10_000_000;

  /**
   * A modification time is that of the kernel's last tick. In a virtual machine, ticks stop while
   * the host runs something else on their processor.
   */
  private static final long MTIME_LAG_NANOS = 50_000_000;

  /** During a flood, the recorder looks this often within a tick, and then once a millisecond. */
  private static final int BURST_LOOKS = 12;

  /** How often it looks for new directories, and for changes that nobody reported. */
  private static final long CHECK_MILLIS = 100;

  /** The same for the nodes' output, whose directories stay, once it watches all of them. */
  private static final long STEADY_CHECK_MILLIS = 1_000;

  private static final long STOP_MILLIS = 5_000;

  private final Map<Path, LogTimes> logs = new LinkedHashMap<>();
  private final List<LogCopier> copiers;
  private final LogLimiter limiter;
  private final List<Thread> threads = new ArrayList<>();
  private final List<WatchService> watches = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isLimiting = new AtomicBoolean();
  private volatile boolean isClosed;

  /**
   * Starts to record. The logs need not exist yet.
   *
   * @param outputs by the output of each node, the pattern of its crash lines
   */
  public LogRecorder(Map<Path, Optional<Pattern>> outputs, List<LogCopier> copiers) {
    this.copiers = copiers;
    limiter = new LogLimiter(outputs);
    List<Path> files = List.copyOf(outputs.keySet());
    files.forEach(file -> logs.put(file, new LogTimes()));
    if (!files.isEmpty()) {
      start(files, STEADY_CHECK_MILLIS, this::look);
    }
    // The disk of one node may be slow, so each copier has its own thread.
    for (LogCopier copier : copiers) {
      copier.skipExisting();
      start(copier.patterns(), CHECK_MILLIS, copier::copyMatches);
      startLimit();
    }
  }

  /**
   * Calls the listener with a pattern when a matching file has changed, and also at an interval.
   */
  private void start(List<Path> patterns, long steadyMillis, Consumer<Path> listener) {
    threads.add(
        Thread.ofPlatform()
            .daemon()
            .name("log times")
            .start(() -> follow(patterns, steadyMillis, listener)));
  }

  private void follow(List<Path> patterns, long steadyMillis, Consumer<Path> listener) {
    if (System.getProperty("os.name").equals("Linux")) {
      try (WatchService changes = FileSystems.getDefault().newWatchService()) {
        watches.add(changes);
        while (!isClosed) {
          boolean seesAll = true;
          for (Path pattern : patterns) {
            seesAll &= register(pattern.toAbsolutePath().getParent(), changes);
            listener.accept(pattern);
          }
          long millis = seesAll ? steadyMillis : CHECK_MILLIS;
          watch(changes, patterns, listener, System.nanoTime() + millis * 1_000_000);
        }
      } catch (IOException | InterruptedException | ClosedWatchServiceException _) {
        // A user has only so many inotify instances. Polling is less precise, but needs none.
      }
    }
    while (!isClosed) {
      patterns.forEach(listener);
      LockSupport.parkNanos(POLL_MILLIS * 1_000_000);
    }
    patterns.forEach(listener);
  }

  private static boolean register(Path directory, WatchService changes) {
    try {
      directory.register(changes, StandardWatchEventKinds.ENTRY_MODIFY);
      return true;
    } catch (IOException e) {
      return false; // The node has not created it yet, or its disk has no power.
    }
  }

  private static void watch(
      WatchService changes, List<Path> patterns, Consumer<Path> listener, long deadline)
      throws InterruptedException {
    long tick = 0;
    int looks = 0;
    for (long now = System.nanoTime(); now - deadline < 0; now = System.nanoTime()) {
      looks = now / TICK_NANOS == tick ? looks + 1 : 0;
      tick = now / TICK_NANOS;
      if (looks > BURST_LOOKS) {
        Thread.sleep(1);
      }
      WatchKey key = changes.poll(deadline - now, TimeUnit.NANOSECONDS);
      if (key != null) {
        List<Path> changed =
            key.pollEvents().stream()
                .map(event -> ((Path) key.watchable()).resolve("" + event.context()))
                .toList();
        key.reset();
        patterns.stream()
            .filter(it -> changed.stream().anyMatch(file -> LogPattern.matches(it, file)))
            .forEach(listener);
      }
    }
  }

  private void startLimit() {
    if (isLimiting.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("log limit").start(this::limit);
    }
  }

  private void limit() {
    try {
      while (!isClosed) {
        limiter.trim();
        Thread.sleep(CHECK_MILLIS);
      }
    } catch (InterruptedException e) {
      // The logs are still shortened in the end.
    }
  }

  private void look(Path log) {
    try {
      BasicFileAttributes file = Files.readAttributes(log, BasicFileAttributes.class);
      if (file.size() > BoundedLog.MAX_BYTES) {
        startLimit();
      }
      // If the lab was delayed, the modification time tells by how much.
      long age = ChronoUnit.MICROS.between(file.lastModifiedTime().toInstant(), Instant.now());
      long nanos = System.nanoTime() - Math.max(0, age * 1000 - MTIME_LAG_NANOS);
      synchronized (logs) {
        if (file.size() < logs.get(log).size()) {
          logs.put(log, new LogTimes()); // The node has truncated it, as >/dev/stderr does.
        }
        logs.get(log).add(file.size(), nanos);
      }
    } catch (IOException e) {
      // The node has not started yet.
    }
  }

  /**
   * Stops, writes the times relative to this value of {@link System#nanoTime}, and shortens the
   * logs that exceed their limit.
   */
  public void store(long originNanos) throws IOException, InterruptedException {
    isClosed = true;
    watches.forEach(IOUtils::closeQuietly); // Ends their waits.
    for (Thread thread : threads) {
      thread.join(STOP_MILLIS);
    }
    synchronized (logs) {
      for (Map.Entry<Path, LogTimes> log : logs.entrySet()) {
        if (Files.exists(log.getKey())) {
          log.getValue().write(log.getKey(), originNanos);
        }
      }
    }
    for (LogCopier copier : copiers) {
      copier.store(originNanos);
    }
    limiter.compact();
  }

  @Override
  public void close() {
    isClosed = true;
    watches.forEach(IOUtils::closeQuietly);
    try {
      limiter.compact();
    } catch (IOException e) {
      // The test has failed before it stored its logs. They keep their holes.
    }
  }
}
