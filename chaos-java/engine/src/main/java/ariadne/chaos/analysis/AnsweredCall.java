package ariadne.chaos.analysis;

import ariadne.chaos.service.RequestLog;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.SeenAnswer;
import ariadne.chaos.workload.SeenAnswer.AnswerMeaning;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A completed operation of a client, with its row in the table of answers.
 *
 * @param place of the completion in the history
 */
record AnsweredCall(int place, Op invocation, Op completion, Optional<SeenAnswer> answer) {
  /** In the order of their ends. */
  static List<AnsweredCall> of(List<Op> ops, AnswerRules rules) {
    Map<Object, Op> open = new HashMap<>();
    List<AnsweredCall> calls = new ArrayList<>();
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), op);
      } else if (op.byClient() && open.containsKey(op.process())) {
        calls.add(new AnsweredCall(place, open.remove(op.process()), op, rules.of(op)));
      }
    }
    return calls;
  }

  boolean means(AnswerMeaning meaning) {
    return answer.filter(it -> it.meaning() == meaning).isPresent();
  }

  boolean isUpdate() {
    return RequestLog.isWrite(invocation);
  }

  long startNanos() {
    return invocation.timeNanos();
  }

  long endNanos() {
    return completion.timeNanos();
  }

  String node() {
    return Objects.toString(completion.node(), "");
  }

  /** The values or elements that an update writes, or that a read returned. Nil is none. */
  List<?> values() {
    Object value = isUpdate() ? LostWrites.written(invocation) : completion.value();
    return value instanceof Collection<?> all
        ? new ArrayList<>(all)
        : Stream.ofNullable(value).toList();
  }
}
