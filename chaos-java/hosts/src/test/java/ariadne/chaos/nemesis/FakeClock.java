package ariadne.chaos.nemesis;

/** Time only passes while the nemesis waits. */
final class FakeClock implements NemesisClock {
  private volatile long nanos = 5_000_000_000L;
  volatile boolean woken;

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public void waitUntil(long until) {
    if (!woken) {
      nanos = Math.max(nanos, until);
    }
  }

  @Override
  public void wake() {
    woken = true;
  }
}
