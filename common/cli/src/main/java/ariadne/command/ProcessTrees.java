package ariadne.command;

import java.util.List;

/** Ends a process together with its descendants. */
public final class ProcessTrees {
  private ProcessTrees() {}

  /**
   * Sends SIGKILL without waiting. Parents go first, since a shell that outlives its child prints
   * "Killed" and runs its next command.
   */
  public static void kill(Process process) {
    // The search reads all of /proc, and a process that has exited has no children any more.
    List<ProcessHandle> descendants =
        process.isAlive() ? process.descendants().toList() : List.of();
    // Unlike the handle, the process also closes its pipes, which blocks during a write to them.
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
