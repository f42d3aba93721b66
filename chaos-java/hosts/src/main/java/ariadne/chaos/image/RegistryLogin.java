package ariadne.chaos.image;

import static ariadne.chaos.image.ImageConfig.at;
import static ariadne.chaos.image.ImageConfig.text;

import ariadne.chaos.json.JsonValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds the names and passwords that {@code docker login} and {@code podman login} keep.
 *
 * @param environment of this process, which says where the files are
 */
record RegistryLogin(Map<String, String> environment) {

  private List<Path> files() {
    return Stream.of(
            path("REGISTRY_AUTH_FILE", ""),
            path("XDG_RUNTIME_DIR", "containers/auth.json"),
            path("DOCKER_CONFIG", "config.json"),
            path("HOME", ".docker/config.json"))
        .filter(Objects::nonNull)
        .toList();
  }

  private Path path(String variable, String file) {
    String folder = environment.get(variable);
    return folder == null || folder.isEmpty() ? null : Path.of(folder).resolve(file);
  }

  /**
   * The words for the header {@code Authorization}.
   *
   * @param host of the registry, as images name it
   * @return empty if nobody has logged in
   */
  String basic(String host) {
    for (Path file : files()) {
      try {
        Object logins = at(JsonValues.read(Files.readString(file)), "auths");
        if (logins instanceof Map<?, ?> map) {
          for (Map.Entry<?, ?> each : map.entrySet()) {
            String login = text(at(each.getValue(), "auth"));
            if (isFor(each.getKey().toString(), host) && !login.isEmpty()) {
              return "Basic " + login;
            }
          }
        }
      } catch (IOException e) {
        // There is none, or it can't be read: as if nobody had logged in.
      }
    }
    return "";
  }

  /** Some stand there as a whole address, and that of Docker under another name. */
  private static boolean isFor(String address, String host) {
    String name = address.replaceFirst("^https?://", "").replaceFirst("/.*", "");
    return name.equals(host) || name.equals("index." + host);
  }
}
