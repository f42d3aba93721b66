package ariadne.faults.steps;

import ariadne.faults.kinds.FaultKind;
import ariadne.faults.schedule.ScheduleParser;
import ariadne.faults.steps.StepEnd.StepTrigger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Removes lines from a schedule, and faults from its steps, as long as it still fails. A trial is a
 * whole test, so the removals that are most likely to succeed come first, and none is tried twice.
 */
public final class ScheduleReducer {
  /** The kinds that are removed from all steps together. Few bugs need the first group. */
  private static final List<Set<FaultKind>> GROUPS =
      List.of(
          EnumSet.of(FaultKind.CLOCK, FaultKind.PAUSE, FaultKind.DELAY, FaultKind.LOSS),
          EnumSet.of(FaultKind.KILL, FaultKind.POWER, FaultKind.DISK));

  /** A step of at most this length only prepares or times its fault. */
  private static final long BRIEF_MILLIS = 200;

  private static final int MAX_MOVES = 3;

  /** Long enough for every line to begin. */
  private static final long ANY_MILLIS = 86_400_000;

  /** Runs a test, and blocks until it has ended. */
  public interface ScheduleTrial {
    /**
     * @param lines of a schedule file, without its first line
     */
    boolean fails(String lines) throws InterruptedException;
  }

  private record ScheduleLine(String text, Optional<WrittenStep> step) {
    static ScheduleLine of(WrittenStep step) {
      return new ScheduleLine(step.text(), Optional.of(step));
    }

    boolean isFault() {
      return !text.matches("(loop|recorded|repeat|scenario)\\b.*");
    }
  }

  private final ScheduleTrial trial;
  private final Set<String> tried = new HashSet<>();
  private List<ScheduleLine> best;

  private ScheduleReducer(String lines, ScheduleTrial trial) {
    this.trial = trial;
    best =
        lines
            .lines()
            .filter(line -> !ScheduleParser.words(line).isEmpty())
            .map(line -> new ScheduleLine(line.strip(), StepParser.stepOf(line)))
            .toList();
    tried.add(text(best));
  }

  /** As {@link #reduce}, but tries only the removals that save much time. */
  public static String shorten(String lines, ScheduleTrial trial) throws InterruptedException {
    ScheduleReducer search = new ScheduleReducer(lines, trial);
    if (!search.keepOneMove()) {
      search.removeLines();
    }
    return text(search.best);
  }

  /**
   * Returns the smallest lines that failed, or the given ones.
   *
   * @param lines of a valid schedule file, without its first line
   */
  public static String reduce(String lines, ScheduleTrial trial) throws InterruptedException {
    ScheduleReducer search = new ScheduleReducer(lines, trial);
    search.keepOneMove();
    search.removeLines();
    for (Set<FaultKind> kinds : GROUPS) {
      search.attempt(search.withoutActions(i -> true, it -> isOf(it, kinds)));
    }
    search.removeSingles();
    return text(search.best);
  }

  /**
   * Tries each of the last moves alone. A move is a step with those that keep its roles, or that
   * continue an election which it has interrupted. Returns whether the rest is a single move.
   */
  private boolean keepOneMove() throws InterruptedException {
    List<Optional<WrittenStep>> steps =
        best.stream().filter(ScheduleLine::isFault).map(ScheduleLine::step).toList();
    int tries = 0;
    for (int from = steps.size() - 1, to = steps.size(); from >= 0 && tries < MAX_MOVES; from--) {
      boolean continues =
          steps.get(from).map(WrittenStep::keepsRoles).orElse(true)
              || (from > 0 && steps.get(from - 1).filter(ScheduleReducer::interrupts).isPresent());
      if (!continues) {
        int first = from;
        int end = to;
        boolean hasFaults =
            steps.subList(from, to).stream()
                .flatMap(Optional::stream)
                .anyMatch(it -> !it.actions().isEmpty());
        if (to - from == steps.size()
            || (hasFaults && attempt(withoutLines(i -> i < first || i >= end)))) {
          return true;
        }
        tries += hasFaults ? 1 : 0;
        to = from;
      }
    }
    return false;
  }

  private static boolean interrupts(WrittenStep step) {
    return step.end().trigger() == StepTrigger.TURN;
  }

