package ariadne.chaos.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NamespaceSettingsTest {
  @TempDir private Path root;

  @Test
  void whoRefusesNamespacesIsNamedWithTheWayOut() throws IOException {
    assertThat(new NamespaceSettings(root, false).advice()).isEmpty();
    Path setting = root.resolve("kernel/apparmor_restrict_unprivileged_userns");
    Files.createDirectories(setting.getParent());
    Files.writeString(setting, "0\n");
    assertThat(new NamespaceSettings(root, false).advice()).isEmpty();
    Files.writeString(setting, "1\n");
    assertThat(new NamespaceSettings(root, false).advice())
        .isEqualTo(
            "AppArmor refuses them to ordinary users (sysctl"
                + " kernel.apparmor_restrict_unprivileged_userns=1); use sudo, or run \"sudo"
                + " sysctl -w kernel.apparmor_restrict_unprivileged_userns=0\" to allow them");
    assertThat(new NamespaceSettings(root, true).advice()).isEmpty();
  }
}
