package ariadne.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class SegmentRemovalTest {
  private static final Path DATA = Path.of("/data");
  private static final Path SEGMENT = DATA.resolve("00000001.seg");
  private static final Path COPY = DATA.resolve("archive/00000001.seg");

  /** Sizes around one, two and three steps of the loops that compare and copy files. */
  static IntStream sizes() {
    return IntStream.of(SegmentRemoval.COMPARE_BYTES, FileDraft.COPY_BUFFER_BYTES)
        .flatMap(step -> IntStream.of(step, 2 * step, 3 * step))
        .flatMap(size -> IntStream.of(size - 1, size, size + 1));
  }

  private static byte[] content(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private static FragileDisk diskWith(Map<String, byte[]> files) throws IOException {
    FragileDisk disk = new FragileDisk(new Random(1));
    disk.restore(files);
    disk.createDirectories(COPY.getParent());
    return disk;
  }

  private static SegmentRemoval run(FragileDisk disk) throws ChainException {
    SegmentRemoval removal = new SegmentRemoval(disk, DATA, List.of(SEGMENT), disk);
    removal.run();
    return removal;
  }

  @ParameterizedTest
  @MethodSource("sizes")
  void anInterruptedMoveEndsOnlyIfTheCopyIsEqual(int size) throws Exception {
    byte[] intact = content(size);
    List<byte[]> copies =
        new ArrayList<>(
            List.of(intact, Arrays.copyOf(intact, size - 1), Arrays.copyOf(intact, size + 1)));
    for (int from = 0; from < size; from += SegmentRemoval.COMPARE_BYTES) {
      for (int place : new int[] {from, Math.min(from + SegmentRemoval.COMPARE_BYTES, size) - 1}) {
        copies.add(intact.clone());
        copies.getLast()[place] ^= 1;
      }
    }
    for (byte[] copy : copies) {
      FragileDisk disk = diskWith(Map.of(SEGMENT.toString(), intact, COPY.toString(), copy));
      int difference = Arrays.mismatch(intact, copy);
      SegmentRemoval removal = run(disk);
      assertThat(disk.exists(SEGMENT))
          .as("a difference at %d", difference)
          .isEqualTo(difference >= 0);
      assertThat(removal.isDone()).isEqualTo(difference < 0);
      assertThat(removal.obstacle().contains("other content")).isEqualTo(difference >= 0);
      assertThat(Arrays.mismatch(disk.bytes(COPY), copy)).isEqualTo(-1);
    }
  }

  @ParameterizedTest
  @MethodSource("sizes")
  void aMoveToAnotherDiskCopiesEveryByte(int size) throws Exception {
    FragileDisk disk = diskWith(Map.of(SEGMENT.toString(), content(size)));
    disk.hasMounts = true;
    assertThat(run(disk).isDone()).isTrue();
    disk.powerCut();
    assertThat(disk.paths()).containsExactly(COPY);
    assertThat(Arrays.mismatch(disk.bytes(COPY), content(size))).isEqualTo(-1);
  }

  @Test
  void aSegmentStaysUntilTheArchiveIsADirectory() throws Exception {
    MemoryFileSystem disk = new MemoryFileSystem(new Random(1));
    Path data = Path.of("/data");
    Path segment = data.resolve("00000001.seg");
    disk.createDirectories(data);
    disk.create(segment).close();
    disk.create(data.resolve("archive")).close(); // A dangling link fails in the same way.
    SegmentRemoval removal = new SegmentRemoval(disk, data, List.of(segment), disk);

    removal.run();
    assertThat(removal.obstacle()).contains("mount its disk");
    assertThat(disk.exists(segment)).isTrue();

    disk.delete(data.resolve("archive"));
    removal.run();
    assertThat(removal.obstacle()).isEmpty();
    assertThat(disk.exists(data.resolve("archive/00000001.seg"))).isTrue();
  }
}
