package ariadne.disk;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps paths to roles, such as {@code wal/log-#.dat}, which are the same in every run of a program.
 * Numbers and hashes are replaced by their form. Random names may have any form, so they are
 * learned from two runs: names that only one run has are paired in their order of creation.
 */
public final class FileRoles implements Serializable {
  private static final long serialVersionUID = 1;

  /** Has learned no random names. */
  public static final FileRoles BY_FORM = new FileRoles(List.of(), Set.of());

  /** Directories of hashes, long hexadecimal names, and most names from mkstemp. */
  private static final Pattern HASH =
      Pattern.compile("^[0-9a-f]{2}$(?<!db)|[0-9a-f]{8,}|(?<=[._-])(?=[a-z\\d]*[A-Z])\\w{6}$");

  private static final Pattern NUMBERED = Pattern.compile("[\\d#][\\p{Alnum}#]*");
  private static final Pattern NUMBER = Pattern.compile("[0-9a-f]{8,}|\\d+");

  /** So many unrelated names of one length are random, even if the other run has none of them. */
  private static final int RANDOM_SIBLINGS = 4;

  private static final int MAX_RANDOM_NAMES = 1000;
  private static final int MAX_CACHED_PATHS = 100_000;

  /** A family of random names in the directories of one role. */
  private record RandomName(String directory, String prefix, String suffix, int length)
      implements Serializable {
    /** Keeps only whole words that the names share, since single letters may agree by chance. */
    static RandomName of(String directory, List<String> names) {
      String first = names.getFirst();
      String prefix = "";
      String suffix = "";
      for (int i = 0; i < first.length(); i++) {
        if ("._-".indexOf(first.charAt(i)) >= 0) {
          String head = first.substring(0, i + 1);
          String tail = first.substring(i);
          if (!NUMBER.matcher(head).find() && names.stream().allMatch(it -> it.startsWith(head))) {
            prefix = head;
          } else if (suffix.isEmpty()
              && !NUMBER.matcher(tail).find()
              && names.stream().allMatch(it -> it.endsWith(tail))) {
            suffix = tail;
          }
        }
      }
      return new RandomName(directory, prefix, suffix, first.length());
    }

    boolean matches(String parent, String name) {
      return directory.equals(parent)
          && name.startsWith(prefix)
          && name.endsWith(suffix)
          && isAbout(length, name);
    }
  }

  private final List<RandomName> random;

  /** Names that are not random, without their numbers. */
  private final Set<String> fixed;

  private final transient Map<String, String> cache = new ConcurrentHashMap<>();

  private FileRoles(List<RandomName> random, Set<String> fixed) {
    this.random = new ArrayList<>(random);
    this.fixed = new HashSet<>(fixed);
  }

  private Object readResolve() {
    return new FileRoles(random, fixed);
  }

  /** The role of a path from the top of the disk. */
  public String of(String path) {
    if (cache.size() > MAX_CACHED_PATHS) {
      cache.clear();
    }
    return cache.computeIfAbsent(path, this::compute);
  }

  private String compute(String path) {
    String directory = directoryRole(path);
    return directory
        + family(directory, name(path))
            .map(it -> it.prefix + "#" + it.suffix)
            .orElseGet(() -> byForm(name(path)));
  }

  private String directoryRole(String path) {
    return path.contains("/") ? compute(path.substring(0, path.lastIndexOf('/'))) + "/" : "";
  }

  private Optional<RandomName> family(String directory, String name) {
    return random.stream()
        .filter(it -> it.matches(directory, name) && !fixed.contains(withoutNumbers(name)))
        .findFirst();
  }

  private static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private static String byForm(String name) {
    return NUMBERED.matcher(HASH.matcher(name).replaceAll("#")).replaceAll("#");
  }

  private static String withoutNumbers(String path) {
    return NUMBER.matcher(name(path)).replaceAll("#");
  }

  /** Random numbers are not always padded. */
  private static boolean isAbout(int length, String name) {
    return Math.abs(name.length() - length) <= length / 6;
  }

  /**
   * These roles, and the random names of two runs.
   *
   * @param base the files with which both began
   * @param rehearsal the {@link DiskTrace#createdPaths} of one run, which may be the shorter one
   */
  public FileRoles learn(DiskImage base, List<String> rehearsal, List<String> created) {
    FileRoles learned = new FileRoles(random, fixed);
    Set<String> rehearsed =
        rehearsal.stream().map(FileRoles::withoutNumbers).collect(Collectors.toSet());
    Stream.concat(
            base.entries.keySet().stream().map(FileName::shown),
            created.stream().filter(it -> rehearsed.contains(withoutNumbers(it))))
        .filter(it -> family(directoryRole(it), name(it)).isEmpty())
        .forEach(it -> learned.fixed.add(withoutNumbers(it)));
    // From the top down, because the role of a file includes that of its directory.
    for (long depth : created.stream().map(FileRoles::depth).distinct().sorted().toList()) {
      Map<String, List<String>> others = learned.candidates(rehearsal, depth);
      learned
          .candidates(created, depth)
          .forEach((directory, names) ->
              learned.pair(directory, others.getOrDefault(directory, List.of()), names));
    }
    return learned;
  }

  private static long depth(String path) {
    return path.chars().filter(it -> it == '/').count();
  }

  /** The names that may be random, by the role of their directory. */
  private Map<String, List<String>> candidates(List<String> paths, long depth) {
    return paths.stream()
        .filter(it -> depth(it) == depth && !fixed.contains(withoutNumbers(it)))
        .collect(
            Collectors.groupingBy(
                this::directoryRole,
                Collectors.mapping(FileRoles::name, Collectors.toCollection(ArrayList::new))));
  }

  private void pair(String directory, List<String> rehearsed, List<String> names) {
    for (String one : rehearsed) {
      Optional<String> other = names.stream().filter(it -> isAbout(one.length(), it)).findFirst();
      other.ifPresent(names::remove);
      other.ifPresent(it -> add(directory, List.of(one, it)));
    }
    names.stream()
        .filter(it -> family(directory, it).isEmpty())
        .collect(Collectors.groupingBy(String::length))
        .values()
        .stream()
        .filter(it -> it.stream().map(FileRoles::byForm).distinct().count() >= RANDOM_SIBLINGS)
        .forEach(it -> add(directory, it));
  }

  private void add(String directory, List<String> names) {
    if (random.size() < MAX_RANDOM_NAMES
        && names.stream().anyMatch(it -> family(directory, it).isEmpty())) {
      random.addFirst(RandomName.of(directory, names));
    }
  }
}
