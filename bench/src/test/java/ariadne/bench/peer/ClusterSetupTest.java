package ariadne.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterSetupTest {
  @ParameterizedTest
  @ValueSource(strings = {"../ariadne", "../node-java/node/src/main/launcher/ariadne-node"})
  void nodesAreMeasuredWithTheCompilerOptionsThatUsersGet(Path launcher) {
    assertThat(launcher).content().contains(String.join(" ", ClusterSetup.COMPILER_OPTIONS));
  }
}
