package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A power cut reaches the data of a container image, wherever the manual says to put it. */
@Tag("slow")
final class ImagePowerTest {
  /** Packs the Redis of this machine as {@code docker save} would. */
  private static final String PACK =
      """
      mkdir -p root/bin root/data
      cp -L /usr/bin/redis-server root/bin
      cp -L --parents $(ldd /usr/bin/redis-server | grep -o '/[^ ]*') root
      tar -C root --owner=0 --group=0 -cf layer.tar .
      pack() {
        cat >config.json <<END
      {"architecture": "$(dpkg --print-architecture)", "os": "linux",
       "rootfs": {"diff_ids": ["sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)"]},
       "config": {"Entrypoint": ["/bin/redis-server", "--protected-mode", "no"$3],
                  "ExposedPorts": {"6379/tcp": {}}, $2}}
      END
        echo '[{"Config": "config.json", "Layers": ["layer.tar"]}]' >manifest.json
        tar -cf "$1.tar" config.json manifest.json layer.tar
      }
      pack volume '"Volumes": {"/data": {}}'
      pack working '"WorkingDir": "/data"'
      pack bare '"WorkingDir": "/"'
      echo 'loglevel verbose' >root/next.conf
      tar -C root --owner=0 --group=0 -cf layer.tar .
      pack next '"Volumes": {"/data": {}}' ', "--include", "/next.conf"'

      """;

  @TempDir private static Path images;

  @TempDir private Path directory;

  @BeforeAll
  static void pack() throws IOException, InterruptedException {
    ScheduledRun.assumeFaultyDisks();
    assumeTrue(Files.exists(Path.of("/usr/bin/redis-server")), "needs Debian's redis-server");
    assumeTrue(
        System.getProperty("user.name").equals("root")
            || Files.exists(Path.of("/usr/bin/newuidmap")),
        "needs root, or Debian's uidmap");
    ProcessBuilder pack = new ProcessBuilder("sh", "-ec", PACK).directory(images.toFile());
    assertThat(pack.inheritIO().start().waitFor()).isZero();
  }

  private ScheduledRun powerCut(String image, String folder, String appendFsync, String... options)
      throws IOException {
    List<String> words = new ArrayList<>(List.of(options));
    words.addAll(
        List.of(
            "--image=" + images.resolve(image + ".tar"), "--client=redis", "--workload=set", "--"));
    words.addAll(List.of("--dir", folder, "--appendonly", "yes", "--appendfsync", appendFsync));
    return ScheduledRun.of(directory, "2 power n1 for 0.5", 4, words.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({"volume, /data,", "volume, $LAB_DATA,", "working, .,", "bare, /data, --volume=/data"})
  void whatRedisDoesNotSyncIsLost(String image, String folder, String option) throws IOException {
    ScheduledRun run =
        option == null ? powerCut(image, folder, "no") : powerCut(image, folder, "no", option);
    assertThat(run.exitCode()).isEqualTo(Main.NOT_DONE);
    // If the size of the file is durable and its data is not, Redis refuses the zeros.
    assertThat(run.results())
        .content()
        .containsPattern("acknowledged elements are gone|Bad file format reading the append");
  }

  @Test
  void whatRedisSyncsSurvives() throws IOException {
    ScheduledRun run = powerCut("volume", "/data", "always");
    assertThat(run.exitCode()).isEqualTo(Main.DONE);
    assertThat(run.nodeLog()).content().contains("DB loaded from append only file");
    assertThat(run.results()).content().doesNotContain(":not-real");
  }

  @Test
  void aCutThatMissesTheDataIsReportedWithItsFiles() throws IOException {
    assertThat(powerCut("bare", "/data", "no").results())
        .content()
        .contains("had no effect beyond a kill", "it wrote /data/appendonlydir/appendonly.aof");
  }

  /** Only the second image logs its connections. */
  @Test
  void anUpgradeKeepsTheVolume() throws IOException {
    ScheduledRun run =
        ScheduledRun.of(
            directory,
            "1 rolling-upgrade n1",
            3,
            "--image=" + images.resolve("volume.tar"),
            "--upgrade-image=" + images.resolve("next.tar"),
            "--client=redis",
            "--workload=set",
            "--",
            "--dir",
            "/data",
            "--appendonly",
            "yes");

    assertThat(run.exitCode()).isEqualTo(Main.DONE);
    assertThat(run.nodeLog())
        .content()
        .containsSubsequence("Received SIGTERM", "DB loaded from append only file", "Accepted");
  }
}
