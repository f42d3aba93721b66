package ariadne.wire;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.paxos.Ballot;
import ariadne.wire.ClientResponse.StatusReport;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StatusFieldTest {
  private static <T> void assertEncoding(StatusField<T> field, T value, String name, String text) {
    Map<String, String> entries = new HashMap<>();
    field.put(entries, value);
    assertThat(entries).isEqualTo(Map.of(name, text));
    assertThat(field.find(entries)).contains(value);
  }

  @Test
  void valuesHaveTheTextOfEarlierReleases() {
    assertEncoding(StatusField.ID, 4, "id", "4");
    assertEncoding(StatusField.LOG_START, 1L << 40, "log-start", "1099511627776");
    assertEncoding(StatusField.WALL_MILLIS, -5L, "wall-millis", "-5");
    assertEncoding(StatusField.LEADS, new Ballot(1, 12, 2), "leads", "1.12.2");
    assertEncoding(StatusField.FULL, true, "full", "yes");
    assertEncoding(StatusField.FULL, false, "full", "no");
    assertEncoding(StatusField.VOTES, VotingState.VOTING, "votes", "yes");
    assertEncoding(StatusField.VOTES, VotingState.RECOVERING, "votes", "no: recovering");
    assertEncoding(StatusField.ROLE, MemberRole.LEARNER, "role", "learner");
    assertEncoding(StatusField.MEMBERS, List.of("n1", "n2"), "members", "n1, n2");
    assertEncoding(StatusField.ADMINISTRATORS, List.of("a b", "c"), "administrators", "a b,c");
    assertEncoding(StatusField.ADMINISTRATORS, List.of(), "administrators", "");
  }

  @Test
  void missingAndMalformedEntriesHaveDefaults() {
    StatusReport report = new StatusReport(Map.of("decided", "-3", "leads", "1.2"));
    assertThat(report.has(StatusField.DECIDED)).isFalse();
    assertThat(report.isLeader()).isFalse();
    assertThat(report.get(StatusField.KNOWN_RULES)).isEqualTo(1);
    assertThat(report.get(StatusField.VOTES).isVoting()).isFalse();
  }

  @Test
  void anyTextGivesAValueThatSurvivesARoundTrip() throws Exception {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("StatusFieldTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    List<String> parts = List.of("0", "7", "1.", "99999999999", "-", ",", " ", "yes", "no: ");
    for (int i = 0; i < 200; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(i % 5, 0, parts.size()).forEach(part -> text.append(parts.get(part)));
      for (Field constant : StatusField.class.getFields()) {
        assertRoundTrip((StatusField<?>) constant.get(null), text.toString());
      }
    }
  }

  private static <T> void assertRoundTrip(StatusField<T> field, String text) {
    Map<String, String> entries = new HashMap<>();
    field.put(entries, StatusReport.EMPTY.get(field));
    entries.replaceAll((name, old) -> text);
    T value = field.get(entries);
    field.put(entries, value);
    assertThat(field.get(entries)).as(text).isEqualTo(value);
  }
}
