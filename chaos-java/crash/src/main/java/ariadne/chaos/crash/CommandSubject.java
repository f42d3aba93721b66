package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashSubject.Scrutiny;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.network.NamespaceNetwork;
import ariadne.chaos.process.ProcessFamily;
import ariadne.chaos.process.Watchdog;
import ariadne.chaos.verdict.FindingText;
import ariadne.command.BadInput;
import ariadne.disk.SyncForwarder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Any program that writes files. {@code --setup} makes the first state, each {@code --run} is a
 * write that its exit code 0 acknowledges, and {@code --check} recovers and judges.
 */
final class CommandSubject implements CrashSubject {
  private static final int TIMED_OUT = -1;
  private static final long LEAST_PATIENCE_MILLIS = 3000;
  private static final int PATIENCE_IN_CHECKS = 4;

  private final CrashPlan.FileCommands commands;
  private final Workspace workspace;
  private final long limitMillis;
  private final String test = Long.toHexString(new SecureRandom().nextLong());
  private final Watchdog watchdog = new Watchdog(test, Optional.empty(), "");

  /** Makes all that a command has started end with it; empty where the kernel refuses. */
  private final List<String> launcher = NamespaceNetwork.pidNamespace();

  /** Negative until a check has passed. */
  private long slowestCheckMillis = -1;

  private int lastExitCode;

  /** Null while no states are screened. */
  private RepeatedCheck screening;

  /** Starts a command on the recording disk. An ordinary directory has no syncs to forward. */
  private final List<String> recordingLauncher = new ArrayList<>(launcher);

  /**
   * @param limitMillis how long a command may take
   */
  CommandSubject(CrashPlan.FileCommands commands, Workspace workspace, long limitMillis) {
    this.commands = commands;
    this.workspace = workspace;
    this.limitMillis = limitMillis;
    recordingLauncher.addAll(SyncForwarder.launcher(workspace.data, workspace.scratch));
  }

  @Override
  public CrashWorkload calibrate(Path empty) {
    return new CrashWorkload(false, false, false);
  }

  /** Runs {@code --setup} in an empty directory. */
  void setUp(Path empty) throws IOException, InterruptedException {
    workspace.attach(empty);
    run(command(recordingLauncher, commands.setup(), WriteLedger.EMPTY), limitMillis);
    requireSuccess("--setup", "");
  }

  /**
   * Refuses the test if the last command failed: one that fails without a fault can show nothing.
   *
   * @param lastOutput is quoted if the command's log gives no reason
   */
  void requireSuccess(String option, String lastOutput) throws IOException {
    int exitCode = lastExitCode;
    if (exitCode == TIMED_OUT) {
      throw new BadInput(
          option
              + " takes longer than "
              + limitMillis / 1000
              + " s; --start-seconds gives it more time");
    } else if (exitCode != 0) {
      String words = lastWords().isEmpty() ? lastOutput : lastWords();
      throw new BadInput(
          option
              + " exits with code "
              + exitCode
              + " without any fault"
              + (words.isEmpty() ? "" : ": " + FindingText.plain(words))
              + " (commands run in $LAB_DATA, so programs and scripts need absolute paths)");
    }
  }

  private String lastWords() throws IOException {
    return LogReason.of(new NodeLog(log()).since(0), pid -> false);
  }

  private ProcessBuilder command(List<String> prefix, String command, WriteLedger ledger) {
    List<String> words = new ArrayList<>(prefix);
    words.addAll(List.of("/bin/sh", "-c", command));
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(workspace.data.toFile())
            .redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(log().toFile());
    Map<String, String> environment = builder.environment();
    environment.putAll(commands.environment());
    environment.putAll(ProcessFamily.environment(test, ""));
    environment.put("LAB_DATA", workspace.data.toString());
    environment.put("LAB_STARTED", Integer.toString(ledger.sent()));
    environment.put("LAB_ACKNOWLEDGED", Integer.toString(ledger.lastAcknowledged()));
    return builder;
  }

