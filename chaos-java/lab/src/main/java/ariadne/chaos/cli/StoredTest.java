package ariadne.chaos.cli;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.results.RunResult;
import ariadne.command.BadInput;
import ariadne.faults.FaultSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What is needed to repeat a test of the store, from its {@code test.edn} and {@code schedule.txt}.
 *
 * @param target the folder of the tested programs; empty if there is none
 * @param seconds its time limit
 * @param options of {@code ./ariadne test}, without target, time limit, seed and schedule
 * @param asksForServed whether they have {@code --served}
 */
record StoredTest(
    RunResult result,
    String target,
    String options,
    boolean asksForServed,
    long seed,
    int seconds,
    List<String> nodes,
    FaultSchedule schedule) {
  /**
   * Reads the folder of a test.
   *
   * @throws BadInput when there is none, or it can't be read
   */
  static StoredTest read(Path directory) throws IOException {
    RunResult result = RunResult.read(directory);
    BadInput.require(
        Files.exists(directory.resolve("test.edn")),
        "there are no results of a test in " + directory);
    EdnMap test = EdnMap.read(directory.resolve("test.edn"));
    try {
      int seconds = Math.toIntExact(test.number("time-limit"));
      return new StoredTest(
          result,
          test.text("target"),
          test.text("options"),
          test.has("served"),
          test.number("seed"),
          seconds,
          test.texts("nodes"),
          FaultSchedule.parse(
              Files.readString(directory.resolve("schedule.txt")), seconds * 1000L));
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new BadInput("the files in " + directory + " can't be read: " + e.getMessage());
    }
  }
}
