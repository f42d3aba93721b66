package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.network.NetworkNamespaces;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code try} and {@code test} on a program that was written for three terminals. */
@Tag("slow")
final class FixedPortsTest {
  private static final String PORTS = "8001+9001,8002+9002,8003+9003";
  private static final String START =
      "--start=python3 src/test/resources/ariadne/chaos/cli/terminal_store.py ${LAB_NODE#n} ";

  @TempDir private Path directory;

  @BeforeEach
  void needsNamespaces() {
    assumeTrue(NetworkNamespaces.isAvailable(), "needs network namespaces");
  }

  private String tried(int exitCode, String mode, String... options) throws Exception {
    return run(List.of(exitCode), List.of("try", START + mode), options);
  }

  private String tested(List<Integer> codes, String mode, String... options) throws Exception {
    return run(
        codes,
        List.of("test", START + mode, "--nemesis=none", "--time-limit=2", "--store=" + directory),
        options);
  }

  private String run(List<Integer> codes, List<String> command, String... options)
      throws Exception {
    List<String> words = new ArrayList<>(command);
    words.addAll(List.of(options));
    ProcessBuilder builder = LabLauncher.child(words).redirectErrorStream(true);
    builder.command().add(1, "-Djava.io.tmpdir=" + directory);
    Process process = builder.command(NetworkNamespaces.command(builder.command(), false)).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isIn(codes);
    return output.replaceAll("\\s+", " ");
  }

  @Test
  void theAdvisedOptionsConnectTheCluster() throws Exception {
    assertThat(tried(254, "", "--nodes=3", "--start-seconds=8"))
        .contains("is not reachable yet", "--ports " + PORTS);
    assertThat(tried(254, "console", "--ports=" + PORTS)).contains("exited", "--keep-stdin");
    assertThat(tried(0, "console redirect", "--ports=" + PORTS, "--keep-stdin"))
        .doesNotContain("warning");
  }

  @Test
  void unlistedPortsAndASpinningConsoleAreWarnings() throws Exception {
    // Without its peer ports, n1 acknowledges a write that never reaches n3, which serves reads.
    assertThat(tried(1, "spin redirect", "--ports=8001,8002,8003"))
        .contains("--ports " + PORTS, "--keep-stdin", "HTTP 404 WRONG");
  }

  @Test
  void aTestGivesTheSameAdvice() throws Exception {
    assertThat(tested(List.of(254), "console", "--ports=" + PORTS)).contains("--keep-stdin");
    assertThat(tested(List.of(1), "", "--ports=8001,8002,8003")).contains("--ports " + PORTS);
  }

  @Test
  void aNodeThatIsSilentAfterAStackTraceGetsAWarning() throws Exception {
    // The node counts as a standby, so the verdict depends on the few operations of the others.
    assertThat(tested(List.of(0, 1, 2), "deaf redirect", "--ports=" + PORTS, "--rate=5"))
        .contains("n2 does not answer before any fault, and logged a stack trace: \"IndexError")
        .doesNotContain("n1 does not answer before");
  }

  @Test
  void aUdpServerListensOnlyForAClientProgram() throws Exception {
    assertThat(tried(254, "udp", "--ports=8001", "--start-seconds=2"))
        .contains("only UDP", "--client PROGRAM");
    String client =
        "echo '{\"ready\":true}'; while read -r _; do echo '{\"unsupported\":true}'; done";
    assertThat(tried(1, "udp", "--port=8001", "--client=" + client)).contains("workloads none");
  }
}
