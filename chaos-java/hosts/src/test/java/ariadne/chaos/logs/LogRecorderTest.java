package ariadne.chaos.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogRecorderTest {
  @TempDir private Path directory;

  @Test
  void aRecordingOfFormatOneIsRead() throws IOException {
    Files.writeString(
        directory.resolve("node.log.times"), "ariadne log times 1\n52 -1200\n97 35\n");

    LogTimes times = LogTimes.read(directory.resolve("node.log")).orElseThrow();

    assertThat(LongStream.of(0, 51, 52, 96, 500).map(it -> times.at(it).nanos()))
        .containsExactly(-1200L, -1200L, 35L, 35L, 35L);
  }

  @Test
  void timesSurviveWritingAndADamagedFileIsIgnored() throws IOException {
    Path log = directory.resolve("node.log");
    Path file = directory.resolve("node.log.times");
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      LogTimes times = new LogTimes();
      random.longs(seed, -99, 99).forEach(it -> times.add(times.size() + random.nextInt(9), it));
      times.write(log, 0);
      long offset = random.nextInt(400);
      assertThat(LogTimes.read(log).orElseThrow().at(offset)).isEqualTo(times.at(offset));

      byte[] bytes = Files.readAllBytes(file);
      bytes[random.nextInt(bytes.length)] = (byte) (128 + random.nextInt(128));
      Files.write(file, bytes);
      assertThat(LogTimes.read(log)).as("seed " + seed).isEmpty();
    }
  }

  @Test
  void aLongRecordKeepsItsRecentTimesExact() {
    LogTimes times = new LogTimes();
    LongStream.rangeClosed(1, 1_000_000).forEach(it -> times.add(it, it));

    assertThat(times.at(900_000).nanos()).isEqualTo(900_001);
    assertThat(times.at(1000).nanos()).isBetween(1002L, 1100L);
  }

  @Test
  void aCopyKeepsWhatARestartOrACrashRemoves() throws IOException {
    Path file = Files.writeString(directory.resolve("n1-a.log"), "of an earlier test\n");
    LogCopier copier =
        new LogCopier(
            directory,
            List.of("${LAB_NODE}-*.log", "missing"),
            Map.of("LAB_DATA", directory.toString(), "LAB_NODE", "n1"));
    copier.skipExisting();
    String banner = "x".repeat(2000);
    for (String content :
        List.of(
            "of an earlier test\none\n", banner + "\ntwo\n", banner + "\n", banner + "\nthree\n")) {
      Files.writeString(file, content);
      copier.patterns().forEach(copier::copyMatches);
    }
    Files.move(file, directory.resolve("n1-rotated.log"));
    Files.writeString(file, "four\n");
    copier.patterns().forEach(copier::copyMatches);
    copier.store(0);

    assertThat(LogCopier.copies(directory)).hasSize(1);
    Path copy = LogCopier.copies(directory).getFirst();
    assertThat(Files.readAllLines(copy))
        .filteredOn(it -> !it.isEmpty())
        .containsExactly("one", banner, "two", "three", "four");
    assertThat(LogTimes.read(copy).orElseThrow().size()).isEqualTo(Files.size(copy));
    assertThat(LogFileWarnings.of(List.of("a", "b"), List.of(copier)))
        .singleElement()
        .asString()
        .startsWith("--log-file b: no node wrote");
    assertThat(Stream.of("n1-b.log", "n1-db/3.log").filter(copier::follows))
        .containsExactly("n1-b.log");
  }

  @Test
  void anUnknownVariableIsRefused() {
    assertThatThrownBy(() -> new LogCopier(directory, List.of("$LAB_DAT/log"), Map.of()))
        .hasMessageContaining("unknown variable LAB_DAT");
  }
}
