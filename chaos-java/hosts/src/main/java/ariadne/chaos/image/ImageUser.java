package ariadne.chaos.image;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Who the program of an image is there.
 *
 * @param groups others than {@code group}
 */
record ImageUser(long user, long group, List<Long> groups, String home) {
  /**
   * Looks a user up in the image's own lists.
   *
   * @param said {@code USER} or {@code USER:GROUP}, each a name or a number; empty for root
   * @throws IOException if the image has nobody of that name
   */
  static ImageUser find(String said, ImageTree tree) throws IOException {
    List<String[]> users = lines(tree, "/etc/passwd");
    List<String[]> groups = lines(tree, "/etc/group");
    String name = said.isEmpty() ? "0" : said.replaceFirst(":.*", "");
    String groupName = said.contains(":") ? said.replaceFirst(".*:", "") : "";
    Optional<String[]> entry = entry(users, name);
    long user = number(entry, name);
    String login = entry.map(fields -> fields[0]).orElse("");
    long group =
        groupName.isEmpty()
            ? entry.filter(fields -> isNumber(fields[3])).map(f -> Long.valueOf(f[3])).orElse(0L)
            : number(entry(groups, groupName), groupName);
    List<Long> others =
        groups.stream()
            .filter(fields -> !login.isEmpty() && List.of(fields[3].split(",")).contains(login))
            .filter(fields -> groupName.isEmpty() && isNumber(fields[2]))
            .map(fields -> Long.valueOf(fields[2]))
            .toList();
    String home = entry.filter(fields -> fields.length > 5).map(fields -> fields[5]).orElse("");
    return new ImageUser(user, group, others, home.isEmpty() ? "/" : home);
  }

  private static boolean isNumber(String text) {
    return text.matches("\\d{1,9}");
  }

  private static Optional<String[]> entry(List<String[]> entries, String name) {
    return entries.stream()
        .filter(fields -> fields[0].equals(name))
        .findFirst()
        .or(() -> entries.stream().filter(fields -> fields[2].equals(name)).findFirst());
  }

  private static long number(Optional<String[]> entry, String name) throws IOException {
    String number = entry.map(fields -> fields[2]).orElse(name);
    if (!isNumber(number) || Long.parseLong(number) >= IdRange.COUNT) {
      throw new IOException("the image has no user or group " + name);
    }
    return Long.parseLong(number);
  }

  /** The fields of each line; in both files the third has a number. */
  private static List<String[]> lines(ImageTree tree, String file) throws IOException {
    Path path = tree.find(file);
    return Files.isRegularFile(path)
        ? Files.readString(path, StandardCharsets.ISO_8859_1)
            .lines()
            .map(line -> line.split(":", -1))
            .filter(fields -> fields.length > 3)
            .collect(Collectors.toList())
        : List.of();
  }
}
