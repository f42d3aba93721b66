package ariadne.faults.steps;

import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.schedule.ScheduleParser;
import ariadne.faults.steps.StepEnd.StepTrigger;
import ariadne.faults.steps.StepScript.FaultScenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the steps of a schedule file.
 *
 * <pre>
 * scenario sleeping-leader
 * step isolate minority, pause leader until write + 0.3 within 10
 * then isolate minority for 0.5
 * loop
 * </pre>
 */
final class StepParser {
  static final String SCENARIO = "scenario";
  static final String RECORDING = "recorded";
  static final String LOOP = "loop";
  private static final String SECONDS = "(\\d{1,6}(?:\\.\\d+)?)s?";
  private static final Pattern RECORDED = Pattern.compile(SECONDS + " ((?:step|then) .*)");
  private static final Pattern STEP =
      Pattern.compile(
          "\\S+ (.+) (?:for "
              + SECONDS
              + "|until (?:(?:write|replace (?<role>\\w+))(?: ?\\+ ?"
              + SECONDS
              + ")?|turn ([1-9]\\d?))(?: within "
              + SECONDS
              + ")?)");

  /** The other kinds are procedures with an end of their own, or damage that outlasts a step. */
  private static final Set<FaultKind> KINDS =
      Set.of(
          FaultKind.PARTITION,
          FaultKind.KILL,
          FaultKind.PAUSE,
          FaultKind.CLOCK,
          FaultKind.DELAY,
          FaultKind.LOSS,
          FaultKind.LATE,
          FaultKind.POWER,
          FaultKind.DISK,
          FaultKind.RESTART,
          FaultKind.LEAVE,
          FaultKind.TRANSFER);

  private final List<FaultScenario> scenarios = new ArrayList<>();
  private final List<WrittenStep> steps = new ArrayList<>();
  private String name = "";
  private boolean loops;
  private boolean repeats;
  private boolean isRecording;

  /**
   * Reads a line without its comment. Returns false if it has nothing to do with steps.
   *
   * @throws IllegalArgumentException if it is malformed; the message names the line
   */
  boolean read(String line, int number) {
    Matcher recorded = RECORDED.matcher(line);
    boolean hasTime = recorded.matches();
    String rest = hasTime ? recorded.group(2) : line;
    OptionalLong time =
        hasTime ? OptionalLong.of(ScheduleParser.millis(recorded.group(1))) : OptionalLong.empty();
    try {
      switch (rest.split(" ")[0]) {
        case SCENARIO -> beginScenario(line);
        case WrittenStep.NEW_ROLES -> steps.add(step(rest, number, false, time));
        case WrittenStep.SAME_ROLES -> steps.add(step(rest, number, true, time));
        case LOOP -> {
          require(line.equals(LOOP), "loop stands alone, and repeats the steps until the end");
          loops = true;
        }
        case RECORDING -> {
          require(line.equals(RECORDING), "recorded stands alone, and marks the steps of a test");
          isRecording = true;
        }
        default -> {
          repeats |= line.startsWith("repeat ");
          return false;
        }
      }
      return true;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the line \"" + line + "\" can't be read: " + e.getMessage(), e);
    }
  }

  /** Reads one line of a valid file by itself; empty if it is no step. */
  static Optional<WrittenStep> stepOf(String line) {
    StepParser parser = new StepParser();
    parser.steps.add(new WrittenStep(0, false, List.of(), StepEnd.after(0))); // For a "then".
    String words = ScheduleParser.words(line);
    return !words.startsWith(SCENARIO) && parser.read(words, 0)
        ? parser.steps.stream().skip(1).findFirst()
        : Optional.empty();
  }

  /** Call it once, after the last line. */
  StepScript script() {
    endScenario();
    require(!loops || !scenarios.isEmpty(), "loop repeats steps, and this schedule has none");
    if (!isRecording) {
      scenarios.replaceAll(it ->
          new FaultScenario(it.name(), it.steps().stream().map(WrittenStep::withoutTime).toList()));
    }
    return new StepScript(scenarios, loops || (repeats && !scenarios.isEmpty()));
  }

  private void beginScenario(String line) {
    require(
        line.matches(SCENARIO + " [a-z0-9][a-z0-9-]{0,39}"),
        "a scenario needs a name of lower-case letters, digits and hyphens");
    endScenario();
    name = line.substring(SCENARIO.length() + 1);
  }

  private void endScenario() {
    require(name.isEmpty() || !steps.isEmpty(), "the scenario " + name + " has no step");
    if (!steps.isEmpty()) {
      scenarios.add(new FaultScenario(name.isEmpty() ? StepScript.UNNAMED : name, steps));
    }
    steps.clear();
  }

  private WrittenStep step(String line, int number, boolean keepsRoles, OptionalLong time) {
    Matcher words = STEP.matcher(line);
    require(
        words.matches(),
        "a step needs its faults and an end, such as for 0.5, until write + 0.5 or until turn 3");
    require(!keepsRoles || !steps.isEmpty(), "then keeps the roles of a step before it");
    String text = words.group(1);
    require(
        !text.matches(".* (for|until) .*"), "a step has one end, which holds for all its faults");
    List<String> actions =
        text.equals(WrittenStep.NO_FAULTS) ? List.of() : List.of(text.split(" ?, ?", -1));
    WrittenStep step = new WrittenStep(number, keepsRoles, actions, end(words), time);
    step = keepsRoles ? step.following(steps.getLast()) : step;
    for (Fault fault : step.exampleFaults(StepScript.ANY_NODES)) {
      FaultKind kind = fault.kind();
      require(KINDS.contains(kind), kind.label() + " can't be part of a step; give it a time");
    }
    return step;
  }

  private static StepEnd end(Matcher words) {
    if (words.group(2) != null) {
      return StepEnd.after(ScheduleParser.millis(words.group(2)));
    }
    long timeoutMillis = words.group(6) == null ? 0 : ScheduleParser.millis(words.group(6));
    require(words.group(6) == null || timeoutMillis > 0, "within needs at least 0.001 s");
    if (words.group(5) != null) {
      return new StepEnd(StepTrigger.TURN, Integer.parseInt(words.group(5)), 0, timeoutMillis);
    }
    long lingerMillis = words.group(4) == null ? 0 : ScheduleParser.millis(words.group(4));
    return words.group("role") == null
        ? new StepEnd(StepTrigger.WRITE, 0, lingerMillis, timeoutMillis)
        : new StepEnd(StepTrigger.REPLACE, 0, lingerMillis, timeoutMillis, words.group("role"));
  }

  private static void require(boolean holds, String problem) {
    if (!holds) {
      throw new IllegalArgumentException(problem);
    }
  }
}
