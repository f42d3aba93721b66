package ariadne.settings;

import ariadne.command.BadInput;

/** The factor of all timeouts on a slow machine. The playbooks and Jepsen read it too. */
public record TimeoutScale(int factor) {
  private static final String VARIABLE = "ARIADNE_TIMEOUT_SCALE";

  /** Throws {@link BadInput} if the variable is invalid. */
  public static TimeoutScale ofEnvironment() {
    return parse(System.getenv().getOrDefault(VARIABLE, ""));
  }

  static TimeoutScale parse(String text) {
    if (!text.matches("|[1-9][0-9]?")) {
      throw new BadInput(VARIABLE + "=" + text + ": must be an integer from 1 to 99");
    }
    return new TimeoutScale(text.isEmpty() ? 1 : Integer.parseInt(text));
  }
}
