package ariadne.chaos.plan;

import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.workload.LargeValues;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The database under test, resolved from the options, and the contract that it is judged by. */
public sealed interface Target {
  TestedProgram program();

  Contract contract();

  default TargetFolder folder() {
    return TargetFolder.NONE;
  }

  /** The container images that its nodes run. */
  default List<ImageTarget> images() {
    return switch (this) {
      case ImageTarget image -> List.of(image);
      case TieredTarget tiers ->
          tiers.byRole().values().stream().flatMap(it -> it.images().stream()).toList();
      default -> List.of();
    };
  }

  /** The second version, for the fault {@code upgrade}; empty if none is given. */
  default Optional<Target> upgraded() {
    TestedProgram next = program().withEnvironment(withUpgrade(program().environment()));
    Target upgraded =
        switch (this) {
          case ShellTarget shell ->
              new ShellTarget(
                  next, contract(), folder(), withUpgrade(shell.variables()), shell.cache());
          case ImageTarget image ->
              new ImageTarget(
                  next,
                  contract(),
                  folder(),
                  withUpgrade(image.variables()),
                  Secrets.reveal(folder().property("upgrade-image", image.image())),
                  image.arguments(),
                  image.volumes());
          case TieredTarget tiers -> {
            Map<String, Target> byRole = new LinkedHashMap<>(tiers.byRole());
            byRole.replaceAll((role, part) -> part.upgraded().orElse(part));
            yield new TieredTarget(next, contract(), folder(), byRole, tiers.portless());
          }
          default -> this;
        };
    return Optional.of(upgraded).filter(it -> !it.equals(this));
  }

  private Map<String, String> withUpgrade(Map<String, String> variables) {
    Map<String, String> all = new LinkedHashMap<>(variables);
    all.putAll(folder().upgradeVariables());
    return all;
  }

  /** Ariadne's database, with the name of an injected bug or an empty one. */
  record OwnTarget(String mutant, Contract contract) implements Target {
    public static final Contract CONTRACT =
        Contract.NEVER_STOPS.with(Contract.ContractKey.MAY_LOSE, "0");

    /** The operations of the native client. */
    public static final List<String> OPERATIONS =
        Stream.concat(Stream.of("read", "write", "cas", "delete"), LargeValues.functions().stream())
            .toList();

    @Override
    public TestedProgram program() {
      return TestedProgram.DEFAULT;
    }
  }

  /**
   * A shell command starts each node. It comes from {@code --start}, a folder or a Java class.
   *
   * @param variables of {@code --env}
   * @param cache the directory behind {@code LAB_CACHE}
   */
  record ShellTarget(
      TestedProgram program,
      Contract contract,
      TargetFolder folder,
      Map<String, String> variables,
      Path cache)
      implements Target {}

  /** Each node runs a container image. The variables are those of {@code --env}. */
  record ImageTarget(
      TestedProgram program,
      Contract contract,
      TargetFolder folder,
      Map<String, String> variables,
      String image,
      List<String> arguments,
      List<String> volumes)
      implements Target {}

  /**
   * A folder with roles.
   *
   * @param byRole how the nodes of each role start: as a shell target or as an image target
   * @param portless the roles that do not listen
   */
  record TieredTarget(
      TestedProgram program,
      Contract contract,
      TargetFolder folder,
      Map<String, Target> byRole,
      Set<String> portless)
      implements Target {}

  /** A database that is embedded or already running. The lab only connects to it. */
  record ExternalTarget(TestedProgram program, Contract contract) implements Target {}

  /**
   * A program written for Maelstrom, and its network.
   *
   * @param command of one node
   * @param firstNode the number of the first node: its name is n0 or n1
   * @param latencyMillis how long a message between nodes takes on average
   * @param latencyDistribution {@code constant}, {@code uniform} or {@code exponential}
   * @param topology which neighbours the nodes get in the workload {@code broadcast}
   */
  record MaelstromTarget(
      TestedProgram program,
      Contract contract,
      List<String> command,
      int firstNode,
      double latencyMillis,
      String latencyDistribution,
      String topology)
      implements Target {}
}
