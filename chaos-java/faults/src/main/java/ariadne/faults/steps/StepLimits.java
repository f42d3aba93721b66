package ariadne.faults.steps;

import ariadne.faults.kinds.ClockShape;
import ariadne.faults.kinds.CutDirection;
import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.FaultParser;
import ariadne.faults.kinds.FaultTargets;
import ariadne.faults.kinds.FaultWords;
import ariadne.faults.kinds.NamedOption;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.kinds.NemesisChoice.FaultShape;
import ariadne.faults.kinds.PartitionShape;
import ariadne.faults.kinds.PowerFault;
import ariadne.faults.steps.StepScript.FaultScenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fits the steps of the classic and the failover pace to the faults that a test allows. */
record StepLimits(FaultLimits limits, List<String> nodes) {
  private static final int MAX_CONTROLS = 2;
  private static final FaultShape JUMP = new FaultShape(ClockShape.JUMP.label());
  private static final FaultShape DRIFT = new FaultShape(ClockShape.DRIFT.label());

  /**
   * Whether a choice leaves it to a step which nodes its fault hits, and how. The lab itself turns
   * {@code clock} into a jump, or a jump and a drift.
   */
  static boolean namesNoShape(NemesisChoice choice) {
    return choice.equals(NemesisChoice.of(choice.kind(), List.of()))
        || (choice.shapes().contains(JUMP) && List.of(JUMP, DRIFT).containsAll(choice.shapes()));
  }

  /**
   * The scenario as the test may play it; empty if it may not. Slow fsyncs and links only widen a
   * window, so a scenario can do without them.
   */
  Optional<FaultScenario> within(FaultScenario scenario) {
    Predicate<Fault> isAllowed =
        fault ->
            choice(fault.kind())
                .filter(it ->
                    FailoverFaults.allowsSlowdown(it)
                        || namesNoShape(it)
                        || it.shapes().contains(JUMP))
                .isPresent();
    Predicate<Fault> isEssential = it -> !FailoverFaults.SLOWDOWNS.containsKey(it.kind());
    Predicate<Fault> isKept = isAllowed.or(isEssential);
    List<WrittenStep> steps =
        scenario.steps().stream()
            .map(step -> step.retaining(isKept, nodes))
            .map(step -> admits(step, isAllowed) ? step : step.retaining(isEssential, nodes))
            .toList();
    return Optional.of(new FaultScenario(scenario.name(), steps))
        .filter(it -> steps.stream().allMatch(step -> admits(step, isAllowed)));
  }

  /**
   * Replaces each action of a move by the nearest one that the test allows, or else drops it.
   *
   * @param random draws one of the named shapes of each kind, for the whole move
   */
  List<WrittenStep> adapt(List<WrittenStep> move, Random random) {
    long shapeSeed = random.nextLong();
    List<WrittenStep> steps = new ArrayList<>();
    for (WrittenStep written : move) {
      WrittenStep step = written.with(action -> false);
      for (String action : written.actions()) {
        step =
            forms(action, new Random(shapeSeed))
                .map(step::plus)
                .filter(it -> admits(it, fault -> choice(fault.kind()).isPresent()))
                .findFirst()
                .orElse(step);
      }
      steps.add(step);
    }
    return steps;
  }

  /**
   * Isolates followers for a moment, if nothing else can show the leader. That the leader's
   * isolation stalls the writes means something only if this does not.
   */
  Optional<FaultScenario> control(StepPlayer player) {
    StepMeter meter = player.meter();
    if (!player.leaders().needsControl()
        || meter.isolations() >= MAX_CONTROLS
        || meter.timeouts() > 0) {
      return Optional.empty();
    }
    List<WrittenStep> steps = StepScript.stepsOf("step isolate quorum until write");
    return Optional.of(new FaultScenario(StepScript.UNNAMED, adapt(steps, new Random(0))));
  }

  /** The action itself if its shape is allowed, and then its substitutes. */
  private Stream<String> forms(String action, Random random) {
    List<String> words = List.of(action.split(" "));
    return switch (words.getFirst()) {
      case WrittenStep.ISOLATE -> isolations(words.getLast(), random);
      case "cut" ->
          Stream.of(action)
              .filter(it ->
                  has(
                      FaultKind.PARTITION,
                      it.contains(">")
                          ? shape -> shape.direction() != CutDirection.SYMMETRIC
                          : new FaultShape(PartitionShape.BRIDGE.label())::equals));
      case "kill", "power" -> crashes(words, random);
      case "pause" -> Stream.of(action, "pause " + group(words.getLast()).getFirst());
      case "clock" -> has(FaultKind.CLOCK, JUMP::equals) ? Stream.of(action) : clocks(random);
      default -> Stream.of(action);
    };
  }

