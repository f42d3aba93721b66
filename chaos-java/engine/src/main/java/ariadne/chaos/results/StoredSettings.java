package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.shell.ShellText;
import ariadne.command.BadInput;
import ariadne.faults.schedule.FaultPace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The {@code test.edn} of a stored test. A key that an earlier release lacks reads as empty or 0.
 *
 * @param target the folder of the tested programs; empty if there is none
 * @param options of {@code ./ariadne test}, without target, time limit, seed and faults
 * @param asksForServed whether the test required a minimum availability
 * @param hasImpliedLevel whether it is from before 0.6, when the paces of hunts implied their level
 */
public record StoredSettings(
    String name,
    String startTime,
    String target,
    String mutant,
    String workload,
    List<String> nodes,
    List<String> nemeses,
    long seconds,
    long seed,
    String options,
    boolean asksForServed,
    boolean hasImpliedLevel,
    boolean sparesMajority) {
  public static final String FILE = "test.edn";

  /**
   * Reads the directory of a test.
   *
   * @throws BadInput if the file is missing or malformed
   */
  public static StoredSettings read(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    BadInput.require(Files.exists(file), "there are no results of a test in " + directory);
    EdnMap test = EdnMap.read(file);
    return new StoredSettings(
        test.text("name"),
        test.text("start-time"),
        test.text("target"),
        test.text("mutant"),
        test.text("workload"),
        test.texts("nodes"),
        test.texts("nemesis"),
        test.number("time-limit"),
        test.number("seed"),
        withPace(test.text("options"), test.number("seed")),
        test.has("served"),
        !test.has("level"),
        test.isTrue("spare-majority"));
  }

  /** Whether the test had nothing but failovers. */
  public boolean isFailoverTest() {
    return pace().equals(FaultPace.FAILOVER.label());
  }

  /** The value of {@code --pace}; empty if the test stored no options. */
  String pace() {
    return options.replaceFirst("(?s)(?:.*?--pace (\\w+))?.*", "$1");
  }

  /** Up to 0.8.0, a test left out the pace if the number of digits of its seed implied it. */
  private static String withPace(String options, long seed) {
    if (options.isEmpty() || ShellText.split(options).contains("--pace")) {
      return options;
    }
    FaultPace pace =
        seed >= 10_000_000_000L
            ? FaultPace.DENSE
            : seed >= 1_000_000_000 ? FaultPace.STANDARD : FaultPace.SPACED;
    return " --pace " + pace.label() + " " + options.stripLeading();
  }
}
