package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.workload.Database;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bundled client finds the module {@code lab_client} without its target's folder. */
final class ClientModuleTest {
  private static final String CLIENT =
      """
      echo '{"ready":true}'; read request
      test -f "${PYTHONPATH##*:}/lab_client.py" &&
        echo "{\\"ok\\":\\"${PYTHONPATH%:*}\\"}"; read end\
      """;

  @Test
  void onlyTheClientGetsTheModuleAfterThoseOfTheUser(@TempDir Path directory) throws Exception {
    TestedProgram program =
        TestOptions.parse(List.of("--start=true", "--client=" + CLIENT, "--env=PYTHONPATH=/own"))
            .resolve()
            .program();
    assertThat(program.environment()).containsEntry("PYTHONPATH", "/own");
    ClientSite site =
        new ClientSite(
            "n1",
            "127.0.0.1:1",
            program.environment(),
            directory,
            20_000,
            0,
            Map.of(),
            List.of(),
            Map.of("127.0.0.1:1", "n1"),
            node -> program.environment(),
            () -> 0,
            remark -> {},
            request -> {});
    try (Database client = program.clients().connect(site)) {
      assertThat(client.get("r1").value()).isEqualTo("/own");
    }
  }
}
