package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.CorruptRange;
import ariadne.kv.HeightSet;
import ariadne.wire.NodeHistory;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoragePhaseTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nothing older remains      | 140-153         | none    | true
          an older copy remains      | 137-137,140-153 | none    | true
          an older segment remains   | 136-137,140-153 | none    | false
          it is lost to damage       | 137-137,140-153 | 138-139 | false
          it still counts as stored  | 138-153         | none    | false
          """)
  void aRetentionExcusesOnlyTheOldestBlocks(
      String name, String stored, String missing, boolean pruned) {
    HeightSet heights = HeightSet.parse(stored);
    NodeHistory history = new NodeHistory(heights, heights, HeightSet.parse(missing), false);
    assertThat(StoragePhase.isPruned(138, history, HeightSet.of(137, 138)))
        .as(name)
        .isEqualTo(pruned);
  }

  @ParameterizedTest
  @CsvSource({
    "/data/7.snap /data, ''",
    "/data, /data",
    "/data/8.snap /data, /data/8.snap /data",
    "/data/7.snap /data/1.seg, /data/1.seg"
  })
  void aDamagedSnapshotExcusesOnlyItselfAndTheGapBelowTheLog(String found, String unexplained) {
    List<CorruptRange> damage =
        Stream.of(found.split(" ")).map(f -> new CorruptRange(Path.of(f), 0, "", 0, 0)).toList();
    assertThat(
            SimulatedMachine.unexplained(damage, Set.of(Path.of("/data/7.snap"))).stream()
                .map(range -> range.file().toString())
                .collect(Collectors.joining(" ")))
        .isEqualTo(unexplained);
  }
}
