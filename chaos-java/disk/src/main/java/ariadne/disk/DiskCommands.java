package ariadne.disk;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Does what {@link DiskControl} asks for. */
final class DiskCommands {
  private final MountedDisks disks;
  private final WaitingCalls waiting;
  private final KernelNotices notices = new KernelNotices();

  DiskCommands(MountedDisks disks, WaitingCalls waiting) {
    this.disks = disks;
    this.waiting = waiting;
  }

  /** Takes the name of a command, a disk, and what the command needs. */
  List<?> run(List<String> words) throws IOException, InterruptedException {
    if (words.size() < 2) {
      throw new IOException("a command names a disk");
    }
    MountedDisk disk = disks.find(FileName.ofText(words.get(1)));
    if (disk == null) {
      throw new IOException("no disk " + words.get(1));
    }
    synchronized (disk.disk) {
      disk.disk.passTime();
    }
    List<String> rest = words.subList(2, words.size());
    return switch (words.getFirst()) {
      case "sync" -> sync(disk);
      case "cut" ->
          cut(
              disk,
              named(CutKind.class, rest.getFirst()),
              Duration.ofMillis(Long.parseLong(rest.get(1))));
      case "failing" ->
          failing(disk, named(DiskCall.class, rest.getFirst()), Integer.parseInt(rest.get(1)));
      case "flip" -> flip(disk, rest.getFirst(), Long.parseLong(rest.get(1)));
      case "old" -> old(disk, rest.getFirst());
      case "load" -> load(disk, Path.of(rest.getFirst()), Integer.parseInt(rest.get(1)));
      case "discard" -> discard(disk);
      default -> {
        synchronized (disk.disk) {
          yield run(words.getFirst(), disk.disk, rest);
        }
      }
    };
  }

  private static <E extends Enum<E>> E named(Class<E> type, String word) {
    return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
  }

  private static List<?> run(String command, NodeDisk disk, List<String> words)
      throws IOException, InterruptedException {
    switch (command) {
      case "sync-settings" -> disk.syncSettings();
      case "cut-at" -> disk.faults().cutAt = FilePattern.ofFile(words.getFirst());
      case "cut-at-replacement" ->
          disk.faults().cutsAtReplacement = Boolean.parseBoolean(words.getFirst());
      case "replacements" -> {
        return List.of(disk.replacements());
      }
      case "slow" -> disk.faults().slowMillis = Long.parseLong(words.getFirst());
      case "space" -> disk.space().leave(Long.parseLong(words.getFirst()));
      case "export" -> new DiskExport(Path.of(words.getFirst())).write(disk.tree());
      case "record" -> record(disk, Path.of(words.getFirst()));
      case "freeze" -> {
        Path file = Path.of(words.getFirst());
        TraceFile.write(file, DiskImage.freeze(disk.tree(), file.getParent()));
      }
      case "head-start" -> disk.recorder.offerHeadStart();
      case "heal" -> disk.recorder.heal();
      case "position" -> {
        return List.of(disk.recorder.flush(), disk.recorder.hasFailed());
      }
      case "report" -> {
        DiskReport report = disk.report();
        return List.of(report.unforcedBytes(), report.forces());
      }
      case "affected" -> {
        AffectedCalls calls = disk.faults().affected(named(DiskEffect.class, words.getFirst()));
        return List.of(calls.count(), calls.lastMillis());
      }
      case "last-write" -> {
        return List.of(disk.lastWriteMillis());
      }
      case "unforced" -> {
        return disk.unforced().told().stream().flatMap(file -> file.words().stream()).toList();
      }
      case "await-cut" -> {
        return List.of(disk.awaitCut(Long.parseLong(words.getFirst())));
      }
      default -> throw new IOException("no command " + command);
    }
    return List.of();
  }

  private static void record(NodeDisk disk, Path file) throws IOException {
    disk.recorder = new DiskRecorder(disk, file, TraceFile.read(file, RecorderSettings.class));
    disk.recorder.flush();
  }

  private List<?> load(MountedDisk disk, Path file, int count) throws IOException {
    try (ObjectInputStream in = TraceFile.reader(file)) {
      synchronized (disk.disk) {
        for (int i = 0; i < count; i++) {
          disk.disk.apply(TraceFile.next(in, RecordedOperation.class));
        }
        disk.disk.makeDurable();
        disk.startAgain();
      }
    }
    notices.forget(disk);
    return List.of();
  }

  private List<?> discard(MountedDisk disk) throws IOException {
    synchronized (disk.disk) {
      if (disk.disk.recorder != null) {
        disk.disk.recorder.close();
      }
      disk.disk.recorder = null;
      disk.disk.tree().discard();
      disk.startAgain();
    }
    notices.forget(disk);
    return List.of();
  }

  // The kernel may have to write pages before it forgets them, to one of the workers. So no lock
  // is held while it is told.

  private List<?> sync(MountedDisk disk) throws IOException {
    notices.forgetPages(disk);
    synchronized (disk.disk) {
      disk.disk.sync();
    }
    return List.of();
  }

  private List<?> cut(MountedDisk disk, CutKind kind, Duration killed) throws IOException {
    CutReport report;
    synchronized (disk.disk) {
      report = disk.disk.cut(kind, killed);
      disk.startAgain();
    }
    waiting.end(disk);
    notices.forget(disk);
    return List.of(
        report.lostBytes(), report.lostNames(), report.keptBytes(), report.keptJournal());
  }

  private List<?> failing(MountedDisk disk, DiskCall call, int count) {
    synchronized (disk.disk) {
      disk.disk.faults().fail(call, count);
    }
    if (call == DiskCall.READ && count > 0) {
      // Else the kernel answers from its memory.
      notices.forgetPages(disk);
    }
    return List.of();
  }

  private List<?> flip(MountedDisk disk, String pattern, long seed) throws IOException {
    DiskDamage.DamagedFile damaged;
    synchronized (disk.disk) {
      damaged = disk.disk.damage(new SplittableRandom(seed)).flip(pattern);
    }
    return place(disk, damaged);
  }

  private List<?> old(MountedDisk disk, String pattern) throws IOException {
    DiskDamage.DamagedFile damaged;
    synchronized (disk.disk) {
      damaged = disk.disk.damage().old(pattern);
    }
    return place(disk, damaged);
  }

  private List<?> place(MountedDisk disk, DiskDamage.DamagedFile damaged) {
    notices.forgetPages(disk, damaged.file());
    return List.of(damaged.place().file(), damaged.place().offset());
  }
}
