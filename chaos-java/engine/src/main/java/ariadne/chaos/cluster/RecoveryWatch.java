package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.verdict.ClusterHealth;
import ariadne.chaos.verdict.RecoveryDuties;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Probes whatever the record shows to be unavailable after the faults. Not thread-safe. */
public final class RecoveryWatch {
  private final NodeProber prober;
  private final RequestRecorder recorder;
  private final RecoveryDuties duties;
  private final List<String> clientNodes;
  private final Map<String, NodeProbe> probesOfKeys = new HashMap<>();
  private List<RecordedRequest> finalReads = List.of();
  private List<NodeObservation> last = List.of();
  private int observations;

  public RecoveryWatch(
      NodeProber prober,
      RequestRecorder recorder,
      RecoveryDuties duties,
      List<String> clientNodes) {
    this.prober = prober;
    this.recorder = recorder;
    this.duties = duties;
    this.clientNodes = clientNodes;
  }

  public RecoveryDuties duties() {
    return duties;
  }

  /** Makes a request to a key repeatable. */
  public void offer(NodeProbe probe) {
    probesOfKeys.put(probe.name(), probe);
  }

  /** Takes the final reads into account, as far as they can be repeated. */
  public void countFinalReads(List<RecordedRequest> history) {
    finalReads =
        history.stream()
            .filter(it -> it.purpose() == RequestPurpose.FINAL_READ)
            .filter(it -> probesOfKeys.containsKey(ProbeAnswer.name(it.kind(), it.key())))
            .toList();
  }

  /** The state of the nodes by the last observation, and all requests until now. Sends nothing. */
  public ClusterHealth health() {
    return duties.health(latest());
  }

  private List<NodeObservation> latest() {
    return duties.latest(
        last,
        Stream.concat(finalReads.stream(), recorder.all().stream())
            .sorted(Comparator.comparingLong(RecordedRequest::endNanos))
            .toList());
  }

  /** Probes the nodes, and the keys that they still owe. Blocks until the probes have ended. */
  List<NodeObservation> observe() throws InterruptedException {
    Map<String, List<NodeProbe>> owed = new HashMap<>();
    if (!last.isEmpty()) {
      ClusterHealth health = health();
      for (String node : clientNodes) {
        List<NodeProbe> probes =
            new ArrayList<>(
                health.owedKeys(node).map(it -> probesOfKeys.get(it.name())).distinct().toList());
        // A key that hangs must not keep the others from being asked, but each needs a retry.
        Collections.rotate(probes, -observations / 2);
        owed.put(node, probes);
      }
      observations++;
    }
    last = prober.observe(RequestPurpose.RECOVERY, owed);
    return latest();
  }
}
