package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.disk.RecordedOperation.LoadFile;
import ariadne.disk.RecordedOperation.PunchHole;
import ariadne.disk.RecordedOperation.SetSize;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageDirectoryTest {
  @TempDir Path top;
  @TempDir Path scratch;

  @Test
  void aFileIsWrittenAgainIfAProgramOrTheImageHasChangedIt() throws IOException {
    WrittenTrace trace = new WrittenTrace();
    List.of("a", "b", "c", "d").forEach(name -> trace.create(name).write(name, 0, "x"));
    ImageDirectory directory = new ImageDirectory(top, Set.of());
    directory.reuseFiles();
    directory.write(trace.states(false).visible(), false);
    Files.writeString(top.resolve("a"), "y");
    Files.move(top.resolve("b"), Files.createDirectory(top.resolve("new")).resolve("b"));
    directory.write(trace.write("c", 0, "z").states(false).visible(), false);
    assertThat(WrittenTrace.shown(top)).isEqualTo("a=1x b=1x c=1z d=1x");
    assertThat(top.resolve("new")).doesNotExist();
  }

  @Test
  void aFileWithABaseLeavesTheSameStatesAsOneInMemory() throws IOException {
    int size = 5 * FileBytes.BLOCK + 100;
    Path file = Files.writeString(top.resolve("base"), "a".repeat(size));
    BaseFile base = new BaseFile(file.toString(), size, BitSet.valueOf(new long[] {0b111111}));
    for (int seed = 0; seed < Scale.rounds(6); seed++) {
      assertThat(states(new WrittenTrace().create("f").add(new LoadFile(2, base)), seed))
          .as("seed %d", seed)
          .isEqualTo(states(new WrittenTrace().create("f").write("f", 0, "a".repeat(size)), seed));
    }
  }

  /** After random changes. Each state is also loaded into a new disk. */
  private List<String> states(WrittenTrace trace, int seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    trace.fsync("f");
    for (int i = 0; i < 4; i++) {
      int at = random.nextInt(7 * FileBytes.BLOCK);
      switch (random.nextInt(4)) {
        case 0 -> trace.add(new SetSize(2, at));
        case 1 -> trace.add(new PunchHole(2, at, at + 9000L));
        case 2 -> trace.fsync("f");
        default -> trace.write("f", at, "b".repeat(5000));
      }
    }
    List<String> states = new ArrayList<>();
    for (CrashKind kind :
        List.of(CrashKind.KILL, CrashKind.UNSYNCED_LOST, CrashKind.JOURNAL_ONLY)) {
      DiskImage image = trace.states(false).states(kind).getFirst();
      DiskTrace loaded = new DiskTrace(image, List.of(), FileRoles.BY_FORM);
      states.add(WrittenTrace.shown(new CrashStates(loaded, false).visible(), scratch));
    }
    return states;
  }
}
