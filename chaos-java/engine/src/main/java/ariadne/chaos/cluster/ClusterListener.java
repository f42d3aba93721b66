package ariadne.chaos.cluster;

import ariadne.chaos.report.RunNote;
import java.util.function.Consumer;

/** Gets a line for each event that users should see. Any thread may call it; it must not block. */
@FunctionalInterface
public interface ClusterListener extends Consumer<String> {
  /** Keeps a note for the result, if the run has one. */
  default void keep(RunNote note) {}

  /** Records the requests that do not enter the history. By default, nobody keeps them. */
  default RequestRecorder requests() {
    return new RequestRecorder(System::nanoTime);
  }

  /** Shows a note as an event, and keeps it. */
  default void report(RunNote note) {
    accept(note.text());
    keep(note);
  }
}
