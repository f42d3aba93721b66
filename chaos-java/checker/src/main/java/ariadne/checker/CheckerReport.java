package ariadne.checker;

import ariadne.checker.CheckerRemark.RemarkKind;
import ariadne.checker.checks.ChainIntegrity;
import ariadne.checker.edn.Edn;
import ariadne.checker.model.Call;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The answer of {@link Checker}. {@link ResultsFormatter} writes it as Jepsen's {@code
 * results.edn}.
 *
 * @param verdict on the whole test: what the clients saw, the nodes' chains, and whether enough
 *     operations succeeded
 * @param linearizability the verdict on what the clients saw, by itself
 * @param checks what each check found, in the order in which they ran
 * @param failures the keys that are not valid: first the invalid ones, then the unknown ones
 * @param findings what is wrong with the nodes' chains
 * @param lostWrites updates that were acknowledged to a client and are in no chain
 * @param stats how many operations succeeded, failed, or are indeterminate
 * @param keyCount how many keys the history has; 1 if it has no independent keys
 * @param orders orders of the operations that explain them: one for each valid key, or one for all
 */
public record CheckerReport(
    Verdict verdict,
    Verdict linearizability,
    List<CheckResult> checks,
    List<KeyFailure> failures,
    List<ChainIntegrity.Finding> findings,
    List<Counterexample> lostWrites,
    OperationCounts stats,
    int keyCount,
    List<List<Call>> orders) {

  /** What had to be assumed, and what was not judged, in sentences. */
  public List<String> remarks() {
    return typedRemarks().stream().map(CheckerRemark::sentence).toList();
  }

  /** The {@link #remarks} with their meanings. */
  public List<CheckerRemark> typedRemarks() {
    return checks.stream()
        .flatMap(check ->
            Stream.of(RemarkKind.values())
                .filter(kind -> kind.checkName.equals(check.name()))
                .map(kind -> kind.of(check.summary())))
        .toList();
  }

  /** Why the verdict is invalid; empty if it is not. */
  public Optional<Counterexample> counterexample() {
    return verdict instanceof Verdict.Invalid invalid
        ? Optional.of(invalid.counterexample())
        : Optional.empty();
  }

  /** The same report with the counterexample of this key, given as EDN, if that is invalid too. */
  public CheckerReport startingWith(String key) {
    List<KeyFailure> sorted = new ArrayList<>(failures);
    sorted.sort(
        Comparator.comparing(
            it -> !(it.verdict() instanceof Verdict.Invalid && Edn.print(it.key()).equals(key))));
    if (sorted.equals(failures) || !(linearizability instanceof Verdict.Invalid)) {
      return this;
    }
    Verdict first = sorted.getFirst().verdict();
    return new CheckerReport(
        first, first, checks, List.copyOf(sorted), findings, lostWrites, stats, keyCount, orders);
  }

  /** The result of one check, by its name, such as {@link Checker#WITNESS}. */
  public Optional<CheckResult> check(String name) {
    return checks.stream().filter(check -> check.name().equals(name)).findFirst();
  }

  /**
   * Whether the order that the servers claim ({@code :position}) is no linearization. This is a bug
   * in the servers, but the history may still be valid: the clients may have seen nothing wrong.
   */
  public boolean claimedOrderIsWrong() {
    return check(Checker.WITNESS)
        .filter(witness -> witness.outcome() == CheckResult.CheckOutcome.FAILED)
        .isPresent();
  }
}
