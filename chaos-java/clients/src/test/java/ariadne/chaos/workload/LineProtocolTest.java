package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The requests and answers of the line protocol between the lab and a client program. */
final class LineProtocolTest {
  private static final String READY = "echo '{\"ready\":true}'; ";
  private static final Pattern STEP = Pattern.compile("\\[(\"\\w+\",[^]]*)]");

  /**
   * A client that says yes to all. Of a transaction it repeats the steps, and each read found
   * nothing.
   */
  private static final String YES =
      READY
          + """
          tee -a "$SEEN" | sed -u -E '
          /"f":"txn"/{
          s/\\["r",([-0-9]+)]/["r",\\1,null]/g
          s/.*"ops":(.*)}/{"ok":\\1}/
          b
          }
          /"f":"(members|watch|receive)"/{
          s/.*/{"ok":[]}/
          b
          }
          s/.*/{"ok":"2"}/'
          """;

  private static final int CLIENTS = 4;
  private static final int OPERATIONS = 100;

  /** Each look at the clock takes so long. */
  private static final long STEP_NANOS = 100_000_000;

  @TempDir private Path directory;

  private ProgramDatabase client(String script) {
    return new ProgramDatabase(
        script,
        Map.of("SEEN", directory.resolve("seen").toString()),
        directory.resolve("client.log"),
        "n1",
        ProgramDatabase.ANSWER_MILLIS);
  }

  /** All operations of all workloads, one step of a transaction at a time. */
  private Set<String> operations() throws IOException, InterruptedException {
    for (String name : Workloads.NAMES) {
      Workload workload = Workloads.named(name, CLIENTS);
      Random random = new Random(1);
      workload.adaptTo(operation -> true);
      AtomicLong time = new AtomicLong();
      LongSupplier clock = () -> time.addAndGet(STEP_NANOS);
      try (Database client = client(YES)) {
        for (int i = 0; i < OPERATIONS; i++) {
          Op next = workload.next(i % CLIENTS, random, clock.getAsLong());
          workload.execute(next, client, clock);
        }
        // Final reads poll until a deadline, and sleep in real time.
        LongSupplier fast = () -> time.addAndGet(20 * STEP_NANOS);
        workload.execute(workload.finalReads(0, clock.getAsLong()).getFirst(), client, fast);
      }
    }
    Set<String> shapes = new HashSet<>();
    for (String line : Files.readAllLines(directory.resolve("seen"))) {
      shapes.addAll(shapes(line));
    }
    return shapes;
  }

  /** Without its numbers. Of a transaction, one for each step. */
  private static List<String> shapes(String operation) {
    String shape = operation.replaceAll("\\d+", "0");
    return shape.contains("\"txn\"")
        ? STEP.matcher(shape).results().map(step -> "txn " + step.group(1)).toList()
        : List.of(shape);
  }

  private static List<String> examples(String file) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/ariadne/chaos/workload", file)).stream()
        .filter(line -> !line.startsWith("#"))
        .toList();
  }

  @Test
  void theWorkloadsSendEachKindOfRequest() throws IOException, InterruptedException {
    assertThat(operations())
        .containsAll(
            examples("operations.txt").stream().flatMap(line -> shapes(line).stream()).toList());
  }

  static List<String> answers() throws IOException {
    return examples("answers.txt");
  }

  @ParameterizedTest
  @MethodSource("answers")
  void anAnswerHasItsStatus(String example) throws IOException, InterruptedException {
    String[] parts = example.split(" +", 2);
    try (Database client = client(READY + "read line; echo '" + parts[1] + "'; read x")) {
      assertThat(client.get("r1").status().name()).isEqualToIgnoringCase(parts[0]);
    }
  }
}
