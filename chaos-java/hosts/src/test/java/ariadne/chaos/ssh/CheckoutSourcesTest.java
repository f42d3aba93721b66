package ariadne.chaos.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckoutSourcesTest {
  @TempDir Path home;

  private CheckoutSources checkout() throws IOException {
    Path script = Files.createDirectories(home.resolve("node-java/archive")).resolve("fingerprint");
    Files.writeString(script, "#!/bin/sh\ncase $1 in node | mutants) echo $1:abc ;; esac\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return new CheckoutSources(home);
  }

  @Test
  void theSameSourcesAreNoDifferenceEvenWithAMutant() throws IOException {
    assertThat(checkout().check("node:abc", false)).isEmpty();
    assertThat(checkout().check("mutants:abc", false)).isEmpty();
    assertThat(checkout().check("node:abc", true)).isEmpty();
  }

  @Test
  void anotherNodeIsRefused() throws IOException {
    CheckoutSources checkout = checkout();
    for (String deployed : List.of("node:def", "mutants:def", "")) {
      assertThatThrownBy(() -> checkout.check(deployed, false))
          .isInstanceOf(BadInput.class)
          .hasMessageContainingAll("site.yml", "--deployed");
    }
  }

  @Test
  void anotherNodeGetsAWarningIfTheUserAskedForIt() throws IOException {
    assertThat(checkout().check("node:def", true).orElseThrow()).contains("does NOT cover");
    assertThat(checkout().check("", true).orElseThrow()).contains("may differ");
  }

  @Test
  void anInstallationWithoutSourcesTestsTheDeployedNode() {
    assertThat(new CheckoutSources(home).check("node:def", false)).isEmpty();
  }
}
