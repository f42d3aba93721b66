package ariadne.promises;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts call the same commands with the same flags. */
final class CommandPromisesTest {
  private static final Path LAUNCHER = Path.of("../ariadne");

  private final PromisedList commands = new PromisedList("commands.txt");

  CommandPromisesTest() throws IOException {}

  @Test
  void commandsHaveTheirFlags() throws IOException {
    commands.holds(
        CommandFlags.of(line -> PromisedList.IS_SEALED_NOW || commands.lines().contains(line)));
  }

  /** None of these commands gets to work: what is wrong in a value is told before the rest. */
  @Test
  void flagsTakeTheSameValues() throws IOException {
    String history = " ../chaos-java/lab/src/test/resources/ariadne/chaos/cli/new-set.edn";
    new PromisedList("values.txt")
        .holds(
            line ->
                switch (line.split(" ")[0]) {
                  case "check" ->
                      !CommandRun.of(line + history).output().contains("no model is called");
                  case "etcd" -> says("--log-level=none is", line + " --log-level=none");
                  default -> says("--time-limit 0:", line + " --time-limit 0");
                });
  }

  private static boolean says(String refusal, String line) {
    return CommandRun.of(line).output().startsWith("ariadne: " + refusal);
  }

  /** Each line has a word, and a file that must have it outside of its comments. */
  @Test
  void otherProgramsKnowTheirWords() throws IOException {
    new PromisedList("words.txt")
        .holds(
            line -> {
              String[] parts = line.split(" +");
              Pattern word = Pattern.compile("(?<![\\w-])" + parts[0] + "(?![\\w-])");
              return Files.readAllLines(current(Path.of("..", parts[1]))).stream()
                  .map(code -> code.replaceFirst("(^|\\s)(#|//|;).*", ""))
                  .anyMatch(code -> word.matcher(code).find());
            });
  }

  /**
   * The word is promised, and not its place: a class may have moved to another package or module.
   */
  private static Path current(Path listed) throws IOException {
    if (Files.exists(listed) || !listed.toString().endsWith(".java")) {
      return listed;
    }
    Path product = listed.subpath(0, 2);
    try (DirectoryStream<Path> modules =
        Files.newDirectoryStream(
            product, module -> Files.isDirectory(module.resolve("src/main")))) {
      for (Path module : modules) {
        try (Stream<Path> files = Files.walk(module.resolve("src/main"))) {
          Optional<Path> moved =
              files.filter(file -> file.endsWith(listed.getFileName())).findFirst();
          if (moved.isPresent()) {
            return moved.get();
          }
        }
      }
    }
    return listed;
  }

  /** With a program in place of Java, which prints how it is called. */
  @Test
  void theLauncherKnowsThem(@TempDir Path jdk) throws IOException, InterruptedException {
    Path bin = Files.createDirectories(jdk.resolve("bin"));
    for (String program : List.of("java", "javac")) {
      Path file = Files.writeString(bin.resolve(program), "#!/bin/sh\necho \"$@\"\n");
      assertThat(file.toFile().setExecutable(true)).isTrue();
    }
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"21.0.1\"\n");
    for (String line : commands.lines()) {
      if (line.matches("ariadne [a-z-]+")) {
        String name = line.replace("ariadne ", "");
        ProcessBuilder builder = new ProcessBuilder(LAUNCHER.toString(), name, "x");
        builder.redirectErrorStream(true);
        builder
            .environment()
            .putAll(
                Map.of(
                    "JAVA_HOME", jdk.toString(), "ARIADNE_NO_BUILD", "yes", "ARIADNE_HEAP", "77m"));
        Process process = builder.start();
        String said =
            new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).as(said).isZero();
        assertThat(said).startsWith("-Xmx77m ").endsWith(" ariadne.command.Main " + name + " x");
      }
    }
  }
}
