package ariadne.cli;

import ariadne.command.BadInput;
import ariadne.command.Subcommand;
import ariadne.settings.ClusterSecret;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;

/** A command for a running cluster. Exit code 0: done, 1: not done, 2: unknown. */
abstract class ClusterCommand implements Subcommand {
  @Mixin private ClusterOption cluster;

  @Override
  public Integer call() throws Exception {
    try (ClusterSession session = new ClusterSession(cluster.load(), 1, secret())) {
      return run(session);
    }
  }

  /** The secret with which the command authenticates; null for none. */
  ClusterSecret secret() {
    return null;
  }

  /** An unusable secret is no error, because the cluster may not need it. */
  final ClusterSecret optionalSecret() {
    Path file = cluster.secret();
    try {
      return Files.isReadable(file) ? ClusterSecret.read(file) : null;
    } catch (BadInput e) {
      System.err.println("ariadne: warning: " + e.getMessage());
      return null;
    }
  }

  /** Runs the command and returns its exit code. */
  abstract int run(ClusterSession session) throws Exception;

  final ClusterOption cluster() {
    return cluster;
  }
}
