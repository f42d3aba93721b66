package ariadne.chaos.crash;

import ariadne.chaos.crash.StateExaminer.CrashCase;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.CrashExplanation;
import ariadne.chaos.evidence.CrashExplanation.MissingSync;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.disk.CallKind;
import ariadne.disk.CrashKind;
import ariadne.disk.DiskImage;
import ariadne.disk.FileDifference;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/** Collects the facts that explain why a state failed. */
record StateExplainer(CrashCase state, CrashEvidence evidence) {
  private static final int MAX_FILES = 3;

  CrashExplanation explain(CrashWorkload workload, DiskImage control) throws IOException {
    WriteLedger ledger = state.ledger();
    boolean isPowerLoss =
        state.crash() != CrashKind.KILL && evidence.symptom().kind() != SymptomKind.STALLS;
    List<FileDifference> differences =
        state.image().differences(control).stream()
            .sorted(Comparator.comparing(it -> !isCulprit(it)))
            .limit(MAX_FILES)
            .toList();
    List<MissingSync> syncs =
        !state.crash().losesData() || state.fault().isPresent()
            ? List.of()
            : differences.stream()
                .filter(this::isCulprit)
                .flatMap(it -> missingSync(it).stream())
                .distinct()
                .toList();
    return new CrashExplanation(
        ledger.output().isPresent(),
        ledger.sent(),
        ledger.sent() - ledger.uncertain().size(),
        ledger.output().isPresent() ? ledger.output().get().lastLine() : "",
        evidence.symptom().kind() == SymptomKind.LOST_WRITES
            && workload.isDeleted(evidence.symptom().quote(), ledger),
        differences,
        syncs,
        Optional.of(state.run().unseenSyncs()).filter(it -> isPowerLoss && !it.isEmpty()));
  }

  private boolean isCulprit(FileDifference file) {
    return evidence.files().contains(state.run().trace().roles().of(file.path()));
  }

  /**
   * The sync for the last call that changed what differs. There is none if the crash came right
   * after that call, and before an acknowledgement: it could then also come before the sync.
   */
  private Optional<MissingSync> missingSync(FileDifference file) {
    boolean isInTime =
        state.run().marks().stream()
            .anyMatch(it -> it.moment() == state.moment() && it.ledger().equals(state.ledger()));
    String path = file.path();
    for (TracedCall call : state.run().callsBefore(state.moment(), Integer.MAX_VALUE).reversed()) {
      boolean isOfName = EnumSet.range(CallKind.CREATE, CallKind.DELETE).contains(call.kind());
      boolean isChange = !EnumSet.range(CallKind.FSYNC, CallKind.SYNC_RANGE).contains(call.kind());
      if (isChange
          && isOfName == file.kind().isOfName()
          && (call.path().equals(path) || call.newPath().equals(path))) {
        String directory = path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : ".";
        return isInTime
            ? Optional.of(new MissingSync(isOfName ? directory : path, isOfName, call))
            : Optional.empty();
      }
      path = call.newPath().equals(path) ? call.path() : path;
      isInTime |= isChange;
    }
    return Optional.empty();
  }
}
