package ariadne.checker.checks;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Each client gets back what it sent. Maelstrom records the whole message: {@code {:echo "a"}}. */
final class EchoCheck implements KeyCheck {
  private static final Keyword ECHO = Keyword.of("echo");

  @Override
  public Optional<Counterexample> check(Object key, List<Op> ops) {
    return Calls.paired(ops).stream()
        .filter(call -> call.certain() && !Objects.equals(call.invocation().value(), answer(call)))
        .findFirst()
        .map(call ->
            Counterexample.ofKey(
                key,
                AnomalyKind.VALUE_FROM_NOWHERE,
                "process %s sent %s and got %s back"
                    .formatted(
                        call.invocation().process(),
                        CallFormatter.value(call.invocation().value()),
                        CallFormatter.value(answer(call))),
                call,
                List.of()));
  }

  private static Object answer(Call call) {
    return call.completion().value() instanceof Map<?, ?> message && message.containsKey(ECHO)
        ? message.get(ECHO)
        : call.completion().value();
  }
}
