package ariadne.chaos.network;

import ariadne.chaos.lab.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Settings of the kernel that keep ordinary users from namespaces. The tools that fail by them say
 * only that something is not permitted.
 */
public record NamespaceSettings(Path root, boolean isRoot) {
  /** The settings of this machine, for who runs this. */
  public static final NamespaceSettings HERE =
      new NamespaceSettings(Path.of("/proc/sys"), isRoot(Path.of("/proc/self")));

  private record NamespaceRefusal(String setting, String value, String allowing, String by) {
    String advice() {
      String name = setting.replace('/', '.');
      return "%s refuses them to ordinary users (sysctl %s=%s); ".formatted(by, name, value)
          + "use sudo, or run \"sudo sysctl -w %s=%s\" to allow them".formatted(name, allowing);
    }
  }

  private static final List<NamespaceRefusal> REFUSALS =
      List.of(
          // Ubuntu since 24.04. One may make a user namespace, and gets no rights in it.
          new NamespaceRefusal(
              "kernel/apparmor_restrict_unprivileged_userns", "1", "0", "AppArmor"),
          new NamespaceRefusal("kernel/unprivileged_userns_clone", "0", "1", "this kernel"),
          new NamespaceRefusal("user/max_user_namespaces", "0", "10000", "this kernel"));

  /** Who refuses namespaces to ordinary users, and the way out; empty if none of these does. */
  public String advice() {
    return REFUSALS.stream()
        .filter(refusal ->
            !isRoot
                && refusal.value.equals(KernelFiles.read(root.resolve(refusal.setting)).strip()))
        .findFirst()
        .map(NamespaceRefusal::advice)
        .orElse("");
  }

  private static boolean isRoot(Path ownedByThisUser) {
    try {
      return Files.getAttribute(ownedByThisUser, "unix:uid").equals(0);
    } catch (IOException | UnsupportedOperationException e) {
      return false; // Elsewhere than on Linux there are no such settings.
    }
  }
}
