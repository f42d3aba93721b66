package ariadne.faults.steps;

import ariadne.faults.kinds.Fault;
import ariadne.faults.schedule.ScheduleParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The steps of a schedule file.
 *
 * @param repeats whether the scenarios are played in a loop until the test ends
 */
public record StepScript(List<FaultScenario> scenarios, boolean repeats) {
  public static final StepScript NONE = new StepScript(List.of(), false);

  /** The name of the steps before the first line {@code scenario}. */
  static final String UNNAMED = "steps";

  /** A cluster that has every role. */
  static final List<String> ANY_NODES = nodes(10);

  /** Steps that follow each other without a gap. They begin in a cluster that has no faults. */
  public record FaultScenario(String name, List<WrittenStep> steps) {
    public FaultScenario {
      steps = List.copyOf(steps);
    }

    /**
     * Repeats a step that names {@code each}, together with the steps that keep its roles, for
     * every follower and then for the leader.
     */
    FaultScenario forEachOf(int nodes) {
      List<WrittenStep> all = new ArrayList<>();
      for (int from = 0, to = 1; from < steps.size(); from = to++) {
        boolean repeats = steps.get(from).namesEach();
        while (repeats && to < steps.size() && steps.get(to).keepsRoles()) {
          to++;
        }
        for (int turn = 1; turn <= (repeats ? Math.min(nodes, ANY_NODES.size()) : 1); turn++) {
          String role = turn < Math.min(nodes, ANY_NODES.size()) ? "follower" + turn : "leader";
          for (WrittenStep step : steps.subList(from, to)) {
            all.add((turn > 1 ? step.withSameRoles() : step).withEach(role));
          }
        }
      }
      return new FaultScenario(name, all);
    }
  }

  public StepScript {
    scenarios = List.copyOf(scenarios);
  }

  /** Supplies the scenarios of a script in their order. */
  private static final class ScriptSource implements ScenarioSource {
    private final StepScript script;
    private int count;

    private ScriptSource(StepScript script) {
      this.script = script;
    }

    @Override
    public Optional<FaultScenario> next(long nowMillis, StepPlayer player) {
      int size = script.scenarios.size();
      return count < size || script.repeats
          ? Optional.of(script.scenarios.get(count++ % size))
          : Optional.empty();
    }
  }

  /** The script as a cluster of this size plays it. */
  public StepScript forEachOf(int nodes) {
    return new StepScript(scenarios.stream().map(it -> it.forEachOf(nodes)).toList(), repeats);
  }

  public ScenarioSource source() {
    return new ScriptSource(this);
  }

  /** Reads lines that have only steps and comments. */
  static StepScript parse(String lines) {
    StepParser parser = new StepParser();
    lines.lines().forEach(line -> parser.read(ScheduleParser.words(line), 1));
    return parser.script();
  }

  static List<WrittenStep> stepsOf(String lines) {
    return parse(lines).steps();
  }

  static String resource(String name) {
    try (InputStream in = StepScript.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<String> nodes(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toList();
  }

  public List<WrittenStep> steps() {
    return scenarios.stream().flatMap(it -> it.steps().stream()).toList();
  }

  /** Whether a test has recorded the steps, so that each has the time at which it began. */
  public boolean isRecorded() {
    return !scenarios.isEmpty() && steps().stream().allMatch(it -> it.recordedMillis().isPresent());
  }

  /** Its lines in a schedule file. */
  public String text() {
    StringBuilder text = new StringBuilder(isRecorded() ? FaultSchedule.RECORDING_LINE : "");
    for (FaultScenario scenario : scenarios) {
      if (scenarios.size() > 1 || !scenario.name().equals(UNNAMED)) {
        text.append(StepParser.SCENARIO).append(' ').append(scenario.name()).append('\n');
      }
      scenario.steps().forEach(step -> text.append(step.text()).append('\n'));
    }
    return text + (repeats ? StepParser.LOOP + "\n" : "");
  }

  /** The faults of all steps, with arbitrary nodes in the roles. */
  List<Fault> faults() {
    return steps().stream().flatMap(step -> step.exampleFaults(ANY_NODES).stream()).toList();
  }

  void requireNodes(List<String> nodes) {
    for (WrittenStep step : steps()) {
      try {
        var _ = step.exampleFaults(nodes);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("line " + step.line() + ": " + e.getMessage(), e);
      }
    }
  }
}
