package ariadne.chaos.crash;

import ariadne.chaos.crash.RecordedRun.RunMark;
import ariadne.chaos.crash.RecordedRun.RunStep;
import ariadne.chaos.crash.RunRecorder.RunOrigin;
import ariadne.chaos.evidence.RunStage;
import ariadne.disk.CallFault;
import ariadne.disk.CallFault.CallError;
import ariadne.disk.CallKind;
import ariadne.disk.TracedCall;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * An experiment: repeat a part of a run, and let one call fail.
 *
 * @param steps from a start of the program to its end
 * @param family equal for faults that differ only in the call before, in their offset, or in their
 *     node
 * @param group equal for faults that are likely to behave alike
 */
record PlannedFault(
    RunOrigin origin,
    List<RunStep> steps,
    CallFault fault,
    RunStage stage,
    String family,
    String group) {
  /** Where in a file's reads one fails: a log is read to its end, a header comes first. */
  private static final double[] READ_PLACES = {0.5, 0, 0.99};

  private static final int BLOCK = 4096;

  /** These are no context either: a chmod before each write would put all writes in one group. */
  private static final Set<CallKind> NEVER_FAILED =
      EnumSet.of(CallKind.SYNC, CallKind.SYNC_RANGE, CallKind.ATTRIBUTES);

  /** One for each group of calls in a run, and for each error that such a call may get. */
  static List<PlannedFault> of(RecordedRun run) {
    List<Integer> starts = MainRuns.starts(run);
    Map<String, PlannedFault> byGroup = new LinkedHashMap<>();
    // The later starts first: to repeat them takes fewer steps, and no first start.
    for (int i = starts.size() - 1; i >= 0; i--) {
      int end = i + 1 < starts.size() ? starts.get(i + 1) : run.marks().size() - 1;
      ofOneStart(run, starts.get(i), end).forEach(it -> byGroup.putIfAbsent(it.group, it));
    }
    return List.copyOf(byGroup.values());
  }

  private static List<PlannedFault> ofOneStart(RecordedRun run, int first, int last) {
    RunOrigin origin = MainRuns.origin(run, first);
    List<RunStep> steps =
        run.marks().subList(first + 1, last + 1).stream()
            .map(RunMark::step)
            .filter(step -> step != RunStep.KILL)
            .toList();
    List<PlannedFault> faults = new ArrayList<>();
    Map<String, Long> counts = new HashMap<>();
    Map<List<String>, SortedSet<Long>> blocksRead = new LinkedHashMap<>(); // By node and role.
    Map<String, String> before = new HashMap<>();
    for (int i = first + 1; i <= last; i++) {
      RunStage stage = run.marks().get(i).stage();
      for (TracedCall call :
          run.trace()
              .calls()
              .subList(run.marks().get(i - 1).moment(), run.marks().get(i).moment())) {
        String event = call.kind() + " " + call.role();
        String node = run.nodeOf(call);
        if (call.kind() == CallKind.READ && stage != RunStage.FIRST_START) {
          SortedSet<Long> blocks =
              blocksRead.computeIfAbsent(List.of(node, call.role()), it -> new TreeSet<>());
          LongStream.iterate(
                  call.offset(), at -> at < call.offset() + call.length(), at -> at + BLOCK)
              .forEach(blocks::add);
        } else if (call.kind().changesDisk() && !NEVER_FAILED.contains(call.kind())) {
          long number = counts.merge(node + event, 1L, Long::sum);
          for (CallError error : errors(call)) {
            String family = stage + " " + event + " " + error;
            CallFault fault = new CallFault(call.kind(), call.role(), number, error, node);
            faults.add(
                new PlannedFault(
                    origin,
                    steps,
                    fault,
                    stage,
                    family,
                    family + " " + before.getOrDefault(node, "") + node));
          }
          before.put(node, event);
        }
      }
    }
    blocksRead.forEach((file, blocks) ->
        faults.addAll(reads(origin, steps, file.getFirst(), file.getLast(), List.copyOf(blocks))));
    return faults;
  }

  private static List<CallError> errors(TracedCall call) {
    return switch (call.kind()) {
      case APPEND ->
          call.shortLength() > 0
              ? List.of(CallError.ENOSPC, CallError.SHORT_WRITE, CallError.EIO)
              : List.of(CallError.ENOSPC, CallError.EIO);
      case CREATE, LINK, RENAME, ALLOCATE -> List.of(CallError.ENOSPC);
      // A sparse file needs new blocks.
      case OVERWRITE, WRITE_HEADER -> List.of(CallError.EIO, CallError.ENOSPC);
      case WRITEBACK -> List.of(); // The program learns of its failure as of a failed fsync.

      default -> List.of(CallError.EIO);
    };
  }

  static List<PlannedFault> reads(
      RunOrigin origin, List<RunStep> steps, String node, String role, List<Long> blocks) {
    // No read of the first start itself is failed. Later ones, as of a fetched snapshot, can lose
    // acknowledged writes.
    RunStage stage = origin.stage() == RunStage.FIRST_START ? RunStage.WRITING : origin.stage();
    String family = stage + " READ " + role;
    List<PlannedFault> faults = new ArrayList<>();
    for (double place : blocks.isEmpty() ? new double[0] : READ_PLACES) {
      CallFault fault =
          new CallFault(
              CallKind.READ, role, blocks.get((int) (place * blocks.size())), CallError.EIO, node);
      if (faults.stream().noneMatch(known -> known.fault.equals(fault))) {
        String size =
            " "
                + Integer.numberOfLeadingZeros(blocks.size())
                    / 4; // A long file is read differently.
        faults.add(
            new PlannedFault(
                origin, steps, fault, stage, family + size, family + size + place + node));
      }
    }
    return faults;
  }
}
