package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code -Ddisk.calls=1000000} makes so many calls of each mode, {@code -Ddisk.seed=N} others. */
class RandomCallsTest {
  private static final int CALLS = Integer.getInteger("disk.calls", Scale.rounds(2_000));
  private static final long SEED = Long.getLong("disk.seed", 1);
  private static final int CALLS_OF_ONE_DISK = 2_000;
  private static final FileAttributes TOP = new FileAttributes(Inode.FOLDER | 0755, 0, 0);

  /** A disk with one bug put in on purpose. */
  private enum Mistake {
    WRITES_WITHOUT_UNDO {
      @Override
      NodeDisk disk(Path store, TestClock clock) {
        return new NodeDisk(store, false, TOP, new SplittableRandom(1), clock) {
          @Override
          void write(RegularFile file, ByteBuffer data, long offset, WriteWay way)
              throws IOException {
            file.bytes.write(data, offset);
          }
        };
      }
    },
    RENAME_LEAVES_THE_BYTES {
      @Override
      NodeDisk disk(Path store, TestClock clock) {
        return new NodeDisk(store, false, TOP, new SplittableRandom(1), clock) {
          @Override
          void rename(Folder from, String name, Folder to, String newName) throws IOException {
            tree().rename(from, name, to, newName);
          }
        };
      }
    },
    FORCE_WITHOUT_JOURNAL {
      @Override
      NodeDisk disk(Path store, TestClock clock) {
        return new NodeDisk(store, false, TOP, new SplittableRandom(1), clock) {
          @Override
          void force(Inode inode, boolean dataOnly) throws IOException {
            if (inode instanceof RegularFile file && !faults().fails(DiskCall.FORCE)) {
              file.bytes.sync();
            } else {
              super.force(inode, dataOnly);
            }
          }
        };
      }
    },
    FAILED_FORCE_IS_REPEATED {
      @Override
      NodeDisk disk(Path store, TestClock clock) {
        return new NodeDisk(store, false, TOP, new SplittableRandom(1), clock) {
          @Override
          void force(Inode inode, boolean dataOnly) throws IOException {
            if (faults().fails(DiskCall.FORCE)) {
              throw LinuxError.EIO;
            }
            super.force(inode, dataOnly);
          }
        };
      }
    };

    abstract NodeDisk disk(Path store, TestClock clock);
  }

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDiskDoesWhatThePlainOneDoes(boolean strict) throws IOException {
    for (int made = 0; made < CALLS; made += CALLS_OF_ONE_DISK) {
      long seed = SEED + made / CALLS_OF_ONE_DISK;
      Path store = Files.createDirectory(folder.resolve(Long.toString(seed)));
      TestClock clock = new TestClock();
      NodeDisk disk = new NodeDisk(store, strict, TOP, new SplittableRandom(seed), clock);
      check(
          new CalledDisk(disk, strict, clock), "-Ddisk.seed=" + seed + ", strict " + strict, seed);
    }
  }

  private static void check(TestedDisk disk, String repeat, long seed) throws IOException {
    try {
      new RandomCalls(disk, seed).make(CALLS_OF_ONE_DISK);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(repeat + ": " + e, e);
    }
  }

  @ParameterizedTest
  @EnumSource(Mistake.class)
  void findsAMistake(Mistake mistake) throws IOException {
    int seed = 0;
    boolean found = false;
    while (!found && seed++ < 10) {
      Path store = Files.createDirectory(folder.resolve(Integer.toString(seed)));
      try {
        TestClock clock = new TestClock();
        new RandomCalls(new CalledDisk(mistake.disk(store, clock), false, clock), seed)
            .make(CALLS_OF_ONE_DISK);
      } catch (AssertionError | RuntimeException e) {
        found = true;
      }
    }
    assertThat(found).isTrue();
  }
}
