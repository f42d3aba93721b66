package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.disk.DiskImage;
import ariadne.disk.MemoryDisks;
import ariadne.disk.MemoryFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A program in memory that stores the number of its last write in the file {@code f}.
 *
 * <p>A write is a script of calls, such as {@code create t, append t, rename t f}. It fails at the
 * first call that fails, unless that call begins with a dash.
 */
final class MemorySubject implements CrashSubject {
  private final String script;
  private final MemoryDisks disks;
  private final Path log;

  /** Recovers, and returns the stored number. */
  Function<MemoryFiles, String> recovery = files -> files.read("f");

  /** What it prints about a lost write. The judge counts equal words as one cause. */
  String complaint = "";

  /** The reaction to a failed write, until the next start. */
  Optional<Integer> exitCodeOnError = Optional.empty();

  boolean stallsOnError;

  /** The fingerprints of the states that it was given. */
  final List<Long> states = new ArrayList<>();

  private boolean hasFailed;

  MemorySubject(String script, MemoryDisks disks, Path log) {
    this.script = script;
    this.disks = disks;
    this.log = log;
  }

  static boolean run(String script, MemoryFiles files, String value) {
    for (String call : script.split(", ", -1)) {
      String[] words = call.replaceFirst("^-", "").split(" ", -1);
      boolean succeeded =
          switch (words[0]) {
            case "create" -> files.create(words[1]);
            case "append" -> files.append(words[1], value);
            case "fsync" -> files.fsync(words[1]);
            case "rename" -> files.rename(words[1], words[2]);
            case "delete" -> files.delete(words[1]);
            default -> throw new IllegalArgumentException(call);
          };
      if (!succeeded && !call.startsWith("-")) {
        return false;
      }
    }
    return true;
  }

  @Override
  public WriteOutcome write(WriteLedger ledger) {

    if (hasFailed && stallsOnError) {
      return WriteOutcome.UNANSWERED;
    }
    hasFailed = !run(script, disks.files(), "" + (ledger.sent() + 1));
    return hasFailed ? WriteOutcome.FAILED : WriteOutcome.ACKNOWLEDGED;
  }

  private void check(MemoryFiles files, WriteLedger ledger) throws SubjectFailure {
    String value = recovery.apply(files);
    if (!value.matches("[0-9]+") || Integer.parseInt(value) < ledger.lastAcknowledged()) {
      throw new SubjectFailure(SymptomKind.CHECK_FAILS, complaint, 1);
    }
  }

  @Override
  public void verify(WriteLedger ledger, Scrutiny scrutiny) throws SubjectFailure {
    check(disks.files(), ledger);
  }

  @Override
  public RecoveredState recover(StateSource state, WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, IOException {
    DiskImage image = ((StateSource.ImageState) state).image();
    states.add(image.fingerprint(false));
    MemoryFiles files = new MemoryFiles(image);
    check(files, ledger);
    boolean isUnchanged = files.image().fingerprint(false) == image.fingerprint(false);
    return new RecoveredState(isUnchanged ? "" : "changed", false, ledger::equals);
  }

  @Override
  public Map<String, CrashSymptom> exits() {
    return hasFailed && exitCodeOnError.isPresent()
        ? Map.of("", new CrashSymptom(SymptomKind.EXITS, "", 0, exitCodeOnError))
        : Map.of();
  }

  @Override
  public boolean staysUnavailable(WriteOutcome last) {
    return last == WriteOutcome.UNANSWERED;
  }

  @Override
  public void start(Path data, boolean isFirst, Scrutiny scrutiny) {
    hasFailed = false;
  }

  @Override
  public CrashWorkload calibrate(Path empty) {
    return new CrashWorkload(false, false, false);
  }

  @Override
  public void assume(CrashWorkload workload) {}

  @Override
  public void stop() {}

  @Override
  public void kill() {}

  @Override
  public void release() {}

  @Override
  public boolean reusesProcess() {
    return false;
  }

  @Override
  public Path log() {
    return log;
  }

  @Override
  public void close() {}
}
