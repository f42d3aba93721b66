package ariadne.chaos.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs whole crash tests in a temporary store. */
abstract class CrashTestFixture {
  static final String OLD_OR_NEW = "grep -qx -e old -e new f";
  static final String DURABLE = "test $(cat f) -ge $LAB_ACKNOWLEDGED";
  static final String REPLACE = "echo $LAB_STARTED >t && sync t && mv t f";

  static final String FAULTY_STORE =
      "--start=exec src/test/resources/ariadne/chaos/cli/faulty_store.py";

  private static final Pattern STATES = Pattern.compile(":states,?\\s+:value (\\d+)");

  @TempDir Path store;

  @BeforeEach
  void needsDisks() {
    ScheduledRun.assumeFaultyDisks();
  }

  CommandOutput crashTest(String... options) {
    List<String> words = new ArrayList<>(List.of("crash-test", "--store=" + store));
    words.addAll(List.of(options));
    if (words.stream().noneMatch(it -> it.startsWith("--workers") || it.equals("--merge"))) {
      words.add("--workers=1");
    }
    return CommandOutput.of(words.toArray(String[]::new));
  }

  /**
   * Ends a crash test when a worker reports a finding or so many states. A time limit would leave
   * it to the load of the machine how far the test gets.
   */
  CommandOutput crashTestUntil(int states, String... options) throws Exception {
    String[] all =
        Stream.concat(Stream.of(options), Stream.of("--max-states=" + states))
            .toArray(String[]::new);
    return untilFinding(() -> crashTest(all));
  }

  <T> T untilFinding(Callable<T> crashTest) throws Exception {
    FutureTask<T> test = new FutureTask<>(crashTest);
    Thread.ofPlatform().start(test);
    Optional<Path> report =
        awaitReport(
            test,
            text ->
                Stream.of(":confirmed", ":seen-in-recording", ":stalls").anyMatch(text::contains));
    try {
      if (report.isPresent()) {
        Files.writeString(report.get().resolveSibling("stop"), "");
      }
    } catch (NoSuchFileException e) {
      // The test has ended by itself.
    }
    return test.get();
  }

  static int judgedStates(String report) {
    return STATES
        .matcher(report)
        .results()
        .mapToInt(it -> Integer.parseInt(it.group(1)))
        .max()
        .orElse(0);
  }

  /** Waits for a worker's report with such a text. Empty if the test ends first. */
  Optional<Path> awaitReport(Future<?> test, Predicate<String> isAwaited)
      throws IOException, InterruptedException {
    for (; !test.isDone(); Thread.sleep(200)) {
      for (Path report : workerReports()) {
        try {
          if (isAwaited.test(Files.readString(report))) {
            return Optional.of(report);
          }
        } catch (NoSuchFileException e) {
          break; // The test is ending.
        }
      }
    }
    return Optional.empty();
  }

  private List<Path> workerReports() throws IOException {
    try (Stream<Path> files = Files.walk(store, 4)) {
      return files
          .filter(file -> file.getFileName().toString().matches("worker\\d+[.]edn"))
          .toList();
    } catch (UncheckedIOException e) {
      return List.of(); // A file went away during the walk.
    }
  }

  CommandOutput commands(String setup, String run, String check, String... more) {
    return crashTest(
        Stream.concat(
                Stream.of("--setup=" + setup, "--run=" + run, "--check=" + check), Stream.of(more))
            .toArray(String[]::new));
  }

  static String text(CommandOutput output) {
    return (output.out() + output.err()).replaceAll("\\s+", " ");
  }
}