  /** The cause of a failure usually lies near the end of its steps, and what led to it before. */
  private void removeLines() throws InterruptedException {
    for (int count = size() / 2; count > 1; count = Math.min(count, size() / 2)) {
      int removed = count;
      count = attempt(withoutLines(i -> i < removed)) ? count : count / 2;
    }
    for (int count = size() / 3; count > 1; count = Math.min(count, size() / 3)) {
      int kept = size() - count;
      count = attempt(withoutLines(i -> i >= kept)) ? count : count / 2;
    }
  }

  private void removeSingles() throws InterruptedException {
    for (int index = 0; index < size(); ) {
      int removed = index;
      index += attempt(withoutLines(i -> i == removed)) ? 0 : 1;
    }
    for (int index = best.size() - 1; index >= 0; index--) {
      int changed = index;
      for (String action : best.get(index).step().map(WrittenStep::actions).orElse(List.of())) {
        attempt(withoutActions(i -> i == changed, action::equals));
      }
    }
  }

  private int size() {
    return (int) best.stream().filter(ScheduleLine::isFault).count();
  }

  private boolean attempt(List<ScheduleLine> lines) throws InterruptedException {
    String text = text(lines);
    boolean fails = tried.add(text) && isValid(text) && trial.fails(text);
    best = fails ? lines : best;
    return fails;
  }

  private static boolean isValid(String lines) {
    try {
      var _ = FaultSchedule.parse(FaultSchedule.FIRST_LINE + "\n" + lines, ANY_MILLIS);
      return true;
    } catch (IllegalArgumentException e) {
      return false; // A scenario has lost its last step.
    }
  }

  /**
   * @param isRemoved gets the position of each step and timed fault
   */
  private List<ScheduleLine> withoutLines(IntPredicate isRemoved) {
    List<Integer> faults =
        IntStream.range(0, best.size()).filter(i -> best.get(i).isFault()).boxed().toList();
    return without(best, i -> faults.contains(i) && isRemoved.test(faults.indexOf(i)));
  }

  /** A step keeps its isolation. One that only prepared or timed a removed fault goes with it. */
  private List<ScheduleLine> withoutActions(IntPredicate isChanged, Predicate<String> isRemoved) {
    List<ScheduleLine> lines = new ArrayList<>(best);
    Set<Integer> idle = new HashSet<>();
    for (int i = 0; i < lines.size(); i++) {
      if (isChanged.test(i) && lines.get(i).step().isPresent()) {
        WrittenStep step = lines.get(i).step().get();
        Optional<String> isolation =
            step.actions().stream().filter(it -> isOf(it, FailoverFaults.ISOLATING)).findFirst();
        WrittenStep rest = step.with(isRemoved.negate().or(isolation.orElse("")::equals));
        boolean isBrief =
            step.end().trigger() == StepTrigger.TIME && step.end().lingerMillis() <= BRIEF_MILLIS;
        if (!rest.equals(step)) {
          lines.set(i, ScheduleLine.of(rest));
          idle.addAll(isBrief && rest.actions().size() <= 1 ? Set.of(i) : Set.of());
        }
      }
    }
    return without(lines, idle::contains);
  }

  /** If a removed step assigned the roles, the next one does. */
  private static List<ScheduleLine> without(List<ScheduleLine> lines, IntPredicate isRemoved) {
    List<ScheduleLine> rest = new ArrayList<>();
    boolean needsRoles = false;
    for (int i = 0; i < lines.size(); i++) {
      Optional<WrittenStep> step = lines.get(i).step();
      if (isRemoved.test(i)) {
        needsRoles |= step.filter(it -> !it.keepsRoles()).isPresent();
      } else if (step.isPresent() && needsRoles) {
        rest.add(ScheduleLine.of(step.get().withNewRoles()));
        needsRoles = false;
      } else {
        rest.add(lines.get(i));
      }
    }
    boolean hasSteps = rest.stream().anyMatch(it -> it.step().isPresent());
    rest.removeIf(it -> !hasSteps && it.text().startsWith(StepParser.LOOP));
    return rest;
  }

  private static boolean isOf(String action, Collection<FaultKind> kinds) {
    return new WrittenStep(0, false, List.of(action), StepEnd.after(0))
        .exampleFaults(StepScript.ANY_NODES).stream().anyMatch(it -> kinds.contains(it.kind()));
  }

  private static String text(List<ScheduleLine> lines) {
    return lines.stream().map(it -> it.text() + "\n").collect(Collectors.joining());
  }
}
