package ariadne.chaos.crash;

import ariadne.chaos.evidence.RunStage;
import ariadne.disk.CallKind;
import ariadne.disk.ClusterStates;
import ariadne.disk.DiskTrace;
import ariadne.disk.FileRoles;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A run of the program: its calls, and where its steps ended among them. Moment n is the time after
 * n calls.
 *
 * @param marks the first is at moment 0 and has no step
 * @param nodes as {@link CrashPlan#clusterNodes}
 * @param unseenSyncs why the trace may lack a sync; empty if it has all
 */
record RecordedRun(
    RunPurpose purpose,
    DiskTrace trace,
    List<RunMark> marks,
    List<String> nodes,
    String unseenSyncs)
    implements Serializable {
  /** A moment's group is its stage and so many distinct events before it. */
  private static final int CONTEXT = 3;

  /** Why a run was recorded. */
  enum RunPurpose {
    MAIN,
    LONG,
    RECOVERY,
    FAILED_CALL
  }

  /** What the recorder makes the program do. */
  enum RunStep {
    NONE,
    START,
    READ,
    WRITE,
    /** Sends two overlapping writes, and ends with the first answer. */
    WRITE_TWO,
    /** Always follows {@link #WRITE_TWO}, and ends with the other answer. */
    AWAIT_WRITE,
    MAINTAIN,
    STOP,
    KILL,
    /** Of one node of a cluster; the nodes take turns. */
    KILL_NODE,
    START_NODE;

    /** Whether it ends with the answer to a write. */
    boolean isWrite() {
      return this == WRITE || this == WRITE_TWO || this == AWAIT_WRITE;
    }
  }

  /**
   * The end of a step.
   *
   * @param stage during the step
   * @param ledger after it
   * @param leaders of a cluster after it, as far as they are known
   */
  record RunMark(
      RunStep step,
      int moment,
      RunStage stage,
      WriteLedger ledger,
      List<String> leaders,
      long nanos)
      implements Serializable {}

  /**
   * A time at which the program may crash.
   *
   * @param mark the index of the last step that had ended
   * @param event the stage, and what happened last
   * @param group equal for moments that are likely to behave alike
   * @param node of a cluster, the one that wrote last; else empty
   */
  record CrashMoment(
      int moment, int mark, RunStage stage, String event, String group, String node) {}

  RecordedRun with(FileRoles roles) {
    return new RecordedRun(purpose, trace.with(roles), marks, nodes, unseenSyncs);
  }

  /** With the random names that show in comparison with another run from the same origin. */
  RecordedRun comparedWith(RecordedRun other) {
    return with(
        trace.roles().learn(trace.base(), other.trace.createdPaths(), trace.createdPaths()));
  }

  /** The node of a cluster that made a call; else empty. */
  String nodeOf(TracedCall call) {
    return nodes.stream().filter(call::isIn).findFirst().orElse("");
  }

  /** The first call that got the injected error. There must be one. */
  TracedCall failedCall() {
    return trace.calls().stream().filter(TracedCall::failed).findFirst().orElseThrow();
  }

  /** The states of this run, at moment 0. */
  ClusterStates states(boolean strict) throws IOException {
    return new ClusterStates(trace, strict, nodes);
  }

  /**
   * The moments after which a crash may leave something new, in order. In a cluster, the events of
   * a group are those of the node that wrote last, and its role counts instead of its name.
   */
  List<CrashMoment> moments() {
    List<CrashMoment> moments = new ArrayList<>();
    Map<String, Deque<String>> recent = new HashMap<>();
    String node = "";
    for (int i = 1; i < marks.size(); i++) {
      RunMark mark = marks.get(i);
      for (int call = marks.get(i - 1).moment(); call < mark.moment(); call++) {
        TracedCall traced = trace.calls().get(call);
        if (traced.kind().isCrashPoint()) {
          node = nodeOf(traced);
          String event =
              (mark.leaders().contains(node) ? "leader " : "")
                  + traced.kind()
                  + " "
                  + traced.role();
          moments.add(moment(call + 1, i - 1, mark.stage(), recent, event, node));
        }
      }
      if (mark.step() != RunStep.READ) {
        boolean isFirstWrite =
            mark.stage() == RunStage.FIRST_START && mark.ledger().lastAcknowledged() > 0;
        RunStage stage = isFirstWrite ? RunStage.WRITING : mark.stage();
        RunStep event = mark.step().isWrite() ? RunStep.WRITE : mark.step();
        moments.add(moment(mark.moment(), i, stage, recent, event.name(), node));
      }
    }
    return moments;
  }

  private static CrashMoment moment(
      int moment,
      int mark,
      RunStage stage,
      Map<String, Deque<String>> byNode,
      String event,
      String node) {
    Deque<String> recent = byNode.computeIfAbsent(node, it -> new ArrayDeque<>());
    if (!event.equals(recent.peekLast())) {
      recent.addLast(event);
      if (recent.size() > CONTEXT) {
        recent.removeFirst();
      }
    }
    return new CrashMoment(moment, mark, stage, stage + " " + event, stage + " " + recent, node);
  }

  /** The moment at which a step ended. */
  CrashMoment endOf(int mark) {
    return new CrashMoment(marks.get(mark).moment(), mark, marks.get(mark).stage(), "", "", "");
  }

  /** What had been written by then, with the writes that were in flight. */
  WriteLedger ledger(CrashMoment at) {
    RunMark last = marks.get(at.mark());
    if (at.moment() == last.moment()) {
      return last.ledger();
    }
    WriteLedger ledger = last.ledger().sentUpTo(marks.get(at.mark() + 1).ledger().sent());
    long printed =
        trace.calls().subList(last.moment(), at.moment()).stream()
            .filter(it -> it.kind() == CallKind.OUTPUT)
            .mapToLong(TracedCall::length)
            .sum();
    return ledger.with(
        ledger.output().map(it -> new PrintedOutput(it.file(), it.bytes() + printed)));
  }

  /** The same after a power loss that may take the writes of so many seconds. */
  WriteLedger ledger(CrashMoment at, double mayLoseSeconds) {
    long since = marks.get(at.mark()).nanos() - (long) (mayLoseSeconds * 1e9);
    int mark = at.mark();
    while (mark > 0 && marks.get(mark).nanos() > since) {
      mark--;
    }
    WriteLedger old = marks.get(mark).ledger();
    int answered = old.sent() - (marks.get(mark).step() == RunStep.WRITE_TWO ? 2 : 0);
    return ledger(at).uncertainAfter(answered).with(old.output());
  }

  /** The last calls before a moment that changed the disk or failed, oldest first. */
  List<TracedCall> callsBefore(int moment, int count) {
    return trace.calls().subList(0, moment).reversed().stream()
        .filter(call -> call.kind().isCrashPoint() || call.failed())
        .limit(count)
        .toList()
        .reversed();
  }

  /** In how many writes a file was created, renamed, truncated or deleted that usually is not. */
  int rollovers() {
    Map<String, Set<Integer>> writesByEvent = new HashMap<>();
    int writes = 0;
    for (int i = 1; i < marks.size(); i++) {
      if (marks.get(i).stage() == RunStage.WRITING && marks.get(i).step().isWrite()) {
        writes++;
        for (TracedCall call :
            trace.calls().subList(marks.get(i - 1).moment(), marks.get(i).moment())) {
          if (EnumSet.of(CallKind.CREATE, CallKind.RENAME, CallKind.TRUNCATE, CallKind.DELETE)
              .contains(call.kind())) {
            writesByEvent.computeIfAbsent(call.kind() + call.role(), it -> new HashSet<>()).add(i);
          }
        }
      }
    }
    int often = writes / 4;
    return writesByEvent.values().stream()
        .mapToInt(Set::size)
        .filter(count -> count <= often)
        .max()
        .orElse(0);
  }
}
