package ariadne.chaos.hunt;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.shrink.MinimalFaults;
import java.util.Optional;

/** A minimized failure, and the path of the program that repeats it. */
public record ShrunkFailure(String program, MinimalFaults faults) {
  static ShrunkFailure of(EdnMap line, String place) {
    return new ShrunkFailure(
        place + line.text("program"),
        new MinimalFaults(
            line.texts("kinds").stream().sorted().toList(),
            line.text("schedule"),
            (int) line.number("with"),
            (int) line.number("without"),
            (int) line.number("of"),
            Optional.of((int) line.number("with-kills")).filter(it -> line.has("with-kills"))));
  }
}
