package ariadne.command;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildTest {
  private static final String CHECKER =
      "chaos-java/report/target/page-classes/ariadne.chaos.page.CheckPage.js";

  @Test
  void progressNamesTheModuleAndWhatWasFetched() {
    String log =
        """
        [INFO] Building Ariadne cli 0.2.0                                        [2/9]
        Downloaded from central: a.pom (900 B at 90 kB/s)
        Downloaded from central: a.jar (2.5 MB at 9.1 MB/s)
        Downloaded from central: b.jar (512 kB at 4.0 MB/s)
        """;
    assertThat(Build.progress("")).isEmpty();
    assertThat(Build.progress(log)).isEqualTo(": cli, 2 of 9 modules, 3.0 MB fetched");
  }

  /** The launcher starts it from its source, where there is no other class of ours. */
  @Test
  void itNeedsOnlyTheJdkAndSaysWhyMavenFailed(@TempDir Path home)
      throws IOException, InterruptedException {
    Process process = build(home, "echo \"[INFO] $*\"; echo '[ERROR] no such symbol'; exit 1");
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(said)
        .contains("[ERROR] no such symbol\nariadne: the build failed; see " + home)
        .doesNotContain("[INFO]");
    assertThat(process.waitFor()).isEqualTo(Main.FAILED);
    assertThat(home.resolve("target/build.log")).content().contains("-pl node-java/node -am");
  }

  @Test
  void aFailedDownloadNamesWhatMavenNeeds() {
    String log = "[ERROR] Could not transfer artifact org.junit:junit-bom:pom:5 from/to central: ";
    Map<String, String> proxy = Map.of("HTTPS_PROXY", "me:p@ss@localhost:3128");
    assertThat(Build.downloadRemedy(log + "Connection refused", proxy))
        .contains("~/.m2/settings.xml", "<proxy><host>localhost</host><port>3128</port>")
        .doesNotContain("p@ss");
    assertThat(Build.downloadRemedy(log, Map.of("http_proxy", "http://localhost:8080/")))
        .contains("<host>localhost</host><port>8080</port>");
    assertThat(Build.downloadRemedy(log, Map.of())).contains("<host>HOST</host>");
    assertThat(Build.downloadRemedy(log + "PKIX path building failed", proxy))
        .contains("keytool -importcert -cacerts");
    assertThat(Build.downloadRemedy("[WARNING] Could not transfer\n[ERROR] no symbol", proxy))
        .isEmpty();
  }

  @Test
  void whatRunsMeanwhileKeepsItsFiles(@TempDir Path home) throws Exception {
    Path jar = home.resolve("lab/target/lib/ariadne-cli.jar");
    Files.createDirectories(jar.getParent());
    Files.createFile(home.resolve("lab/pom.xml"));
    Files.writeString(jar, "old");
    try (InputStream open = Files.newInputStream(jar)) {
      assertThat(build(home, "echo new >'" + jar + "'; exit 1").waitFor()).isEqualTo(Main.FAILED);
      assertThat(jar).hasContent("new");
      assertThat(open).hasContent("old");
    }
  }

  /** The JVM is a script that prints its arguments. Only the archive's age differs. */
  @ParameterizedTest
  @CsvSource({
    "etcd, node-java/etcd, node-java/etcd/target/ariadne-etcd.jar",
    "etcd, node-java/etcd, node-java/etcd/target/lib/ariadne-node.jar",
    "status, node-java/node, node-java/node/target/ariadne-node.jar",
    "check, chaos-java/lab, chaos-java/lab/target/lib/ariadne-cli.jar",
    "test, chaos-java/databases, chaos-java/databases/target/lib/ariadne-cli.jar",
    "test, chaos-java/databases, node-java/node/target/lib/ariadne-cli.jar"
  })
  void theLauncherRenewsAClassArchiveThatIsOlderThanAJar(
      String command, String module, String jar, @TempDir Path home) throws Exception {
    Files.copy(Path.of("../../ariadne"), home.resolve("ariadne"), COPY_ATTRIBUTES);
    for (String program : List.of("jdk/bin/java", "jdk/bin/javac")) {
      script(home.resolve(program), "echo \"$@\"");
    }
    Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    create(home.resolve(module + "/target/built"), 1000);
    create(home.resolve(CHECKER), 1000);
    create(home.resolve(jar), 2000);
    Path archive = home.resolve(jar.replaceAll("target/.*", "target/classes.jsa"));
    assertThat(launch(home, command)).contains("Build.java " + home.toRealPath() + " --classes");
    create(archive, 1000);
    assertThat(launch(home, command)).contains("--classes " + module + "\n");
    create(archive, 3000);
    assertThat(launch(home, command)).contains("ariadne.command.Main").doesNotContain("Build.java");
  }

  @Test
  void theLabGetsAClassArchiveOfItsModule(@TempDir Path home) throws Exception {
    script(home.resolve("ariadne"), "echo \"$*\" >>\"$0.calls\"");
    create(home.resolve("chaos-java/lab/target/lib/ariadne-cli.jar"), 2000);
    List<String> modules = List.of("chaos-java/lab");
    assertThat(new Build(home, modules, Build.BuildProducts.CLASSES, false).run()).isZero();
    assertThat(home.resolve("ariadne.calls")).hasContent("write-lab-class-archive chaos-java/lab");
  }

  @Test
  void classArchivesAreRenewedWithoutMaven(@TempDir Path home) throws Exception {
    script(home.resolve("ariadne"), "echo \"$1\" >>\"$0.calls\"");
    for (String module : List.of("node-java/node", "node-java/etcd")) {
      create(home.resolve(module + "/target/classes.jsa"), 1000);
      create(home.resolve(module + "/target/lib/ariadne-cli.jar"), 2000);
    }
    List<String> modules = List.of("node-java/etcd");
    assertThat(new Build(home, modules, Build.BuildProducts.CLASSES, false).run()).isZero();
    assertThat(home.resolve("ariadne.calls"))
        .hasContent("write-class-archive\nwrite-etcd-class-archive");
    assertThat(home.resolve("target/build.log")).doesNotExist();
  }

  private static void create(Path file, long modifiedSeconds) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "");
    Files.setLastModifiedTime(file, FileTime.fromMillis(1000 * modifiedSeconds));
  }

  private static void script(Path file, String commands) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + commands);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private static String launch(Path home, String command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(home.resolve("ariadne").toString(), command);
    builder.environment().remove("ARIADNE_NO_BUILD");
    builder.environment().put("JAVA_HOME", home.resolve("jdk").toString());
    byte[] output = builder.redirectErrorStream(true).start().getInputStream().readAllBytes();
    return new String(output, StandardCharsets.UTF_8);
  }

  /** Runs it with a Maven that does only this. */
  private static Process build(Path home, String maven) throws IOException {
    Path mvn = home.resolve("bin/mvn");
    script(mvn, maven);
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx64m",
            ChildJvm.collectorOption(),
            "-XX:TieredStopAtLevel=1",
            "src/main/java/ariadne/command/Build.java",
            home.toString(),
            "node-java/node");
    builder.environment().merge("PATH", mvn.getParent() + ":", (path, bin) -> bin + path);
    return builder.redirectErrorStream(true).start();
  }
}
