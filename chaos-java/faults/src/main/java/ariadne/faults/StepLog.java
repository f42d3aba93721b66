package ariadne.faults;

import ariadne.faults.FailoverStep.StepFault;
import ariadne.faults.StepEnd.StepTrigger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes down the steps of another source as a schedule file: with roles instead of names, and with
 * the events that ended them instead of durations. It records only events that any correct cluster
 * produces, so that a fixed program can play the same steps.
 */
public final class StepLog implements StepSource {
  private static final Pattern NODE = Pattern.compile("\\bn\\d+\\b");

  /** The step that is running when the test ends goes on for this long after its first write. */
  private static final long OPEN_MILLIS = 300;

  private final StepSource source;
  private final List<String> nodes;
  private final RoleTracker tracker;
  private final List<WrittenStep> written = new ArrayList<>();
  private final Set<Fault> injected = Collections.newSetFromMap(new IdentityHashMap<>());
  private FailoverStep step = FailoverStep.REST;

  /** The faults that last until the step ends without belonging to it: delays and late messages. */
  private final List<Fault> extras = new ArrayList<>();

  private boolean keepsRoles;
  private Optional<DirectedLink> interrupted = Optional.empty();

  /** When the line that is not yet written began. */
  private long lineMillis;

  private OptionalLong firstWriteMillis = OptionalLong.empty();
  private boolean isChanging;

  public StepLog(StepSource source, List<String> nodes) {
    this.source = source;
    this.nodes = nodes;
    tracker = new RoleTracker(nodes);
  }

  /** The lines of all steps, with the one that is still running. */
  public String lines() {
    List<WrittenStep> all = new ArrayList<>(written);
    all.add(
        line(
            false,
            step.allowsWrites() ? StepEnd.atWrite(OPEN_MILLIS) : StepEnd.after(OPEN_MILLIS)));
    return all.stream().map(it -> it.text() + "\n").collect(Collectors.joining());
  }

  /** Whether this very fault, and not merely an equal one, came from a step. */
  public boolean includes(Fault fault) {
    return injected.contains(fault);
  }

  @Override
  public Optional<FailoverStep> poll(long nowMillis) {
    Optional<FailoverStep> next = source.poll(nowMillis);
    next.ifPresent(it -> change(it, nowMillis));
    return next;
  }

  private void change(FailoverStep next, long nowMillis) {
    StepEnd end = source.lastEnd();
    write(false, end, nowMillis);
    if (end.trigger() == StepTrigger.TURN) {
      interrupted.ifPresent(link -> tracker.onTurn(end.turn(), link));
    }
    keepsRoles = !next.minority().isEmpty() && next.minority().equals(step.minority());
    if (!keepsRoles) {
      tracker.assign();
    }
    if (next.slowdown().isPresent()) {
      long leadMillis = FailoverStep.SLOWDOWN_LEAD_MILLIS;
      extras.removeIf(it -> it.kind() == next.slowdown().get().kind());
      extras.add(next.slowdown().get());
      write(false, StepEnd.after(leadMillis), nowMillis + leadMillis);
    }
    step = next;
    isChanging = true;
    extras.clear();
    next.slowdown().filter(it -> it.kind() == FaultKind.DELAY).ifPresent(extras::add);
    next.slowdown().ifPresent(injected::add);
    next.faults().forEach(it -> injected.add(it.fault()));
    if (next.restartsNodes()) {
      write(true, StepEnd.after(0), lineMillis);
    }
  }

  private void write(boolean hasCrashes, StepEnd end, long nowMillis) {
    boolean wasLuck = end.trigger() == StepTrigger.WRITE && !step.allowsWrites();
    written.add(line(hasCrashes, wasLuck ? StepEnd.after(nowMillis - lineMillis) : end));
    keepsRoles = true;
    lineMillis = nowMillis;
    firstWriteMillis = OptionalLong.empty();
  }

  private WrittenStep line(boolean hasCrashes, StepEnd end) {
    List<String> actions = new ArrayList<>();
    for (StepFault each : step.faults()) {
      if (hasCrashes || each.lengthMillis() > 0) {
        actions.add(action(each.fault()));
      }
    }
    extras.forEach(it -> actions.add(action(it)));
    for (String verb : WrittenStep.LOADS.keySet().stream().sorted().toList()) {
      List<String> loaded =
          nodes.stream().filter(it -> step.loads().get(it) == WrittenStep.LOADS.get(verb)).toList();
      if (!loaded.isEmpty()) {
        actions.add(verb + " " + roles(loaded));
      }
    }
    return new WrittenStep(0, keepsRoles, actions, end, OptionalLong.of(lineMillis));
  }

  private String action(Fault fault) {
    if (fault instanceof PartitionFault cut
        && cut.holdsData()
        && cut.links().equals(WrittenStep.cutOff(cut.nodes(), nodes))) {
      return WrittenStep.ISOLATE + " " + roles(fault.nodes());
    } else if (fault instanceof DelayFault delay
        && delay.links().cuts().size() == nodes.size() * (nodes.size() - 1)) {
      return "delay " + delay.millis() + "ms all>all";
    }
    return NODE.matcher(fault.text()).replaceAll(it -> tracker.roles().roleOf(it.group()));
  }

  private String roles(List<String> group) {
    StepRoles roles = tracker.roles();
    return group.size() == nodes.size()
        ? "all"
        : roles.order().stream()
            .filter(group::contains)
            .map(roles::roleOf)
            .collect(Collectors.joining(" "));
  }

  @Override
  public void began(long nowMillis) {
    source.began(nowMillis);
    tracker.beginStep(step.minority());
    isChanging = false;
    lineMillis = Math.max(lineMillis, nowMillis);
  }

  @Override
  public void onWrite(String node, long invokedMillis, long nowMillis) {
    source.onWrite(node, invokedMillis, nowMillis);
    boolean isNew = !isChanging && invokedMillis > lineMillis && !step.minority().contains(node);
    if (isNew && firstWriteMillis.isEmpty()) {
      firstWriteMillis = OptionalLong.of(nowMillis);
    }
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
    if (late.isPresent() && firstWriteMillis.isPresent()) {
      // The step's election is over, so the message gets a step with the roles that it has left.
      write(
          false, StepEnd.atWrite(Math.max(0, nowMillis - firstWriteMillis.getAsLong())), nowMillis);
      keepsRoles = false;
      tracker.assign();
    }
    late.ifPresent(extras::add);
    late.ifPresent(injected::add);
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
