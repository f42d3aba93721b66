package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DataFile;
import ariadne.chain.DiskFullException;
import ariadne.chain.Identity;
import ariadne.chain.MemoryFile;
import ariadne.chain.Sha256Hasher;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.simulator.EventQueue;
import ariadne.simulator.SeededRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulated disk, and a real chain on it. */
class SimulatedFileSystemTest {
  private static final Path DATA = Path.of("/n1/data");

  private static SimulatedFileSystem fileSystem(long seed) {
    return new SimulatedFileSystem(
        seed,
        SimulationPlan.withoutFaults(1),
        new SimulatedHost(1, "n1", new EventQueue(1000), 1, 0));
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static String text(DataFile file) throws IOException {
    ByteBuffer all = ByteBuffer.allocate((int) file.size());
    file.read(all, 0);
    return new String(all.array(), StandardCharsets.US_ASCII);
  }

  @Test
  void aPowerCutKeepsForcedDataAndSomeOfTheRest() throws IOException {
    List<String> seen = new ArrayList<>();
    for (long seed = 1; seed <= 200; seed++) {
      SimulatedFileSystem fileSystem = fileSystem(seed);
      fileSystem.createDirectories(Path.of("/d"));
      DataFile file = fileSystem.create(Path.of("/d/f"));
      file.write(bytes("forced"), 0);
      file.force();
      fileSystem.forceDirectory(Path.of("/d"));
      file.write(bytes("abcdef"), 6);
      fileSystem.powerCut();
      String left = text(fileSystem.openForReading(Path.of("/d/f")));
      assertThat(left).startsWith("forced");
      assertThat("forcedabcdef").startsWith(left);
      seen.add(left);
    }
    assertThat(seen).contains("forced", "forcedabcdef", "forcedabc");
  }

  @Test
  void aNameThatWasNotForcedMayBeLost() throws IOException {
    int there = 0;
    for (long seed = 1; seed <= 100; seed++) {
      SimulatedFileSystem fileSystem = fileSystem(seed);
      fileSystem.createDirectories(Path.of("/d"));
      fileSystem.create(Path.of("/d/f")).force();
      fileSystem.powerCut();
      there += fileSystem.exists(Path.of("/d/f")) ? 1 : 0;
    }
    assertThat(there).isBetween(20, 80);
  }

  @Test
  void aKilledProcessLosesNoDataAndAFailedForceThrows() throws IOException {
    SimulatedFileSystem fileSystem = fileSystem(1);
    fileSystem.createDirectories(Path.of("/d"));
    DataFile file = fileSystem.create(Path.of("/d/f"));
    file.write(bytes("abc"), 0);
    fileSystem.endProcess();
    assertThat(text(fileSystem.openForReading(Path.of("/d/f")))).isEqualTo("abc");
    fileSystem.failForce();
    assertThatThrownBy(file::force).hasMessage("Input/output error");
    assertThat(fileSystem.takeFailure()).isTrue();
    assertThat(fileSystem.takeFailure()).isFalse();
  }

  @Test
  void aFullDiskTakesOnlyWhatFits() throws IOException {
    SimulatedFileSystem fileSystem = fileSystem(1);
    fileSystem.createDirectories(Path.of("/d"));
    DataFile file = fileSystem.create(Path.of("/d/f"));
    assertThat(fileSystem.allocate(Path.of("/d/reserve"), 2)).isEqualTo(2);
    file.write(bytes("abc"), 0);
    fileSystem.setFull(true);
    assertThat(fileSystem.allocate(Path.of("/d/reserve"), 1)).isEqualTo(1);
    assertThatThrownBy(() -> file.write(bytes("cde"), 2)).isInstanceOf(DiskFullException.class);
    assertThat(text(file)).isEqualTo("abcd");
    assertThat(fileSystem.allocate(Path.of("/d/reserve"), 5)).isEqualTo(1);
    assertThat(fileSystem.takeFailure()).as("a full disk is no failure of the disk").isFalse();
  }

  /**
   * The end of a log that no later force proves to be forced is spared from damage. Found by seeds
   * 8527 and 13888: preallocated zeros counted as forced data.
   */
  @Test
  void onlyALaterForceProvesWhatWasForced() {
    MemoryFile file = new MemoryFile();
    file.write(new byte[4096], 0);
    file.write(new byte[] {1, 1, 1}, 0);
    file.force();
    assertThat(file.knownForced()).isZero();
    file.write(new byte[] {1, 1}, 3);
    file.force();
    assertThat(file.knownForced()).isEqualTo(3);
    file.force();
    assertThat(file.knownForced()).as("nothing was written").isEqualTo(3);
  }

  /** Found by seed 1836: a truncated log had lost the record that proved what was forced. */
  @Test
  void aTruncatedFileProvesNothing() {
    MemoryFile file = new MemoryFile();
    for (int end = 0; end < 4; end++) {
      file.write(new byte[] {1}, end);
      file.force();
    }
    assertThat(file.knownForced()).isEqualTo(3);
    file.truncate(2);
    assertThat(file.knownForced()).isZero();
  }

  /**
   * Found by seed 35: the record of a segment's last force was not forced before the next segment
   * relied on it. A power cut between the two made an undamaged chain look damaged.
   *
   * <p>Found by seed 20432: a process was killed after it named a segment, before it forced the
   * directory. The next incarnation relied on the name and never forced it. A power cut removed it,
   * with its promises.
   */
  @Tag("slow")
  @Test
  void aChainSurvivesPowerCutsAndKillsWithinForces() throws ChainException, IOException {
    for (long seed = 1; seed <= 300; seed++) {
      SeededRandom random = new SeededRandom(seed, "test");
      SimulatedHost host = new SimulatedHost(1, "n1", new EventQueue(1000), 1, 0);
      SimulatedFileSystem fileSystem =
          new SimulatedFileSystem(seed, SimulationPlan.withoutFaults(1), host);
      fileSystem.createDirectories(DATA.getParent());
      ChainStore.format(fileSystem, DATA, Identity.of("c", 1, Map.of(1, "n1")));
      List<Hash> forced = new ArrayList<>();
      long killedAtMicros = 0;
      for (int incarnation = 0; incarnation < 4; incarnation++) {
        killedAtMicros += random.between(500, 60_000);
        host.killAt(killedAtMicros);
        try {
          host.runOnThread(() -> write(fileSystem, forced));
        } catch (SimulatedHost.ProcessKilled death) {
          if (incarnation < 3 && random.happens(0.5)) {
            fileSystem.endProcess();
          } else {
            fileSystem.powerCut();
          }
        }
      }
      ChainStore chain = ChainStore.open(fileSystem, DATA, "c", 1, 16_384);
      assertThat(chain.tip()).as("seed %d", seed).isGreaterThanOrEqualTo(forced.size());
      for (int i = 0; i < forced.size(); i++) {
        assertThat(chain.block(i + 1).hash()).isEqualTo(forced.get(i));
      }
    }
  }

  /**
   * Found by seed 906649: a process was killed after it named a segment, before it forced the
   * directory. The next one sealed the segment before, then the power failed. The seal was kept and
   * the name was not, so a node that had lost nothing was retired for good.
   */
  @Tag("slow")
  @Test
  void aStartForcesTheNamesThatItReliesOn() throws ChainException, IOException {
    for (int killed = 1; killed <= 40; killed++) {
      for (int cut = 1; cut <= 6; cut++) {
        for (long seed = 1; seed <= 6; seed++) {
          SimulatedHost host = new SimulatedHost(1, "n1", new EventQueue(1000), 1, 0);
          SimulationPlan plan =
              SimulationPlan.withoutFaults(1).with("forceMicros 1000, forceJitterMicros 0");
          SimulatedFileSystem fileSystem = new SimulatedFileSystem(seed, plan, host);
          fileSystem.createDirectories(DATA.getParent());
          ChainStore.format(fileSystem, DATA, Identity.of("c", 1, Map.of(1, "n1")));
          List<Hash> forced = new ArrayList<>();
          host.killAt(1000L * killed - 500);
          assertThatThrownBy(() -> host.runOnThread(() -> write(fileSystem, forced)))
              .isInstanceOf(SimulatedHost.ProcessKilled.class);
          fileSystem.endProcess();
          host.killAt(1000L * (killed + cut) - 1000);
          assertThatThrownBy(() -> host.runOnThread(() -> write(fileSystem, forced)))
              .isInstanceOf(SimulatedHost.ProcessKilled.class);
          fileSystem.powerCut();
          ChainStore chain = ChainStore.open(fileSystem, DATA, "c", 1, 16_384);
          assertThat(chain.tip()).isGreaterThanOrEqualTo(forced.size());
          assertThat(chain.recovering()).isFalse();
        }
      }
    }
  }

  /** Appends and forces blocks until the process is killed within a force. */
  private static void write(SimulatedFileSystem fileSystem, List<Hash> forced) {
    try {
      ChainStore chain = ChainStore.open(fileSystem, DATA, "c", 1, 16_384);
      if (chain.tip() == 0) {
        chain.write(
            List.of(
                new LogRecord.BallotPromised(new Ballot(0, 1, 1)),
                new LogRecord.BallotAccepted(new Ballot(0, 1, 1))));
      }
      while (true) {
        Hash parent =
            chain.tip() == 0 ? Sha256Hasher.genesis("c") : chain.block(chain.tip()).hash();
        Block block = new Sha256Hasher().block(chain.tip() + 1, parent, List.of(new byte[900]));
        chain.write(List.of(new LogRecord.BlockAppended(block)));
        if (block.height() % 3 != 0) {
          continue; // So that a segment can end with blocks that are not forced.
        }
        chain.force();
        while (forced.size() < chain.tip()) {
          forced.add(chain.block(forced.size() + 1).hash());
        }
      }
    } catch (ChainException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aLaterFsyncDoesNotSaveTheDataOfAFailedOne() throws IOException {
    SimulatedFileSystem fileSystem = fileSystem(1);
    DataFile file = fileSystem.create(Path.of("/f"));
    file.write(bytes("ab"), 0);
    fileSystem.failForce();
    assertThatThrownBy(file::force).isInstanceOf(IOException.class);
    file.write(bytes("cd"), 2);
    file.force();
    assertThat(text(file)).isEqualTo("abcd");
    fileSystem.dropPageCache();
    assertThat(text(file)).isEqualTo("\0\0cd");
  }
}
