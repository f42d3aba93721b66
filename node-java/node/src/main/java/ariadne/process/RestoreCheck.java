package ariadne.process;

import ariadne.audit.ChainSource;
import ariadne.audit.DirectoryChain;
import ariadne.audit.StateAudit;
import ariadne.audit.StateFinding;
import ariadne.audit.StateReport;
import ariadne.chain.ChainException;
import ariadne.command.BadInput;
import ariadne.repair.InitialState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Compares a backup's snapshots with its chain, and throws {@link BadInput} if they differ.
 *
 * @param allowMismatch whether a difference is only a warning
 * @param warnings also told what could not be compared
 * @param salvage whether the intact parts of a damaged export are used
 * @param height the last block of an export to restore; null for its head
 */
public record RestoreCheck(
    boolean allowMismatch, Consumer<String> warnings, boolean salvage, Long height) {
  public static final String OPTION = "--allow-state-mismatch";

  public RestoreCheck(boolean allowMismatch, Consumer<String> warnings) {
    this(allowMismatch, warnings, false, null);
  }

  StateReport verify(ChainSource backup) throws ChainException, IOException {
    StateReport report = StateAudit.verify(backup, null, height -> {});
    for (StateFinding finding : report.findings()) {
      // A damaged snapshot is never restored, so it does not prevent the restore.
      if (finding.verdict() == StateFinding.StateVerdict.DIFFERS && !allowMismatch) {
        throw new BadInput(
            "nothing was restored: "
                + StateFindingText.of(finding)
                + "; use another backup, or add "
                + OPTION);
      } else if (finding.verdict() != StateFinding.StateVerdict.MATCHES) {
        warnings.accept(StateFindingText.of(finding));
      }
    }
    report
        .coverage()
        .gaps()
        .forEach(gap ->
            warnings.accept(
                "the backup lacks " + gap + ", so the keys of the next snapshot were not checked"));
    return report;
  }

  /**
   * The state of a surviving node. It may be the last copy, so damaged history is only a warning.
   */
  public InitialState stateOf(Path directory) {
    String unreadable = null;
    try (ChainSource chain = new DirectoryChain(directory)) {
      verify(chain);
    } catch (ChainException | IOException e) {
      unreadable = e.getMessage();
    }
    InitialState state = InitialState.ofNode(directory);
    if (unreadable != null) {
      warnings.accept("the keys were not checked against the chain: " + unreadable);
    }
    return state;
  }
}
