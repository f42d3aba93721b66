package ariadne.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;

/** Runs the scripts that start a JVM in an unpacked archive whose jars have no classes. */
class JvmStartTest {
  private static final Path CLONE = Path.of("../..");
  private static final String SERIAL = "-XX:+UseSerialGC";

  @TempDir Path home;
  private Path jdk = Path.of(System.getProperty("java.home"));

  private record Exit(int code, String output) {}

  /** A command whose verdict is "invalid". */
  @Command(name = "invalid")
  public static final class InvalidCommand implements Subcommand {
    @Override
    public Integer call() {
      return Main.NOT_DONE;
    }
  }

  @BeforeEach
  void unpack() throws IOException {
    Files.createDirectory(home.resolve("bin"));
    Files.createDirectory(home.resolve("lib"));
    Files.writeString(home.resolve("lib/ariadne-cli-1.jar"), "no classes");
    Files.writeString(home.resolve("lib/picocli-1.jar"), "no classes");
    copy("ariadne", "ariadne");
    copy("node-java/node/src/main/launcher/ariadne-node", "bin/ariadne-node");
    copy("chaos-java/databases/run-java", "run-java");
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -XX:+UseG1GC, false",
    "JDK_JAVA_OPTIONS, -Da=b -XX:+UseParallelGC, false",
    "_JAVA_OPTIONS, -XX:+UseZGC -Da=b, false",
    "JAVA_TOOL_OPTIONS, -XX:+UseShenandoahGC, false",
    "JAVA_TOOL_OPTIONS, -XX:+AggressiveHeap, false",
    "JAVA_TOOL_OPTIONS, -XX:VMOptionsFile=options, false",
    "JDK_JAVA_OPTIONS, @options, false",
    "JAVA_TOOL_OPTIONS, -XX:+UseCompressedOops -XX:+PrintGC -XX:-UseG1GC -Da=b@c, true",
    "JAVA_TOOL_OPTIONS, '', true"
  })
  void theEnvironmentMayChooseTheCollector(String name, String value, boolean isSerial)
      throws Exception {
    useJavaThatPrintsItsArguments();
    Map<String, String> environment = Map.of(name, value);
    assertThat(ChildJvm.collectorOption(environment).equals(SERIAL)).isEqualTo(isSerial);
    for (String script : List.of("ariadne", "bin/ariadne-node", "run-java")) {
      Exit exit = runScript(script, environment);
      assertThat(exit.code()).as(exit.output()).isZero();
      assertThat(exit.output().contains(SERIAL)).as(script).isEqualTo(isSerial);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ARIADNE_HEAP, nonsense",
    "ARIADNE_HEAP, 512",
    "ARIADNE_HEAP, 99999999g",
    "JAVA_TOOL_OPTIONS, -XX:+NoSuchOption",
    "JDK_JAVA_OPTIONS, --no-such-option",
    "_JAVA_OPTIONS, -Xss1"
  })
  void aSettingWithWhichJavaCannotStartIsBadInput(String name, String value) throws Exception {
    for (String script : List.of("ariadne", "bin/ariadne-node")) {
      Exit exit = runScript(script, Map.of(name, value));
      assertThat(exit.code()).as(exit.output()).isEqualTo(Main.BAD_INPUT);
      assertThat(exit.output().lines().toList().getLast()).contains("Java cannot start", name);
    }
  }

  /** With both options, a JVM would exit with 1, which means "invalid". */
  @ParameterizedTest
  @CsvSource({"-Xshare:off, false", "-XX:SharedArchiveFile=own, false", "-Da=b, true"})
  void theEnvironmentMayChooseTheClassArchive(String option, boolean isUsed) throws Exception {
    useJavaThatPrintsItsArguments();
    Files.writeString(home.resolve("lab.jsa"), "classes");
    Exit exit = runScript("ariadne", Map.of("JAVA_TOOL_OPTIONS", option));
    assertThat(exit.output().contains("-XX:AOTCache=")).as(exit.output()).isEqualTo(isUsed);
  }

  @Test
  void aMissingMainClassIsAFailure() throws Exception {
    Files.delete(home.resolve("lib/ariadne-cli-1.jar"));
    for (String script : List.of("ariadne", "bin/ariadne-node")) {
      Exit exit = runScript(script, Map.of());
      assertThat(exit.code()).as(exit.output()).isEqualTo(Main.FAILED);
      assertThat(exit.output()).endsWith("unpack the archive again\n");
    }
  }

  /** A limit of processes is no verdict. systemd restarts a node after 255, but not after 254. */
  @ParameterizedTest
  @CsvSource({"kill -9 $$", "echo pthread_create failed: EAGAIN; exit 1"})
  void aShortageAtTheStartIsAFailure(String script) throws Exception {
    useJavaThatPrintsItsArguments();
    Files.writeString(jdk.resolve("bin/java"), "#!/bin/sh\n" + script + "\n");
    for (String launcher : List.of("ariadne", "bin/ariadne-node")) {
      Exit exit = runScript(launcher, Map.of());
      assertThat(exit.code()).as(exit.output()).isEqualTo(Main.FAILED);
    }
  }

  @Test
  void usualSettingsNeedNoTrialStartOfAClient() throws Exception {
    useJavaThatPrintsItsArguments();
    String launcher = home.resolve("ariadne").toString();
    assertThat(run(Map.of("ARIADNE_HEAP", "4g"), launcher, "status").code()).isZero();
    assertThat(Files.readAllLines(jdk.resolve("bin/java.calls"))).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "101, 1", "2, 2", "254, 254", "255, 255"})
  void aCheckNeedsNoTrialAndKeepsItsVerdict(int ofJvm, int ofLauncher) throws Exception {
    useJavaThatPrintsItsArguments();
    Files.writeString(jdk.resolve("bin/java"), "exit " + ofJvm, StandardOpenOption.APPEND);
    Exit exit = runScript("ariadne", Map.of());
    assertThat(exit.code()).isEqualTo(ofLauncher);
    assertThat(Files.readAllLines(jdk.resolve("bin/java.calls")))
        .singleElement(STRING)
        .contains(ChildJvm.DISTINCT_EXIT_OPTION);
  }

  @Test
  void aMissingCommandClassIsAFailure() throws Exception {
    Exit exit = runMain("no.such.Command", SERIAL);
    assertThat(exit.code()).as(exit.output()).isEqualTo(Main.FAILED);
    assertThat(exit.output()).contains("no.such.Command", "build or unpack it again");
  }

  @Test
  void theVerdictOfAChildSurvivesTheTranslation() throws Exception {
    Exit exit = runMain(InvalidCommand.class.getName(), SERIAL);
    assertThat(ChildJvm.exitCode(exit.code())).as(exit.output()).isEqualTo(Main.NOT_DONE);
    for (int code : List.of(Main.DONE, Main.UNKNOWN, 130, Main.BAD_INPUT, Main.FAILED)) {
      assertThat(ChildJvm.exitCode(code)).isEqualTo(code);
    }
  }

  @Test
  void aChildThatCannotStartHasNoVerdict() throws Exception {
    Exit exit = runMain(InvalidCommand.class.getName(), "-XX:+NoSuchOption");
    assertThatThrownBy(() -> ChildJvm.exitCode(exit.code())).hasMessageContaining("ARIADNE_HEAP");
  }

  private void copy(String from, String to) throws IOException {
    Files.copy(CLONE.resolve(from), home.resolve(to), COPY_ATTRIBUTES);
  }

  private void useJavaThatPrintsItsArguments() throws IOException {
    jdk = home.resolve("jdk");
    Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho \"$@\" | tee -a \"$0.calls\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
  }

  private Exit runScript(String script, Map<String, String> environment) throws Exception {
    return run(environment, home.resolve(script).toString(), "check");
  }

  private Exit runMain(String commandClass, String option) throws Exception {
    Path services = Files.createDirectories(home.resolve("META-INF/services"));
    Files.writeString(services.resolve(Subcommand.class.getName()), commandClass);
    return run(
        Map.of(),
        jdk.resolve("bin/java").toString(),
        "-Xmx64m",
        "-XX:TieredStopAtLevel=1",
        option,
        ChildJvm.DISTINCT_EXIT_OPTION,
        "-cp",
        home + File.pathSeparator + System.getProperty("java.class.path"),
        Main.class.getName(),
        "invalid");
  }

  private Exit run(Map<String, String> environment, String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("JAVA_HOME", jdk.toString());
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Exit(process.waitFor(), output);
  }
}
