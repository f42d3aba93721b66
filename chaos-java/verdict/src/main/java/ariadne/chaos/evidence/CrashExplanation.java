package ariadne.chaos.evidence;

import ariadne.disk.FileDifference;
import ariadne.disk.TracedCall;
import java.util.List;
import java.util.Optional;

/**
 * The facts that explain a failed crash state.
 *
 * @param ofCommands whether the writes are runs of {@code --run}
 * @param sent how many writes had begun
 * @param acknowledged how many of them had to survive
 * @param lastOutput the last line that {@code --run} had printed; may be empty
 * @param lostDelete whether the lost write that the symptom names is a delete
 * @param differences from the control's files; only the first few
 * @param unseenSyncs why the disk could not see {@code sync}, if that may have caused the state
 */
public record CrashExplanation(
    boolean ofCommands,
    int sent,
    int acknowledged,
    String lastOutput,
    boolean lostDelete,
    List<FileDifference> differences,
    List<MissingSync> missingSyncs,
    Optional<String> unseenSyncs) {
  /** An fsync of this path, right after that call, would have made the call durable in time. */
  public record MissingSync(String path, boolean isDirectory, TracedCall after) {}
}
