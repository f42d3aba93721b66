package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.ChainStore;
import ariadne.chain.PrivateFiles;
import ariadne.command.BadInput;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The first start of a member, and what later ones make of it. */
class ClusterFlagsTest {
  private static final String HTTP = "http://";

  @TempDir private Path dir;

  private NodeConfig start(String clientUrls, String... flags) {
    ClusterFlags cluster = new ClusterFlags();
    ServiceFlags service = new ServiceFlags();
    new CommandLine(service).parseArgs("--listen-client-urls=" + clientUrls);
    String directory = "--data-dir=" + dir.resolve("data");
    new CommandLine(cluster)
        .parseArgs(Stream.concat(Stream.of(directory), Stream.of(flags)).toArray(String[]::new));
    return cluster.member(service::advertisedClientUrls, null, false).config();
  }

  @Test
  void otherMachinesAreToldAnAddressThatTheyCanReach() {
    String all = HTTP + "0.0.0.0:2379,http://127.0.0.1:1";
    String members = "a=" + HTTP + "10.0.0.7:2380,b=" + HTTP + "10.0.0.8:2380";
    String[] cluster = {"--name=a", "--initial-cluster=" + members};
    assertThat(start(all, cluster).clientUrls())
        .isEqualTo(HTTP + "10.0.0.7:2379,http://127.0.0.1:1");
    assertThat(start("http://127.0.0.1:2379", cluster).clientUrls())
        .isEqualTo("http://127.0.0.1:2379");
  }

  /** People give etcd as much as their disks have. */
  @Test
  void theQuotaIsNotAboveTheMemory() {
    long heap = Runtime.getRuntime().maxMemory();
    assertThat(start("http://127.0.0.1:1", "--quota-backend-bytes=1000").quotaBytes())
        .isEqualTo(1000);
    assertThat(start("http://127.0.0.1:1", "--quota-backend-bytes=" + Long.MAX_VALUE).quotaBytes())
        .isEqualTo(heap / 2);
    assertThat(start("http://127.0.0.1:1", "--quota-backend-bytes=-1").quotaBytes())
        .isEqualTo(start("http://127.0.0.1:1").quotaBytes())
        .isBetween(1L, heap / 2);
  }

  /** Scripts that write the list by a loop leave a comma at its end. */
  @Test
  void theListOfMembersMayEndByAComma() {
    String members = "a=" + HTTP + "10.0.0.7:2380, b=" + HTTP + "10.0.0.8:2380,";
    assertThat(start("http://127.0.0.1:1", "--name=a", "--initial-cluster=" + members).members())
        .hasSize(2);
  }

  @Test
  void theDirectoryIsPrivateUnlessItHasOtherFiles() throws Exception {
    Path data = start("http://127.0.0.1:1").data();
    Path top = data.getParent();
    var open = PosixFilePermissions.fromString("rwxr-xr-x");
    assertThat(Files.getPosixFilePermissions(data)).isEqualTo(PrivateFiles.DIRECTORY_MODE);
    assertThat(Files.getPosixFilePermissions(top)).isEqualTo(PrivateFiles.DIRECTORY_MODE);
    Files.setPosixFilePermissions(top, open);
    start("http://127.0.0.1:1");
    assertThat(Files.getPosixFilePermissions(top)).isEqualTo(PrivateFiles.DIRECTORY_MODE);
    Files.setPosixFilePermissions(top, open);
    Files.createFile(top.resolve("index.html"));
    start("http://127.0.0.1:1");
    assertThat(Files.getPosixFilePermissions(top)).isEqualTo(open);
  }

  @Test
  void aMemberMayHaveAnyName() {
    NodeConfig config = start("http://127.0.0.1:1", "--name=my node");
    assertThat(config.self().name()).isEqualTo("my..20node");
    assertThat(start("http://127.0.0.1:1", "--name=other").self()).isEqualTo(config.self());
  }

  @Test
  void aFirstStartThatCrashedDuringTheFormatCanBeRepeated() throws Exception {
    Path data = Files.createDirectories(dir.resolve("data/ariadne"));
    Files.writeString(data.resolve("00000001.seg.new"), "torn");
    assertThat(ChainStore.identity(start("http://127.0.0.1:1").data()).member()).isEqualTo(1);
  }

  @Test
  void aMemberWithoutItsDataDoesNotBeginAnew() throws Exception {
    Path data = start("http://127.0.0.1:1").data();
    Files.move(data, dir.resolve("lost"));
    assertThatThrownBy(() -> start("http://127.0.0.1:1"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("etcdctl member remove");
  }

  @Test
  void aDamagedMemberFileGetsOneLine() throws Exception {
    start("http://127.0.0.1:1");
    Files.writeString(dir.resolve("data").resolve("member.properties"), "");
    assertThatThrownBy(() -> start("http://127.0.0.1:1"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("is damaged");
  }

  @Test
  void logLimitsSelectsTheRetention() {
    assertThat(start("http://127.0.0.1:1").retention()).isEqualTo(NodeConfig.Retention.STANDARD);
    assertThat(start("http://127.0.0.1:1", "--log-limits=small").retention().limits())
        .isEqualTo(NodeLimits.SHORT_LOG);
    assertThatThrownBy(() -> start("http://127.0.0.1:1", "--log-limits=tiny"))
        .hasMessageContaining("standard or small");
  }

  @Test
  void theArchiveIsBoundedOnlyOnRequest() {
    assertThat(start("http://127.0.0.1:1").retention().prunes()).isFalse();
    assertThat(
            start("http://127.0.0.1:1", "--archive-retention-bytes=9")
                .retention()
                .archive()
                .maxBytes())
        .isEqualTo(9);
    for (String bad : List.of("0", "-1", "1GB", "9".repeat(19))) {
      assertThatThrownBy(() -> start("http://127.0.0.1:1", "--archive-retention-bytes=" + bad))
          .hasMessageStartingWith("--archive-retention-bytes=" + bad + " is not");
    }
  }
}
