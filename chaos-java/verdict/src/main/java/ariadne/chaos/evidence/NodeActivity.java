package ariadne.chaos.evidence;

/**
 * What the busiest process of a node did over some seconds. It tells a slow node from a hung one.
 *
 * @param cpuShare of one core, for which it ran
 * @param waitShare of the time, for which it was runnable and waited for a core
 */
public record NodeActivity(double cpuShare, double waitShare) {
  public static final NodeActivity IDLE = new NodeActivity(0, 0);
}
