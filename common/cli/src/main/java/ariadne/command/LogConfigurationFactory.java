package ariadne.command;

import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.ConfigurationFactory;
import org.apache.logging.log4j.core.config.ConfigurationSource;
import org.apache.logging.log4j.core.config.xml.XmlConfiguration;

/**
 * Keeps Log4j from resolving the host's name, which takes up to 35 s on some Macs. A property in
 * the XML file cannot do that, because Log4j reads it after the look-up.
 */
public final class LogConfigurationFactory extends ConfigurationFactory {
  @Override
  protected String[] getSupportedTypes() {
    return new String[] {".xml"};
  }

  @Override
  public Configuration getConfiguration(LoggerContext context, ConfigurationSource source) {
    Configuration configuration = new XmlConfiguration(context, source);
    configuration.getProperties().put("hostName", "localhost");
    return configuration;
  }
}
