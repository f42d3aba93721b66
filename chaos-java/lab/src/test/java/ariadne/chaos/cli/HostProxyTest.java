package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.network.NetworkNamespaces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a test on a host whose proxy is a closed port. */
@Tag("slow")
final class HostProxyTest {
  private static final String PROXY = "http://127.0.0.1:1";

  /** Python's library uses the proxy even for a loopback address. */
  private static final String READY =
      "python3 -c \"from urllib.request import *;"
          + " urlopen(Request('http://$LAB_ADDRESS/ready', b'1', method='PUT'))\"";

  @ParameterizedTest
  @CsvSource({"namespaces, ''", "proxy, " + PROXY})
  void onlyDownloadsUseTheProxy(String lab, String nodeProxy, @TempDir Path store)
      throws Exception {
    assumeTrue(lab.equals("proxy") || NetworkNamespaces.isAvailable(), "needs network namespaces");
    ProcessBuilder test =
        LabLauncher.child(
            List.of(
                "test",
                "--lab=" + lab,
                "--nodes=1",
                "--nemesis=none",
                "--time-limit=1",
                "--concurrency=2",
                "--start-seconds=10",
                "--store=" + store,
                "--env=https_proxy=given",
                "--ready=" + READY,
                "--start=echo \"<$http_proxy> <$https_proxy>\"; exec "
                    + ScheduledRun.CORRECT_STORE
                    + ScheduledRun.NODE_OPTIONS));
    test.environment().keySet().removeIf("no_proxy"::equalsIgnoreCase);
    test.environment().put("http_proxy", PROXY);
    Path output = store.resolve("output");
    int exitCode = test.redirectErrorStream(true).redirectOutput(output.toFile()).start().waitFor();
    assertThat(exitCode).as(Files.readString(output)).isZero();
    assertThat(store.resolve("latest/n1/node.log"))
        .content()
        .contains("<" + nodeProxy + "> <given>");
  }
}
