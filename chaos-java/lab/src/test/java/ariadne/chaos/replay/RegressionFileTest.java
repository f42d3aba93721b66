package ariadne.chaos.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.TestReach;
import ariadne.command.ShellQuotes;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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
    RegressionFile file = FakeReplays.parse(RECORDED, PLACE);

    assertThat(file.directory()).isEqualTo(Path.of("/project"));
    assertThat(file.rate()).isEqualTo(new FailureRate(5, 5));
    assertThat(file.finding()).isEqualTo("wrong answers: stale state");
    assertThat(file.schedule().size()).isEqualTo(7);
    assertThat(file.measurement().reached()).isEmpty();
    assertThat(RegressionFormat.text(file, PLACE))
        .isEqualTo(RECORDED.replace("replay 1", "replay 2"));
  }

  @Test
  void aRecordedFileOfVersion2IsReadAndWrittenBack() {
    String recorded =
        """
        ariadne replay 2
        # Found: crash
        directory '../Tom'\\''s store'
        --start 'cd data && ${PWD}/kv --dir ${DOLLAR}{PWD}'
        --nemesis none
        --pace classic --time-limit 20 --seed 5
        finding 'panic: index # isn'\\''t there'
        failed 3 of 4 checksum 689369d3
        reached 2 passes, 3 failovers, 410 writes contract 0b4c81f7

        """;
    RegressionFile file = FakeReplays.parse(recorded, PLACE);

    assertThat(file.options().value("--start"))
        .contains("cd data && /project/Tom\\'s\\ store/kv --dir ${PWD}");
    assertThat(file.finding()).isEqualTo("panic: index # isn't there");
    assertThat(RegressionFormat.text(file, PLACE)).isEqualTo(recorded);
    assertThat(file.measurement())
        .isEqualTo(
            new Measurement(
                new FailureRate(3, 4), Optional.of(new TestReach(2, 3, 410)), "0b4c81f7"));
  }

  @Test
  void version1KeepsTheMeaningOfItsText() {
    RegressionFile file =
        FakeReplays.parse(
            "ariadne replay 1\ndirectory it's #1\n--env A=$${PWD}${CR}\nfinding can't # x", PLACE);

    assertThat(file.options().value("--env")).contains("A=$/project/tests/it's #1${CR}");
    assertThat(file.finding()).isEqualTo("can't # x");
  }

  @ParameterizedTest
  @CsvSource({
    "--nodes 3,                                   false",
    "--pace classic,                              true",
    "--nemesis kill,                              true",
    "--pace classic --nemesis none,               false",
    "--pace classic; 1 kill n1 for 1,             false"
  })
  void aFileDrawsFaultsIfItAsksForThem(String lines, boolean draws) {
    assertThat(FakeReplays.file(lines).drawsFaults()).isEqualTo(draws);
  }

  @Test
  void aFileThatVersion1MeasuredWithoutFaultsHasNone() {
    String text = "ariadne replay 1\n--pace classic\n";
    String rate = "failed 3 of 3 checksum " + FakeReplays.parse(text, PLACE).checksum();

    assertThat(FakeReplays.parse(text + rate, PLACE))
        .matches(it -> !it.drawsFaults() && it.rate().isMeasured());
    assertThat(FakeReplays.parse(RECORDED.replaceAll("(?s)\nstep .*", ""), PLACE).drawsFaults())
        .isTrue();
  }

  @Test
  void anyLineMayHaveACommentOrBeContinued() {
    RegressionFile file =
        FakeReplays.parse(
            """
            ariadne replay 2 # It's ours.
            directory .. # The project's root.
            --start ./kv#2 \\
              --env 'A= # 1' --nodes 3\\
             --rate 9 # The default isn't enough.
            finding stale state # Don't edit.
            failed 3 of 4 # On Monday's runner.
            step isolate leader \\
              for 1 # The leader's nap.
            """,
            PLACE);

    assertThat(file.directory()).isEqualTo(Path.of("/project"));
    assertThat(file.options().words())
        .containsExactly("--start", "./kv#2", "--env", "A= # 1", "--nodes", "3", "--rate", "9");
    assertThat(file.finding()).isEqualTo("stale state");
    assertThat(file.rate()).isEqualTo(new FailureRate(3, 4));
    assertThat(file.schedule().size()).isOne();
  }

  @Test
  @Timeout(20)
  void aQuoteThatNeverEndsIsRefusedAtOnce() {
    String text = "ariadne replay 2\n\n--env 'A=b\n" + "1 cut n1-n2 for 1\n".repeat(200_000);

    assertThatThrownBy(() -> FakeReplays.parse(text, PLACE))
        .hasMessage("line 3: a quote is not closed");
  }

  @Test
  void savedOptionsComeBackUnchanged(@TempDir Path temporary) throws IOException {
    long seed = Long.getLong("ariadne.seed", new Random().nextLong());
    System.out.println("RegressionFileTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    Path root = temporary.toRealPath();
    Path project = Files.createDirectories(root.resolve("it's a $job/kv")).getParent();
    Files.createDirectory(root.resolve("near"));
    List<String> parts =
        new ArrayList<>(
            List.of("${PWD}", "${CR}", "${DOLLAR}", "${ARIADNE_HOME}", "/..", "kv", "--"));
    "$'\"\\#=/ é;\n\r\t".chars().forEach(it -> parts.add(Character.toString(it)));
    Stream.of("", "kv", "../near", "../near/.").forEach(it -> parts.add("" + project.resolve(it)));
    parts.add(root + "/near");
    Supplier<String> text =
        () ->
            random
                .ints(random.nextInt(6), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    List<String> names =
        List.of("--start", "--target", "--client", "--read", "--crash", "--argument", "--seed");
    for (int round = 0; round < Scale.rounds(500); round++) {
      List<String> words = new ArrayList<>();
      for (int count = random.nextInt(4); count > 0; count--) {
        words.addAll(TestSpec.option(names.get(random.nextInt(names.size())), text.get()));
      }
      RegressionFile file =
          new RegressionFile(
              List.of("# it's"),
              project,
              ReplayOptions.of(words),
              text.get().replace("\r", ""),
              FakeReplays.measured(3, 4),
              "1 kill n1 for 1\n");
      Path path = root.resolve("tests/bug.txt");

      assertThat(FakeReplays.parse(RegressionFormat.text(file, path.getParent()), path.getParent()))
          .as("seed %d", seed)
          .isEqualTo(file);
      RegressionFormat.write(file, path);
      assertThat(RegressionFormat.read(path, _ -> {})).as("seed %d", seed).isEqualTo(file);
    }
  }

  @Test
  void aFileThatWouldReadBackDifferentlyIsNotSaved(@TempDir Path directory) {
    RegressionFile file = FakeReplays.file("--env A=\0");

    assertThatThrownBy(() -> RegressionFormat.write(file, directory.resolve("bug.txt")))
        .hasMessageContaining("would not read back");
    assertThat(directory).isEmptyDirectory();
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
    assertThat(FakeReplays.parse(RECORDED.replace(old, edited), PLACE).rate().isMeasured())
        .isEqualTo(holds);
  }

  @Test
  void theOptionsOfACommandReplaceThoseOfTheFile() {
    RegressionFile file = FakeReplays.file("--start a --env A=1 --env B=2; failed 3 of 3");

    RegressionFile fixed =
        file.with(ReplayOptions.of(List.of("--env=B=${PWD}", "--target", "etcd")));

    assertThat(fixed.options().words())
        .containsExactly("--env", "A=1", "--env=B=${PWD}", "--target", "etcd");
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
    RegressionFormat.write(
        new RegressionFile(List.of(), project, ReplayOptions.of(words), "", Measurement.NONE, ""),
        project.resolve("tests/bug.txt"));
    Path moved = Files.move(project, project.resolveSibling("new"));

    RegressionFile file = RegressionFormat.read(moved.resolve("tests/bug.txt"), _ -> {});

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

    RegressionFile file = FakeReplays.parse("ariadne replay 1\n" + line, directory);

    Process shell = new ProcessBuilder("/bin/sh", "-c", file.options().words().getLast()).start();
    assertThat(shell.inputReader().readLine()).isEqualTo(directory + "/lib");
    assertThat(RegressionFormat.text(file, directory)).contains(line);
  }

  @Test
  void aPathWithAPatternIsRelativeOrGetsAWarning() {
    RegressionFile file = FakeReplays.file("--start 'java -cp /project/lib/*:/tmp/kv/* Main'");

    assertThat(RegressionFormat.text(file, PLACE)).contains("${PWD}/lib/*:/tmp/kv/*");
    assertThat(file.warnings(Path.of("f")))
        .containsExactly("f names /tmp/kv/*, which another machine may not have");
  }

  @Test
  void aCrashIsTheSameWhereverItsFileLies() {
    RegressionFile file = FakeReplays.file("finding \"ENOENT: open '/home/a/meta'\"");

    assertThat(RegressionFormat.text(file, PLACE)).contains("PATH").doesNotContain("/home");
    assertThat(file.isShownBy(FakeReplays.result("ENOENT: open '/ci/b/meta'", PLACE))).isTrue();
  }

  @Test
  void aSecretIsWrittenAsAReference() {
    assertThat(RegressionFormat.text(FakeReplays.file("--env DB_PASSWORD=zq8zq8zq8"), PLACE))
        .contains("ARIADNE_SECRET_")
        .doesNotContain("zq8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "ariadne replay 1 | ariadne replay 3   | a newer release",
        "ariadne replay 1 | ariadne schedule 1 | test --schedule",
        "ariadne replay 1 | replay             | the first line",
        "5 of 5           | 6 of 5             | can't have failed",
        "5 of 5           | often              | line 8: \"failed often",
        "--target kv      | --target 'kv       | line 4: a quote is not closed",
        "+ 0.01           | soon               | line 14: ",
        "loop             | lop                | line 17: the line \"lop\" can't be read"
      })
  void aMalformedFileIsRefusedWithItsCause(String old, String edited, String cause) {
    assertThatThrownBy(() -> FakeReplays.parse(RECORDED.replace(old, edited), PLACE))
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
    for (int round = 0; round < Scale.rounds(150); round++) {
      List<String> parts = new ArrayList<>(List.of(RECORDED.split(" ")));
      for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
        int place = random.nextInt(parts.size() - 1);
        parts.add(place, words.get(random.nextInt(words.size())));
        parts.subList(place + 1, place + 1 + random.nextInt(2)).clear();
      }
      RegressionFile file;
      try {
        file = FakeReplays.parse(String.join(" ", parts), PLACE);
      } catch (IllegalArgumentException e) {
        assertThat(e).as("seed %d", seed).isExactlyInstanceOf(IllegalArgumentException.class);
        continue;
      }
      RegressionFile again = FakeReplays.parse(RegressionFormat.text(file, PLACE), PLACE);
      assertThat(again.faults()).as("seed %d", seed).isEqualTo(file.faults());
      assertThat(again.rate().failed()).as("seed %d", seed).isEqualTo(file.rate().failed());
      assertThat(again.options().words())
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(file.options().words());
    }
  }
}
