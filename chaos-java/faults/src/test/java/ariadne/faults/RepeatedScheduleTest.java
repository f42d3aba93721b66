package ariadne.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A seed draws the same faults in every version, since a failed test is repeated by its seed. These
 * hashes are of version 0.2.0.
 */
@Tag("slow")
final class RepeatedScheduleTest {
  private static final int SEEDS = 25;

  /** What is drawn, and the hash of all its schedules. */
  private static final String RECORDED =
      """
      partition 06f855a8160d703c
      kill e84b698b11d74281
      pause 2a138dec6a594197
      clock d0d9231e16ac7d0f
      delay c6f738aa8869218d
      loss b4112ad65f5b4353
      membership 92e90e6e6fa21a55
      power bd11f02ee683817a
      disk 1852fb8ef003426c
      corruption c976e0fdaa7b445d
      client-reset 4decdc4ce2f1734a
      client-half 5b89d744d54a9dcf
      client-slow 2b5d8182f2c5e86b
      partition,kill,pause,clock 6e37679fcec384fc
      partition,kill,pause,clock,delay,loss,power,disk 9117d7fa8a95287b
      corruption,loss,delay,kill dcbd5db0206db0b9
      partition:bridge+one-way,kill:all,clock:strobe f866b583687a8265
      partition:primaries,kill:primaries,power:torn+some,disk:slow 3563ca1d0271d588
      """;

  @Test
  void aSeedDrawsTheSameFaultsAsEver() {
    assertThat(RECORDED.lines().map(line -> hashed(line.split(" ")[0])))
        .containsExactlyElementsOf(RECORDED.lines().toList());
  }

  /** The nemeses, and the hash of their schedules for many seeds and numbers of nodes. */
  private static String hashed(String nemeses) {
    MessageDigest digest = sha256();
    List<NemesisChoice> choices = NemesisChoice.parse(nemeses);
    for (int count : List.of(3, 4, 5, 7, 9)) {
      List<String> nodes = IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toList();
      for (int seed = 1; seed <= SEEDS; seed++) {
        FaultTiming timing =
            seed % 2 == 0 ? new FaultTiming(3000, 6000, 3000, 8000) : FaultTiming.STANDARD;
        FaultSchedule schedule =
            FaultSchedule.of(
                seed, FaultPace.SPACED, choices, timing, NodeRoles.ofEqual(nodes), 30_000);
        List<String> leaders = seed % 3 == 0 ? List.of() : List.of(nodes.getLast());
        String text = schedule.text(nodes, leaders);
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        for (ScheduledFault fault : schedule.faults()) {
          Fault drawn = fault.resolve(nodes, leaders);
          String told = drawn.kind().label() + drawn.shape() + drawn.nodes();
          digest.update(told.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(FaultSchedule.parse(text, 30_000).text(nodes, List.of())).isEqualTo(text);
      }
    }
    return nemeses + " " + HexFormat.of().formatHex(digest.digest(), 0, 8);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }
}
