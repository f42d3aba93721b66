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

  private long slowestCheckMillis;

  /**
   * @param limitMillis how long a command may take
   */
  CommandSubject(CrashPlan.FileCommands commands, Workspace workspace, long limitMillis) {
    this.commands = commands;
    this.workspace = workspace;
    this.limitMillis = limitMillis;
  }

  /** Runs everything once without a fault, since a command that fails then can show nothing. */
  @Override
  public CrashWorkload calibrate() throws IOException, InterruptedException {
    workspace.attach(workspace.refill(empty -> {}));
    require("--setup", run(commands.setup(), WriteLedger.EMPTY, limitMillis));
    require("--run", run(commands.run(), WriteLedger.EMPTY.plus(false), limitMillis));
    long began = System.nanoTime();
    require("--check", run(commands.check(), WriteLedger.EMPTY.plus(true), limitMillis));
    slowestCheckMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    return new CrashWorkload(false, false);
  }

  private void require(String option, int exitCode) throws IOException {
    if (exitCode == TIMED_OUT) {
      throw new BadInput(
          option
              + " takes longer than "
              + limitMillis / 1000
              + " s; --start-seconds gives it more time");
    } else if (exitCode != 0) {
      String words = lastWords();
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

  private int run(String command, WriteLedger ledger, long millis)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(launcher);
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
    Process process = builder.start();
    try {
      return process.waitFor(millis, TimeUnit.MILLISECONDS) ? process.exitValue() : TIMED_OUT;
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
  public void start(Path data, boolean isFirst, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException {
    workspace.attach(data);
    if (isFirst && run(commands.setup(), WriteLedger.EMPTY, limitMillis) != 0) {
      throw new SubjectFailure(SymptomKind.EXITS, lastWords(), 0);
    }
  }

  @Override
  public void verify(WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException {
    check(ledger, limitMillis);
  }

  private void check(WriteLedger ledger, long millis)
      throws SubjectFailure, IOException, InterruptedException {
    long began = System.nanoTime();
    int exitCode = run(commands.check(), ledger, millis);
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
    return switch (run(commands.run(), ledger.plus(false), limitMillis)) {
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
    ProcessFamily.killAll(test);
  }

  @Override
  public void release() {}

  @Override
  public RecoveredState recover(StateSource state, WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException {
    Path directory = workspace.refill(state);
    workspace.attach(directory);
    Workspace.FileListing before = Workspace.FileListing.of(directory);
    long screening = Math.max(LEAST_PATIENCE_MILLIS, PATIENCE_IN_CHECKS * slowestCheckMillis);
    check(ledger, scrutiny != Scrutiny.SCREEN ? limitMillis : Math.min(screening, limitMillis));
    return new RecoveredState(before.changes(), false, ledger::equals);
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
