package ariadne.chaos.cluster;

import ariadne.chaos.report.RunNote;
import java.util.function.Consumer;

/** Gets a line for each event that users should see. Any thread may call it; it must not block. */
@FunctionalInterface
public interface ClusterListener extends Consumer<String> {
  /** Keeps a note for the result, if the run has one. */
  default void keep(RunNote note) {}

  /** Shows a note as an event, and keeps it. */
  default void report(RunNote note) {
    accept(note.text());
    keep(note);
  }
}
