package ariadne.bench.aeron;

import ariadne.bench.peer.PeerClient;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerProcesses;
import ariadne.command.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;

/** A running Aeron cluster. */
record AeronPeerCluster(PeerProcesses processes, int[] ports, Path drivers) implements PeerCluster {
  @Override
  public int leader() throws Exception {
    try (AeronClient client = open()) {
      return client.leader();
    }
  }

  /** The client learns from the cluster which node leads, so it always knows all members. */
  @Override
  public PeerClient client(int outstanding, int leader, boolean leaderOnly) throws Exception {
    return open();
  }

  private AeronClient open() throws IOException {
    StringJoiner endpoints = new StringJoiner(",");
    for (int i = 0; i < ports.length / AeronNode.PORTS; i++) {
      endpoints.add(i + "=" + AeronNode.address(ports, i, 0));
    }
    return new AeronClient(
        Files.createTempDirectory(drivers, "client").resolve("driver"), endpoints.toString());
  }

  @Override
  public void close() {
    processes.close();
    try {
      FileTrees.delete(drivers);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
