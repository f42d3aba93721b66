package ariadne.bench;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class BenchCommandTest {
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--peers nobody|unknown peer nobody; there are: bare, etcd, zookeeper",
        "--op scan|unknown op scan; there are: put, get, failover, start, idle",
        "--op txn|there are: put, get, failover, start, idle; with --etcd there is txn",
        "--etcd --peers zookeeper|unknown peer zookeeper; there are: etcd",
        "--outstanding 0|--outstanding 0: 1 to 16384",
        "--outstanding many|invalid value for option '--outstanding'",
        "--rounds 0|--rounds 0: 1 to 1000",
        "--seconds NaN|--seconds NaN: 0.1 to 3600",
        "--value-bytes 2000000|--value-bytes 2000000: 1 to 1048576",
        "--nodes 2|--nodes 2: 3 to 9",
        "--node-heap 5x|--node-heap 5x: such as 512m or 2g",
        "--peer etcd|unknown option --peer; did you mean --peers?",
      })
  void badArgumentsAreReportedInOneLine(String arguments, String said) {
    assertThat(refused(arguments.split(" "))).contains(said);
  }

  @Test
  void storeThatIsAFileIsRefusedInOneLine() throws Exception {
    Path file = Files.writeString(dir.resolve("file"), "");
    assertThat(refused("--peers", "bare", "--store", file.toString()))
        .contains("--store " + file + ": can't be written");
  }

  @Test
  void helpHasValidExamplesAndGroupsAllOptions() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    try {
      assertThat(Main.run("bench", "--help")).isZero();
    } finally {
      System.setOut(before);
    }
    String help = bytes.toString(StandardCharsets.UTF_8);
    assertThat(help).doesNotContain("Other options:").doesNotContainPattern(".{81}");
    String prefix = "  ./ariadne bench ";
    assertThat(help.lines().filter(line -> line.startsWith(prefix)))
        .map(line -> line.substring(prefix.length()).split(" "))
        .hasSizeBetween(2, 3)
        .allSatisfy(words -> new CommandLine(BenchCommand.class).parseArgs(words));
  }

  private static String refused(String... arguments) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    try {
      assertThat(
              Main.run(
                  Stream.concat(Stream.of("bench"), Stream.of(arguments)).toArray(String[]::new)))
          .isEqualTo(Main.BAD_INPUT);
    } finally {
      System.setErr(before);
    }
    String said = bytes.toString(StandardCharsets.UTF_8);
    assertThat(said.lines()).hasSize(1);
    return said;
  }
}
