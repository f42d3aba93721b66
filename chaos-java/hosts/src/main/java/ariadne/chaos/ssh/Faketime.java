package ariadne.chaos.ssh;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/**
 * The library libfaketime. It shifts the wall clock of a whole process. The monotonic clock stays
 * as it is: a JVM hangs when its monotonic clock is faked and then changed.
 *
 * @param library the variant for programs with threads
 */
record Faketime(Path library) {

  /** The only settings found with which a JVM still waits for the right time. */
  Map<String, String> environment(Path offsetFile) {
    return Map.of(
        "LD_PRELOAD",
        library.toString(),
        "FAKETIME_TIMESTAMP_FILE",
        offsetFile.toString(),
        "FAKETIME_DONT_FAKE_MONOTONIC",
        "1",
        "FAKETIME_FORCE_MONOTONIC_FIX",
        "0",
        "FAKETIME_NO_CACHE",
        "1",
        // Otherwise files seem to be created at another time, and the node takes its directory for
        // a copy.
        "NO_FAKE_STAT",
        "1");
  }

  /** The content of the offset file, in seconds. */
  static String offsetLine(long offsetMillis) {
    return String.format(Locale.ROOT, "%+.3f%n", offsetMillis / 1000.0);
  }
}