  private int run(ProcessBuilder command, long millis) throws IOException, InterruptedException {
    Process process = command.start();
    try {
      lastExitCode =
          process.waitFor(millis, TimeUnit.MILLISECONDS) ? process.exitValue() : TIMED_OUT;
      return lastExitCode;
    } finally {
      if (process.isAlive() || launcher.isEmpty()) {
        process.destroyForcibly();
        kill();
      }
    }
  }

  @Override
  public void assume(CrashWorkload workload) {}

  @Override
  public void start(Path data, boolean isFirst, Scrutiny scrutiny) throws IOException {
    release(); // Else a later check could get a PID that this run leaves in a lock file.
    workspace.attach(data);
  }

  @Override
  public void verify(WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException {
    long began = System.nanoTime();
    judge(run(check(recordingLauncher, ledger), limitMillis), began, limitMillis);
  }

  /** Writes {@code LAB_OUTPUT}, and returns the command that reads it. */
  private ProcessBuilder check(List<String> prefix, WriteLedger ledger) throws IOException {
    ProcessBuilder check = command(prefix, commands.check(), ledger);
    PrintedOutput output = PrintedOutput.copy(ledger.output(), workspace.lab.resolve("output"));
    check.environment().put("LAB_OUTPUT", output.file());
    return check;
  }

  private int screen(Path directory, WriteLedger ledger, long millis)
      throws IOException, InterruptedException {
    ProcessBuilder check = check(List.of(), ledger);
    if (screening == null || !screening.canCheck(directory)) {
      release();
      screening = new RepeatedCheck(check, launcher, directory);
    }
    int exitCode = screening.run(ledger, millis).orElse(TIMED_OUT);
    if (exitCode == TIMED_OUT) {
      kill();
    }
    return exitCode;
  }

  private void judge(int exitCode, long began, long millis) throws SubjectFailure, IOException {
    if (exitCode == TIMED_OUT) {
      throw new SubjectFailure(SymptomKind.CHECK_HANGS, "", millis / 1000);
    } else if (exitCode != 0) {
      throw new SubjectFailure(SymptomKind.CHECK_FAILS, lastWords(), exitCode);
    }
    slowestCheckMillis =
        Math.max(slowestCheckMillis, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
  }

  @Override
  public WriteOutcome write(WriteLedger ledger) throws IOException, InterruptedException {
    ProcessBuilder run =
        command(recordingLauncher, commands.run(), ledger.plus(false))
            .redirectErrorStream(false)
            .redirectError(log().toFile())
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(new File(ledger.output().orElseThrow().file())));
    return switch (run(run, limitMillis)) {
      case 0 -> WriteOutcome.ACKNOWLEDGED;
      case TIMED_OUT -> WriteOutcome.UNANSWERED;
      default -> WriteOutcome.FAILED;
    };
  }

  @Override
  public boolean staysUnavailable(WriteOutcome last) {
    return last == WriteOutcome.UNANSWERED; // The command has had the whole timeout.
  }

  @Override
  public void stop() {}

  @Override
  public void kill() {
    release();
    ProcessFamily.killAll(test);
  }

  @Override
  public void release() {
    if (screening != null) {
      screening.close();
      screening = null;
    }
  }

  @Override
  public RecoveredState recover(StateSource state, WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException {
    Path directory = workspace.refill(state);
    workspace.attach(directory);
    Workspace.FileListing before = Workspace.FileListing.of(directory);
    long patience = Math.max(LEAST_PATIENCE_MILLIS, PATIENCE_IN_CHECKS * slowestCheckMillis);
    boolean screens = scrutiny == Scrutiny.SCREEN;
    long millis =
        screens && slowestCheckMillis >= 0 ? Math.min(patience, limitMillis) : limitMillis;
    long began = System.nanoTime();
    int exitCode =
        screens && !launcher.isEmpty()
            ? screen(directory, ledger, millis)
            : run(check(launcher, ledger), millis);
    judge(exitCode, began, millis);
    return new RecoveredState(before.changes(workspace.roles()), false, ledger::equals);
  }

  @Override
  public boolean reusesProcess() {
    return false;
  }

  @Override
  public Path log() {
    return workspace.lab.resolve("command.log");
  }

  @Override
  public void close() {
    kill();
    watchdog.close();
    workspace.close();
  }
}
