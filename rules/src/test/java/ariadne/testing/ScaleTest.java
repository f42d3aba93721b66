package ariadne.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScaleTest {
  private static final Path NODE = Path.of("node-java/node");

  private final Properties properties = new Properties();

  @Test
  void theScaleOfAModuleReplacesTheGeneralOne() {
    assertThat(Scale.factor(properties, NODE)).isOne();
    properties.setProperty("scale", "2");
    properties.setProperty("scale.node", "5");
    assertThat(Scale.factor(properties, NODE)).isEqualTo(5);
    assertThat(Scale.factor(properties, Path.of("node-java/client"))).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "1.5", "true", "", "99999999999"})
  void aScaleThatIsNoPositiveNumberIsRejected(String value) {
    properties.setProperty("scale.node", value);
    assertThatThrownBy(() -> Scale.factor(properties, NODE))
        .hasMessageStartingWith("-Dscale.node=" + value + ": give a whole number");
  }

  @Test
  void aSampleGrowsWithTheScaleUntilItIsComplete() {
    int[] fifth = Scale.sample(100, 7, 1);
    assertThat(fifth).hasSize(20).isSorted().isNotEqualTo(Scale.sample(100, 8, 1));
    assertThat(Scale.sample(100, 7, 2)).hasSize(40).contains(fifth);
    assertThat(Scale.sample(103, 7, 5)).isEqualTo(IntStream.range(0, 103).toArray());
    assertThat(Scale.sample(103, 7, 500)).hasSize(103);
  }
}
