package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Golden scenarios. Lines that start at the margin are commands or comments, indented ones are
 * their effects. {@code -Dscenarios.rewrite=true} writes the current effects into the files: read
 * the difference. The commands are:
 *
 * <ul>
 *   <li>{@code nodes 3 100000}: creates a cluster of three nodes, with a limit on the block bytes
 *       per message. An optional third number sets how many nodes are members, and a fourth how far
 *       a node may lag before it fetches blocks.
 *   <li>{@code tick 2}, {@code campaign 1}, {@code propose 1 a}, {@code read 2}: replica inputs.
 *   <li>{@code deliver 1->2}, {@code deliver all}, {@code repeat 1->2}, {@code drop 1->3}: deliver,
 *       duplicate or drop in-flight messages.
 *   <li>{@code cut 1-2}, {@code cut 1>2}, {@code heal}, {@code reconnect 1 2}: cut links in both
 *       directions or one, and restore them.
 *   <li>{@code hold 1}, {@code force 1}: {@code hold} blocks a node's fsync until {@code force}.
 *   <li>{@code crash 1 2}: node 1 restarts, and two of its unsynced records survive.
 *   <li>{@code damage 1 2}: node 1 restarts with only its first two blocks.
 *   <li>{@code fetch 3 1}, {@code install 3 1}: node 3 receives node 1's decided blocks, or its
 *       snapshot.
 *   <li>{@code show}: prints the state of each node.
 * </ul>
 */
class ScenarioTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/ariadne/paxos/scenarios");

  static Stream<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void scenarioGoesAsWritten(Path file) throws IOException {
    List<String> expected = Files.readAllLines(file);
    Script script = new Script();
    for (String line : expected) {
      if (!line.startsWith(" ")) {
        script.line(line);
      }
    }
    if (Boolean.getBoolean("scenarios.rewrite")) {
      Files.write(file, script.lines);
    }
    assertThat(script.lines)
        .isEqualTo(Boolean.getBoolean("scenarios.rewrite") ? script.lines : expected);
  }

  /** Runs commands and records them with their effects. */
  private static final class Script {
    final List<String> lines = new ArrayList<>();
    private StepCluster cluster = newCluster(3, 100_000, 3, 100);
    private long reads;

    private StepCluster newCluster(int size, long messageBytes, int members, int catchUp) {
      int[] calls = {0};
      StepCluster made =
          new StepCluster(
              new ReplicaRules(),
              size,
              messageBytes,
              10,
              bound -> bound - 1 - calls[0]++ % 4,
              members,
              catchUp);
      made.trace = this::onTrace;
      return made;
    }

    private void onTrace(String line) {
      if (!line.contains("Heartbeat")) {
        lines.add("  " + line);
      }
    }

    void line(String line) {
      lines.add(line);
      if (!line.isBlank() && !line.startsWith("#")) {
        List<String> words = Arrays.asList(line.split(" "));
        command(words.getFirst(), words.subList(1, words.size()));
      }
    }

    private void command(String command, List<String> words) {
      switch (command) {
        case "nodes" ->
            cluster =
                newCluster(
                    number(words, 0),
                    number(words, 1),
                    number(words, words.size() > 2 ? 2 : 0),
                    words.size() > 3 ? number(words, 3) : 100);
        case "tick" -> {
          for (int i = 0; i < number(words, 0); i++) {
            cluster.tick();
          }
        }
        case "campaign" -> cluster.step(number(words, 0), new Input.Campaign());
        case "propose" ->
            cluster.step(
                number(words, 0),
                new Input.Propose(
                    words.subList(1, words.size()).stream()
                        .map(w -> w.getBytes(StandardCharsets.UTF_8))
                        .toList()));
        case "read" -> {
          cluster.oracle.onReadRequested(++reads);
          cluster.step(number(words, 0), new Input.ReadRequested(reads));
        }
        case "reconnect" -> cluster.step(number(words, 0), new Input.Reconnected(number(words, 1)));
        case "hold" -> cluster.node(number(words, 0)).forceBlocked = true;
        case "force" -> {
          cluster.node(number(words, 0)).forceBlocked = false;
          cluster.force(number(words, 0));
        }
        case "crash" -> cluster.crash(number(words, 0), words.size() > 1 ? number(words, 1) : 0);
        case "damage" -> cluster.damage(number(words, 0), number(words, 1));
        case "fetch", "install" ->
            cluster.fetch(number(words, 0), number(words, 1), command.equals("install"));
        case "cut" -> words.forEach(this::cut);
        case "heal" -> cluster.heal();
        case "drop" -> cluster.inTransit.removeIf(f -> words.contains(f.from() + "->" + f.to()));
        case "deliver", "repeat" -> deliver(command, words);
        case "show" -> show();
        default -> throw new IllegalArgumentException(command);
      }
    }

    private void cut(String link) {
      int a = link.charAt(0) - '0';
      int b = link.charAt(link.length() - 1) - '0';
      cluster.cut[a][b] = true;
      cluster.cut[b][a] |= !link.contains(">");
    }

    private void deliver(String command, List<String> words) {
      if (words.contains("all")) {
        cluster.deliverAll();
        return;
      }
      StepCluster.SentMessage sent =
          cluster.inTransit.stream()
              .filter(f -> words.getFirst().equals(f.from() + "->" + f.to()))
              .skip(words.size() > 1 ? number(words, 1) - 1 : 0)
              .findFirst()
              .orElseThrow(() -> new IllegalArgumentException("none " + words));
      if (command.equals("deliver")) {
        cluster.inTransit.remove(sent);
      }
      cluster.deliver(sent);
    }

    private void show() {
      for (int self = 1; self <= cluster.size; self++) {
        Replica replica = cluster.node(self).replica;
        AcceptorState state = replica.acceptorState();
        List<Block> chain = new ArrayList<>();
        for (long height = replica.acceptor.chain.firstHeight(); height <= state.tip(); height++) {
          chain.add(replica.block(height));
        }
        lines.add(
            "  "
                + self
                + (cluster.leaders().contains(self) ? " leads: " : ": ")
                + MessageFormatter.of(state)
                + " "
                + MessageFormatter.ofBlocks(chain));
      }
    }

    private static int number(List<String> words, int index) {
      return Integer.parseInt(words.get(index));
    }
  }
}
