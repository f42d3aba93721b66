package ariadne.promises;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.Checker;
import ariadne.checker.ResultsFormatter;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.History;
import ariadne.checker.model.SequentialModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One second of the lab with a database of shell scripts that notes what it is told. */
final class LabPromisesTest {
  @TempDir private static Path directory;

  private static Path target;

  /** Clients read 1 whatever was written, so the verdict has a counterexample. */
  @BeforeAll
  static void test() throws IOException {
    target = Files.createDirectory(directory.resolve("target"));
    Path seen = directory.resolve("seen");
    String web = Path.of(System.getProperty("java.home"), "bin", "jwebserver").toString();
    Map.of(
            "fetch", "",
            "setup", "",
            "primaries", "echo n1",
            "client", "echo '{\"ready\":true}'; exec sed -u 's/.*/{\"ok\":\"1\"}/'",
            "start", "exec '" + web + "' -b $LAB_IP -p ${LAB_LISTEN##*:} -d /")
        .forEach(
            (name, script) ->
                write(
                    name,
                    "env | sed -n 's/^LAB_/" + name + " &/p' >>'" + seen + "'\n" + script + "\n"));
    Path schedule =
        Files.writeString(
            directory.resolve("faults"), "ariadne schedule 1\n0.1 pause n1 for 0.3\n");
    CommandRun run =
        CommandRun.of(
            "",
            "test",
            "--lab=proxy",
            "--nodes=3",
            "--time-limit=1",
            "--concurrency=3",
            "--rate=100",
            "--target=" + target,
            "--schedule=" + schedule,
            "--store=" + directory);
    assertThat(run.exitCode()).as(run.output()).isEqualTo(1);
  }

  private static void write(String name, String script) {
    try {
      Path file = Files.writeString(target.resolve(name), "#!/bin/sh\n" + script);
      assertThat(file.toFile().setExecutable(true)).isTrue();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  /** LAB_PROCESS is no promise: the lab finds the processes of a node by it. */
  @Test
  void programsGetTheirVariables() throws IOException {
    Set<String> seen = new TreeSet<>();
    for (String line : Files.readAllLines(directory.resolve("seen"))) {
      if (!line.contains(" LAB_PROCESS=")) {
        seen.add(
            line.replaceAll("\\d+([.]\\d+){3}", "IP")
                .replaceAll("IP:\\d+", "IP:PORT")
                .replaceAll("=/.*", "=PATH"));
      }
    }
    new PromisedList("variables.txt").holds(seen);
  }

  @Test
  void theResultIsAlsoStoredAsJson() {
    assertThat(directory.resolve("latest/results.json"))
        .content()
        .startsWith("{\"format\":1,\"command\":\"test\",\"verdict\":\"invalid\"")
        .contains("\"affectsVerdict\":true,\"tags\":[\"proved\",");
  }

  @Test
  void resultsHaveTheirKeys() throws IOException {
    Set<String> found = new LinkedHashSet<>();
    try (Stream<Path> files = Files.list(directory.resolve("latest"))) {
      for (Path file : files.sorted().toList()) {
        String name = file.getFileName().toString();
        found.add(name);
        if (name.equals("results.edn") || name.equals("test.edn")) {
          addKeys(name, Edn.parse(Files.readString(file)), found);
        }
      }
    }
    CheckOptions demanding = CheckOptions.standard().withMinOkPerKind(1);
    addKeys(
        "results.edn",
        ResultsFormatter.map(
            Checker.check(
                History.of(List.of()),
                SequentialModel.REGISTER,
                CheckBudget.ofSeconds(1),
                demanding)),
        found);
    new PromisedList("results.txt").holds(found);
  }

  /** Leaves out what only the first operation of a history has: it may be in a counterexample. */
  private static void addKeys(String path, Object value, Set<String> found) {
    if (value instanceof Map<?, ?> map) {
      map.forEach(
          (key, part) -> {
            if (key instanceof Keyword && !key.equals(Keyword.of("initial"))) {
              String name = path.endsWith(":by-f") ? path + " F" : path + " " + key;
              found.add(name);
              addKeys(name, part, found);
            }
          });
    } else if (value instanceof List<?> parts) {
      parts.forEach(part -> addKeys(path, part, found));
    }
  }
}
