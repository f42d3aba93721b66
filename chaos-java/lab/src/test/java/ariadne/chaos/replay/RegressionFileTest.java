package ariadne.chaos.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.ShellQuotes;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RegressionFileTest {
  private static final Path PLACE = Path.of("/project/tests");

  /** A recording of version 1. Every release must read it. */
  private static final String RECORDED =
      """
      ariadne replay 1
      # Found: stale read
      directory ..
      --target kv
      --env BUG=append-truncates
      --workload register:failover --nodes 3 --rate 240 --concurrency 150 --pace failover \
      --time-limit 20 --seed 504414447
      finding wrong answers: stale state
      failed 5 of 5 checksum f55b401c

      step delay 12ms all>all for 0.2
      then isolate leader, delay 12ms all>all until write + 0.49
      then isolate leader, writes follower1 follower2 until write + 1.26
      step isolate leader, late 1000B follower1>follower2 until write + 0.28
      step isolate leader until write + 0.01
      step isolate follower2, late leader>follower1 until write + 0.11
      step isolate leader until write + 0.39
      loop
      """;

  @Test
  void aRecordedFileIsReadAndWrittenBack() {
    RegressionFile file = RegressionFile.parse(RECORDED, PLACE);

    assertThat(file.directory()).isEqualTo(Path.of("/project"));
    assertThat(file.rate()).isEqualTo(new FailureRate(5, 5));
    assertThat(file.finding()).isEqualTo("wrong answers: stale state");
    assertThat(file.schedule().size()).isEqualTo(7);
    assertThat(file.text(PLACE)).isEqualTo(RECORDED);
  }

  @ParameterizedTest
  @CsvSource({
    "+ 0.39,           + 0.1,           false",
    "--time-limit 20,  --time-limit 5,  false",
    "--target kv,      --target kv --spare-majority, false",
    "append-truncates, none,            true",
    "loop,             loop # For 20 s, true"
  })
  void theRateHoldsOnlyForItsFaultsAndItsLoad(String old, String edited, boolean holds) {
    assertThat(RegressionFile.parse(RECORDED.replace(old, edited), PLACE).rate().isMeasured())
        .isEqualTo(holds);
  }

  @Test
  void theOptionsOfACommandReplaceThoseOfTheFile() {
    RegressionFile file = FakeReplays.file("--start a --env A=1 --env B=2; failed 3 of 3");

    RegressionFile fixed = file.with(ReplayOptions.of(List.of("--env=B=3", "--target", "etcd")));

    assertThat(fixed.options().words())
        .containsExactly("--env", "A=1", "--env=B=3", "--target", "etcd");
    assertThat(fixed.rate()).isEqualTo(file.rate());
    assertThat(file.with(ReplayOptions.of(List.of("--nodes", "5"))).rate().isMeasured()).isFalse();
  }

  @Test
  void aProjectCanMoveWithItsFile(@TempDir Path temporary) throws IOException {
    Path project = Files.createDirectories(temporary.toRealPath().resolve("old/kv")).getParent();
    Path jar = Files.createFile(project.resolve("a.jar"));
    List<String> words =
        List.of(
            "--target",
            project + "/kv",
            "--client",
            "/bin/sh -c 'java -cp %s:%s\nMain'".formatted(jar, jar),
            "--read",
            "GET " + project + "/{key}");
    new RegressionFile(List.of(), project, ReplayOptions.of(words), "", FailureRate.UNMEASURED, "")
        .write(project.resolve("tests/bug.txt"));
    Path moved = Files.move(project, project.resolveSibling("new"));

    RegressionFile file = RegressionFile.read(moved.resolve("tests/bug.txt"));

    assertThat(file.directory()).isEqualTo(moved);
    assertThat(file.options().words())
        .containsExactly(
            "--target",
            moved + "/kv",
            "--client",
            words.get(3).replace(project.toString(), moved.toString()),
            "--read",
            words.get(5));
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo %s/lib", "echo \"%s/lib\"", "echo '%s/lib'"})
  void theDirectoryIsOneWordOfACommand(String command) throws Exception {
    Path directory = Path.of("/ci/job (2); it's $HOME");
    String line = "--start " + ShellQuotes.quote(command.formatted("${PWD}"));

    RegressionFile file = RegressionFile.parse("ariadne replay 1\n" + line, directory);

    Process shell = new ProcessBuilder("/bin/sh", "-c", file.options().words().getLast()).start();
    assertThat(shell.inputReader().readLine()).isEqualTo(directory + "/lib");
    assertThat(file.text(directory)).contains(line);
  }

  @Test
  void aPathWithAPatternIsRelativeOrGetsAWarning() {
    RegressionFile file = FakeReplays.file("--start 'java -cp /project/lib/*:/tmp/kv/* Main'");

    assertThat(file.text(PLACE)).contains("${PWD}/lib/*:/tmp/kv/*");
    assertThat(file.warnings(Path.of("f")))
        .containsExactly("f names /tmp/kv/*, which another machine may not have");
  }

  @Test
  void aCrashIsTheSameWhereverItsFileLies() {
    RegressionFile file = FakeReplays.file("finding ENOENT: open '/home/a/meta'");

    assertThat(file.text(PLACE)).contains("finding ENOENT: open 'PATH'");
    assertThat(file.isShownBy(FakeReplays.result("ENOENT: open '/ci/b/meta'", PLACE))).isTrue();
  }

  @Test
  void aSecretIsWrittenAsAReference() {
    assertThat(FakeReplays.file("--env DB_PASSWORD=zq8zq8zq8").text(PLACE))
        .contains("ARIADNE_SECRET_")
        .doesNotContain("zq8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "ariadne replay 1 | ariadne replay 2   | a newer release",
        "ariadne replay 1 | ariadne schedule 1 | test --schedule",
        "ariadne replay 1 | replay             | the first line",
        "5 of 5           | 6 of 5             | can't have failed",
        "5 of 5           | often              | failed 3 of 4",
        "--target kv      | --target 'kv       | a quote is not closed",
        "loop             | lop                | the line \"lop\" can't be read"
      })
  void aMalformedFileIsRefusedWithItsCause(String old, String edited, String cause) {
    assertThatThrownBy(() -> RegressionFile.parse(RECORDED.replace(old, edited), PLACE))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void anyTextIsRefusedOrWrittenBackWithTheSameMeaning() {
    long seed = Long.getLong("ariadne.seed", new Random().nextLong());
    System.out.println("RegressionFileTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    List<String> words =
        List.of("\n", "'", "\"", "#", "--", "é", "0", "99999999999", "failed", "\nfinding", "then");
    for (int round = 0; round < Scale.rounds(500); round++) {
      List<String> parts = new ArrayList<>(List.of(RECORDED.split(" ")));
      for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
        int place = random.nextInt(parts.size() - 1);
        parts.add(place, words.get(random.nextInt(words.size())));
        parts.subList(place + 1, place + 1 + random.nextInt(2)).clear();
      }
      RegressionFile file;
      try {
        file = RegressionFile.parse(String.join(" ", parts), PLACE);
      } catch (IllegalArgumentException e) {
        assertThat(e).as("seed %d", seed).isExactlyInstanceOf(IllegalArgumentException.class);
        continue;
      }
      RegressionFile again = RegressionFile.parse(file.text(PLACE), PLACE);
      assertThat(again.faults()).as("seed %d", seed).isEqualTo(file.faults());
      assertThat(again.rate().failed()).as("seed %d", seed).isEqualTo(file.rate().failed());
      assertThat(again.options().words())
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(file.options().words());
    }
  }
}
