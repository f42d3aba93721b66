package ariadne.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.ConfigurationSource;
import org.junit.jupiter.api.Test;

final class LogConfigurationFactoryTest {
  @Test
  void log4jKeepsTheGivenHostName() throws IOException {
    byte[] xml = "<Configuration shutdownHook='disable'/>".getBytes(StandardCharsets.UTF_8);
    try (LoggerContext context = new LoggerContext("test")) {
      context.start(
          new LogConfigurationFactory()
              .getConfiguration(context, new ConfigurationSource(new ByteArrayInputStream(xml))));
      assertThat(context.getConfiguration().getProperties()).containsEntry("hostName", "localhost");
    }
  }
}
