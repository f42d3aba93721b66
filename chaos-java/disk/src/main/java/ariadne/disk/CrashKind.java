package ariadne.disk;

/** What had reached the disk when the machine or the process stopped. The likeliest come first. */
public enum CrashKind {
  /** Only the process dies; the page cache keeps everything. */
  KILL(CrashModel.PROCESS),
  /** Only what was synced. */
  UNSYNCED_LOST(CrashModel.EXT4),
  /** The journal, with names and sizes, but no unsynced data. */
  JOURNAL_ONLY(CrashModel.EXT4),
  /** A commit did not wait for the data of a renamed or rewritten file, which reads as zeros. */
  DATA_IN_FLIGHT(CrashModel.EXT4),
  /** Writeback had begun: sizes and overwrites are there, and new blocks read as zeros. */
  SIZE_WITHOUT_DATA(CrashModel.EXT4),
  /** Everything but the unsynced data of one file. */
  ONE_FILE_BEHIND(CrashModel.EXT4),
  /** Of the file that was written last, only the first dirty pages. */
  PARTIAL_WRITEBACK(CrashModel.EXT4),
  /** Some overwritten pages, in any order. */
  SOME_OVERWRITES(CrashModel.EXT4),
  /** All overwritten pages, but not the journal. */
  OVERWRITES_ONLY(CrashModel.EXT4),
  /** Everything that the disk has seen. It stands for a kill if a program writes through mmap. */
  ALL_WRITTEN(CrashModel.EXT4),
  /** An append without its first page. */
  REORDERED_APPEND(CrashModel.WEAK_DEVICE),
  /** The last write, up to a border between sectors. */
  TORN_PAGE(CrashModel.WEAK_DEVICE),
  /** Each fsync covers only its own file or directory. */
  POSIX_UNSYNCED_LOST(CrashModel.STRICT_POSIX),
  /** All names, but no unsynced data: a rename does not wait for its file. */
  POSIX_NAMES_ONLY(CrashModel.STRICT_POSIX);

  private final CrashModel model;

  CrashKind(CrashModel model) {
    this.model = model;
  }

  /** What must be assumed for such a state to occur. */
  public CrashModel model() {
    return model;
  }

  /** False for a kill, and for the power loss that stands for one. */
  public boolean losesData() {
    return this != KILL && this != ALL_WRITTEN;
  }
}
