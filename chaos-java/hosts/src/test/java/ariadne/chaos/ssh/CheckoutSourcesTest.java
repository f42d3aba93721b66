package ariadne.chaos.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckoutSourcesTest {
  @TempDir Path home;

  @Test
  void onlyTheSameSourcesGetNoWarning() throws IOException {
    Path script = Files.createDirectories(home.resolve("node-java/archive")).resolve("fingerprint");
    Files.writeString(script, "#!/bin/sh\n[ \"$1\" = node ] && echo node:abc\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    CheckoutSources checkout = new CheckoutSources(home);
    assertThat(checkout.warning("node:abc")).isEmpty();
    assertThat(checkout.warning("node:def").orElseThrow()).contains("does NOT cover", "site.yml");
    assertThat(checkout.warning("").orElseThrow()).contains("may differ");
  }

  @Test
  void anInstallationWithoutSourcesGetsNoWarning() {
    assertThat(new CheckoutSources(home).warning("node:def")).isEmpty();
  }
}
