package ariadne.chaos.cli;

import ariadne.checker.CheckSettings;
import ariadne.checker.model.Model;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.command.BadInput;
import picocli.CommandLine.Option;

/** The option {@code --level}. */
final class LevelOption {
  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      description =
          "The isolation level to check transactions against: read-uncommitted, read-committed,"
              + " snapshot-isolation, serializable, strict-serializable, or another level from"
              + " docs/check.md (default: strict-serializable).")
  private String name;

  void set(String level) {
    name = level;
  }

  /** The level as it was written; null if none was asked for. */
  String name() {
    return name;
  }

  /** Returns the level that was asked for, if operations of this model can break one. */
  IsolationLevel parse(Model model) {
    try {
      return new CheckSettings(null, null, false, name).level(model);
    } catch (IllegalArgumentException e) {
      throw new BadInput(e.getMessage());
    }
  }
}
