package ariadne.chaos.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.lab.SystemTool;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostIsolationTest {
  @Test
  void onlyAnIdleInterfaceIsIgnored() {
    String links = "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536\n2: tunl0@NONE: <NOARP> mtu 1480\n";
    String loopback = "1: lo    inet 127.0.0.1/8 scope host lo\n";
    assertThat(NamespaceNetwork.usedLinks(links, loopback)).isEmpty();
    assertThat(NamespaceNetwork.usedLinks(links.replace("NOARP", "NOARP,UP"), loopback))
        .containsExactly("tunl0");
    assertThat(NamespaceNetwork.usedLinks(links, loopback + "2: tunl0    inet 10.0.0.1/8\n"))
        .containsExactly("tunl0");
  }

  /** The host is a mount namespace whose /dev is a temporary directory with ordinary files. */
  @Test
  void aNodeCannotArmTheHostsWatchdog(@TempDir Path dev) throws IOException {
    assumeTrue(NetworkNamespaces.isAvailable(), "needs network namespaces");
    for (String name : List.of("null", "watchdog", "watchdog0", "mock")) {
      Files.createFile(dev.resolve(name));
    }
    String node = "cd /dev && [ -f mock ] && echo armed | tee watchdog watchdog0 mock";
    String host =
        "mount --bind "
            + ShellQuotes.quote(dev.toString())
            + " /dev &&"
            + ShellQuotes.words(NetworkNamespaces.command(List.of("sh", "-c", node), false))
            + "; exit $?";
    SystemTool.ToolResult result =
        SystemTool.attempt(NetworkNamespaces.command(List.of("sh", "-c", host), false));
    assertThat(dev.resolve("mock")).as(result.output()).hasContent("armed");
    assertThat(dev.resolve("watchdog")).isEmptyFile();
    assertThat(dev.resolve("watchdog0")).isEmptyFile();
  }
}
