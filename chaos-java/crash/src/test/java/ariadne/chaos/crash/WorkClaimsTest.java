package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WorkClaimsTest {
  @Test
  void onlyTheFirstWorkerGetsANameAndOnlyOnce(@TempDir Path directory) throws IOException {
    WorkClaims first = new WorkClaims(directory);
    WorkClaims second = new WorkClaims(directory);
    String name = "../rename n#/" + "long".repeat(100);
    assertThat(second.isTaken(name)).isFalse();
    assertThat(first.claim(name)).isTrue();
    assertThat(second.isTaken(name)).isTrue();
    assertThat(first.claim(name)).isFalse();
    assertThat(second.claim(name)).isFalse();
    assertThat(second.claim("other")).isTrue();
  }
}
