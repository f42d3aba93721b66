package ariadne.audit;

import ariadne.kv.Store;
import java.util.List;

/**
 * The result of a {@link StateAudit}.
 *
 * @param store the replayed state at the head
 */
public record StateReport(ChainCoverage coverage, List<StateFinding> findings, Store store) {
  public List<StateFinding> failures() {
    return findings.stream().filter(finding -> finding.verdict().isFailure()).toList();
  }

  public boolean has(StateFinding.StateVerdict verdict) {
    return findings.stream().anyMatch(finding -> finding.verdict() == verdict);
  }
}
