package ariadne.chaos.cli;

import ariadne.command.Warnings;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;

/** Adds the warnings and errors of the lab's own log to {@link Warnings}. */
final class LoggedWarnings extends AbstractAppender {
  private LoggedWarnings() {
    super("warnings", null, null, true, null);
  }

  static void install() {
    if (LogManager.getRootLogger() instanceof Logger root) {
      LoggedWarnings appender = new LoggedWarnings();
      appender.start();
      root.addAppender(appender);
    }
  }

  @Override
  public void append(LogEvent event) {
    if (event.getLevel().isMoreSpecificThan(Level.WARN)) {
      Warnings.add(event.getMessage().getFormattedMessage());
    }
  }
}
