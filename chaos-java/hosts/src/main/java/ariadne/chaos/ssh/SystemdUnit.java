package ariadne.chaos.ssh;

import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.process.RunLog;
import ariadne.command.ShellQuotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The systemd unit of the node on one machine, and every process that it has had. */
final class SystemdUnit {

  private static final String SHOW =
      "systemctl show -p ActiveState -p Result -p MainPID"
          + " -p ExecMainCode -p ExecMainStatus -p InvocationID ";
  // To all processes, by default. systemd before 252 has another name for the option that says so.
  private static final String KILL = "systemctl kill --signal=";

  static final long START_TIMEOUT_MILLIS = 60_000;
  // After 90 s systemd itself kills a process that does not stop.
  static final long STOP_TIMEOUT_MILLIS = 120_000;
  private static final int KILLED_BY_SIGNAL = 2;
  // Of the log, where the last words of a process are.
  private static final int END_BYTES = 100_000;
  // Ids of messages in the journal, from sd-messages.h.
  private static final String UNIT_STARTED = "39f53479d3a045ac8e11786248231fbf";
  private static final String UNIT_FAILED = "d9b373ed55a64feb8242e02dbe79a49c";

  private final SshMachine machine;
  private final RemoteProgram program;
  private final String unit;
  private final boolean expectRestarts;

  /** Systemd is polled, so the end of a process has the time at which the lab noticed it. */
  private final List<NodeRun> endedRuns = new ArrayList<>();

  private long startNanos;
  private long logStart;
  private boolean shouldRun;
  private String invocationId = "";
  private String journalCursor = "";
  private long startsByLab;
  private long knownFailures;

  SystemdUnit(SshMachine machine, RemoteProgram program, boolean expectRestarts) {
    this.machine = machine;
    this.program = program;
    unit = program.unit();
    this.expectRestarts = expectRestarts;
  }

  /** Stops the node. Restarts count from here on. */
  synchronized void prepare() {
    stop();
    if (expectRestarts) {
      rememberJournalPosition();
    }
  }

  /** Stops the node, even if a lab left it paused. */
  synchronized void stop() {
    shouldRun = false;
    // A paused process does not react to SIGTERM.
    machine.attempt(KILL + "CONT " + unit);
    machine.run(stopCommand(unit), STOP_TIMEOUT_MILLIS);
  }

  /** Also succeeds if the unit does not exist (5), as a transient one that is stopped already. */
  static String stopCommand(String unit) {
    return "{ said=$(systemctl stop %1$s 2>&1) || [ $? = 5 ] || { echo \"$said\"; false; }; }"
            .formatted(unit)
        + " && { systemctl reset-failed "
        + unit
        + " 2>/dev/null; true; }";
  }

  /** The size of the log now. */
  long logBytes() {
    return Long.parseLong(machine.run("stat -c %s " + program.log() + " 2>/dev/null || echo 0"));
  }

  /** The end of what the last process logged. */
  synchronized List<String> lastLines() {
    return machine
        .attempt("tail -c +" + (logStart + 1) + " " + program.log() + " | tail -c " + END_BYTES)
        .output()
        .lines()
        .toList();
  }

  synchronized void start() {
    if (isRunning()) {
      return;
    }
    logStart = logBytes();
    program.start();
    invocationId = readState().getOrDefault("InvocationID", "");
    shouldRun = true;
    startNanos = System.nanoTime();
    startsByLab++;
  }

  /** Sends SIGKILL to all processes of the unit and waits until they are gone. */
  synchronized void kill() {
    if (!isRunning()) {
      return;
    }
    shouldRun = false;
    knownFailures++;
    recordEnd(RunEnd.KILLED_BY_LAB, Optional.empty());
    machine.run(
        KILL
            + "KILL "
            + unit
            + """

            for i in $(seq 200); do
              case $(systemctl show -p ActiveState --value %s) in failed | inactive) exit 0 ;; esac
              sleep 0.05
            done
            echo survived SIGKILL
            exit 1\
            """
                .formatted(unit));
  }

  synchronized void pause() {
    signal("STOP");
  }

