package ariadne.checker.certificate;

import ariadne.checker.CheckerReport;
import ariadne.checker.StartState;
import ariadne.checker.certificate.ProofSearch.ProofStep;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Writes the proof of a verdict, in EDN. {@code verify.py} describes and verifies it. */
public final class Certificate {

  private Certificate() {}

  /**
   * Returns a certificate for what the clients saw. It is empty if the verdict is unknown, or was
   * found in a way that has no short proof: by trying all orders of a register whose values repeat,
   * for example.
   *
   * @param report of this history by this model
   */
  public static Optional<String> of(History history, SequentialModel model, CheckerReport report) {
    if (!model.isOrdered()
        || model == SequentialModel.REGISTERS_AND_SETS
        || history.ops().stream().anyMatch(Op::isOrdered)) {
      return Optional.empty();
    }
    Map<Keyword, Object> certificate = new LinkedHashMap<>();
    certificate.put(Keyword.of("model"), Keyword.of(model.label()));
    certificate.put(Keyword.of("keyed?"), history.ops().stream().anyMatch(op -> op.key() != null));
    Object startValue = startValue(history, model, report);
    if (startValue != null) {
      certificate.put(Keyword.of("initial"), startValue);
    }
    if (report.linearizability() instanceof Verdict.Valid && !report.orders().isEmpty()) {
      certificate.put(Keyword.of("valid?"), true);
      certificate.put(
          Keyword.of("orders"),
          report.orders().stream()
              .map(order ->
                  order.stream()
                      .filter(call -> !call.isStartValue())
                      .map(Certificate::index)
                      .toList())
              .toList());
      return Optional.of(Edn.print(certificate));
    }
    return report.failures().stream()
        .map(failure -> failure.verdict())
        .filter(Verdict.Invalid.class::isInstance)
        .map(verdict ->
            proof(history, model, ((Verdict.Invalid) verdict).counterexample(), startValue))
        .flatMap(Optional::stream)
        .findFirst()
        .map(proof -> {
          certificate.put(Keyword.of("valid?"), false);
          certificate.put(Keyword.of("proof"), proof.stream().map(Certificate::form).toList());
          return Edn.print(certificate);
        });
  }

  /** What registers began with: the orders of a valid history have it as their first write. */
  private static Object startValue(History history, SequentialModel model, CheckerReport report) {
    return report.orders().stream()
        .filter(order -> !order.isEmpty() && order.getFirst().isStartValue())
        .findFirst()
        .map(order -> order.getFirst().invocation().value())
        .orElseGet(() -> StartState.of(history, model).value());
  }

  private static Optional<List<ProofStep>> proof(
      History history, SequentialModel model, Counterexample example, Object startValue) {
    List<Call> all =
        Calls.byKey(history, model).stream()
            .filter(key -> model.isTransactional() || Objects.equals(key.key(), example.key()))
            .map(KeyHistory::calls)
            .flatMap(Collection::stream)
            .toList();
    List<Integer> starts = example.operations().stream().map(Call::start).toList();
    return ProofSearch.find(
        model,
        all,
        all.stream().filter(call -> starts.contains(call.start())).toList(),
        startValue);
  }

  private static List<Object> form(ProofStep step) {
    return Arrays.asList(
        index(step.from()),
        index(step.to()),
        Keyword.of(step.rule()),
        step.via() == null ? null : index(step.via()));
  }

  private static Long index(Call call) {
    return call.invocation().index();
  }
}
