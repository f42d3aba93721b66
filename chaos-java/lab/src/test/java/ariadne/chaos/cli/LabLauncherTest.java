package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.command.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Timeout(120)
final class LabLauncherTest {
  /** The target's program {@code fetch} runs in the child, and records the options of that JVM. */
  @ParameterizedTest
  @CsvSource({"-Xmx200m, 300m, -Xmx300m", "-Xmx1300m, '', -Xmx1300m"})
  void aChildHasTheHeapThatTheUserAskedFor(
      String parentHeap, String variable, String expected, @TempDir Path folder) throws Exception {
    assumeTrue(Files.exists(Path.of("/proc/self/cmdline")), "needs Linux");
    String script =
        """
        #!/bin/sh
        pid=$PPID
        grep -q Xmx /proc/$pid/cmdline || pid=$(cut -d' ' -f4 /proc/$pid/stat)
        tr '\\0' '\\n' </proc/$pid/cmdline | grep ^-Xmx | tail -1 >heap
        exit 1
        """;
    for (String name : List.of("fetch", "start", "client")) {
      assertThat(Files.writeString(folder.resolve(name), script).toFile().setExecutable(true))
          .isTrue();
    }
    ProcessBuilder parent = LabLauncher.child(List.of("test", "--target=.", "--budget=1"));
    parent.command().replaceAll(word -> word.startsWith("-Xmx") ? parentHeap : word);
    parent.environment().put("ARIADNE_HEAP", variable);
    parent.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    assertThat(parent.directory(folder.toFile()).start().waitFor()).isEqualTo(Main.BAD_INPUT);
    assertThat(folder.resolve("heap")).hasContent(expected);
  }
}
