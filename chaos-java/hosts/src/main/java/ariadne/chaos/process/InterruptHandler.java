package ariadne.chaos.process;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicReference;
import org.jline.utils.Signals;

/** What this process does on SIGINT, which Ctrl-C sends. The default is to exit. */
public final class InterruptHandler {
  /** What a shell reports for a process that SIGINT ended. */
  private static final int EXIT_CODE = 130;

  /** timeout(1) signals a process and then its group. Those two count as one interrupt. */
  private static final long ECHO_NANOS = 250_000_000;

  private static volatile boolean hasCaller;
  private static volatile boolean wasInterrupted;

  private InterruptHandler() {}

  /**
   * Declares that another command runs this process. A Ctrl-C may then arrive twice, from the
   * terminal and from that command, so only its SIGTERM ends this process.
   */
  public static void deferToCaller() {
    hasCaller = true;
  }

  /**
   * Whether SIGINT has cut short the work for another command, which must not count it as a pass.
   */
  public static boolean wasCancelled() {
    return wasInterrupted && hasCaller;
  }

  /** The first SIGINT runs {@code action}. The second one closes all labs and exits. */
  public static void onFirst(Runnable action) {
    AtomicReference<Long> firstNanos = new AtomicReference<>();
    onEach(() -> {
      if (firstNanos.compareAndSet(null, System.nanoTime())) {
        wasInterrupted = true;
        action.run();
      } else if (!hasCaller && System.nanoTime() - firstNanos.get() > ECHO_NANOS) {
        // What fails from now on fails because of the exit. Nobody needs to read it.
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream());
        System.setOut(discarded);
        System.setErr(discarded);
        System.exit(EXIT_CODE);
      }
    });
    if (wasInterrupted) { // The signal came between two rounds.
      action.run();
    }
  }

  /** SIGTERM runs {@code action}, and no longer ends this process. A pod gets it before its end. */
  public static void onTermination(Runnable action) {
    var _ = Signals.register("TERM", action);
  }

  /** Each SIGINT runs {@code action}. */
  public static void onEach(Runnable action) {
    // Null if the JVM supports no signal handlers; then SIGINT still ends it.
    var _ = Signals.register("INT", action);
  }
}
