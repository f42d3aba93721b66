package ariadne.faults;

import ariadne.faults.FailoverStep.StepFault;
import ariadne.faults.NemesisChoice.FaultShape;
import ariadne.faults.StepScript.FaultScenario;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The scenarios of the default test, from the resource {@code classic-scenarios.txt}. */
final class ClassicScenarios {
  static final List<FaultScenario> ALL = read();

  private static final FaultShape JUMP = new FaultShape(ClockShape.JUMP.label());
  private static final FaultShape DRIFT = new FaultShape(ClockShape.DRIFT.label());

  private ClassicScenarios() {}

  private static List<FaultScenario> read() {
    try (InputStream in = ClassicScenarios.class.getResourceAsStream("classic-scenarios.txt")) {
      return FaultSchedule.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8), 1_000)
          .steps()
          .scenarios();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The scenario as a test with these limits may play it; empty if it may not. Slow fsyncs and
   * links only widen a window, so a scenario can do without them.
   */
  static Optional<FaultScenario> within(
      FaultLimits limits, FaultScenario scenario, List<String> nodes) {
    List<WrittenStep> steps =
        scenario.steps().stream()
            .map(step ->
                step.retaining(
                    it -> !FailoverDraw.SLOWDOWNS.containsKey(it.kind()) || allows(limits, it),
                    nodes))
            .toList();
    return Optional.of(new FaultScenario(scenario.name(), steps))
        .filter(it -> steps.stream().allMatch(step -> admits(limits, step, nodes)));
  }

  private static boolean admits(FaultLimits limits, WrittenStep step, List<String> nodes) {
    Map<FaultKind, Set<String>> affected = new EnumMap<>(FaultKind.class);
    for (StepFault each : step.resolve(StepRoles.of(nodes), nodes).faults()) {
      Fault fault = each.fault();
      if (!allows(limits, fault) || !limits.admit(fault, affected)) {
        return false;
      }
      affected.computeIfAbsent(fault.kind(), kind -> new HashSet<>()).addAll(fault.nodes());
    }
    return true;
  }

  private static boolean allows(FaultLimits limits, Fault fault) {
    return limits.choices().stream()
        .anyMatch(it ->
            it.kind() == fault.kind()
                && (FailoverDraw.allowsSlowdown(it)
                    || namesNoShape(it)
                    || it.shapes().contains(JUMP)));
  }

  /**
   * Whether a choice leaves it to a step which nodes its fault hits, and how. The lab itself turns
   * {@code clock} into a jump, or a jump and a drift.
   */
  static boolean namesNoShape(NemesisChoice choice) {
    return choice.equals(NemesisChoice.of(choice.kind(), List.of()))
        || (choice.shapes().contains(JUMP) && List.of(JUMP, DRIFT).containsAll(choice.shapes()));
  }
}
