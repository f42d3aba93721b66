package ariadne.chaos.replay;

import ariadne.chaos.plan.TestSpec;
import ariadne.command.ShellQuotes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The options of {@code ./ariadne test} in a regression file.
 *
 * @param groups each is an option and its value; those of the load come last
 */
public record ReplayOptions(List<List<String>> groups) {
  /** The options that decide how often a bug shows, whichever program is tested. */
  public static final Set<String> OF_LOAD =
      Set.of(
          "--workload", "--nodes", "--rate", "--concurrency", "--pace", "--time-limit", "--seed");

  private static final Set<String> OF_PROGRAM = Set.of("--start", "--target", "--image");

  /** With those of the program, the options that a fix may change. */
  private static final Set<String> OF_BUILD = Set.of("--env", "--argument", "--client");

  private static final String TARGET = "--target";

  public ReplayOptions {
    groups =
        groups.stream()
            .map(List::copyOf)
            .sorted(Comparator.comparing(it -> OF_LOAD.contains(name(it))))
            .toList();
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

  /** The same with one option replaced or added. A flag has the value true. */
  public ReplayOptions with(String option, Object value) {
    return replacedBy(of(TestSpec.option(option, value)));
  }

  /** The options with certain names. */
  public ReplayOptions only(Predicate<String> names) {
    return new ReplayOptions(groups.stream().filter(it -> names.test(name(it))).toList());
  }

  /** The options that the others lack, or have with another value. */
  public ReplayOptions minus(ReplayOptions others) {
    return new ReplayOptions(groups.stream().filter(it -> !others.groups.contains(it)).toList());
  }

  /** The same with an absolute {@code --target}, if that names a folder from this directory. */
  ReplayOptions withTargetIn(Path directory) {
    return map(it ->
        isTarget(it) && new PathReferences(directory).exists(value(it))
            ? List.of(TARGET, directory.resolve(value(it)).normalize().toString())
            : it);
  }

  /** The values of options that are written with references. */
  ReplayOptions expanded(PathReferences paths) {
    return map(it -> withValues(it, paths::expand));
  }

  /** The inverse of {@link #expanded}, with references for the paths near the directory. */
  ReplayOptions contracted(PathReferences paths) {
    return map(it ->
        withValues(it, isTarget(it) ? (_, value) -> paths.contractTarget(value) : paths::contract));
  }

  private ReplayOptions map(UnaryOperator<List<String>> change) {
    return new ReplayOptions(groups.stream().map(change).toList());
  }

  /**
   * @param change gets the option's name without dashes, and a value
   */
  private static List<String> withValues(List<String> group, BinaryOperator<String> change) {
    String option = name(group).replaceFirst("^--", "");
    String first =
        group.getFirst().contains("=")
            ? name(group) + "=" + change.apply(option, group.getFirst().split("=", 2)[1])
            : group.getFirst();
    return Stream.concat(
            Stream.of(first), group.stream().skip(1).map(it -> change.apply(option, it)))
        .toList();
  }

  /** The options that are neither of the load nor of the program, in a fixed order. */
  List<String> ofChecks() {
    return groups.stream()
        .filter(it -> Stream.of(OF_LOAD, OF_PROGRAM, OF_BUILD).noneMatch(s -> s.contains(name(it))))
        .map(it -> name(it) + "=" + value(it))
        .sorted()
        .toList();
  }

  /** A line for each option of the database, and one for the load. */
  List<String> lines() {
    return Stream.concat(
            only(it -> !OF_LOAD.contains(it)).groups.stream(),
            Stream.of(only(OF_LOAD::contains).words()))
        .filter(words -> !words.isEmpty())
        .map(words -> ShellQuotes.words(words).strip())
        .toList();
  }
}
