package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.HeightSet;
import ariadne.wire.ClientResponse;
import ariadne.wire.NodeHistory;
import ariadne.wire.StorageStatus;
import ariadne.wire.WireLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HistoryReplicationTest {
  private static final Map<String, String> COMPLETE = node("1-100", "1-100", "none");

  private static Map<String, String> node(String stored, String served, String missing) {
    Map<String, String> status = new HashMap<>(Map.of("applied", "100", "log-start", "81"));
    new NodeHistory(
            HeightSet.parse(stored), HeightSet.parse(served), HeightSet.parse(missing), false)
        .put(status, WireLimits.STANDARD);
    return status;
  }

  private static HistoryReplication of(Map<String, String> n1, Map<String, String> n2) {
    return new HistoryReplication(
        new TreeMap<>(
            Map.of(
                "n1",
                new ClientResponse.StatusReport(n1),
                "n2",
                new ClientResponse.StatusReport(n2))));
  }

  @Test
  void showsEachHistoryAndWarnsOfASingleCopy() {
    HistoryReplication copying = of(COMPLETE, node("41-100", "41-100", "1-40"));
    assertThat(copying.summary()).containsExactly("history: 1-100 on n1", "history: 41-100 on n2");
    assertThat(copying.remarks("n1")).singleElement().asString().contains("ONLY COPY", "1-40");
    assertThat(copying.remarks("n2")).singleElement().asString().contains("yet to copy", "1-40");
    assertThat(copying.isComplete()).isFalse();
    assertThat(of(COMPLETE, COMPLETE).summary()).containsExactly("history: 1-100 on n1, n2");
    assertThat(of(COMPLETE, Map.of("applied", "98", "log-start", "1")).remarks("n1")).isEmpty();
  }

  @Test
  void waitsOnlyForBlocksThatAPeerServes() {
    Map<String, String> joined = node("81-100", "81-100", "1-80");
    assertThat(of(node("1-100", "81-100", "none"), joined).isComplete()).isTrue();
    assertThat(of(COMPLETE, node("81-100", "81-100", "none")).isComplete()).isTrue();
    Map<String, String> dropsItsLog = Map.of("applied", "100", "log-start", "70");
    assertThat(of(dropsItsLog, joined).pending("n2")).hasToString("70-80");
    Map<String, String> restored = new HashMap<>(Map.of("applied", "100", "log-start", "2"));
    restored.put("snapshots", "1,90");
    assertThat(of(restored, joined).pending("n2")).hasToString("1-80");
    restored.put("snapshots", "90");
    assertThat(of(restored, joined).pending("n2")).hasToString("2-80");
  }

  @Test
  void waitsForANodeThatIsDownFarBehindOrIndexing() {
    Map<String, String> indexing = new HashMap<>(COMPLETE);
    indexing.put("indexing", "yes");
    assertThat(
            List.of(Map.<String, String>of(), Map.of("applied", "3", "log-start", "1"), indexing))
        .noneMatch(other -> of(COMPLETE, other).isComplete());
  }

  @Test
  void waitsUntilADamagedSnapshotIsReplaced() {
    for (int damaged = 0; damaged < 2; damaged++) {
      Map<String, String> other = new HashMap<>(COMPLETE);
      new StorageStatus(HeightSet.parse("1-100"), 9, 9, 0, 0, damaged, 0)
          .put(other, WireLimits.STANDARD);
      assertThat(of(COMPLETE, other).isComplete()).isEqualTo(damaged == 0);
    }
  }

  @Test
  void onlyVerifiedCopiesCountForARemoval() {
    Map<String, String> damaged = new HashMap<>(COMPLETE);
    new StorageStatus(HeightSet.parse("1-25,37-100"), 5, 9, 0, 1, 0, 0)
        .put(damaged, WireLimits.STANDARD);
    HistoryReplication history = of(COMPLETE, damaged);
    assertThat(history.lostWithout("n1")).hasToString("26-36");
    assertThat(history.lostWithout("n2")).isEqualTo(HeightSet.EMPTY);
    assertThat(history.remarks("n2")).containsExactly("is verifying its history");
    assertThat(history.isComplete()).as("with a damaged log").isFalse();
    assertThat(of(Map.of(), node("41-100", "41-100", "1-40")).lostWithout("n1"))
        .hasToString("1-40");
  }

  @Test
  void aNodeThatIsDownOrIndexingMayHaveWhatTheOthersPruned() {
    Map<String, String> pruned = node("41-100", "41-100", "none");
    Map<String, String> indexing = new HashMap<>(pruned);
    indexing.put("indexing", "yes");
    for (Map<String, String> unknown : List.of(Map.<String, String>of(), indexing)) {
      assertThat(of(unknown, pruned).lostWithout("n1")).hasToString("1-40");
      assertThat(of(unknown, COMPLETE).lostWithout("n1")).isEqualTo(HeightSet.EMPTY);
    }
    assertThat(of(pruned, pruned).lostWithout("n1")).isEqualTo(HeightSet.EMPTY);
    Map<String, String> dropping = Map.of("applied", "100", "log-start", "70");
    assertThat(of(Map.of(), dropping).lostWithout("n1")).isEqualTo(HeightSet.EMPTY);
  }
}
