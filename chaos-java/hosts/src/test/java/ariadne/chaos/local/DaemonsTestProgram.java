package ariadne.chaos.local;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.ShellProgram;
import ariadne.chaos.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Tests that a node is all of its processes. Each node here is a supervisor. Its server has a
 * session of its own and no parent, as a daemon has, and writes a line every 20 ms.
 */
final class DaemonsTestProgram {
  private static final String SERVER =
      "while :; do echo . >>\"$LAB_DATA/served\"; sleep 0.02; done";
  private static final String SUPERVISOR =
      "ps >/dev/null || exit 3; echo $$ >>\"$LAB_DATA/numbers\"; setsid sh -c '{ "
          + SERVER
          + "; } & exit'; sleep 1000";

  private final LocalLabChoice choice;
  private final Path directory;

  DaemonsTestProgram(LocalLabChoice choice, Path directory) {
    this.choice = choice;
    this.directory = directory;
  }

  /** {@code hold} starts nodes and prints their processes; {@code daemons} tests faults of them. */
  void run(String task) throws IOException {
    if (task.equals("hold")) {
      boolean inNamespaces = choice.lab().equals("namespaces");
      Lab lab = start("held", true, inNamespaces ? DataDisks.FAILING : DataDisks.ORDINARY);
      lab.pause("n2");
      processes("held").forEach(process -> System.out.println("pid " + process.pid()));
      // Among them is the one that serves the disks.
      ProcessHandle.current().children().forEach(child -> System.out.println("pid " + child.pid()));
      System.out.println("held");
      System.in.read();
      return;
    }
    test("all-means", true);
    test("by-signals", false);
  }

  private Lab start(String name, boolean usesGroup, DataDisks disks) {
    ShellProgram program = new ShellProgram(SUPERVISOR, OptionalInt.empty(), Map.of(), false);
    Lab lab =
        choice.open(
            new LabSettings(List.of("n1", "n2"), name, directory.resolve(name), program, 0, disks),
            usesGroup);
    lab.nodes().forEach(lab::start);
    lab.nodes().forEach(node -> awaitServing(lab, node));
    return lab;
  }

  private void test(String name, boolean usesGroup) throws IOException {
    try (Lab lab = start(name, usesGroup, DataDisks.ORDINARY)) {
      lab.pause("n1");
      assertThat(serves(lab, "n1")).as("paused").isFalse();
      awaitServing(lab, "n2");
      lab.resume("n1");
      awaitServing(lab, "n1");
      lab.pause("n1");
      lab.kill("n1");
      assertThat(serves(lab, "n1")).as("killed").isFalse();
      awaitServing(lab, "n2");
      lab.start("n1");
      awaitServing(lab, "n1");
      List<String> numbers = new ArrayList<>();
      for (String node : lab.nodes()) {
        numbers.addAll(Files.readAllLines(((LocalLab) lab).dataDir(node).resolve("numbers")));
      }
      assertThat(numbers).hasSize(3).doesNotHaveDuplicates();
    }
    assertThat(processes(name)).isEmpty();
  }

  /** The processes of all nodes, found by a variable that nobody else has. */
  private List<ProcessTable.ProcessEntry> processes(String name) {
    return ProcessTable.read("LAB_DATA=" + directory.resolve(name)).entries().stream()
        .filter(ProcessTable.ProcessEntry::marked)
        .toList();
  }

  private static void awaitServing(Lab lab, String node) {
    for (int i = 0; i < 100; i++) {
      if (serves(lab, node)) {
        return;
      }
    }
    throw new AssertionError(node + " does not serve");
  }

  /** Whether a line comes within 300 ms. */
  private static boolean serves(Lab lab, String node) {
    Path served = ((LocalLab) lab).dataDir(node).resolve("served");
    try {
      long before = Files.exists(served) ? Files.size(served) : 0;
      TimeUnit.MILLISECONDS.sleep(300);
      return Files.exists(served) && Files.size(served) > before;
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
