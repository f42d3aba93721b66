package ariadne.chaos.results;

import ariadne.chaos.report.StorePage;
import ariadne.chaos.report.StorePage.StoredRow;
import ariadne.chaos.report.VerdictKind;
import ariadne.command.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the tests of a store, for the page that lists them. */
public final class StoredTests {
  /** Reading them takes a second or two. */
  private static final int MOST = 1000;

  private StoredTests() {}

  /** Writes {@code index.html} of a store. */
  public static void writeIndex(Path store) throws IOException {
    List<Path> newestFirst;
    try (Stream<Path> tests = Files.find(store, 2, (file, of) -> isTest(store, file))) {
      newestFirst =
          tests.sorted(Comparator.comparing(Path::getFileName, Comparator.reverseOrder())).toList();
    }
    List<StoredRow> rows =
        newestFirst.stream().limit(MOST).flatMap(test -> read(store, test).stream()).toList();
    StorePage.write(store.resolve("index.html"), rows, Math.max(0, newestFirst.size() - MOST));
  }

  /** A folder in the folder of its name, with all results. The links are no tests. */
  private static boolean isTest(Path store, Path file) {
    return store.relativize(file).getNameCount() == 2
        && Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
        && Files.exists(file.resolve(RunResult.TEST_FILE));
  }

  /** Empty if its files are not those of a test. */
  private static Optional<StoredRow> read(Path store, Path directory) {
    try {
      StoredSettings test = StoredSettings.read(directory);
      RunResult result = RunResult.read(directory);
      if (result.coverage().sentence().isEmpty()) {
        return Optional.empty(); // The first release did not measure availability.
      }
      String name = test.name();
      String workload = test.workload().replaceFirst(":.*", "");
      String database = name.equals(workload) ? "" : name.substring(workload.length() + 1);
      boolean isOurs = database.equals(test.mutant()); // Any other target is in the name.
      return Optional.of(
          new StoredRow(
              store.relativize(directory).toString().replace('\\', '/'),
              workload,
              isOurs ? ("Ariadne " + database).strip() : database,
              test.startTime(),
              VerdictKind.valueOf(result.validity().name()),
              result.coverage().faults(),
              test.seconds(),
              test.nodes().size(),
              test.seed(),
              result.coverage().okOperations(),
              result.coverage().availableShare(),
              Secrets.mask(result.reason())));
    } catch (IOException | RuntimeException e) {
      return Optional.empty();
    }
  }
}
