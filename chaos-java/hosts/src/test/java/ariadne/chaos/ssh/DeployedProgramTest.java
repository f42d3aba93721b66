package ariadne.chaos.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.lab.ClientCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the lab's shell commands on a deployment in a temporary directory, with a mock systemd. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs commands for Linux machines: GNU sed")
final class DeployedProgramTest {
  private static final String DROP_INS = "run/systemd/system/ariadne.service.d/";
  private static final String COMMAND = "/opt/node mutant server --mutant stale-reads --config ";
  private static final String MOCKS =
      """
      line() {
        cat unit run/systemd/system/ariadne.service.d/*.conf 2>/dev/null |
          sed -n 's/^ExecStart=//p' | tail -n 1
      }
      systemctl() {
        case $* in
          show*) echo LoadState=loaded; echo "ExecStart={ path=/opt/node ; argv[]=$(line) ; }" ;;
          *start' ariadne.service') line >running ;;
          'stop ariadne.service') rm -f running ;;
        esac
      }
      tc() { :; }; chown() { :; }; runuser() { :; }; readlink() { :; }
      """;

  @TempDir Path root;
  private Map<Path, String> deployed;
  private final SshMachine machine =
      new FakeSystemdMachine("n1", 7001) {
        @Override
        RootShell.CommandResult attempt(String command, long timeoutMillis) {
          return shell(command, InputStream.nullInputStream());
        }

        @Override
        void stream(String command, InputStream input, OutputStream output) {
          assertThat(shell(command, input).exitCode()).isZero();
        }
      };

  private RootShell.CommandResult shell(String command, InputStream input) {
    String relative = command.replaceAll("(?<![\\w.])/(etc|var|run|sys)/", "./$1/");
    try {
      Process shell =
          new ProcessBuilder("sh", "-c", MOCKS + relative)
              .directory(root.toFile())
              .redirectErrorStream(true)
              .start();
      try (OutputStream to = shell.getOutputStream()) {
        input.transferTo(to);
      }
      String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
      return new RootShell.CommandResult(shell.waitFor(), output);
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(file, Files.readString(file));
      }
    }
    return files;
  }

  @BeforeEach
  void deploy() throws IOException {
    write("unit", "ExecStart=" + COMMAND + Deployment.CONFIG + "\n");
    write("running", COMMAND + Deployment.CONFIG + "\n");
    write(
        "etc/ariadne/node.properties",
        """
        cluster=shop
        node=n1
        data=/var/lib/ariadne/data
        secret=/var/lib/ariadne/cluster.secret
        etcd.listen=127.0.0.1:2379
        member.n1=127.0.0.1:7001
        """);
    write("var/lib/ariadne/data/log", "blocks");
    write("var/lib/ariadne/cluster.secret", "secret");
    write("var/log/ariadne/node.log", "lines");
    write(DROP_INS + "limits.conf", "LimitNOFILE=9\n");
    deployed = files();
  }

  private RemoteProgram start() {
    RemoteProgram program =
        DeployedProgram.on(List.of(machine), root.resolve("cluster.properties"), 200, false)
            .getFirst();
    program.prepare(Map.of("ARIADNE_LAB_CLOCK", "clock"));
    program.start();
    return program;
  }

  private void removeLeftovers() {
    DeployedProgram.restore(machine, DeployedProgram.stopAbandonedTest(machine));
  }

  @Test
  void aTestRunsTheDeployedMutantOnItsOwnFiles() throws IOException {
    RemoteProgram program = start();
    assertThat(root.resolve("running")).hasContent(COMMAND + "./etc/ariadne/lab.properties");
    assertThat(program.clusterId()).isNotEqualTo("shop");
    assertThat(program.clientCertificate()).isEmpty();
    assertThat(Files.readAllLines(root.resolve("etc/ariadne/lab.properties")))
        .containsExactly(
            "cluster=" + program.clusterId(),
            "data=./var/lib/ariadne/lab/data",
            "member.n1=127.0.0.1:7001",
            "node=n1",
            "snapshot.blocks=200");
    assertThat(root.resolve("run/systemd/system/ariadne-backup.service.d/90-ariadne-lab.conf"))
        .content()
        .contains("ConditionPathExists=!./" + DROP_INS + "90-ariadne-lab.conf");
    program.release();
    assertThat(files()).isEqualTo(deployed);
  }

  @Test
  void aDeploymentWithTlsNeedsTheCertificateOfTheClusterFile() throws IOException {
    Path config = root.resolve("etc/ariadne/node.properties");
    Files.writeString(config, deployed.get(config) + "tls.cert=node.pem\n");
    Map<Path, String> before = files();
    assertThatThrownBy(this::start).hasMessageContaining("names no readable tls.cert");
    assertThat(files()).isEqualTo(before);
    write("cluster.properties", "tls.cert=tls/cert\ntls.key=tls/key\ntls.ca=tls/ca\n");
    write("tls/cert", "");
    write("tls/ca", "");
    assertThatThrownBy(this::start).hasMessageContaining("names no readable tls.key");
    write("tls/key", "");
    assertThat(start().clientCertificate())
        .contains(
            new ClientCertificate(
                root.resolve("tls/cert"), root.resolve("tls/key"), root.resolve("tls/ca")));
    assertThat(root.resolve("etc/ariadne/lab.properties")).content().contains("tls.cert=node.pem");
  }

  @Test
  void theLeftoversOfTheLabAndOfJepsenAreRemoved() throws IOException {
    start();
    removeLeftovers();
    assertThat(files()).isEqualTo(deployed);
    for (String file :
        List.of(
            "running",
            DROP_INS + "jepsen.conf",
            "etc/ariadne/jepsen.properties",
            "var/lib/ariadne/jepsen/data/log",
            "var/log/ariadne/jepsen.log")) {
      write(file, "of Jepsen\n");
    }
    removeLeftovers();
    assertThat(files()).isEqualTo(deployed);
  }

  @Test
  void theOwnersDirectoryAndStoppedNodeAreNoLeftovers() throws IOException {
    write("var/lib/ariadne/lab/log", "blocks");
    Files.delete(root.resolve("running"));
    Map<Path, String> before = files();
    removeLeftovers();
    assertThatThrownBy(() -> start()).hasMessageContaining("which no test created");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void aUnitThatWouldKeepTheDeployedDataIsRefused() throws IOException {
    write(DROP_INS + "override.conf", "ExecStart=/opt/node server --config " + Deployment.CONFIG);
    assertThatThrownBy(() -> start()).hasMessageContaining("overrides ExecStart");
  }
}
