package ariadne.chaos.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LogCopierTest {
  @TempDir private Path directory;

  private LogCopier copier(String node, String name) {
    LogCopier copier =
        new LogCopier(
            directory.resolve(node),
            List.of(name),
            Map.of("LAB_DATA", directory.toString(), "LAB_NODE", node));
    copier.skipExisting();
    return copier;
  }

  private void log(String file, String line) throws IOException {
    Files.writeString(
        directory.resolve(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private List<String> copied(LogCopier copier) {
    copier.patterns().forEach(copier::copyMatches);
    return LogSection.whole(NodeLog.of(directory, "n1").file())
        .lines()
        .filter(it -> !it.isEmpty())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "c.log, c.log.%d, false",
    "c.log*, c.log.%d, false",
    "c.log, c.log.%d, true",
    "c.log*, c.log.%d, true",
    "c.log, c-%d.log, false",
    "*.log, c-%d.log, true"
  })
  void rotationNeitherLosesNorRepeatsALine(String name, String rotated, boolean truncates)
      throws IOException {
    Random random = new Random((name + rotated + truncates).hashCode());
    LogCopier copier = copier("n1", name);
    List<String> lines = new ArrayList<>();
    for (int i = 0, rotations = 0; i < 200; i++) {
      lines.add("line " + i);
      log("c.log", lines.getLast());
      if (i == 0 || random.nextInt(12) == 0) {
        copied(copier);
      }
      if (random.nextInt(10) == 0) {
        for (int n = rotations++; n > 0; n--) {
          Files.move(
              directory.resolve(rotated.formatted(n)), directory.resolve(rotated.formatted(n + 1)));
        }
        if (truncates) {
          Files.copy(directory.resolve("c.log"), directory.resolve(rotated.formatted(1)));
          Files.writeString(directory.resolve("c.log"), "");
        } else {
          Files.move(directory.resolve("c.log"), directory.resolve(rotated.formatted(1)));
        }
      }
    }
    assertThat(copied(copier)).containsExactlyInAnyOrderElementsOf(lines);
  }

  @Test
  void filesWithTheSameBeginningAreNotConfused() throws IOException {
    LogCopier copier = copier("n1", "*.log");
    log("a.log", "starts");
    log("b.log", "starts");
    assertThat(copied(copier)).hasSize(2);
    Files.move(directory.resolve("a.log"), directory.resolve("previous"));
    log("a.log", "starts");
    assertThat(copied(copier)).hasSize(3);
  }

  @Test
  void theNumberOfANodeIsExpandedAndOtherFilesAreIgnored() throws IOException {
    LogCopier copier = copier("n1", "server${LAB_NODE#n}.log");
    log("server1.log", "mine");
    log("server1-7.log", "data");
    log("server2.log", "another node's");
    assertThat(copied(copier)).containsExactly("mine");
    assertThat(LogFileWarnings.of(List.of("x"), List.of(copier))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"${LAB_NODE:1}.log", "$(hostname).log", "*/db.log", "logs/"})
  void unsupportedSyntaxIsRejected(String name) {
    assertThatThrownBy(() -> copier("n1", name))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(name);
  }

  @Test
  void compressedAndBinaryFilesAreSkipped() throws IOException {
    LogCopier copier = copier("n1", "db*");
    log("db.log", "text");
    log("db.wal", "\1\2a".repeat(9));
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(directory.resolve("db.log.1.gz")))) {
      out.write('a');
    }
    assertThat(copied(copier)).containsExactly("text");
    assertThat(LogFileWarnings.of(List.of("db*"), List.of(copier)))
        .singleElement()
        .asString()
        .contains("binary files");
  }

  @Test
  void sharedFilesAndTooManyFilesGiveWarnings() throws IOException {
    List<LogCopier> copiers = List.of(copier("n1", "*.log"), copier("n2", "*.log"));
    for (int i = 0; i <= LogCopier.MAX_FILES; i++) {
      log(i + ".log", "line " + i);
    }
    copiers.forEach(this::copied);
    assertThat(String.join("\n", LogFileWarnings.of(List.of("*.log"), copiers)))
        .hasLineCount(2)
        .contains("only the first 50 files", "several nodes match");
  }

  @Test
  void aSectionCoversTheLaterLinesOfAllFiles() throws IOException {
    LogCopier copier = copier("n1", "*.log");
    log("a.log", "panic: earlier");
    copied(copier);
    LogSection section = LogSection.fromNow(NodeLog.of(directory, "n1").file());
    log("b.log", "\033[31mpanic\033[0m: later");
    copied(copier);
    assertThat(section.firstMatch(Pattern.compile("^panic:")).orElseThrow()).endsWith("later");
  }
}
