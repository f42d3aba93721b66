package ariadne.chaos.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.SystemTool;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BridgePortsTest {
  private final List<String> calls = new ArrayList<>();
  private final BridgePorts bridge =
      new BridgePorts(command -> {
        calls.add(command.getLast().contains("ss -K") ? "destroy" : "list");
        return new SystemTool.ToolResult(0, "");
      });

  @Test
  void socketsAreDestroyedAfterTheStopAndBeforeTheKill() {
    bridge.killSilently("n1", () -> calls.add("stop"), () -> calls.add("kill"));
    assertThat(calls).containsExactly("stop", "destroy", "kill", "list");
  }

  @Test
  void aNodeThatCannotBeStoppedIsStillKilled() {
    Runnable stop =
        () -> {
          throw new LabException("no cgroup");
        };
    assertThatThrownBy(() -> bridge.killSilently("n1", stop, () -> calls.add("kill")))
        .hasMessage("no cgroup");
    assertThat(calls).containsExactly("kill");
  }
}
