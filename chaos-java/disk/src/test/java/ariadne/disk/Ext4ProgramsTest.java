package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same random program on a real ext4 and, through the kernel, on a recording disk. The
 * model's exported states must equal ext4's before a cut and after a provoked one, and a cut at any
 * other time must leave one of them.
 */
@Tag("slow")
class Ext4ProgramsTest {
  private static final int PROGRAMS = Math.ceilDiv(Integer.getInteger("disk.programs", 20), 2);
  private static final long SEED = Long.getLong("disk.seed", 1);
  private static final String SCRIPT = "src/test/resources/ariadne/disk/random_program.py";

  @TempDir Path folder;

  @Test
  void ext4AndTheModelLeaveTheSameStates() throws Exception {
    assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "only root can mount ext4 here");
    assertThat(SyncForwarder.unavailableReason()).isEmpty();
    try (DiskProcess disks = DiskProcess.start(folder, "--no-background")) {
      for (long seed = SEED; seed < SEED + PROGRAMS; seed++) {
        compare(record(disks, seed), seed);
      }
    }
  }

  private CrashStates record(DiskProcess disks, long seed) throws Exception {
    try (DiskRecording disk =
        new DiskRecording(
            disks.control(),
            disks.mount().resolve("run" + seed),
            DiskImage.EMPTY,
            FileRoles.BY_FORM,
            Optional.empty(),
            Optional.empty())) {
      script(
          SyncForwarder.launcher(disk.directory(), disk.directory()),
          List.of("run", seed, disk.directory()));
      int end = disk.position();
      CrashStates states = new CrashStates(disk.trace(), false);
      states.advanceTo(end);
      return states;
    }
  }

  private void compare(CrashStates states, long seed) throws Exception {
    try (Ext4Files ext4 = new Ext4Files(Files.createDirectory(folder.resolve("ext4-" + seed)))) {
      Path top = ext4.path(ext4.plain().top);
      List<String> run = script(List.of(), List.of("run", seed, top));
      ext4.cut(CutKind.ALL);
      List<Object> arguments = new ArrayList<>(List.of("show", top));
      for (CrashKind kind : EnumSet.range(CrashKind.KILL, CrashKind.ALL_WRITTEN)) {
        for (DiskImage image : states.states(kind)) {
          Path state = Files.createTempDirectory(folder, "state");
          new ImageDirectory(state, Set.of()).write(image, true);
          arguments.add(state);
        }
      }
      List<String> shown = script(List.of(), arguments);
      String calls = "-Ddisk.seed=" + seed + ": " + run.getFirst();
      assertThat(shown.get(1)).as("before the cut, %s", calls).isEqualTo(run.getLast());
      assertThat(shown.subList(1, shown.size())).as(calls).contains(shown.getFirst());
      if (!calls.contains("replace")) { // Only that call starts a write and does not wait for it.
        assertThat(shown.get(2)).as("only synced data, %s", calls).isEqualTo(shown.getFirst());
      }
    }
  }

  private List<String> script(List<String> launcher, List<?> arguments) throws Exception {
    List<String> command = new ArrayList<>(launcher);
    command.addAll(List.of("python3", "-S", SCRIPT));
    arguments.forEach(it -> command.add(it.toString()));
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isZero();
      return Files.readAllLines(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
