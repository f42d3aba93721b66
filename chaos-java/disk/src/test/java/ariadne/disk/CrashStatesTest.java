package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.disk.RecordedOperation.DropDirtyPages;
import ariadne.disk.RecordedOperation.RemoveName;
import ariadne.disk.RecordedOperation.SyncDisk;
import ariadne.disk.RecordedOperation.SyncInode;
import ariadne.disk.RecordedOperation.WriteBackRange;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CrashStatesTest {
  private static final int BLOCK = FileBytes.BLOCK;

  @TempDir Path scratch;

  /** The distinct states at the end of a trace, each under the first kind that gives it. */
  private List<String> states(WrittenTrace trace, boolean strict) throws IOException {
    Map<String, String> states = new LinkedHashMap<>();
    for (CrashKind kind : CrashKind.values()) {
      if (strict == (kind.model() == CrashModel.STRICT_POSIX)) {
        for (DiskImage image : trace.states(strict).states(kind)) {
          String shown = WrittenTrace.shown(image, scratch);
          states.putIfAbsent(shown, kind + " " + shown);
        }
      }
    }
    return List.copyOf(states.values());
  }

  private static WrittenTrace synced(String name, String text) {
    return new WrittenTrace().create(name).write(name, 0, text).fsync(name).fsync(".");
  }

  @Test
  void aSyncedDiskHasOneState() throws IOException {
    assertThat(states(synced("log", "aaa"), false)).containsExactly("KILL log=3a");
  }

  @Test
  void anAppendMayBeLostCutShortOrZeros() throws IOException {
    List<String> states =
        states(synced("log", "a".repeat(96)).write("log", 96, "b".repeat(9000)), false);
    assertThat(states)
        .startsWith(
            "KILL log=96a9000b",
            "UNSYNCED_LOST log=96a",
            "JOURNAL_ONLY log=96a4000_",
            "SIZE_WITHOUT_DATA log=96a4000b5000_",
            "PARTIAL_WRITEBACK log=96a4000b",
            "PARTIAL_WRITEBACK log=96a8096b",
            "REORDERED_APPEND log=96a4000_5000b");
  }

  @Test
  void onlyAWeakDeviceTearsAPage() throws IOException {
    WrittenTrace trace = synced("db", "a".repeat(1024)).write("db", 0, "b".repeat(1024));
    assertThat(states(trace, false))
        .containsExactly("KILL db=1024b", "UNSYNCED_LOST db=1024a", "TORN_PAGE db=512b512a");
  }

  @Test
  void overwrittenPagesArriveInAnyOrder() throws IOException {
    WrittenTrace trace = synced("db", "a".repeat(8 * BLOCK)).write("db", 0, "b".repeat(8 * BLOCK));
    assertThat(states(trace, false))
        .contains("UNSYNCED_LOST db=32768a", "PARTIAL_WRITEBACK db=4096b28672a")
        .contains("SOME_OVERWRITES db=16384b4096a12288b")
        .anyMatch(state -> state.matches("SOME_OVERWRITES db=\\d+a\\d+b.*"));
  }

  @Test
  void oneFileMayBeAheadOfAnother() throws IOException {
    WrittenTrace trace = synced("db", "a").create("undo").write("undo", 0, "u").write("db", 0, "b");
    assertThat(states(trace, false))
        .contains("ONE_FILE_BEHIND db=1b undo=", "OVERWRITES_ONLY db=1b");
  }

  @Test
  void aRenameDoesNotWaitForTheDataOfItsFile() throws IOException {
    WrittenTrace trace = synced("f", "a").create("new").write("new", 0, "b").rename("new", "f");
    assertThat(states(trace, false))
        .containsExactly("KILL f=1b", "UNSYNCED_LOST f=1a", "DATA_IN_FLIGHT f=1_");
    assertThat(states(trace, true))
        .containsExactly("POSIX_UNSYNCED_LOST f=1a", "POSIX_NAMES_ONLY f=");
    assertThat(states(trace.fsync("."), false)).containsExactly("KILL f=1b", "DATA_IN_FLIGHT f=1_");
    assertThat(states(trace.fsync("f"), false)).containsExactly("KILL f=1b");
  }

  @Test
  void aSynchronousWriteSyncsOnlyItsBlocks() throws IOException {
    WrittenTrace trace =
        synced("f", "a".repeat(2 * BLOCK))
            .write("f", BLOCK, "b")
            .write("f", 0, "c")
            .add(new SyncInode(2, true, new FileRange(0, 1)));
    assertThat(states(trace, false))
        .containsExactly("KILL f=1c4095a1b4095a", "UNSYNCED_LOST f=1c8191a");
  }

  @ParameterizedTest
  @CsvSource({
    "7, true, true",
    "2 1, true, true",
    "7, false, false",
    "2, true, false",
    "3, true, false",
    "4, true, false"
  })
  void syncFileRangeNeedsAWaitAndACommit(String calls, boolean commits, boolean isDurable)
      throws IOException {
    WrittenTrace trace = synced("f", "").write("f", 0, "a");
    for (String flags : calls.split(" ", -1)) {
      trace.add(new WriteBackRange(2, FileRange.ALL, Integer.parseInt(flags)));
    }
    assertThat(states(commits ? trace.fsync(".") : trace, false).size() == 1).isEqualTo(isDurable);
  }

  @Test
  void syncWritesEverythingButThePagesOfAFailedFsync() throws IOException {
    WrittenTrace trace =
        synced("f", "a")
            .write("f", 0, "b")
            .add(new DropDirtyPages(2, FileRange.ALL))
            .create("g")
            .write("g", 0, "c")
            .add(new SyncDisk(1));
    assertThat(states(trace, false)).containsExactly("KILL f=1b g=1c", "UNSYNCED_LOST f=1a g=1c");
  }

  @Test
  void aFailedFsyncLosesItsPagesThoughTheNextSucceeds() throws IOException {
    WrittenTrace trace =
        synced("f", "a").write("f", 0, "b").add(new DropDirtyPages(2, FileRange.ALL)).fsync("f");
    assertThat(states(trace, false).subList(0, 2))
        .containsExactly("KILL f=1b", "UNSYNCED_LOST f=1a");
  }

  @Test
  void aDeletedFileCanStillBeWrittenAndSynced() throws IOException {
    WrittenTrace trace =
        synced("f", "a")
            .add(new RemoveName(1, "f", false))
            .fsync(".")
            .create("g")
            .write("f", 1, "b")
            .fsync("f");
    assertThat(states(trace, false)).containsExactly("KILL g=");
  }

  /** Forks are cut after every few calls; the original must not notice. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aForkInMemoryLosesWhatTheOriginalLoses(boolean strict) throws IOException {
    for (long seed = 1; seed <= Scale.rounds(6); seed++) {
      TestClock clock = new TestClock();
      new RandomCalls(new ForkedDisk(NodeDisk.inMemory(strict, clock), strict, clock), seed)
          .make(150);
    }
  }

  /** Compares each cut with that of a fork. */
  private static final class ForkedDisk extends CalledDisk {
    private final NodeDisk disk;

    ForkedDisk(NodeDisk disk, boolean strict, TestClock clock) throws IOException {
      super(disk, strict, clock);
      this.disk = disk;
    }

    @Override
    public CutReport cut(CutKind kind) throws IOException {
      NodeDisk fork = disk.fork(new SplittableRandom(0));
      fork.cut(CutKind.ALL);
      disk.fork(new SplittableRandom(0)).cut(true, (file, block) -> block % 2 == 0);
      CutReport report = super.cut(kind);
      DiskImage image = DiskImage.of(disk.tree());
      if (kind == CutKind.ALL) {
        assertThat(DiskImage.of(fork.tree()).differences(image)).isEmpty();
      }
      NodeDisk loaded = NodeDisk.inMemory(false);
      for (RecordedOperation operation : image.operations()) {
        loaded.apply(operation);
      }
      assertThat(DiskImage.of(loaded.tree()).fingerprint(true)).isEqualTo(image.fingerprint(true));
      return report;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "data/000012.log, data/#.log",
    "log/log2.dat, log/log#.dat",
    "pg_wal/00000001000000000000000A, pg_wal/#",
    "objects/3f/ab34ef12cd34ef, objects/#/#",
    "objects/ab/tmp_obj_XkqzTe, objects/#/tmp_obj_#",
    "member/snap/db, member/snap/db",
    "data.script, data.script"
  })
  void filesOfOneRoleDifferInNumbersAndRandomNames(String path, String role) {
    assertThat(FileRoles.BY_FORM.of(path)).isEqualTo(role);
  }
}
