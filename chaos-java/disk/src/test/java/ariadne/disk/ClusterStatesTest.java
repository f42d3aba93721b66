package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterStatesTest {
  private static final List<String> BOTH = List.of("n1", "n2");

  @TempDir Path scratch;

  /** Both nodes have a durable log. Then each writes a file, and only n2 syncs something. */
  private static ClusterStates states() throws IOException {
    WrittenTrace trace = new WrittenTrace();
    for (String node : BOTH) {
      trace.mkdir(node).create(node + "/log").write(node + "/log", 0, "a").fsync(node + "/log");
    }
    trace
        .create("n1/vote")
        .write("n1/log", 1, "b")
        .write("n2/log", 1, "b")
        .fsync("n2/log")
        .write("n2/log", 2, "c");
    ClusterStates states = new ClusterStates(trace.trace(), false, BOTH);
    states.advanceTo(trace.trace().calls().size());
    return states;
  }

  private String afterPowerLoss(List<String> nodes) throws IOException {
    return WrittenTrace.shown(states().states(CrashKind.UNSYNCED_LOST, nodes).getFirst(), scratch);
  }

  @Test
  void anFsyncOfOneNodeMakesNothingOfAnotherDurable() throws IOException {
    assertThat(afterPowerLoss(BOTH)).isEqualTo("n1/log=1a n2/log=1a1b");
  }

  @Test
  void theShapeOfANodeHasOnlyItsOwnFiles() throws IOException {
    DiskImage image = states().visible();
    assertThat(image.shape(FileRoles.BY_FORM, "n1")).isEqualTo("{n#/log=1, n#/vote=1}");
    assertThat(image.shape(FileRoles.BY_FORM, "n2")).isEqualTo("{n#/log=1}");
    assertThat(image.shape(FileRoles.BY_FORM, "")).contains("n#/log=2", "n#/vote=1");
  }

  @Test
  void aNodeWithPowerKeepsAllThatItWrote() throws IOException {
    assertThat(afterPowerLoss(List.of("n1"))).isEqualTo("n1/log=1a n2/log=1a1b1c");
    assertThat(afterPowerLoss(List.of("n2"))).isEqualTo("n1/log=1a1b n1/vote= n2/log=1a1b");
  }
}
