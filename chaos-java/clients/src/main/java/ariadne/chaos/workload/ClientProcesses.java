package ariadne.chaos.workload;

import ariadne.command.ProcessTrees;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The processes of all clients. They end with the JVM: one that waits for a node would stay. */
public final class ClientProcesses {
  private static final Map<Process, Runnable> RUNNING = new ConcurrentHashMap<>();
  private static final ReadWriteLock LOCK = new ReentrantReadWriteLock();

  /** Guarded by {@link #LOCK}. Workers go on while the JVM exits, and must start nothing. */
  private static boolean isExiting;

  static {
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(ClientProcesses::endAll));
    } catch (IllegalStateException e) {
      isExiting = true;
    }
  }

  private ClientProcesses() {}

  /** Starts a process, which the caller must pass to {@link #end}. */
  public static Process start(ProcessBuilder builder) throws IOException {
    return start(builder, () -> {});
  }

  /**
   * The same for a process with temporary files, which an action removes if the JVM exits first.
   */
  public static Process start(ProcessBuilder builder, Runnable removeFiles) throws IOException {
    LOCK.readLock().lock();
    try {
      if (isExiting) {
        throw new IOException("the lab is exiting");
      }
      Process process = builder.start();
      RUNNING.put(process, removeFiles);
      return process;
    } finally {
      LOCK.readLock().unlock();
    }
  }

  /** Kills the process with its descendants, if it still runs. Does not wait. */
  public static void end(Process process) {
    ProcessTrees.kill(process);
    RUNNING.remove(process);
  }

  private static void endAll() {
    LOCK.writeLock().lock();
    try {
      isExiting = true;
    } finally {
      LOCK.writeLock().unlock();
    }
    RUNNING.keySet().forEach(ProcessTrees::kill);
    RUNNING.values().forEach(Runnable::run);
  }
}
