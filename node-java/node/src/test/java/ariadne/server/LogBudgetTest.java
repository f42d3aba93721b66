package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.settings.ArchiveSettings;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LogBudgetTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # log,   retention, state, free, limit
          ARCHIVE, false, 1,   100000, 512
          KEEP,    false, 1,   100000, 512
          ARCHIVE, false, 1,   3200,   100
          ARCHIVE, false, 1,   400,    64
          ARCHIVE, true,  1,   100000, 64
          DROP,    false, 1,   100000, 64
          DROP,    false, 100, 100000, 800
          """)
  void theLogGrowsLongerOnlyIfCompactionFreesNothingAndTheDiskIsLarge(
      NodeConfig.CompactionMode mode, boolean isBounded, long state, long free, long limit) {
    ArchiveSettings archive =
        isBounded ? new ArchiveSettings(true, 1, 1) : NodeConfig.Retention.STANDARD.archive();
    var retention = new NodeConfig.Retention(1, mode, NodeLimits.STANDARD, 1, archive);
    assertThat(LogBudget.limitBytes(64, retention, state, free)).isEqualTo(limit);
  }
}
