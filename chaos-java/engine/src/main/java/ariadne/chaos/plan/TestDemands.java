package ariadne.chaos.plan;

import static ariadne.command.BadInput.require;

import ariadne.faults.kinds.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The conditions that a test must create before it can pass. */
public record TestDemands(FaultDemand faults, List<Requirement> requirements) {
  /** For a test that another command runs, and whose coverage that command judges itself. */
  public static final TestDemands NONE = new TestDemands(FaultDemand.NONE, List.of());

  /**
   * The options that give these demands to a command with {@code --nemesis} or {@code --schedule}.
   *
   * @param folder whose key {@code require} they must override
   */
  public List<String> arguments(TargetFolder folder, boolean hasFaults) {
    List<String> words = new ArrayList<>();
    if (hasFaults && faults != FaultDemand.EACH) {
      words.addAll(TestSpec.option("--require-faults", faults.label()));
    }
    if (!requirements.isEmpty() || !folder.property("require", "").isEmpty()) {
      words.addAll(TestSpec.option("--require", Requirement.format(requirements)));
    }
    return words;
  }

  /** Rejects a requirement that the test could never meet. */
  void check(TestSpec test) {
    for (Requirement it : requirements) {
      String option = "--require " + it.text() + ": ";
      switch (it.measure()) {
        case EVENT -> {
          Set<String> declared = test.target().folder().events().keySet();
          require(
              declared.contains(it.name()),
              option
                  + "declare the event as %s=TEXT in target.properties".formatted(it.counter())
                  + (declared.isEmpty() ? "" : ", or name one of " + String.join(", ", declared)));
        }
        case FAULT ->
            require(
                test.faultKinds().contains(FaultKind.of(it.name())),
                option + "the test has no such fault; add it to --nemesis or the schedule");
        case OK, FAILOVERS, FAULTS -> {}
      }
    }
  }
}
