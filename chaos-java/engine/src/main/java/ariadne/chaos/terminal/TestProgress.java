package ariadne.chaos.terminal;

import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Prints the progress of a test: each second on a terminal, every ten seconds elsewhere. */
public final class TestProgress {
  private static final int FILE_PERIOD_SECONDS = 10;

  private final TestOutput output;
  private final LongSupplier endMillis;
  private final LongSupplier okCount;
  private final Supplier<List<String>> faults;
  private long lastOkCount;
  private int lastSecond;

  /**
   * @param okCount number of successful operations so far
   * @param faults descriptions of the faults that are active now
   */
  public TestProgress(
      TestOutput output,
      LongSupplier endMillis,
      LongSupplier okCount,
      Supplier<List<String>> faults) {
    this.output = output;
    this.endMillis = endMillis;
    this.okCount = okCount;
    this.faults = faults;
  }

  /** Must be called about once a second. */
  public void second(int second) {
    if (second <= lastSecond || (!output.isLive() && second % FILE_PERIOD_SECONDS != 0)) {
      return;
    }
    long ok = okCount.getAsLong();
    long rate = (ok - lastOkCount) / (second - lastSecond);
    lastOkCount = ok;
    lastSecond = second;
    output.status(
        String.format(
                Locale.ROOT,
                "%3d/%d s  %,d ok  %,d/s  %s",
                second,
                endMillis.getAsLong() / 1000,
                ok,
                rate,
                String.join("; ", faults.get()))
            .stripTrailing());
  }
}
