package ariadne.chaos.analysis;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.service.RequestLog;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.SeenAnswer;
import ariadne.chaos.workload.SeenAnswer.AnswerEvidence;
import ariadne.chaos.workload.SeenAnswer.AnswerMeaning;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads a history again with all that the test has shown about its answers. An answer that turned
 * out to be an error becomes a failure, and one whose meaning a witness contradicts gets a doubt.
 * {@link AnswerRules} has the witnesses in the table, and this class adds those in the history.
 */
public final class Doubts {
  /** The indeterminate updates that count as available if a read returns their value. */
  private static final Set<AnswerMeaning> MAY_BE_READ =
      EnumSet.of(AnswerMeaning.UNFAMILIAR, AnswerMeaning.UNCLEAR_REFUSAL);

  private final AnswerRules rules;
  private final List<AnsweredCall> calls;
  private final List<Op> ops;
  private final Map<SeenAnswer, String> doubts = new HashMap<>();
  private final Absences absences;

  private Doubts(
      List<Op> recorded, AnswerRules rules, List<NodeRun> runs, List<RecordedRequest> probes) {
    this.rules = rules;
    this.ops = withErrors(recorded, rules);
    this.calls = AnsweredCall.of(ops, rules);
    rules.rows().forEach(row -> rules.doubt(row).ifPresent(it -> doubts.put(row, it)));
    doubtDeadNodes(runs);
    absences = new Absences(calls, runs, probes, this::isClear);
    absences.witnesses().forEach(this::doubtAbsence);
    absences.likeErrors().forEach(it -> doubtAbsence(it, "it looks like an error"));
  }

  private static List<Op> withErrors(List<Op> ops, AnswerRules rules) {
    Set<SeenAnswer> errors =
        rules.rows().stream()
            .filter(it -> rules.errorLike(it).isPresent())
            .collect(Collectors.toSet());
    List<Op> all = new ArrayList<>(ops);
    for (AnsweredCall call : AnsweredCall.of(ops, rules)) {
      Op op = call.completion();
      if (call.answer().filter(errors::contains).isPresent()
          && (op.outcome() == ReplyOutcome.DONE || op.outcome() == ReplyOutcome.DROPPED)) {
        String reason = op.rawAnswer().orElse(call.answer().orElseThrow().example());
        all.set(call.place(), op.asError(call.invocation(), reason));
      }
    }
    return all;
  }

  /** The history of a finished test. A second application changes nothing. */
  static List<Op> applied(
      List<Op> ops, AnswerRules rules, List<NodeRun> runs, List<RecordedRequest> probes) {
    if (rules.rows().isEmpty()) {
      return ops;
    }
    Doubts all = new Doubts(ops, rules, runs, probes);
    return all.reread(all.absences.confirmed());
  }

  /** The history of a running test, in which an absence counts once its node has worked again. */
  static List<Op> appliedSoFar(List<Op> ops, AnswerRules rules, List<NodeRun> runs) {
    Doubts all = new Doubts(ops, rules, runs, List.of());
    all.absences.unsettled().forEach(all::doubtAbsence);
    return all.reread(Set.of());
  }

  private void doubtAbsence(AnsweredCall read) {
    doubtAbsence(read, read.node() + " gave it for a written key while it failed updates");
  }

  private void doubtAbsence(AnsweredCall read, String objection) {
    SeenAnswer row = read.answer().orElseThrow();
    if (row.evidence() != AnswerEvidence.STATED) {
      String doubt = AnswerRules.assumption(row, objection, AnswerRules.CLIENT_REMEDY);
      // The delete of an absent key may get the same answer, and count as a success.
      rules.rows().stream()
          .filter(it -> it.equals(row) || it.request().equals(SeenAnswer.DELETE))
          .filter(it -> it.shape().equals(row.shape()))
          .forEach(it -> doubts.putIfAbsent(it, doubt));
    }
  }

  /** A tool that asks other nodes also returns values while its own node is down. */
  private void doubtDeadNodes(List<NodeRun> runs) {
    Map<String, List<NodeRun>> byNode = runs.stream().collect(Collectors.groupingBy(NodeRun::node));
    List<AnsweredCall> answered =
        calls.stream()
            .filter(it -> it.completion().outcome() == ReplyOutcome.DONE)
            .filter(it -> wasDown(byNode.getOrDefault(it.node(), List.of()), it))
            .toList();
    if (answered.stream().anyMatch(it -> it.answer().isEmpty())) {
      return;
    }
    for (AnsweredCall call : answered) {
      SeenAnswer row = call.answer().orElseThrow();
      if (row.meaning() != AnswerMeaning.SUCCESS || row.evidence() == AnswerEvidence.CALIBRATED) {
        String objection = "a request to " + call.node() + " got it while that node was down";
        doubts.putIfAbsent(row, AnswerRules.assumption(row, objection, AnswerRules.EXIT_REMEDY));
      }
    }
  }

