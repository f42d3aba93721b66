package ariadne.chaos.cli;

import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.command.BadInput;
import picocli.CommandLine.Option;

/** The options by which a database declares behaviour that would otherwise be suspected. */
final class ContractOptions {
  @Option(
      names = "--quorum",
      paramLabel = "N",
      description =
          "Number of nodes that the database needs to be available: majority, all, or a number"
              + " (default: undeclared; availability assumes a majority).")
  private String quorum;

  @Option(
      names = "--may-exit",
      paramLabel = "KINDS",
      description =
          "Faults under which a node may exit by design, such as partition,disk. With never, such"
              + " an exit is a proved finding.")
  private String mayExit;

  @Option(
      names = "--needs-restart",
      paramLabel = "KINDS",
      description =
          "Faults after which a node needs a restart by design, such as disk. With never, the lab"
              + " does not try a restart, and a node that needs one is a proved finding.")
  private String needsRestart;

  @Option(
      names = "--may-lag",
      paramLabel = "SECONDS",
      description =
          "Allow stale reads. The final reads must be up to date, and start this long after the"
              + " nodes have recovered.")
  private String mayLag;

  /**
   * The contract with these options, which win over what it declares.
   *
   * @param served the option of that name; null if it was not given
   * @throws BadInput for a bad value
   */
  Contract over(Contract declared, String served) {
    Contract contract = with(declared, ContractKey.QUORUM, quorum);
    contract = with(contract, ContractKey.MAY_EXIT, mayExit);
    contract = with(contract, ContractKey.NEEDS_RESTART, needsRestart);
    contract = with(contract, ContractKey.MAY_LAG, mayLag);
    return with(contract, ContractKey.SERVED, served);
  }

  static Contract with(Contract contract, ContractKey key, String value) {
    BadInput.require(!"".equals(value), "--" + key.label() + " needs a value");
    try {
      return value == null ? contract : contract.with(key, value);
    } catch (IllegalArgumentException e) {
      throw new BadInput("--" + e.getMessage());
    }
  }
}
