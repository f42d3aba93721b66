package ariadne.faults.steps;

import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.KillFault;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.kinds.NodeRoles;
import ariadne.faults.kinds.PowerFault;
import ariadne.faults.schedule.AimedDraw;
import ariadne.faults.schedule.AwaitedFault;
import ariadne.faults.schedule.FaultPace;
import ariadne.faults.schedule.FaultTiming;
import ariadne.faults.schedule.ScheduleDraw;
import ariadne.faults.schedule.ScheduleParser;
import ariadne.faults.schedule.ScheduledFault;
import ariadne.faults.schedule.SerialDraw;
import ariadne.faults.schedule.WrittenFault;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All faults of a test.
 *
 * @param faults sorted by start
 * @param steps those of a file, which run beside its timed faults
 * @param leftOut the faults in a file that only the simulator can cause
 * @param remarks a sentence for each line of a file that can't do anything
 */
public record FaultSchedule(
    List<ScheduledFault> faults,
    StepScript steps,
    List<ScheduleParser.OmittedLine> leftOut,
    List<String> remarks) {
  /** Of a schedule file. */
  public static final String FIRST_LINE = ScheduleParser.FIRST_LINE;

  /** The line that marks steps as the recording of a test. Up to 0.9.0, tests did not write it. */
  public static final String RECORDING_LINE = StepParser.RECORDING + "\n";

  /** Long enough for the clients to write something. */
  private static final long REST_MILLIS = 2_000;

  public FaultSchedule {
    faults = List.copyOf(faults);
    remarks = List.copyOf(remarks);
  }

  public FaultSchedule(List<ScheduledFault> faults) {
    this(faults, StepScript.NONE, List.of(), List.of());
  }

  public boolean hasSteps() {
    return !steps.scenarios().isEmpty();
  }

  /** The number of its steps and timed faults. */
  public int size() {
    return faults.size() + steps.steps().size();
  }

  /** The kinds of its faults. */
  public Set<FaultKind> kinds() {
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    faults.forEach(fault -> kinds.add(fault.kind()));
    steps.faults().forEach(fault -> kinds.add(fault.kind()));
    return kinds;
  }

  /** Whether the power fails in a certain write. */
  public boolean waitsForAWrite() {
    return faults.stream().anyMatch(ScheduledFault::waitsForAWrite)
        || steps.faults().stream().anyMatch(Fault::waitsForAWrite);
  }

  /** Whether a step ends when a node replaces a file. */
  public boolean watchesFiles() {
    return steps.scenarios().stream()
        .flatMap(scenario -> scenario.steps().stream())
        .anyMatch(step -> step.end().trigger() == StepEnd.StepTrigger.REPLACE);
  }

  /** Whether the disks must not be forced when the test begins. */
  public boolean needsYoungDisks() {
    return faults.stream().anyMatch(ScheduledFault::needsYoungDisks)
        || steps.faults().stream().anyMatch(Fault::needsYoungDisks);
  }

  /** Whether a fault depends on who leads. */
  public boolean asksWhoLeads() {
    return faults.stream().anyMatch(ScheduledFault::asksWhoLeads);
  }

  /**
   * Checks that the faults can happen to these nodes, whoever leads.
   *
   * @throws IllegalArgumentException if they name others; the message lists those that there are
   */
  public void requireNodes(List<String> nodes) {
    faults.forEach(fault -> fault.requireNodes(nodes));
    steps.requireNodes(nodes);
  }

  /** Those that wait for an event. */
  public List<AwaitedFault> awaited() {
    return faults.stream()
        .filter(AwaitedFault.class::isInstance)
        .map(AwaitedFault.class::cast)
        .toList();
  }

  /**
   * Draws a schedule, without the faults that a step injects. Two faults of one kind never overlap.
   *
   * <p>The faults take the majority away one at a time, and leave one for most of the time, unless
   * the choices allow nothing else. Equal arguments give equal schedules.
   *
   * @param roles of all nodes; each role needs its majority
   * @param durationMillis all faults end before this time
   */
  public static FaultSchedule of(
      long seed,
      FaultPace pace,
      List<NemesisChoice> choices,
      FaultTiming timing,
      NodeRoles roles,
      long durationMillis) {
    List<String> nodes = roles.nodes();
    if (pace == FaultPace.AIMED) {
      return new FaultSchedule(
          new AimedDraw(seed, choices, nodes, kind -> List.of()).draw(timing, durationMillis));
    } else if (pace == FaultPace.SERIAL) {
      return new FaultSchedule(SerialDraw.draw(seed, choices, timing, nodes, durationMillis));
    } else if (pace == FaultPace.CLASSIC) {
      return new FaultSchedule(List.of()); // Its random faults are drawn after the scenarios.
    } else if (pace == FaultPace.FAILOVER) {
      List<NemesisChoice> others =
          choices.stream()
              .filter(choice ->
                  FailoverFaults.runsBeside(choice.kind()) && !FailoverFaults.times(choice))
              .toList();
      return new FaultSchedule(ScheduleDraw.draw(seed, others, timing, roles, durationMillis));
    }
    FaultTiming paced =
        pace.cutsOften(choices)
            ? timing.ofPower()
            : pace == FaultPace.DENSE ? timing.ofHunt() : timing;
    return new FaultSchedule(ScheduleDraw.draw(seed, choices, paced, roles, durationMillis));
  }

  /**
   * The same schedule with a kill in place of each power cut. Empty if it has steps, no power cut,
   * or one that waits for an event or a write. A silent cut is not replaced either, because a kill
   * differs from it in more than the data that it loses.
   */
  public Optional<FaultSchedule> withKillsForPowerCuts(List<String> nodes) {
    if (hasSteps()) {
      return Optional.empty();
    }
    List<ScheduledFault> replaced = new ArrayList<>();
    for (ScheduledFault fault : faults) {
      if (fault.kind() != FaultKind.POWER) {
        replaced.add(fault);
      } else if (fault instanceof WrittenFault written
          && fault.resolve(nodes, List.of()) instanceof PowerFault power
          && !power.waitsForAWrite()
          && !power.isSilent()) {
        Fault kill = new KillFault("", power.nodes());
        replaced.add(
            new WrittenFault(
                fault.startMillis(), fault.endMillis(), kill.text(), written.roles(), ""));
      } else {
        return Optional.empty();
      }
    }
    return replaced.equals(faults) ? Optional.empty() : Optional.of(new FaultSchedule(replaced));
  }

  /** The same with at most two seconds before its first timed fault, and between two of them. */
  public FaultSchedule compact() {
    List<ScheduledFault> moved = new ArrayList<>();
    long shiftMillis = 0;
    long endMillis = 0;
    for (ScheduledFault fault : faults) {
      shiftMillis += Math.max(0, fault.startMillis() - shiftMillis - REST_MILLIS - endMillis);
      moved.add(fault.earlierBy(shiftMillis));
      endMillis = Math.max(endMillis, fault.endMillis() - shiftMillis);
    }
    return new FaultSchedule(moved, steps, leftOut, remarks);
  }

  /** When the last fault ends; 0 if there is none. */
  public long endMillis() {
    return faults.stream().mapToLong(ScheduledFault::endMillis).max().orElse(0);
  }

  /**
   * The text of a schedule file.
   *
   * @param nodes names of all nodes
   * @param leaders who would lead, for the faults that depend on it
   */
  public String text(List<String> nodes, List<String> leaders) {
    StringBuilder text = new StringBuilder(FIRST_LINE).append('\n');
    faults.forEach(fault -> text.append(fault.line(nodes, leaders)));
    return text + steps.text();
  }

  /** The lines of a schedule file for these nodes, without the first line. */
  public String lines(List<String> nodes) {
    return text(nodes, List.of()).substring(FIRST_LINE.length() + 1);
  }

  /**
   * The length of a test in which every line of a schedule file begins, and that is no shorter than
   * the given one.
   */
  public static int secondsFor(String text, int minSeconds) {
    return (int) Math.max(minSeconds, ScheduleParser.lastStartMillis(text) / 1000 + 1);
  }

  /**
   * Reads a schedule file.
   *
   * @param durationMillis of the test; a schedule with {@code repeat} fills it
   * @throws IllegalArgumentException if it is none; the message names the line
   */
  public static FaultSchedule parse(String text, long durationMillis) {
    StepParser steps = new StepParser();
    ScheduleParser timed = new ScheduleParser(durationMillis, steps::read);
    List<ScheduledFault> faults = timed.parse(text);
    return new FaultSchedule(faults, steps.script(), timed.leftOut(), timed.remarks());
  }
}
