package ariadne.cli;

import ariadne.client.ClientSettings;
import ariadne.command.BadInput;

/** The factor by which a command waits longer for nodes. The playbooks and Jepsen read it too. */
record TimeoutScale(int factor) {
  private static final String VARIABLE = "ARIADNE_TIMEOUT_SCALE";

  /** Throws {@link BadInput} if the variable is invalid. */
  static TimeoutScale ofEnvironment() {
    return parse(System.getenv().getOrDefault(VARIABLE, ""));
  }

  static TimeoutScale parse(String text) {
    if (!text.matches("|[1-9][0-9]?")) {
      throw new BadInput(VARIABLE + "=" + text + ": must be an integer from 1 to 99");
    }
    return new TimeoutScale(text.isEmpty() ? 1 : Integer.parseInt(text));
  }

  ClientSettings apply(ClientSettings settings) {
    return settings.withTimeouts(
        factor * settings.operationTimeoutMillis(), factor * settings.attemptTimeoutMillis());
  }
}
