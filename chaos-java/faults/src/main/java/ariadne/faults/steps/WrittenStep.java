package ariadne.faults.steps;

import ariadne.faults.kinds.CutDirection;
import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultParser;
import ariadne.faults.kinds.Grudge;
import ariadne.faults.kinds.PartitionFault;
import ariadne.faults.kinds.PartitionShape;
import ariadne.faults.steps.StepEnd.StepTrigger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A step of a schedule file: {@code step isolate minority, pause leader until write + 0.3}. Its
 * faults replace those of the previous step.
 *
 * @param line its number in the file
 * @param keepsRoles whether the roles mean the same nodes as in the previous step
 * @param actions the texts of its faults and loads, with roles
 * @param recordedMillis when it began in the test that recorded it. The time does not delay it
 */
public record WrittenStep(
    int line, boolean keepsRoles, List<String> actions, StepEnd end, OptionalLong recordedMillis) {
  static final String NEW_ROLES = "step";
  static final String SAME_ROLES = "then";
  static final String NO_FAULTS = "heal";
  static final String ISOLATE = "isolate";
  static final Map<String, LoadMix> LOADS =
      Map.of("reads", LoadMix.READS, "writes", LoadMix.WRITES, "unanswered", LoadMix.UNANSWERED);
  private static final String LEAVE = "leave";
  private static final String JOIN = "join";

  public WrittenStep {
    actions = List.copyOf(actions);
  }

  WrittenStep(int line, boolean keepsRoles, List<String> actions, StepEnd end) {
    this(line, keepsRoles, actions, end, OptionalLong.empty());
  }

  /** Its line in a schedule file. */
  public String text() {
    String time =
        recordedMillis.isEmpty()
            ? ""
            : String.format(Locale.ROOT, "%.3f ", recordedMillis.getAsLong() / 1e3);
    return String.join(
        " ",
        time + (keepsRoles ? SAME_ROLES : NEW_ROLES),
        actions.isEmpty() ? NO_FAULTS : String.join(", ", actions),
        end.text());
  }

  WrittenStep withNewRoles() {
    return new WrittenStep(line, false, actions, end, recordedMillis);
  }

  /**
   * Whether the step awaits an election, or selects a late message by the sizes of earlier ones.
   */
  boolean dependsOnTraffic() {
    return end.trigger() == StepTrigger.TURN
        || actions.stream().anyMatch(action -> verb(action).equals("late"));
  }

  WrittenStep withoutTime() {
    return new WrittenStep(line, keepsRoles, actions, end);
  }

  WrittenStep withSameRoles() {
    return new WrittenStep(line, true, actions, end, recordedMillis);
  }

  WrittenStep withEnd(StepEnd other) {
    return new WrittenStep(line, keepsRoles, actions, other, recordedMillis);
  }

  WrittenStep plus(String action) {
    List<String> all = Stream.concat(actions.stream(), Stream.of(action)).distinct().toList();
    return new WrittenStep(line, keepsRoles, all, end, recordedMillis);
  }

  /** The same after a step with the same roles. A member that has left stays out until it joins. */
  WrittenStep following(WrittenStep previous) {
    WrittenStep step = this;
    for (String action : previous.actions) {
      if (verb(action).equals(LEAVE)
          && !actions.contains(JOIN + action.substring(LEAVE.length()))) {
        step = step.plus(action);
      }
    }
    return step;
  }

  boolean namesEach() {
    return !equals(withEach("leader"));
  }

  /** The same with a role in the place of {@code each}. */
  WrittenStep withEach(String role) {
    String word = "\\b" + StepRoles.EACH + "\\b";
    return new WrittenStep(
        line,
        keepsRoles,
        actions.stream().map(it -> it.replaceAll(word, role)).toList(),
        new StepEnd(
            end.trigger(),
            end.turn(),
            end.lingerMillis(),
            end.timeoutMillis(),
            end.role().replaceAll(word, role)),
        recordedMillis);
  }

  /** Whether the lab and the store can do what the step needs beside its faults. */
  boolean isPossibleWith(Set<LabAbility> abilities) {
    return (end.trigger() != StepEnd.StepTrigger.REPLACE
            || abilities.contains(LabAbility.SEES_FILES))
        && (actions.stream().noneMatch(it -> LOADS.get(verb(it)) == LoadMix.UNANSWERED)
            || abilities.contains(LabAbility.RESENDS));
  }

  /**
   * The nodes whose files its end waits for.
   *
   * @throws IllegalArgumentException if the cluster lacks that role
   */
  List<String> watchedNodes(StepRoles roles, List<String> nodes) {
    return end.role().isEmpty() ? List.of() : named("replace " + end.role(), roles, nodes);
  }

  /** The step as it was played. A rest has the line 0, and ends the roles of its scenario. */
  WrittenStep recorded(long beganMillis, StepEnd actual) {
    return new WrittenStep(
        0, keepsRoles && line > 0, actions, actual, OptionalLong.of(beganMillis));
  }

  /** The same step with only those of its faults that pass a test on these nodes. */
  WrittenStep retaining(Predicate<Fault> isKept, List<String> nodes) {
    return with(it -> fault(it, exampleRoles(it, nodes), nodes).map(isKept::test).orElse(true));
  }

  /** The same step without the actions that mean nothing now, as {@code leader>n3} if n3 leads. */
  WrittenStep playableBy(StepRoles roles, List<String> nodes) {
    return with(action -> resolves(action, roles, nodes));
  }

  WrittenStep with(Predicate<String> isKept) {
    return new WrittenStep(
        line, keepsRoles, actions.stream().filter(isKept).toList(), end, recordedMillis);
  }

  /**
   * Its faults, each with arbitrary nodes in the roles.
   *
   * @throws IllegalArgumentException if an action can't be read, whichever node leads
   */
  List<Fault> exampleFaults(List<String> nodes) {
    var _ = watchedNodes(StepRoles.of(nodes), nodes);
    return actions.stream()
        .flatMap(it -> with(it::equals).resolve(exampleRoles(it, nodes), nodes).faults().stream())
        .toList();
  }

  private static StepRoles exampleRoles(String action, List<String> nodes) {
    List<String> order = new ArrayList<>(nodes);
    for (int i = 0; i < nodes.size() && !resolves(action, StepRoles.of(order), nodes); i++) {
      Collections.rotate(order, 1);
    }
    return StepRoles.of(order);
  }

  private static boolean resolves(String action, StepRoles roles, List<String> nodes) {
    try {
      var _ = fault(action, roles, nodes);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * The faults for one assignment of the roles.
   *
   * @throws IllegalArgumentException if an action can't be read, or names a node that is missing
   */
  FailoverStep resolve(StepRoles roles, List<String> nodes) {
    List<Fault> faults = new ArrayList<>();
    Map<String, LoadMix> loads = new HashMap<>();
    for (String action : actions) {
      fault(action, roles, nodes).ifPresent(faults::add);
      if (LOADS.containsKey(verb(action))) {
        named(action, roles, nodes).forEach(it -> loads.put(it, LOADS.get(verb(action))));
      }
    }
    Optional<Fault> isolation = new FailoverStep(List.of(), false, faults, loads).isolation();
    List<String> isolated =
        isolation
            .map(it -> isolatedBy(it, roles))
            .filter(it -> it.size() < nodes.size())
            .orElse(List.of());
    boolean isOneWay =
        isolation
            .filter(it -> it.kind() == FaultKind.PARTITION)
            .filter(it -> !it.links().equals(cutOff(isolated, nodes)))
            .isPresent();
    return new FailoverStep(isolated, isOneWay, faults, loads);
  }

  /** The nodes that a fault isolates. Of a single cut link, the follower still votes. */
  private static List<String> isolatedBy(Fault fault, StepRoles roles) {
    return fault.kind() == FaultKind.PARTITION && fault.links().nodes().size() == 2
        ? roles.order().stream().filter(fault.nodes()::contains).limit(1).toList()
        : fault.nodes();
  }

  private static String verb(String action) {
    return action.split(" ")[0];
  }

  /** Empty for a load, and for {@code join}, which only ends a {@code leave}. */
  private static Optional<Fault> fault(String action, StepRoles roles, List<String> nodes) {
    if (LOADS.containsKey(verb(action))) {
      return Optional.empty();
    } else if (verb(action).equals(JOIN)) {
      var _ = named(action, roles, nodes);
      return Optional.empty();
    } else if (verb(action).equals(ISOLATE)) {
      return Optional.of(isolation(named(action, roles, nodes), nodes));
    }
    // The parser of faults knows only names such as n1, so it gets the nodes by their positions.
    List<String> words = new ArrayList<>();
    for (String word : action.split(" ")) {
      words.addAll(expand(word, roles, nodes));
    }
    Fault fault = FaultParser.parse(String.join(" ", words), word -> node(word, nodes));
    return Optional.of(fault instanceof PartitionFault cut ? cut.ofSmallerSide() : fault);
  }

  /** Replaces a role by its nodes, and a link between roles by the links between their nodes. */
  private static List<String> expand(String word, StepRoles roles, List<String> nodes) {
    String[] ends = word.split("[->]", -1);
    if (ends.length != 2 || Stream.of(ends).allMatch(it -> roles.nodesOf(it).isEmpty())) {
      return positions(word, roles, nodes);
    }
    List<String> links = new ArrayList<>();
    for (String from : positions(ends[0], roles, nodes)) {
      positions(ends[1], roles, nodes).stream()
          .filter(to -> !to.equals(from))
          .forEach(to -> links.add(from + word.charAt(ends[0].length()) + to));
    }
    return links;
  }

  private static List<String> positions(String word, StepRoles roles, List<String> nodes) {
    return roles
        .nodesOf(word)
        .map(all -> all.stream().map(node -> "n" + (nodes.indexOf(node) + 1)).toList())
        .orElse(List.of(word));
  }

  private static String node(String position, List<String> nodes) {
    int index = position.matches("n\\d{1,2}") ? Integer.parseInt(position.substring(1)) - 1 : -1;
    if (index < 0 || index >= nodes.size()) {
      throw new IllegalArgumentException(
          position + " is no node or role of this cluster; the roles are " + StepRoles.NAMES);
    }
    return nodes.get(index);
  }

  /** The nodes after the first word of an action. */
  private static List<String> named(String action, StepRoles roles, List<String> nodes) {
    List<String> words = Arrays.asList(action.split(" "));
    if (words.size() == 1) {
      throw new IllegalArgumentException(action + " needs a node or a role: " + StepRoles.NAMES);
    }
    return words.stream()
        .skip(1)
        .flatMap(word -> positions(word, roles, nodes).stream())
        .map(position -> node(position, nodes))
        .distinct()
        .sorted()
        .toList();
  }

  /** The links between a group and all other nodes. */
  private static Grudge cutOff(List<String> group, List<String> nodes) {
    return Grudge.between(group, others(group, nodes));
  }

  private static List<String> others(List<String> group, List<String> nodes) {
    return nodes.stream().filter(node -> !group.contains(node)).toList();
  }

  private static Fault isolation(List<String> group, List<String> nodes) {
    List<String> others = others(group, nodes);
    if (others.isEmpty()) {
      throw new IllegalArgumentException("isolate names all nodes, which leaves no link to cut");
    }
    List<String> smaller = group.size() <= others.size() ? group : others;
    PartitionShape shape = smaller.size() == 1 ? PartitionShape.ONE : PartitionShape.MAJORITY;
    return PartitionFault.splitGroups(
            shape.label(), CutDirection.SYMMETRIC, smaller, others(smaller, nodes), new Random(0))
        .held();
  }
}
