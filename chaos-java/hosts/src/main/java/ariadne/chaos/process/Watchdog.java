package ariadne.chaos.process;

import ariadne.chaos.lab.LabException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Kills what a test has started when the lab dies without a chance to do so, for example by
 * SIGKILL.
 *
 * <p>It is a shell process that reads which processes to watch. When its input ends, the lab is
 * dead, and the shell kills them with all others that have the mark of the test.
 */
public final class Watchdog implements AutoCloseable {
  // What it looks for comes as variables: as arguments, pkill -f might find them.
  private static final String SCRIPT =
      """
      trap '' INT TERM HUP
      pids=' '
      while read -r line; do
        pid=${line#?}
        case $line in
          +*) pids="$pids$pid " ;;
          !*)
            eval "$CLEAN_UP"
            exit
            ;;
          -*) pids="${pids%%" $pid "*} ${pids#*" $pid "}" ;;
        esac
      done
      [ -z "$GROUP" ] || echo 1 >"$GROUP/cgroup.kill"
      for pid in $pids; do
        kill -s KILL -- "-$pid" 2>/dev/null || kill -s KILL "$pid" 2>/dev/null
      done
      for round in 1 2 3 4 5 6 7 8 9; do
        left=$(grep -ls "LAB_PROCESS=$TEST/" /proc/[0-9]*/environ)
        for file in $left; do
          pid=${file#/proc/}
          kill -s KILL "${pid%/*}"
        done
        [ -z "$GROUP" ] || rmdir "$GROUP"/*/
        [ -z "$left" ] && { [ -z "$GROUP" ] || rmdir "$GROUP"; } && break
        sleep 0.1 || sleep 1
      done
      eval "$CLEAN_UP"
      """;

  private final Process shell;
  private final String cleanUp;
  private volatile boolean staysUntilExit;

  /**
   * @param test what the marks of its processes begin with; see {@link ProcessFamily}
   * @param group with all nodes of the test
   * @param cleanUp a command that runs when the nodes are dead, however the lab ends; may be empty
   */
  public Watchdog(String test, Optional<ControlGroup> group, String cleanUp) {
    this.cleanUp = cleanUp;
    List<String> command = new ArrayList<>(ProcessFamily.ownSession());
    command.addAll(List.of("/bin/sh", "-c", SCRIPT));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("TEST", test);
    builder.environment().put("GROUP", group.map(all -> all.directory().toString()).orElse(""));
    builder.environment().put("CLEAN_UP", cleanUp);
    try {
      shell = builder.start();
    } catch (IOException e) {
      throw new LabException("cannot run /bin/sh: " + e.getMessage(), e);
    }
  }

  public void watch(long pid) {
    send("+" + pid);
  }

  public void unwatch(long pid) {
    send("-" + pid);
  }

  private synchronized void send(String line) {
    try {
      shell.outputWriter().append(line + "\n").flush();
    } catch (IOException e) {
      // The shell is gone. The lab still kills its nodes when it exits normally.
      shell.destroyForcibly();
    }
  }

  /** Lets the shell outlive {@link #close} and kill what is left, unless it must clean up first. */
  public void keepUntilExit() {
    staysUntilExit = true;
  }

  /** Cleans up, and ends the shell without killing anything. Call it when the nodes are dead. */
  @Override
  public void close() {
    if (staysUntilExit && cleanUp.isEmpty()) {
      return;
    } else if (!cleanUp.isEmpty()) {
      send("!");
      try {
        shell.waitFor();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    shell.destroyForcibly();
  }
}
