package ariadne.process;

import ariadne.audit.BlockId;
import ariadne.audit.ChainPrefix;
import ariadne.audit.ChainSource;
import ariadne.audit.DirectoryChain;
import ariadne.audit.ExportedChain;
import ariadne.audit.SalvagedChain;
import ariadne.audit.StateReport;
import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.command.BadInput;
import ariadne.kv.Bytes;
import ariadne.repair.InitialState;
import ariadne.settings.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An export that was verified and replayed, from which a new cluster can start.
 *
 * @param cluster the id of the exported cluster
 */
record VerifiedBackup(String cluster, BlockId head, InitialState state) {
  /** This key links the new chain to the old one. Its value is "CLUSTER HEIGHT:HASH". */
  static final String ORIGIN_KEY = "ariadne/restored-from";

  /** Throws {@link BadInput} unless the file passes the check. */
  static VerifiedBackup read(Path export, RestoreCheck check) {
    try (ChainSource source =
        check.salvage() ? salvage(export, check) : new ExportedChain(export)) {
      StateReport report =
          check.verify(check.height() == null ? source : new ChainPrefix(source, check.height()));
      BlockId head = report.coverage().head();
      Bytes origin = utf8(source.cluster() + " " + head);
      return new VerifiedBackup(
          source.cluster(), head, InitialState.afterPut(report.store(), utf8(ORIGIN_KEY), origin));
    } catch (ChainException | IOException e) {
      throw new BadInput(
          "nothing was restored: "
              + e.getMessage()
              + (check.salvage() || !Files.isRegularFile(export)
                  ? ""
                  : "; if the file is damaged, --salvage uses its intact parts"));
    }
  }

  private static ChainSource salvage(Path source, RestoreCheck check)
      throws ChainException, IOException {
    if (Files.isDirectory(source)) {
      try (DirectoryChain directory = new DirectoryChain(source)) {
        Optional<String> undecided =
            directory.describeUndecided(check.height() == null ? Long.MAX_VALUE : check.height());
        if (undecided.isPresent()) {
          throw new ChainException(
              undecided.get()
                  + ", and such writes may have been acknowledged; restore the file that chain"
                  + " export --salvage --state --include-undecided writes");
        }
      }
    }
    return SalvagedChain.open(source, check.warnings());
  }

  private static Bytes utf8(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Formats a node's directory, and returns a line for the operator. */
  String restore(NodeConfig node) {
    if (!ChainStore.isUnformatted(node.data())) {
      throw new BadInput(node.data() + " has data, which a restore never overwrites; move it away");
    } else if (node.cluster().equals(cluster)) {
      // Surviving nodes of the old cluster would take this one for a member.
      throw new BadInput(
          "a restore creates a new cluster, but cluster.secret is the old one;"
              + " remove it from every node");
    } else if (node.joins()) {
      throw new BadInput("a node with id= gets its data from the members; omit --restore");
    }
    state.format(node);
    return "restored the state at block %s; every member needs this same backup%n".formatted(head);
  }
}