  private static boolean wasDown(List<NodeRun> runs, AnsweredCall call) {
    return IntStream.range(1, runs.size())
        .filter(i -> runs.get(i - 1).endNanos() < call.startNanos())
        .anyMatch(i -> call.endNanos() < runs.get(i).startNanos());
  }

  private boolean isClear(AnsweredCall call) {
    return call.completion().isServed()
        && call.answer().stream()
            .allMatch(it ->
                (it.meaning() == AnswerMeaning.SUCCESS && !doubts.containsKey(it))
                    || it.evidence() == AnswerEvidence.READ_BACK && !it.isOfRead());
  }

  private List<Op> reread(Set<AnsweredCall> confirmed) {
    Set<List<Object>> read = new HashSet<>();
    if (rules.rows().stream().anyMatch(it -> MAY_BE_READ.contains(it.meaning()))) {
      calls.stream()
          .filter(it -> !it.isUpdate() && it.completion().type() == OpType.OK)
          .forEach(it -> read.addAll(keyedValues(it)));
    }
    List<Op> all = new ArrayList<>(ops);
    for (AnsweredCall call : calls) {
      SeenAnswer row = call.answer().orElse(null);
      Op op = call.completion();
      if (row != null
          && MAY_BE_READ.contains(row.meaning())
          && keyedValues(call).stream().anyMatch(read::contains)) {
        op = op.withOutcome(ReplyOutcome.DONE);
      }
      boolean claimsAnything = op.outcome() == ReplyOutcome.DONE || call.isUpdate();
      if (doubts.containsKey(row) && claimsAnything && !confirmed.contains(call)) {
        op = op.withDoubt(doubts.get(row));
      }
      all.set(call.place(), op);
    }
    return all;
  }

  private static List<List<Object>> keyedValues(AnsweredCall call) {
    return call.values().stream().map(it -> Arrays.asList(call.invocation().key(), it)).toList();
  }

  /** The requests of a running test that show what its nodes do. One in doubt shows nothing. */
  public static List<RecordedRequest> clearRequestsSoFar(
      List<Op> ops, AnswerRules rules, List<String> clientNodes) {
    return clearRequests(isPlain(rules) ? ops : appliedSoFar(ops, rules, List.of()), clientNodes);
  }

  /** Whether no history can change the meaning of these answers, apart from those of dead nodes. */
  private static boolean isPlain(AnswerRules rules) {
    return rules.rows().stream()
        .noneMatch(it ->
            MAY_BE_READ.contains(it.meaning())
                || (it.meaning() == AnswerMeaning.ABSENT && it.evidence() != AnswerEvidence.STATED)
                || rules.errorLike(it).isPresent()
                || rules.doubt(it).isPresent());
  }

  /** The requests whose answers are not in doubt. */
  static List<RecordedRequest> clearRequests(List<Op> ops, List<String> clientNodes) {
    return RequestLog.of(ops.stream().filter(op -> op.doubt().isEmpty()).toList(), clientNodes);
  }

  /** The first doubt in a history. */
  static Optional<String> first(List<Op> ops) {
    return ops.stream().flatMap(op -> op.doubt().stream()).findFirst();
  }

  /**
   * The history in which every operation with a doubt is indeterminate. Deleting those would create
   * values from nowhere. A compare-and-set becomes a write, since it may lack its condition.
   */
  static List<Op> asIndeterminate(List<Op> ops) {
    List<Op> all = new ArrayList<>(ops);
    Map<Object, Integer> open = new HashMap<>();
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), place);
      } else if (op.doubt().isPresent()) {
        int start = open.get(op.process());
        Op sent = ops.get(start);
        if (sent.f().equals("cas")) {
          Object value = LostWrites.written(sent);
          sent =
              Op.invoke((Long) sent.process(), "write", sent.key(), value, sent.timeNanos())
                  .withIndex(sent.index());
          all.set(start, sent);
        }
        all.set(
            place, sent.info("in doubt", op.timeNanos()).withIndex(op.index()).withNode(op.node()));
      }
    }
    return all;
  }
}
