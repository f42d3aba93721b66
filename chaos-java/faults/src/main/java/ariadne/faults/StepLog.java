package ariadne.faults;

import ariadne.faults.FailoverStep.StepFault;
import ariadne.faults.StepEnd.StepTrigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes down the steps of another source as a schedule file: with roles instead of names, and with
 * the events that ended them instead of times.
 */
public final class StepLog implements StepSource {
  private static final Pattern NODE = Pattern.compile("\\bn\\d+\\b");

  /** The step that is running when the test ends is written with this end. */
  private static final StepEnd OPEN_END = StepEnd.atWrite(300);

  private final StepSource source;
  private final List<String> nodes;
  private final RoleTracker tracker;
  private final List<WrittenStep> written = new ArrayList<>();
  private FailoverStep step = FailoverStep.REST;
  private List<String> actions = new ArrayList<>();
  private boolean keepsRoles;
  private Optional<DirectedLink> interrupted = Optional.empty();

  public StepLog(StepSource source, List<String> nodes) {
    this.source = source;
    this.nodes = nodes;
    tracker = new RoleTracker(nodes);
  }

  /** The text of a schedule file. */
  public String text() {
    List<WrittenStep> all = new ArrayList<>(written);
    all.add(new WrittenStep(0, keepsRoles, actions, OPEN_END));
    return all.stream()
        .map(it -> it.text() + "\n")
        .collect(Collectors.joining("", FaultSchedule.FIRST_LINE + "\n", ""));
  }

  @Override
  public Optional<FailoverStep> poll(long nowMillis) {
    Optional<FailoverStep> next = source.poll(nowMillis);
    next.ifPresent(this::change);
    return next;
  }

  private void change(FailoverStep next) {
    StepEnd end = source.lastEnd();
    write(actions, end);
    if (end.trigger() == StepTrigger.TURN) {
      interrupted.ifPresent(link -> tracker.onTurn(end.turn(), link));
    }
    keepsRoles = !next.minority().isEmpty() && next.minority().equals(step.minority());
    if (!keepsRoles) {
      tracker.assign();
    }
    if (next.slowdown().isPresent()) {
      List<String> slowed = actionsOf(step, false);
      slowed.add(action(next.slowdown().get()));
      write(slowed, StepEnd.after(FailoverStep.SLOWDOWN_LEAD_MILLIS));
    }
    if (next.restartsNodes()) {
      write(actionsOf(next, true), StepEnd.after(0));
    }
    step = next;
    actions = actionsOf(next, false);
    next.slowdown()
        .filter(it -> it.kind() == FaultKind.DELAY)
        .ifPresent(it -> actions.add(action(it)));
  }

  private void write(List<String> texts, StepEnd end) {
    written.add(new WrittenStep(0, keepsRoles, texts, end));
    keepsRoles = true;
  }

  private List<String> actionsOf(FailoverStep one, boolean hasCrashes) {
    List<String> texts = new ArrayList<>();
    for (StepFault each : one.faults()) {
      if (hasCrashes || each.lengthMillis() > 0) {
        texts.add(action(each.fault()));
      }
    }
    WrittenStep.LOADS.keySet().stream()
        .sorted()
        .forEach(
            verb -> {
              List<String> loaded =
                  nodes.stream()
                      .filter(node -> one.loads().get(node) == WrittenStep.LOADS.get(verb))
                      .toList();
              texts.addAll(loaded.isEmpty() ? List.of() : List.of(verb + " " + roles(loaded)));
            });
    return texts;
  }

  private String action(Fault fault) {
    boolean isolates =
        fault instanceof PartitionFault cut
            && cut.holdsData()
            && cut.links().equals(WrittenStep.cutOff(cut.nodes(), nodes));
    return isolates
        ? WrittenStep.ISOLATE + " " + roles(fault.nodes())
        : NODE.matcher(fault.text()).replaceAll(it -> tracker.roles().roleOf(it.group()));
  }

  private String roles(List<String> group) {
    StepRoles roles = tracker.roles();
    return roles.order().stream()
        .filter(group::contains)
        .map(roles::roleOf)
        .collect(Collectors.joining(" "));
  }

  @Override
  public void began(long nowMillis) {
    source.began(nowMillis);
    tracker.beginStep(step.minority());
  }

  @Override
  public void onWrite(String node, long invokedMillis, long nowMillis) {
    source.onWrite(node, invokedMillis, nowMillis);
  }

  @Override
  public void onLeader(String node) {
    source.onLeader(node);
    tracker.onLeader(node);
  }

  @Override
  public boolean onData(DirectedLink link, int bytes, long nowMillis) {
    tracker.onData(link, bytes);
    boolean endsStep = source.onData(link, bytes, nowMillis);
    interrupted = endsStep ? Optional.of(link) : interrupted;
    return endsStep;
  }

  @Override
  public Optional<LateFault> keep(
      DirectedLink link, int bytes, boolean isFromDialer, long nowMillis) {
    Optional<LateFault> late = source.keep(link, bytes, isFromDialer, nowMillis);
    late.ifPresent(it -> actions.add(action(it)));
    return late;
  }

  @Override
  public boolean awaitsElection() {
    return source.awaitsElection();
  }

  @Override
  public StepEnd lastEnd() {
    return source.lastEnd();
  }

  @Override
  public FailoverCounts counts(long nowMillis) {
    return source.counts(nowMillis);
  }
}
