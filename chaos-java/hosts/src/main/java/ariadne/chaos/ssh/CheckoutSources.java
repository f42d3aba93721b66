package ariadne.chaos.ssh;

import ariadne.chaos.lab.LabException;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Compares a deployed node with the sources of a checkout, as the Jepsen suite does. */
record CheckoutSources(Path home) {
  /**
   * Returns a warning unless the deployed archive was built from these sources. An installation
   * without sources gets none. Blocks while the sources are hashed.
   *
   * @param deployed the archive's fingerprint, KIND:HASH; empty if it has none. An archive with
   *     mutants is compared with the sources of its own kind
   * @throws BadInput instead of a warning, unless the user has asked for the deployed node
   */
  Optional<String> check(String deployed, boolean acceptsDeployed) {
    Path script = home.resolve("node-java/archive/fingerprint");
    if (!Files.isExecutable(script)) {
      return Optional.empty();
    }
    String own = fingerprint(script, deployed.split(":", -1)[0]);
    if (!own.isEmpty() && own.equals(deployed)) {
      return Optional.empty();
    }
    BadInput.require(
        acceptsDeployed,
        "the deployed node "
            + (own.isEmpty() ? "may differ" : "differs")
            + " from the one in this checkout; deploy the checkout with ansible-playbook site.yml"
            + " and your options, or test the deployed node with --deployed");
    return Optional.of(
        own.isEmpty()
            ? "The deployed node may differ from the one in this checkout."
            : "This test does NOT cover the node in this checkout: the deployed one differs.");
  }

  /** Empty if the script knows no such kind of archive. */
  private static String fingerprint(Path script, String kind) {
    ProcessBuilder builder =
        new ProcessBuilder(script.toString(), kind).redirectError(ProcessBuilder.Redirect.DISCARD);
    try (var output = builder.start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new LabException("cannot run " + script + ": " + e.getMessage(), e);
    }
  }
}