  synchronized void resume() {
    signal("CONT");
  }

  private void signal(String signal) {
    if (isRunning()) {
      RootShell.CommandResult result = machine.attempt(KILL + signal + " " + unit);
      if (result.exitCode() != 0 && isRunning()) {
        throw new LabException(
            "SIG"
                + signal
                + " to the node of "
                + machine.host()
                + " failed: "
                + SshMachine.oneLine(result.output()));
      }
    }
  }

  /** Whether the process exists. Also records what happened since the last call. */
  synchronized boolean isRunning() {
    Map<String, String> state = readState();
    boolean running = !"0".equals(state.getOrDefault("MainPID", "0"));
    if (!shouldRun) {
      return running;
    }
    String currentId = state.getOrDefault("InvocationID", "");
    boolean restarted = running && !currentId.equals(invocationId);
    if (restarted) {
      invocationId = currentId;
      if (!expectRestarts) {
        recordEnd(RunEnd.RESTARTED_BY_OTHERS, Optional.empty());
      }
    } else if (!running && !stoppedForRestart(state)) {
      shouldRun = false;
      knownFailures++;
      recordEnd(RunEnd.EXITED, exitCode(state));
    }
    return running;
  }

  /** Whether somebody stopped the node normally, as {@code --expect-restarts} allows. */
  private boolean stoppedForRestart(Map<String, String> state) {
    return expectRestarts && "success".equals(state.get("Result"));
  }

  private static Optional<Integer> exitCode(Map<String, String> state) {
    boolean isSignal =
        Integer.toString(KILLED_BY_SIGNAL).equals(state.get("ExecMainCode"))
            || Set.of("signal", "core-dump").contains(state.getOrDefault("Result", ""));
    return Optional.ofNullable(state.get("ExecMainStatus"))
        .filter(status -> status.matches("\\d{1,3}"))
        .map(status -> Integer.parseInt(status) + (isSignal ? FatalSignal.EXIT_CODE_BASE : 0));
  }

  private void recordEnd(RunEnd end, Optional<Integer> exitCode) {
    endedRuns.add(currentRun(end, exitCode));
    startNanos = endedRuns.getLast().endNanos();
  }

  private NodeRun currentRun(RunEnd end, Optional<Integer> exitCode) {
    NodeRun run =
        NodeRun.observed(machine.name(), startNanos, Optional.of(startNanos), end, exitCode);
    return RunLog.withLog(run, lastLines(), pid -> false);
  }

  private Map<String, String> readState() {
    return Deployment.parseProperties(machine.run(SHOW + unit));
  }

  /** The processes of the node. Restarts that are expected do not count. */
  synchronized List<NodeRun> runs() {
    isRunning();
    if (expectRestarts && !journalCursor.isEmpty()) {
      // After a restart systemd no longer shows how the node ended before, but the journal does.
      for (long failures = countInJournal(UNIT_FAILED); knownFailures < failures; knownFailures++) {
        recordEnd(RunEnd.EXITED, Optional.empty());
      }
    }
    List<NodeRun> runs = new ArrayList<>(endedRuns);
    if (shouldRun) {
      runs.add(currentRun(RunEnd.STILL_RUNNING, Optional.empty()));
    }
    return runs;
  }

  /** How often somebody else started the node since the test began. */
  synchronized long restartsByOthers() {
    return journalCursor.isEmpty() ? 0 : Math.max(0, countInJournal(UNIT_STARTED) - startsByLab);
  }

  private void rememberJournalPosition() {
    journalCursor =
        machine
            .run("journalctl -u " + unit + " -n 0 --show-cursor")
            .replaceAll("(?s).*-- cursor: (\\S+).*", "$1");
    startsByLab = 0;
    knownFailures = 0;
  }

  private long countInJournal(String message) {
    return Long.parseLong(
        machine.run(
            "journalctl -q -o cat --after-cursor="
                + ShellQuotes.quote(journalCursor)
                + " -u "
                + unit
                + " MESSAGE_ID="
                + message
                + " | wc -l"));
  }
}
