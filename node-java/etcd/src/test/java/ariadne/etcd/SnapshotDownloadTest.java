package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.etcd.api.EtcdApi.SnapshotRequest;
import ariadne.etcd.api.EtcdApi.SnapshotResponse;
import ariadne.etcd.api.MaintenanceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SnapshotDownloadTest {
  @TempDir private Path dir;

  private List<String> snapshotFolders() throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith("snapshot-"))
          .toList();
    }
  }

  @Test
  void aDownloadUsesNoDisk() throws Exception {
    try (ServedNode node = new ServedNode(dir)) {
      for (int i = 0; i < 20; i++) {
        node.keys.put(ServedNode.put("k" + i, "v".repeat(1_000_000)));
      }
      ManagedChannel channel = NettyChannelBuilder.forTarget(node.address).usePlaintext().build();
      Path backup = dir.resolve("backup");
      try (OutputStream out = Files.newOutputStream(backup)) {
        Iterator<SnapshotResponse> parts =
            MaintenanceGrpc.newBlockingStub(channel).snapshot(SnapshotRequest.getDefaultInstance());
        while (parts.hasNext()) {
          parts.next().getBlob().writeTo(out);
          assertThat(snapshotFolders()).isEmpty();
        }
      } finally {
        channel.shutdownNow();
      }
      assertThat(EtcdSnapshot.read(backup).keyValues()).hasSize(20);
    }
  }
}
