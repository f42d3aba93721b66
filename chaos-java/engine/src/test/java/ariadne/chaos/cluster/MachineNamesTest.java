package ariadne.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MachineNamesTest {
  @Test
  void onlyThisMachinesEntriesCount() {
    String hosts =
        """
        127.0.1.1\talias localhost # note
        127.0.0.1 blocked.example
        192.0.2.1 desk.example desk

        192.0.2.2 other
        #127.0.0.1 old
        """;

    assertThat(MachineNames.of("desk", hosts))
        .contains("localhost", "desk", "desk.example", "192.0.2.1", "127.0.1.1", "alias")
        .doesNotContain("other", "192.0.2.2", "old", "blocked.example", "note", "");
    assertThat(MachineNames.of("desk", "")).contains("desk");
  }
}
