package ariadne.chaos.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A crash test for a child process to run.
 *
 * @param target empty if the options name the program
 * @param options a user's options, as a shell reads them. They override the other components
 */
public record CrashTestSpec(
    String target, Path store, int seconds, double minCoveragePercent, String options) {
  static final int DEFAULT_SECONDS = 120;

  /** The form in which it crosses to another process. */
  List<String> arguments() {
    List<String> given = OptionWords.split(options);
    List<String> words =
        new ArrayList<>(
            List.of(
                "--store=" + store,
                "--time-limit=" + seconds,
                "--min-coverage=" + minCoveragePercent));
    given.forEach(word -> words.removeIf(own -> own.startsWith(word.split("=", 2)[0] + "=")));
    if (!target.isEmpty()) {
      words.addFirst("--target=" + target);
    }
    words.addFirst("crash-test");
    words.addAll(given);
    return words;
  }
}
