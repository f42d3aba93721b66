package ariadne.chaos.analysis;

import ariadne.chaos.report.NodeState;
import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.checks.NodeChain;
import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpId;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks what a test recorded: its history, the chains and the samples of the nodes. */
public final class TestAnalyzer {
  /** Time limit of the search, if the faster checks decide nothing. */
  private static final long SEARCH_SECONDS = 60;

  private TestAnalyzer() {}

  /**
   * The result.
   *
   * @param history with a position for each indeterminate operation that is in the chain
   * @param anomalies errors that the checker does not look for, a sentence each
   * @param indeterminateInChain number of indeterminate operations that are in the chain
   */
  public record Analysis(
      History history, CheckerReport report, List<String> anomalies, long indeterminateInChain) {
    /** The verdict of the checker; if that is not invalid, an anomaly makes it invalid. */
    public Verdict verdict() {
      return report.verdict() instanceof Verdict.Invalid || anomalies.isEmpty()
          ? report.verdict()
          : new Verdict.Invalid(Counterexample.ofNodes(anomalies.getFirst()));
    }

    /** See {@link CheckerReport#startingWith}. */
    public Analysis startingWith(String key) {
      return new Analysis(history, report.startingWith(key), anomalies, indeterminateInChain);
    }

    /**
     * The same, with an anomaly if the positions in the responses do not explain them. A history
     * that no order explains has a better proof already.
     */
    private Analysis withChainOrder() {
      if (!report.claimedOrderIsWrong() || verdict() instanceof Verdict.Invalid) {
        return this;
      }
      String anomaly =
          "The order in the chain does not explain every response; "
              + report.check(Checker.WITNESS).orElseThrow().summary()
              + ".";
      return new Analysis(history, report, List.of(anomaly), indeterminateInChain);
    }
  }

  static Analysis analyze(
      List<Op> ops,
      SequentialModel model,
      List<NodeChain> chains,
      List<NodeState> samples,
      IsolationLevel level) {
    // A test in which no operation of a kind succeeds proves nothing.
    CheckOptions options = CheckOptions.standard().withMinOkPerKind(1).withChains(chains);
    return analyze(History.of(ops), model, samples, SEARCH_SECONDS, options, level)
        .withChainOrder();
  }

  /**
   * Checks a history that was read from a file, with the chains in the directories next to it.
   *
   * @param file null if it came from elsewhere
   * @param seconds time limit of the search, if the faster checks decide nothing
   * @param level what transactions must keep
   */
  public static Analysis analyze(
      History history,
      Path file,
      Model model,
      long seconds,
      CheckOptions options,
      IsolationLevel level)
      throws IOException {
    List<NodeChain> chains = file == null ? List.of() : ChainDump.readNextTo(file);
    Analysis analysis =
        analyze(history, model, List.of(), seconds, options.withChains(chains), level);
    return chains.isEmpty() ? analysis : analysis.withChainOrder();
  }

  private static Analysis analyze(
      History recorded,
      Model model,
      List<NodeState> samples,
      long seconds,
      CheckOptions options,
      IsolationLevel level) {
    List<Op> ops = recorded.ops();
    Map<OpId, ChainPosition> positions = positions(ops, options.chains());
    List<Op> withPositions = new ArrayList<>(ops.size());
    List<String> anomalies = new ArrayList<>(regressions(samples));
    long found = 0;
    for (Op op : ops) {
      ChainPosition position = op.id() == null ? null : positions.get(op.id());
      if (op.type() == OpType.INFO && position != null) {
        found++;
        withPositions.add(op.withPosition(position));
      } else {
        withPositions.add(op);
      }
      if (hasFailed(op) && position != null) {
        anomalies.add(
            "Operation %s failed, so it must not take effect; yet it is in the chain at %s."
                .formatted(op.id(), position));
      }
    }
    History history = found == 0 ? recorded : recorded.withOps(withPositions);
    CheckBudget budget = CheckBudget.ofSeconds(seconds);
    CheckerReport report =
        model instanceof SequentialModel known
            ? Checker.check(history, known, budget, options.withCrossCheck(), level)
            : Checker.check(history, model, budget, options.withCrossCheck());
    return new Analysis(history, report, anomalies, found);
  }

  /** The counterexample of each invalid key. */
  public static Stream<Counterexample> counterexamples(CheckerReport report) {
    return report.failures().stream()
        .filter(it -> it.verdict() instanceof Verdict.Invalid)
        .map(it -> ((Verdict.Invalid) it.verdict()).counterexample());
  }

  /** The positions in the chain of operations that failed or are indeterminate. */
  private static Map<OpId, ChainPosition> positions(List<Op> ops, List<NodeChain> chains) {
    Set<OpId> wanted =
        ops.stream()
            .filter(op -> op.id() != null && (op.type() == OpType.INFO || hasFailed(op)))
            .map(Op::id)
            .collect(Collectors.toSet());
    Map<OpId, ChainPosition> positions = new HashMap<>();
    if (wanted.isEmpty()) {
      return positions;
    }
    for (NodeChain chain : chains) {
      for (NodeChain.ChainEntry block : chain.blocks()) {
        for (int i = 0; i < block.ids().size(); i++) {
          if (wanted.contains(block.ids().get(i))) {
            positions.putIfAbsent(block.ids().get(i), new ChainPosition(block.height(), i));
          }
        }
      }
    }
    return positions;
  }

  /** A failure without an error is a mismatch, which was executed. */
  private static boolean hasFailed(Op op) {
    return op.type() == OpType.FAIL && op.error() != null;
  }

  /**
   * Looks for a promised ballot or a decided height that went back. A restart may lower the decided
   * height: a node does not have to store it, and learns it again from the others.
   */
  private static List<String> regressions(List<NodeState> samples) {
    List<String> anomalies = new ArrayList<>();
    String wentBack = "The %s of %s went back from %s to %s.";
    Map<String, NodeState> previous = new HashMap<>();
    for (NodeState now : samples) {
      NodeState last = previous.put(now.node(), now);
      if (last == null || last.id() != now.id()) {
        continue; // A new member with the same name has made no promise yet.
      }
      if (NodeState.isLower(now.promised(), last.promised())) {
        anomalies.add(wentBack.formatted("promise", now.node(), last.promised(), now.promised()));
      }
      if (now.decided() < last.decided() && now.process() == last.process()) {
        anomalies.add(
            wentBack.formatted("decided height", now.node(), last.decided(), now.decided()));
      }
    }
    return anomalies;
  }
}
