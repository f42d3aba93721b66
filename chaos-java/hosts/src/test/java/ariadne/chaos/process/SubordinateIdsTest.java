package ariadne.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SubordinateIdsTest {
  private static final String FILE = "anna:1:9\nanna:100000:65536\n1002:165536:65536\nbad:x:1\n";

  @Test
  void aUserIsFoundByNameOrNumber() {
    assertThat(SubordinateIds.first(FILE, List.of("anna", "1001"))).isEqualTo(100_000);
    assertThat(SubordinateIds.first(FILE, List.of("ben", "1002"))).isEqualTo(165_536);
    assertThat(SubordinateIds.first(FILE, List.of("bad", "1003"))).isZero();
  }
}
