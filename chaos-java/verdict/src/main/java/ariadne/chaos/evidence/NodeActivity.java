package ariadne.chaos.evidence;

/**
 * What the busiest process of a node did over some seconds. It tells a slow node from a hung one.
 *
 * @param cpuShare of one core, for which it ran
 * @param waitShare of the time, for which it was runnable and waited for a core
 * @param progressLine the last new log line that reports progress; may be empty
 */
public record NodeActivity(double cpuShare, double waitShare, String progressLine) {
  public static final NodeActivity IDLE = new NodeActivity(0, 0, "");

  /** Idle runtimes use a few hundredths of a core. */
  private static final double MIN_CPU_SHARE = 0.2;

  /** On a loaded machine even an idle program waits a little, each time it wakes up. */
  private static final double MIN_RUNNABLE_SHARE = 0.8;

  public boolean needsCpu() {
    return cpuShare >= MIN_CPU_SHARE || cpuShare + waitShare >= MIN_RUNNABLE_SHARE;
  }

  public boolean isBusy() {
    return needsCpu() || !progressLine.isEmpty();
  }
}
