package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.LocalhostPorts;
import ariadne.chaos.lab.NodeIo;
import ariadne.chaos.plan.TestSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class SetupOptionsTest {
  private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]+");

  /** The sources of the messages that {@code try} can print. */
  private static final List<String> SOURCES =
      List.of(
          "clients/",
          "engine/cluster",
          "engine/targets/TargetOptions.java",
          "engine/targets/ImageOptions.java",
          "hosts/lab",
          "hosts/local",
          "hosts/network",
          "hosts/image");

  /** Only a test with faults uses this source. */
  private static final String NOT_OF_TRY = "ServingCluster.java";

  /** These sources name them only after the user gave them to another command, or in its help. */
  private static final Set<String> OF_OTHER_COMMANDS =
      Set.of("--mutant", "--maelstrom", "--nemesis", "--inventory", "--level", "--pace");

  @Test
  void tryAcceptsEveryOptionThatItsMessagesAdvise() throws IOException {
    Set<String> advised = new HashSet<>();
    for (String source : SOURCES) {
      Path root = Path.of("..", source.replaceFirst("/", "/src/main/java/ariadne/chaos/"));
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file :
            files.filter(f -> Files.isRegularFile(f) && !f.endsWith(NOT_OF_TRY)).toList()) {
          OPTION
              .matcher(Files.readString(file))
              .results()
              .map(MatchResult::group)
              .forEach(advised::add);
        }
      }
    }
    advised.retainAll(options(new TestCommand())); // The rest belongs to tools such as unshare.
    advised.removeAll(OF_OTHER_COMMANDS);
    assertThat(advised)
        .contains("--start-seconds", "--ports", "--keep-stdin", "--lab")
        .isSubsetOf(options(new TryCommand()));
  }

  private static Set<String> options(Object command) {
    return new CommandLine(command).getCommandSpec().optionsMap().keySet();
  }

  @Test
  void portsSetTheNumberOfNodesAndReachChildProcesses(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("target.properties"), "client=http\nports=1+5, 2, 3, 4\nkeep-stdin=yes\n");
    assertThat(Files.createFile(folder.resolve("start")).toFile().setExecutable(true)).isTrue();
    for (List<String> words :
        List.of(
            List.of("--target=" + folder),
            List.of("--start=x", "--ports=1+5,2,3,4", "--keep-stdin"))) {
      TestSpec child = TestOptions.parse(TestOptions.parse(words).resolve().arguments()).resolve();
      assertThat(child.nodes()).isEqualTo(4);
      assertThat(child.program().io())
          .isEqualTo(new NodeIo(LocalhostPorts.parse("1+5,2,3,4"), true, false, List.of()));
    }
  }
}
