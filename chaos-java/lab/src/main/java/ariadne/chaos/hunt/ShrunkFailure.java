package ariadne.chaos.hunt;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.replay.FailureRate;
import ariadne.chaos.replay.MinimalFaults;
import java.util.Optional;

/** A minimized failure, and the path of the program that repeats it. */
public record ShrunkFailure(String program, MinimalFaults faults) {
  static ShrunkFailure of(EdnMap line, String place) {
    return new ShrunkFailure(
        place + line.text("program"),
        new MinimalFaults(
            line.texts("kinds").stream().sorted().toList(),
            line.text("schedule"),
            rate(line, "with"),
            rate(line, "without"),
            Optional.of(rate(line, "with-kills")).filter(it -> line.has("with-kills"))));
  }

  /** A control that names no number of tests had as many as the minimized faults. */
  private static FailureRate rate(EdnMap line, String key) {
    String runs = line.has(key + "-of") ? key + "-of" : "of";
    return new FailureRate((int) line.number(key), (int) line.number(runs));
  }

  EdnMap line(HuntFailure failure) {
    return HuntLine.of(HuntLine.SHRUNK)
        .with("directory", failure.directory())
        .with("finding", (long) failure.finding())
        .with("program", program)
        .with("kinds", faults.kinds())
        .with("schedule", faults.schedule())
        .with("with", (long) faults.with().failed())
        .with("of", (long) faults.with().runs())
        .with("without", (long) faults.without().failed())
        .with("without-of", (long) faults.without().runs())
        .withOptional("with-kills", faults.withKills().map(it -> (long) it.failed()))
        .withOptional("with-kills-of", faults.withKills().map(it -> (long) it.runs()));
  }
}
