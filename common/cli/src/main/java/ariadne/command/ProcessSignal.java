package ariadne.command;

import java.lang.invoke.MethodHandle;

/** The signals that Java's own API cannot send. The first use of the class takes some 100 ms. */
public enum ProcessSignal {
  INT(2, 2),
  KILL(9, 9),
  STOP(19, 17),
  CONT(18, 19);

  private static final MethodHandle FUNCTION = CLibrary.function("kill");

  private final int number;

  ProcessSignal(int onLinux, int onBsd) {
    number = System.getProperty("os.name").equals("Linux") ? onLinux : onBsd;
  }

  /** Links the C library now, so that the first signal is not late. */
  public static void prepare() {
    CLibrary.call(FUNCTION, ProcessHandle.current().pid(), 0, 0, 0, 0);
  }

  /** Signals a process. One that has ended is no error. Does not block. */
  public void send(long pid) {
    CLibrary.call(FUNCTION, single(pid), number, 0, 0, 0);
  }

  /** Signals the process group of this leader. */
  public void sendToGroup(long leader) {
    CLibrary.call(FUNCTION, -single(leader), number, 0, 0, 0);
  }

  /** To the kernel, smaller numbers mean the caller's own group, or all processes. */
  private static long single(long pid) {
    if (pid <= 1) {
      throw new IllegalArgumentException(pid + " is no process that may be signalled");
    }
    return pid;
  }
}
