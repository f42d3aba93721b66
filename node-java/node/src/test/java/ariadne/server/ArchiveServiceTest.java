package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainStore;
import java.io.StringWriter;
import java.nio.file.Path;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.WriterAppender;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveServiceTest {
  @ParameterizedTest
  @ValueSource(longs = {ChainStore.SEGMENT_BYTES - 1, ChainStore.SEGMENT_BYTES})
  void aRetentionBelowOneSegmentGivesAWarning(long bytes, @TempDir Path dir) throws Exception {
    StringWriter log = new StringWriter();
    WriterAppender appender = WriterAppender.newBuilder().setName("archive").setTarget(log).build();
    Logger logger = (Logger) LogManager.getLogger(ArchiveService.class);
    appender.start();
    logger.addAppender(appender);
    try (MemoryCluster cluster = new MemoryCluster(dir, 1, 1)) {
      cluster.settings.put("archive.retention.bytes", "" + bytes);
      cluster.restartAll();
    } finally {
      logger.removeAppender(appender);
    }
    assertThat(log.toString().contains("bytes=" + bytes + " is less than one segment"))
        .isEqualTo(bytes < ChainStore.SEGMENT_BYTES);
  }
}
