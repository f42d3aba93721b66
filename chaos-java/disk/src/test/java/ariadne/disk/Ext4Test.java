package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.disk.PlainDisk.PlainFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whether {@link PlainDisk} is right: a real ext4 loses the same in random programs. {@code
 * -Ddisk.programs=1000} runs so many, {@code -Ddisk.seed=N} others.
 */
@Tag("slow")
class Ext4Test {
  private static final int PROGRAMS = Integer.getInteger("disk.programs", 20);
  private static final long SEED = Long.getLong("disk.seed", 1);
  private static final int CALLS = 40;

  @TempDir Path folder;

  /** A commit writes back an overwritten block only if its extent started beyond the file's end. */
  @ParameterizedTest
  @CsvSource({
    // size, the only byte written before, offset of the direct write, the byte after the cut
    "8192,    0,    0, 0",
    "8192,    0, 4096, 0",
    "5000,    0, 4096, 0",
    "8192,    0, 8192, 1",
    "8192, 4096,    0, 1",
    "5000, 4096, 4096, 1"
  })
  void aDirectWriteExtendsASparseFile(int size, int written, int offset, byte expected)
      throws IOException {
    assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "only root can mount ext4 here");
    int end = 3 * PlainDisk.BLOCK;
    byte[] one = {1};
    TestClock clock = new TestClock();
    Path store = Files.createDirectory(folder.resolve("store"));
    FileAttributes top = new FileAttributes(Inode.FOLDER | 0755, 0, 0);
    NodeDisk model = new NodeDisk(store, false, top, new SplittableRandom(1), clock);
    try (Ext4Files ext4 = new Ext4Files(folder)) {
      for (TestedDisk disk : List.of(ext4, new CalledDisk(model, false, clock))) {
        PlainDisk plain = disk.plain();
        PlainFile file = new PlainFile(0644);
        disk.create(plain.top, "a", file);
        plain.create(plain.top, "a", file);
        for (int at : new int[] {written, end}) {
          disk.write(file, at, one);
          plain.write(file, at, one);
        }
        disk.resize(file, size);
        plain.resize(file, size);
        disk.sync();
        plain.sync();
        disk.cut(CutKind.ALL); // Without a remount, ext4 writes the block back in every case.
        disk.writeDirectly(file, offset, new byte[end - offset]);
        plain.writeDirectly(file, offset, new byte[end - offset]);
        disk.write(file, end - 1, one);
        plain.write(file, end - 1, one);
        disk.force(plain.top, false);
        plain.force(plain.top, false);
        disk.cut(CutKind.ALL);
        assertThat(disk.read(file)).endsWith(expected).isEqualTo(file.lasting());
      }
    }
  }

  @Test
  void ext4LosesWhatThePlainDiskLoses() throws IOException {
    assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "only root can mount ext4 here");
    for (long seed = SEED; seed < SEED + PROGRAMS; seed++) {
      Path own = Files.createDirectory(folder.resolve(Long.toString(seed)));
      try (Ext4Files disk = new Ext4Files(own)) {
        new RandomCalls(disk, seed).make(CALLS);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("-Ddisk.programs=1 -Ddisk.seed=" + seed + ": " + e, e);
      }
    }
  }
}
