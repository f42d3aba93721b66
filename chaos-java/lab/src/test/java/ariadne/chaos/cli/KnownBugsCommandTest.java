package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.results.RunResult;
import ariadne.command.BadInput;
import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class KnownBugsCommandTest {
  private static KnownBug bug(String... lines) {
    return KnownBug.parse("redis", List.of(lines)).getFirst();
  }

  @Test
  void aLineHasItsCommentAndItsCommand() {
    assertThat(bug("# Of the table.", "", "# A lost update.", "1 3 --nemesis kill"))
        .isEqualTo(
            new KnownBug(
                "redis",
                List.of("A lost update."),
                1,
                3,
                List.of(),
                List.of(),
                false,
                "--nemesis kill"));
    assertThat(bug("1 2 \"are gone\"  --env \"A=b c\"").options()).isEqualTo("--env \"A=b c\"");
    assertThat(bug("1 2 \"--nodes\" 3").options()).isEqualTo("\"--nodes\" 3");
    assertThat(bug("1 2 [exits] crash-test -x").command())
        .endsWith(" crash-test --target redis -x");
    assertThat(bug("1 2 no-target -x").command()).endsWith(" test -x");
    for (String bad : List.of("kill", "1 2 [exits -x", "1 2 [] -x", "1 2 [lost-write-s] -x")) {
      assertThatThrownBy(() -> bug(bad)).isInstanceOf(BadInput.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1 1, ''",
    "0 1, NOT 0 AS EXPECTED",
    "1 1 [fails-to-start power], ''",
    "1 1 [stale-read | lost-writes], ''",
    "1 1 [lost-writes power], BUT FOR ANOTHER REASON",
    "1 1 [exit-on-disk-error], BUT FOR ANOTHER REASON",
    "1 1 \"stale | are gone\", ''",
    "1 1 \"stale\", BUT FOR ANOTHER REASON"
  })
  void oneFindingMustHaveTheExpectedTags(String line, String objection, @TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("results.edn"),
        """
        {:valid? false :summary "3 writes are  gone."
         :findings [{:standing :proved :tags ["lost-writes"]}
                    {:standing :proved :tags ["fails-to-start" "power"]}
                    {:standing :allowed :tags ["exit-on-disk-error"]}]}
        """);
    assertThat(bug(line + " -x").objection(RunResult.read(folder)).replaceFirst(":.*", ""))
        .isEqualTo(objection);
  }

  @Test
  void whatCannotBeHadHereIsSkippedUnlessItIsNamed(@TempDir Path folder) throws Exception {
    Map<String, String> programs =
        Map.of("start", "", "client", "", "fetch", "echo install it >&2; exit 69");
    for (Map.Entry<String, String> program : programs.entrySet()) {
      Path file = folder.resolve(program.getKey());
      Files.writeString(file, "#!/bin/sh\n" + program.getValue());
      assertThat(file.toFile().setExecutable(true)).isTrue();
    }
    Files.writeString(folder.resolve("known-bugs"), "1 2 --nemesis kill");
    String store = folder.resolve("store").toString();
    KnownBugsCommand command = new KnownBugsCommand();
    new CommandLine(command).parseArgs("--store", store);
    List<String> table = new ArrayList<>();
    assertThat(
            command.runOrSkip(
                KnownBug.parse(folder.toString(), List.of("1 2 --nemesis kill")).getFirst(), table))
        .isTrue();
    assertThat(table.getFirst()).contains("skipped");
    CommandOutput named = CommandOutput.of("known-bugs", folder.toString(), "--store", store);
    assertThat(named.exitCode()).isEqualTo(Main.BAD_INPUT);
    assertThat(named.err()).contains("install it", "can't be had here");
  }
}
