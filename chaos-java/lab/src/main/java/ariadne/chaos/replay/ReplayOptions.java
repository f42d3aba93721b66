package ariadne.chaos.replay;

import ariadne.command.ShellQuotes;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options of {@code ./ariadne test} in a regression file.
 *
 * @param groups each is an option and its value
 */
public record ReplayOptions(List<List<String>> groups) {
  /** The options that decide how often a bug shows, whichever program is tested. */
  static final Set<String> OF_LOAD =
      Set.of(
          "--workload", "--nodes", "--rate", "--concurrency", "--pace", "--time-limit", "--seed");

  private static final Set<String> OF_PROGRAM = Set.of("--start", "--target", "--image");
  private static final String TARGET = "--target";
  private static final String DIRECTORY = "${PWD}";
  private static final String HOME = "${ARIADNE_HOME}";
  private static final Pattern ABSOLUTE =
      Pattern.compile("(?<![\\w./}~-])/[^\\s'\":;,/]+/[^\\s'\":;,]+");
  private static final Pattern OF_SYSTEM =
      Pattern.compile("/(usr/(local/)?)?(s?bin|lib\\w*|share|etc|dev|proc)/.*");

  public ReplayOptions {
    groups = groups.stream().map(List::copyOf).toList();
  }

  public static ReplayOptions of(List<String> words) {
    List<List<String>> groups = new ArrayList<>();
    for (String word : words) {
      boolean isValue = !groups.isEmpty() && groups.getLast().equals(List.of("--argument"));
      if (groups.isEmpty() || (word.startsWith("--") && !isValue)) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(word);
    }
    return new ReplayOptions(groups);
  }

  public List<String> words() {
    return groups.stream().flatMap(List::stream).toList();
  }

  private static String name(List<String> group) {
    return group.getFirst().split("=", 2)[0];
  }

  private static String value(List<String> group) {
    return group.size() > 1 ? group.get(1) : group.getFirst().replaceFirst("^[^=]*=?", "");
  }

  private static boolean isTarget(List<String> group) {
    return name(group).equals(TARGET) && group.size() == (group.getFirst().equals(TARGET) ? 2 : 1);
  }

  public Optional<String> value(String option) {
    return groups.stream().filter(it -> name(it).equals(option)).map(it -> value(it)).findFirst();
  }

  /** Options with the same key replace each other. */
  private static String key(List<String> group) {
    return name(group).equals("--env")
        ? "--env " + value(group).split("=", 2)[0]
        : OF_PROGRAM.contains(name(group)) ? TARGET : name(group);
  }

  /** These options, with others in place of those of the same name or variable. */
  public ReplayOptions replacedBy(ReplayOptions others) {
    List<String> keys = others.groups.stream().map(ReplayOptions::key).toList();
    return new ReplayOptions(
        Stream.concat(groups.stream().filter(it -> !keys.contains(key(it))), others.groups.stream())
            .toList());
  }

  /** The same with absolute paths, for options that were written in a directory. */
  public ReplayOptions resolvedIn(Path directory) {
    List<List<String>> resolved = new ArrayList<>();
    for (List<String> group : groups) {
      List<String> words =
          group.stream()
              .map(it -> it.replace(DIRECTORY, directory.toString()))
              .map(it -> it.replace(HOME, home().toString()))
              .toList();
      boolean isFolder = isTarget(words) && exists(directory, value(words));
      resolved.add(
          isFolder
              ? List.of(TARGET, directory.resolve(value(words)).normalize().toString())
              : words);
    }
    return new ReplayOptions(resolved);
  }

  /** The inverse of {@link #resolvedIn}, as far as the paths are near the directory. */
  ReplayOptions relativeTo(Path directory) {
    List<List<String>> portable = new ArrayList<>();
    for (List<String> group : groups) {
      List<String> words = group.stream().map(it -> portable(it, directory)).toList();
      portable.add(
          isTarget(words)
              ? List.of(TARGET, value(words).replace(DIRECTORY + "/", "").replace(DIRECTORY, "."))
              : words);
    }
    return new ReplayOptions(portable);
  }

  private static String portable(String word, Path directory) {
    if (word.startsWith("/") && word.lastIndexOf('/') > 0 && exists(directory, word)) {
      return portablePath(word, directory); // It may have spaces.
    }
    return ABSOLUTE
        .matcher(word)
        .replaceAll(it -> Matcher.quoteReplacement(portablePath(it.group(), directory)));
  }

  /** A text that names no file, such as the path of a URL, stays as it is. */
  private static String portablePath(String text, Path directory) {
    if (!exists(directory, text)) {
      return text;
    }
    Path path = Path.of(text).normalize();
    boolean isInside = directory.getNameCount() > 0 && path.startsWith(directory);
    boolean isNear =
        directory.getNameCount() > 0
            && path.startsWith(directory.getRoot().resolve(directory.getName(0)))
            && !OF_SYSTEM.matcher(text).matches();
    if (!isInside && path.startsWith(home())) {
      return HOME + "/" + home().relativize(path);
    }
    return path.equals(directory)
        ? DIRECTORY
        : isInside || isNear ? DIRECTORY + "/" + directory.relativize(path) : text;
  }

  /** The absolute paths that another machine may not have. */
  List<String> localPaths() {
    return words().stream()
        .flatMap(word -> ABSOLUTE.matcher(word).results())
        .map(it -> it.group())
        .filter(it -> exists(Path.of("/"), it) && !OF_SYSTEM.matcher(it).matches())
        .toList();
  }

  private static boolean exists(Path directory, String name) {
    try {
      return Files.exists(directory.resolve(name));
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private static Path home() {
    return Path.of(System.getProperty("ariadne.home", ".")).toAbsolutePath().normalize();
  }

  /** A line for each option of the database, and one for the load. */
  List<String> lines() {
    Stream<List<String>> own = groups.stream().filter(it -> !OF_LOAD.contains(name(it)));
    List<String> load =
        groups.stream().filter(it -> OF_LOAD.contains(name(it))).flatMap(List::stream).toList();
    return Stream.concat(own, Stream.of(load))
        .filter(words -> !words.isEmpty())
        .map(words -> ShellQuotes.words(words).strip())
        .toList();
  }
}
