package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.RunReport;
import ariadne.chaos.report.StorePage;
import ariadne.chaos.report.StorePage.RowFigures;
import ariadne.chaos.report.StorePage.StoredRow;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.terminal.TestOutput;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOSupplier;

/** Reads the tests of a store, for the page that lists them. */
public final class StoredTests {
  /** Reading them takes a second or two. */
  private static final int MOST = 1000;

  private static final List<String> FILES =
      List.of(StoredSettings.FILE, RunResult.TEST_FILE, RunResult.CRASH_TEST_FILE);

  private static final String CRASH_TEST = "crash-test";
  private static final String NO_RESULT =
      "The test has no readable result. It may still be running, or was killed.";

  private StoredTests() {}

  /**
   * Writes {@code index.html} of a store. A failure only gets a warning, since it costs no result.
   */
  public static void updateIndex(Path store, TestOutput output) {
    try {
      writeIndex(store);
    } catch (IOException | RuntimeException e) {
      output.warn("the page of all tests can't be written: " + e.getMessage());
    }
  }

  static void writeIndex(Path store) throws IOException {
    List<Path> newestFirst;
    try (Stream<Path> tests = Files.find(store, 2, (file, of) -> isTest(store, file))) {
      newestFirst =
          tests.sorted(Comparator.comparing(Path::getFileName, Comparator.reverseOrder())).toList();
    }
    List<StoredRow> rows =
        newestFirst.parallelStream().limit(MOST).map(test -> row(store, test)).toList();
    StorePage.write(store.resolve("index.html"), rows, Math.max(0, newestFirst.size() - MOST));
  }

  /** The key that the verdict of a stored test names, as EDN; empty if there is none. */
  public static String reportedKey(Path directory) {
    return readable(() -> EdnMap.read(directory.resolve(RunResult.TEST_FILE)))
        .map(results -> results.nested("counterexample").map().get(Keyword.of("key")))
        .map(Edn::print)
        .orElse("");
  }

  /** A folder in the folder of its name. The links are no tests. */
  private static boolean isTest(Path store, Path file) {
    return store.relativize(file).getNameCount() == 2
        && Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
        && FILES.stream().anyMatch(name -> Files.exists(file.resolve(name)));
  }

  /** A test whose files are missing or damaged still gets a row, which says so. */
  private static StoredRow row(Path store, Path directory) {
    Optional<StoredSettings> test = readable(() -> StoredSettings.read(directory));
    Optional<RunResult> result = readable(() -> RunResult.read(directory));
    String name = test.map(StoredSettings::name).orElse(directory.getParent().toFile().getName());
    String workload =
        test.map(it -> it.workload().replaceFirst(":.*", ""))
            .orElse(name.startsWith(CRASH_TEST) ? CRASH_TEST : "");
    String database = name.replaceFirst("^" + Pattern.quote(workload) + "-?", "");
    // Any other target is in the name.
    boolean isOurs = test.filter(it -> it.mutant().equals(database)).isPresent();
    return new StoredRow(
        store.relativize(directory).toString().replace('\\', '/'),
        Files.exists(directory.resolve(RunReport.PAGE)),
        workload,
        isOurs ? ("Ariadne " + database).strip() : database,
        test.map(StoredSettings::pace).orElse(""),
        test.map(StoredSettings::startTime).orElseGet(() -> new StoreDirectory(directory).start()),
        result.map(it -> VerdictKind.valueOf(it.validity().name())).orElse(VerdictKind.UNKNOWN),
        test.map(it -> it.nodes().size()).orElse(0),
        test.stream().mapToLong(StoredSettings::seed).findFirst(),
        test.flatMap(settings -> result.flatMap(it -> figures(settings, it))),
        Secrets.mask(result.map(StoredTests::sentence).orElse(NO_RESULT)));
  }

  private static String sentence(RunResult result) {
    return result.reason().isEmpty() && result.validity() != Validity.VALID
        ? result.summary()
        : result.reason();
  }

  /** The numbers are those of the last round, as in the report. */
  private static Optional<RowFigures> figures(StoredSettings test, RunResult result) {
    RunResult.TestCoverage coverage = result.coverage();
    if (coverage.sentence().isEmpty()) {
      return Optional.empty();
    }
    long workedNanos =
        readable(() -> StoredRounds.read(result.directory()).getLast().number("worked-nanos"))
            .orElse(0L);
    return Optional.of(
        new RowFigures(
            coverage.faults(),
            workedNanos,
            test.seconds(),
            coverage.okOperations(),
            coverage.availableShare()));
  }

  private static <T> Optional<T> readable(IOSupplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (IOException | RuntimeException e) {
      return Optional.empty();
    }
  }
}
