package ariadne.chaos.ssh;

import ariadne.command.BadInput;
import ariadne.command.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An Ansible inventory in INI format, with groups of hosts, groups of groups, and variables.
 *
 * <p>If a variable is set more than once, the rules of Ansible apply. The host's own value wins,
 * then that of the innermost group, and that of {@code all} comes last.
 */
final class InventoryFile {
  private static final Pattern SECTION =
      Pattern.compile("\\[([^:\\]\\s]+)(?::(hosts|vars|children))?]\\s*(?:[#;].*)?");
  private static final Pattern PORT = Pattern.compile("([^:]*(?:\\[.*][^:]*)?):(\\d{1,5})");

  /** Numbers or letters, and perhaps a step: {@code n[01:09:2]}. */
  private static final Pattern RANGE =
      Pattern.compile("(.*?)\\[(\\d{0,4}|[a-zA-Z]):(\\d{1,4}|[a-zA-Z])(?::([1-9]\\d{0,3}))?](.*)");

  private static final int MAX_HOSTS_IN_RANGE = 1000;

  private final Path file;
  private final Map<String, Set<String>> hosts = new LinkedHashMap<>();
  private final Map<String, Set<String>> children = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> groupVariables = new HashMap<>();
  private final Map<String, Map<String, String>> hostVariables = new HashMap<>();
  private int lineNumber;

  private InventoryFile(Path file) {
    this.file = file;
  }

  /**
   * Reads a file.
   *
   * @throws BadInput for any mistake, in one line with file and line number
   */
  static InventoryFile read(Path file) {
    InventoryFile inventory = new InventoryFile(file);
    inventory.parse(TextFile.read(file, "inventory").lines().toList());
    return inventory;
  }

  private void parse(List<String> lines) {
    String group = "ungrouped";
    String suffix = "hosts";
    for (String rawLine : lines) {
      lineNumber++;
      String line = rawLine.strip();
      if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
        continue;
      }
      if (line.startsWith("[") && !RANGE.matcher(line.split("\\s", 2)[0]).matches()) {
        Matcher section = SECTION.matcher(line);
        if (!section.matches()) {
          throw badLine(line + " is not a [group], [group:vars] or [group:children]");
        }
        group = section.group(1);
        suffix = section.group(2) == null ? "hosts" : section.group(2);
        hosts.putIfAbsent(group, new LinkedHashSet<>());
      } else if (suffix.equals("hosts")) {
        parseHosts(group, line);
      } else if (suffix.equals("vars")) {
        parseVariable(group, line);
      } else {
        children.computeIfAbsent(group, g -> new LinkedHashSet<>()).add(line.split("\\s", 2)[0]);
      }
    }
  }

  private void parseHosts(String group, String line) {
    List<String> words = splitWords(line);
    Map<String, String> variables = new HashMap<>();
    for (String word : words.subList(1, words.size())) {
      int equals = word.indexOf('=');
      if (equals < 1) {
        throw badLine("\"" + word + "\" is not of the form variable=value");
      }
      variables.put(word.substring(0, equals), InventoryWords.value(word.substring(equals + 1)));
    }
    Matcher port = PORT.matcher(words.getFirst());
    for (String name : expandRange(port.matches() ? port.group(1) : words.getFirst())) {
      hosts.computeIfAbsent(group, g -> new LinkedHashSet<>()).add(name);
      hostVariables
          .computeIfAbsent(
              name,
              first ->
                  new HashMap<>(port.matches() ? Map.of("ansible_port", port.group(2)) : Map.of()))
          .putAll(variables);
    }
  }

  private void parseVariable(String group, String line) {
    int equals = line.indexOf('=');
    if (equals < 1) {
      throw badLine("\"" + line + "\" is not of the form variable=value");
    }
    groupVariables
        .computeIfAbsent(group, g -> new HashMap<>())
        .put(
            line.substring(0, equals).strip(),
            InventoryWords.value(line.substring(equals + 1).strip()));
  }

  /** Turns {@code n[1:5]} into five names. */
  private List<String> expandRange(String pattern) {
    Matcher range = RANGE.matcher(pattern);
    if (!range.matches()) {
      return List.of(pattern);
    }
    boolean letters = !range.group(3).matches("\\d+");
    String from = range.group(2).isEmpty() ? "0" : range.group(2);
    int first = letters ? from.charAt(0) : Integer.parseInt(from);
    int last = letters ? range.group(3).charAt(0) : Integer.parseInt(range.group(3));
    int step = range.group(4) == null ? 1 : Integer.parseInt(range.group(4));
    if (last < first || (last - first) / step >= MAX_HOSTS_IN_RANGE) {
      throw badLine("\"" + pattern + "\" is not a range of 1 to " + MAX_HOSTS_IN_RANGE + " hosts");
    }
    List<String> names = new ArrayList<>();
    for (int i = first; i <= last; i += step) {
      String number = String.format("%0" + (from.startsWith("0") ? from.length() : 1) + "d", i);
      names.addAll(
          expandRange(range.group(1) + (letters ? "" + (char) i : number) + range.group(5)));
      if (names.size() > MAX_HOSTS_IN_RANGE) {
        throw badLine("\"" + pattern + "\" has more than " + MAX_HOSTS_IN_RANGE + " hosts");
      }
    }
    return names;
  }

  private List<String> splitWords(String line) {
    try {
      return InventoryWords.split(line);
    } catch (IllegalArgumentException e) {
      throw badLine(e.getMessage());
    }
  }

  private BadInput badLine(String what) {
    return new BadInput(file + ", line " + lineNumber + ": " + what);
  }

  boolean hasGroup(String group) {
    return hosts.containsKey(group);
  }

  /** The hosts of a group and of all groups in it, in the order of the file. */
  Set<String> hostsOf(String group) {
    Set<String> found = new LinkedHashSet<>();
    collectHosts(group, found, new LinkedHashSet<>());
    return found;
  }

  private void collectHosts(String group, Set<String> found, Set<String> seen) {
    if (seen.add(group)) {
      found.addAll(hosts.getOrDefault(group, Set.of()));
      children.getOrDefault(group, Set.of()).forEach(child -> collectHosts(child, found, seen));
    }
  }

  /** The variables of a host, those of its groups included. */
  Map<String, String> variablesOf(String host) {
    Map<String, String> variables = new HashMap<>(groupVariables.getOrDefault("all", Map.of()));
    hosts.keySet().stream()
        .filter(group -> !group.equals("all"))
        .filter(group -> hostsOf(group).contains(host))
        .sorted(
            Comparator.<String>comparingInt(group -> depth(group, Set.of()))
                .thenComparing(group -> group))
        .forEach(group -> variables.putAll(groupVariables.getOrDefault(group, Map.of())));
    variables.putAll(hostVariables.getOrDefault(host, Map.of()));
    return variables;
  }

  /** How many levels of groups contain this one. A group that contains itself ends the count. */
  private int depth(String group, Set<String> visited) {
    if (visited.contains(group)) {
      return 0;
    }
    Set<String> nowVisited = new LinkedHashSet<>(visited);
    nowVisited.add(group);
    return children.entrySet().stream()
        .filter(entry -> entry.getValue().contains(group))
        .mapToInt(entry -> 1 + depth(entry.getKey(), nowVisited))
        .max()
        .orElse(0);
  }
}
