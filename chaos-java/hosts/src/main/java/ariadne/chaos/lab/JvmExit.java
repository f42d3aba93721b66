package ariadne.chaos.lab;

/**
 * On SIGTERM or SIGHUP, a shutdown hook closes the lab while the test's threads still run. What
 * they observe from then on is no failure of the database or of the lab.
 */
public final class JvmExit {
  private JvmExit() {}

  /** Registers a shutdown hook, unless the exit has begun. Another hook may be the caller. */
  public static void addHook(Thread hook) {
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException e) {
      return; // The JVM halts once the earlier hooks have finished.
    }
  }

  public static boolean hasBegun() {
    try {
      Runtime.getRuntime().removeShutdownHook(new Thread(() -> {})); // Java has no direct query.
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }

  /** Does not return once the exit has begun. The caller must hold no lock that a hook needs. */
  public static void blockIfBegun() throws InterruptedException {
    if (hasBegun()) {
      Thread.sleep(Long.MAX_VALUE);
    }
  }
}
