package ariadne.chaos.image;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What an image says of its program, and of its layers.
 *
 * @param machine on which it runs, as {@code amd64}
 * @param user as {@code 999}, {@code redis} or {@code redis:root}; empty for root
 * @param environment each {@code NAME=VALUE}
 * @param entrypoint the words with which each command begins
 * @param command the others, unless the user gives some
 * @param workingFolder where it starts; may be empty
 * @param volumes the folders for data
 * @param ports as {@code 6379/tcp}
 * @param layers the sha256 of each, not compressed
 */
record ImageConfig(
    String machine,
    String user,
    List<String> environment,
    List<String> entrypoint,
    List<String> command,
    String workingFolder,
    List<String> volumes,
    List<String> ports,
    List<String> layers) {

  /** Takes what is there. What has another form than it should have counts as missing. */
  static ImageConfig of(Object json) {
    Object config = at(json, "config");
    return new ImageConfig(
        text(at(json, "architecture")),
        text(at(config, "User")),
        texts(at(config, "Env")),
        texts(at(config, "Entrypoint")),
        texts(at(config, "Cmd")),
        text(at(config, "WorkingDir")),
        names(at(config, "Volumes")),
        names(at(config, "ExposedPorts")),
        texts(at(at(json, "rootfs"), "diff_ids")));
  }

  /** What stands under a name; null if nothing does. */
  static Object at(Object json, String name) {
    return json instanceof Map<?, ?> map ? map.get(name) : null;
  }

  static String text(Object json) {
    return json instanceof String text ? text : "";
  }

  static Stream<?> list(Object json) {
    return json instanceof List<?> list ? list.stream() : Stream.empty();
  }

  static List<String> texts(Object json) {
    return list(json).filter(String.class::isInstance).map(String.class::cast).toList();
  }

  private static List<String> names(Object json) {
    return json instanceof Map<?, ?> map
        ? map.keySet().stream().map(Object::toString).sorted().toList()
        : List.of();
  }
}
