package ariadne.chaos.cli;

import ariadne.chaos.report.NoteKind;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.FindingText;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;

/** Keeps the warnings and errors of the lab's own log for the result of a test, until closed. */
final class LoggedWarnings extends AbstractAppender implements AutoCloseable {
  private final TestOutput output;

  LoggedWarnings(TestOutput output) {
    super("warnings", null, null, true, null);
    this.output = output;
    start();
    if (LogManager.getRootLogger() instanceof Logger root) {
      root.addAppender(this);
    }
  }

  @Override
  public void append(LogEvent event) {
    if (event.getLevel().isMoreSpecificThan(Level.WARN)) {
      output.keep(
          NoteKind.WARNING.note(FindingText.plain(event.getMessage().getFormattedMessage())));
    }
  }

  @Override
  public void close() {
    if (LogManager.getRootLogger() instanceof Logger root) {
      root.removeAppender(this);
    }
  }
}
