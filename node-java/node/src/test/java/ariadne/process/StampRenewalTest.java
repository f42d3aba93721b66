package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chain.ChainStore;
import ariadne.chain.DirectoryOrigin;
import ariadne.chain.Identity;
import ariadne.chain.StampFile;
import ariadne.chain.StartCounter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The directory "old" is a copy of "data" from earlier in the same start. */
class StampRenewalTest {
  @TempDir private Path dir;
  private Path data;

  @BeforeEach
  void copyAndWriteOn() throws Exception {
    data = dir.resolve("data");
    ChainStore.format(data, Identity.of("c", 1, Map.of(1, "n1")));
    try (ChainStore chain = ChainStore.open(data, "c", 1)) {
      chain.startCounter().begin(1);
      assumeTrue(StampFile.isSupported(data), "this file system has no creation times");
      try (StampRenewal stamps = new StampRenewal(data, chain)) {
        shell("cp -a data old");
        awaitNextFileTime();
        chain.force();
      }
    }
    awaitNextFileTime();
  }

  /** The times of files advance in ticks of several milliseconds. */
  private void awaitNextFileTime() throws Exception {
    Path probe = dir.resolve("probe");
    long first = Files.getLastModifiedTime(Files.writeString(probe, "x")).toMillis();
    long now = first;
    while (now == first) {
      now = Files.getLastModifiedTime(Files.writeString(probe, "x")).toMillis();
    }
  }

  private void shell(String command) throws Exception {
    Process shell = new ProcessBuilder("sh", "-ec", command).directory(dir.toFile()).start();
    assertThat(shell.waitFor()).as(command).isZero();
  }

  private DirectoryOrigin originAtStart() throws Exception {
    StartCounter.admitCopy(data);
    try (ChainStore chain = ChainStore.open(data, "c", 1)) {
      return chain.startCounter().origin();
    }
  }

  /** The last command skips the unchanged start files and replaces the others, as rsync does. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "cp -a old/. data/",
        "cp -R old/. data/",
        "tar -C old -cf - . | tar -C data -xf -",
        "for f in stamp 00000001.seg; do cp -p old/$f draft; mv draft data/$f; done"
      })
  void anOlderCopyInPlaceIsDetected(String restore) throws Exception {
    shell(restore);
    assertThat(originAtStart()).isEqualTo(DirectoryOrigin.COPY);
    assertThat(originAtStart()).as("at the next start").isEqualTo(DirectoryOrigin.COPY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "true",
        "chmod -R go= data",
        "chown -R $(id -u):$(id -g) data",
        "mv data moved; mv moved data",
        "ln data/stamp data/start data/*.seg .",
        "cp -a data same; cp -a same/. data/",
        "rm data/stamp"
      })
  void theNewestDataIsNoCopy(String command) throws Exception {
    shell(command);
    assertThat(originAtStart()).isEqualTo(DirectoryOrigin.ORIGINAL);
  }

  @Test
  void theOperatorsWordHolds() throws Exception {
    shell("cp -a old/. data/");
    StartCounter.takeAsNewest(data);
    assertThat(originAtStart()).isEqualTo(DirectoryOrigin.NEWEST_COPY);
  }
}