  private Stream<String> isolations(String role, Random random) {
    FaultKind kind =
        FailoverFaults.ISOLATING.stream()
            .filter(it -> choice(it).isPresent())
            .findFirst()
            .orElseThrow();
    boolean isSingle = !has(kind, it -> !it.name().equals(FaultTargets.ONE.label()));
    List<String> group = isSingle ? group(role).subList(0, 1) : group(role);
    if (kind != FaultKind.PARTITION) {
      return Stream.of(FaultParser.join(verb(kind, random), group));
    } else if (has(kind, it -> it.direction() == CutDirection.SYMMETRIC)) {
      return Stream.of(WrittenStep.ISOLATE + " " + (isSingle ? group.getFirst() : role));
    }
    boolean isDeaf = draw(kind, random).direction() == CutDirection.HEARS_NOBODY;
    List<String> others = role.equals("candidate") ? List.of("all") : others(group);
    return Stream.of(
        group.stream()
            .flatMap(one -> others.stream().map(it -> isDeaf ? it + ">" + one : one + ">" + it))
            .collect(Collectors.joining(" ", "cut held ", "")));
  }

  /** The single roles that an isolation separates from a quorum. Only ten nodes have one. */
  private List<String> group(String role) {
    if (role.equals("candidate")) {
      return List.of(role);
    }
    int minority = Math.min(singleRoles().size() - 1, (nodes.size() - 1) / 2);
    return switch (role) {
      case "minority" -> singleRoles().subList(0, minority);
      case "quorum" -> singleRoles().reversed().subList(0, minority);
      default -> List.of(role);
    };
  }

  List<String> singleRoles() {
    return nodes.stream().map(StepRoles.of(nodes)::roleOf).filter(FaultWords::isRole).toList();
  }

  private List<String> others(List<String> group) {
    return singleRoles().stream().filter(it -> !group.contains(it)).toList();
  }

  /** A kill and a power cut replace each other, and fewer nodes replace more. */
  private Stream<String> crashes(List<String> words, Random random) {
    FaultKind named = FaultKind.of(words.getFirst());
    FaultKind other = named == FaultKind.KILL ? FaultKind.POWER : FaultKind.KILL;
    FaultKind kind = choice(named).isPresent() ? named : other;
    boolean isSilent =
        words.contains(PowerFault.SILENT) && has(kind, new FaultShape(PowerFault.SILENT)::equals);
    String verb = isSilent ? "power " + PowerFault.SILENT : verb(kind, random);
    String role = words.getLast();
    return Stream.of(role, role.equals("minority") ? "leader" : "pivot", "leader")
        .skip(has(kind, it -> it.name().matches("majority|all")) ? 0 : 1)
        .map(it -> verb + " " + it);
  }

  /** Only a test that names nothing but kinds of loss, as {@code power:torn}, gets those. */
  private String verb(FaultKind kind, Random random) {
    List<String> targets = NamedOption.labels(FaultTargets.class);
    return choice(kind).isEmpty() || has(kind, it -> targets.contains(it.name()))
        ? kind.label()
        : kind.label() + " " + draw(kind, random).name();
  }

  private Stream<String> clocks(Random random) {
    FaultKind kind = FaultKind.CLOCK;
    return choice(kind).stream()
        .map(it -> kind.draw(draw(kind, random), List.of("leader"), List.of(), random))
        .map(Fault::text);
  }

  private FaultShape draw(FaultKind kind, Random random) {
    List<FaultShape> shapes = choice(kind).orElseThrow().shapes();
    return shapes.get(random.nextInt(shapes.size()));
  }

  private boolean has(FaultKind kind, Predicate<FaultShape> isWanted) {
    return choice(kind).stream().flatMap(it -> it.shapes().stream()).anyMatch(isWanted);
  }

  /** Empty if steps may not inject this kind. */
  private Optional<NemesisChoice> choice(FaultKind kind) {
    return limits.choices().stream()
        .filter(it -> it.kind() == kind)
        .filter(
            it -> !FailoverFaults.SLOWDOWNS.containsKey(kind) || FailoverFaults.allowsSlowdown(it))
        .findFirst();
  }

  private boolean admits(WrittenStep step, Predicate<Fault> isAllowed) {
    Map<FaultKind, Set<String>> affected = new EnumMap<>(FaultKind.class);
    for (Fault fault : step.resolve(StepRoles.of(nodes), nodes).faults()) {
      Set<String> hit = affected.computeIfAbsent(fault.kind(), kind -> new HashSet<>());
      boolean stopsTwice =
          fault.kind().traits().stopsNodes() && !Collections.disjoint(hit, fault.nodes());
      if (stopsTwice || !isAllowed.test(fault) || !limits.admit(fault, affected)) {
        return false;
      }
      hit.addAll(fault.nodes());
    }
    return true;
  }
}
