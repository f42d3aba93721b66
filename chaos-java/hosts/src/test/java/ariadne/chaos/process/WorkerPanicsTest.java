package ariadne.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.logs.LogSection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkerPanicsTest {
  private static final Map<Character, String> TRACES =
      Map.of(
          'G', "panic: gap\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/kv.go:9\n",
          'N', "TypeError: x\n    at run (/app/kv.js:7:1)\n\nNode.js v26.0.0\n",
          'R', "thread 'main' panicked at src/kv.rs:3:5:\ngap\n",
          'T', "thread 'io' panicked at src/kv.rs:3:5:\ngap\n",
          'J', "Exception in thread \"main\" java.lang.Error: gap\n\tat Kv.main(Kv.java:3)\n");

  private static final Map<Character, List<Integer>> POLLS =
      Map.of(
          '.', List.of(),
          '0', List.of(0),
          '1', List.of(1),
          '2', List.of(2),
          'r', List.of(101),
          'a', List.of(134),
          'k', List.of(137),
          's', List.of(139),
          'p', List.of(141),
          'm', List.of(0, 1, 139));

  /**
   * A capital letter logs a trace. Any other event is a poll, with the exit codes that it finds, or
   * a question mark for one that the kernel has not kept.
   */
  @ParameterizedTest
  @CsvSource({
    ".G2., crash",
    ".N.1., crash",
    ".rR., crash",
    ".G2, crash",
    "2.2.G2., crash",
    "G2.G2., crash crash",
    "G2.2., crash",
    "G2....N., crash warning",
    ".G., warning",
    "G...2., warning",
    "2.2.2.G2., warning",
    "0.0.0.G2., crash",
    ".G0., warning",
    ".0N., warning",
    ".Nk., warning",
    ".Np., warning",
    ".R1., warning",
    ".2., ''",
    ".J1., ''",
    ".Tr., crash",
    ".T0., ''",
    ".T., ''",
    ".G?., crash",
    ".?., ''",
    "?.?.?.G?., warning",
    ".s., crash",
    ".a, crash",
    ".Ga., crash",
    ".m., crash",
    "1.1.1.s., crash",
    ".k.p.0., ''"
  })
  void aServingProcessCrashesByASignalOrWithTheExitCodeOfAPanic(
      String events, String expected, @TempDir Path node) throws IOException {
    Path log = Files.createFile(node.resolve("node.log"));
    WorkerPanics panics = new WorkerPanics(log, 0);
    for (int i = 0; i < events.length(); i++) {
      char event = events.charAt(i);
      if (TRACES.containsKey(event)) {
        Files.writeString(log, TRACES.get(event), StandardOpenOption.APPEND);
      } else {
        panics.poll(1, POLLS.getOrDefault(event, List.of(WorkerWatch.UNKNOWN_CODE)));
      }
    }
    panics.settle();
    assertThat(
            panics.all(LogSection.whole(log), Optional.empty(), Optional.empty()).stream()
                .map(it -> it.afterNanos().isPresent() ? "crash" : "warning")
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }

  @Test
  void aSignalThatAWrapperPassesOnIsOneCrash(@TempDir Path node) throws IOException {
    LogSection log = LogSection.whole(Files.createFile(node.resolve("node.log")));
    WorkerPanics panics = new WorkerPanics(log.output(), 0);
    panics.poll(1, List.of(139));
    panics.settle();
    assertThat(panics.all(log, Optional.empty(), Optional.of(139))).isEmpty();
    assertThat(panics.all(log, Optional.empty(), Optional.of(0))).hasSize(1);
  }

  @Test
  void aProcessServesIfItHasTheClientPortOrAnAcceptedConnection() {
    TcpTable table =
        new TcpTable(
            List.of(
                new TcpTable.TcpConnection(80, 0, 1), new TcpTable.TcpConnection(81, 0, 2),
                new TcpTable.TcpConnection(81, 50_000, 3),
                    new TcpTable.TcpConnection(50_001, 80, 4)));
    assertThat(List.of(1L, 2L, 3L, 4L))
        .filteredOn(it -> table.serves(Set.of(it), 80))
        .containsExactly(1L, 3L);
  }
}
