package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** The calls that databases use, on a mounted disk. Runs in namespaces of its own. */
final class MountedCalls {
  private static final int BLOCK = 4096;
  private static final String NODE = "n1";
  private static final int RANDOM_CALLS = Integer.getInteger("disk.calls", 2000);
  private static final int SYNCHRONOUS_WRITES = 60;
  private static final long SEED = Long.getLong("disk.seed", 1);

  private interface Check {
    void run() throws IOException, InterruptedException;
  }

  private final DiskProcess disks;
  private final DiskControl control;
  private final Path disk;
  private final Path folder;

  private MountedCalls(DiskProcess disks, Path folder) throws IOException {
    this.disks = disks;
    this.control = disks.control();
    this.disk = Files.createDirectory(disks.mount().resolve(NODE));
    this.folder = folder;
  }

  /** Takes an empty folder and options of the server. Prints what went wrong. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path folder = Path.of(arguments[0]);
    String[] options = Arrays.copyOfRange(arguments, 1, arguments.length + 1);
    options[arguments.length - 1] = "--no-background"; // However slow this machine is.
    try (DiskProcess disks = DiskProcess.start(folder, options)) {
      MountedCalls calls = new MountedCalls(disks, folder);
      Check[] checks = {
        calls::mappedBytesLastWhenTheyAreForced,
        calls::synchronousWritesLast,
        calls::synchronousWritesLastAtAnyOffset,
        calls::directWritesLastWhenAnythingIsForced,
        calls::preallocatedAndPunchedFiles,
        calls::locksHold,
        calls::anOpenFileOutlivesItsName,
        calls::unforcedWritesOfAKilledProcessAreLost,
        calls::thePowerFailsInAWrite,
        calls::thePowerFailsBeforeAFileIsReplaced,
        calls::aFailedReadIsSeen,
        calls::aFullDisk,
        calls::slowForces,
        calls::damageIsSeenAtOnce,
        calls::anExportHasAnyName,
        calls::aRenamedFileTakesItsBytesAlong,
        calls::theDisksEndWithWhoeverStartedThem,
        calls::randomCallsDoWhatThePlainDiskDoes,
      };
      for (Check check : checks) {
        check.run();
      }
      System.out.println(checks.length + " checks passed");
    }
  }

  private Path write(String name, int fill, int length, OpenOption... options) throws IOException {
    Path file = disk.resolve(name);
    OpenOption[] all = Arrays.copyOf(options, options.length + 2);
    all[options.length] = StandardOpenOption.CREATE;
    all[options.length + 1] = StandardOpenOption.WRITE;
    try (FileChannel channel = FileChannel.open(file, all)) {
      channel.write(filled(fill, length));
    }
    return file;
  }

  private static ByteBuffer filled(int fill, int length) {
    byte[] data = new byte[length];
    Arrays.fill(data, (byte) fill);
    return ByteBuffer.wrap(data);
  }

  private static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(false);
    }
  }

  private void assertFilled(Path file, int fill, int length) throws IOException {
    byte[] expected = filled(fill, length).array();
    assertThat(Arrays.mismatch(Files.readAllBytes(file), expected)).isEqualTo(-1);
  }

  private void cut() throws IOException {
    control.cut(NODE, CutKind.ALL);
  }

  private static int run(Path where, String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).directory(where.toFile()).inheritIO().start().waitFor();
  }

  private void mappedBytesLastWhenTheyAreForced() throws IOException {
    Path file = write("mapped", 1, 4 * BLOCK);
    force(file);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      MappedByteBuffer map = channel.map(MapMode.READ_WRITE, 0, 4 * BLOCK);
      map.put(0, (byte) 2);
      map.force();
      map.put(BLOCK, (byte) 3);
      channel.write(filled(4, 1), 2 * BLOCK);
      assertThat(map.get(2 * BLOCK)).isEqualTo((byte) 4);
    }
    cut();
    byte[] found = Files.readAllBytes(file);
    assertThat(new byte[] {found[0], found[BLOCK], found[2 * BLOCK]}).containsExactly(2, 1, 1);
  }

  private void synchronousWritesLast() throws IOException, InterruptedException {
    Path data = write("dsync", 5, 5000, StandardOpenOption.DSYNC);
    Path all = write("sync", 6, 5000, StandardOpenOption.SYNC);
    cut();
    assertFilled(data, 5, 5000);
    assertFilled(all, 6, 5000);
    // The file stays open, so with --gather the kernel still has its pages.
    for (String sync : List.of("sync", "sync -f .", "true")) {
      List<String> command = new ArrayList<>(SyncForwarder.launcher(disk, disk));
      command.addAll(List.of("sh", "-c", sync));
      Path file = disk.resolve("before " + sync);
      try (OutputStream out = Files.newOutputStream(file)) {
        out.write(7);
        assertThat(run(disk, command.toArray(String[]::new))).isZero();
      }
      cut();
      assertThat(file.toFile().length()).as(sync).isEqualTo(sync.equals("true") ? 0 : 1);
    }
  }

  /** The kernel splits a write that begins within a page, and then asks for one sync. */
  private void synchronousWritesLastAtAnyOffset() throws IOException {
    Random random = new Random(SEED);
    Path file = write("unaligned", 0, 100);
    force(file);
    byte[] expected = new byte[100];
    for (int fill = 1; fill <= SYNCHRONOUS_WRITES; fill++) {
      int offset = random.nextBoolean() ? expected.length : random.nextInt(expected.length);
      int length = 1 + random.nextInt(random.nextBoolean() ? BLOCK / 8 : 3 * BLOCK);
      OpenOption sync = random.nextBoolean() ? StandardOpenOption.DSYNC : StandardOpenOption.SYNC;
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, sync)) {
        channel.write(filled(fill, length), offset);
      }
      expected = Arrays.copyOf(expected, Math.max(expected.length, offset + length));
      Arrays.fill(expected, offset, offset + length, (byte) fill);
      cut();
      assertThat(Arrays.mismatch(Files.readAllBytes(file), expected))
          .as("-Ddisk.seed=%d: %d bytes at %d with %s", SEED, length, offset, sync)
          .isEqualTo(-1);
    }
  }

  private void directWritesLastWhenAnythingIsForced() throws IOException, InterruptedException {
    Path other = write("other file", 1, 1);
    Path file = write("direct", 1, 2 * BLOCK);
    force(file);
    for (boolean forced : new boolean[] {false, true}) {
      String dd = "dd if=/dev/zero of=direct bs=8192 count=1 conv=notrunc oflag=direct status=none";
      assertThat(run(disk, dd.split(" "))).isZero();
      if (forced) {
        force(other);
      }
      cut();
      assertFilled(file, forced ? 0 : 1, 2 * BLOCK);
    }
  }

  private void preallocatedAndPunchedFiles() throws IOException, InterruptedException {
    assertThat(run(disk, "fallocate", "-l", "1048576", "log")).isZero();
    Path file = write("log", 9, 2 * BLOCK);
    assertThat(file).hasSize(1 << 20);
    force(file);
    assertThat(run(disk, "fallocate", "-p", "-o", "0", "-l", "4096", "log")).isZero();
    cut();
    byte[] found = Files.readAllBytes(file);
    // The tool forces what it did.
    assertThat(new byte[] {found[0], found[BLOCK], found[2 * BLOCK]}).containsExactly(0, 9, 0);
    assertThat(found).hasSize(1 << 20);
  }

  private void locksHold() throws IOException, InterruptedException {
    write("lock", 1, 1);
    assertThat(run(disk, "flock", "-n", "lock", "flock", "-n", "-E", "7", "lock", "true"))
        .isEqualTo(7);
    try (FileChannel channel = FileChannel.open(disk.resolve("lock"), StandardOpenOption.WRITE);
        var lock = channel.lock()) {
      assertThat(lock.isValid()).isTrue();
    }
  }

  private void anOpenFileOutlivesItsName() throws IOException {
    Path file = write("unlinked", 1, BLOCK);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      Files.delete(file);
      channel.write(filled(2, 1), 0);
      ByteBuffer found = ByteBuffer.allocate(2);
      channel.read(found, 0);
      assertThat(found.array()).containsExactly(2, 1);
    }
    cut();
    assertThat(file).doesNotExist();
  }

  private void unforcedWritesOfAKilledProcessAreLost() throws IOException, InterruptedException {
    Path file = write("unforced", 1, 2 * BLOCK);
    force(file);
    String script = "exec 3<>unforced; printf 222 >&3; printf 3 >new; echo ready; exec sleep 60";
    Process writer =
        new ProcessBuilder("sh", "-c", script)
            .directory(disk.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    assertThat(writer.inputReader().readLine()).isEqualTo("ready");
    assertThat(Files.readAllBytes(file)).startsWith('2', '2', '2', 1);
    writer.destroyForcibly().waitFor();
    cut();
    assertFilled(file, 1, 2 * BLOCK);
    assertThat(disk.resolve("new")).doesNotExist();
  }

  private void thePowerFailsInAWrite() throws IOException, InterruptedException {
    Path file = write("with space * é", 1, 4 * BLOCK);
    force(file);
    control.cutAt(NODE, "with space ? é");
    assertThat(control.awaitCut(NODE, Duration.ZERO)).isFalse();
    String script = "dd if=/dev/zero of=\"$1\" bs=16384 count=1 conv=notrunc 2>/dev/null; sleep 60";
    Process writer =
        new ProcessBuilder("setsid", "sh", "-c", script, "sh", file.toString()).start();
    assertThat(control.awaitCut(NODE, Duration.ofSeconds(60))).isTrue();
    run(folder, "kill", "-9", "--", "-" + writer.pid());
    writer.waitFor();
    assertThat(control.cut(NODE, CutKind.TORN).keptBytes()).isPositive();
    byte[] found = Files.readAllBytes(file);
    assertThat(new byte[] {found[0], found[4 * BLOCK - 1]}).containsExactly(0, 1);
  }

  /** The process has another file open, whose time the kernel sends when it is killed. */
  private void thePowerFailsBeforeAFileIsReplaced() throws IOException, InterruptedException {
    for (String call : List.of("mv kept moved", "rm kept", "truncate -s 1 kept")) {
      Path file = write("kept", 1, BLOCK);
      control.sync(NODE);
      long before = control.replacements(NODE);
      control.cutAtReplacement(NODE, true);
      Process writer =
          new ProcessBuilder("setsid", "sh", "-c", "exec 3>>open; echo 1 >&3; " + call + "; :")
              .directory(disk.toFile())
              .start();
      assertThat(control.awaitCut(NODE, Duration.ofSeconds(60))).isTrue();
      run(folder, "kill", "-9", "--", "-" + writer.pid());
      assertThat(writer.waitFor(Duration.ofSeconds(60))).as(call).isTrue();
      cut();
      assertFilled(file, 1, BLOCK);
      assertThat(control.replacements(NODE)).isEqualTo(before + 1);
    }
  }

  private void aFailedReadIsSeen() throws IOException {
    Path file = write("unreadable", 1, 4 * BLOCK);
    control.failing(NODE, DiskCall.READ, 1);
    assertThatThrownBy(() -> Files.readAllBytes(file)).isInstanceOf(IOException.class);
    control.failing(NODE, DiskCall.READ, 0);
    assertFilled(file, 1, 4 * BLOCK);
    control.failing(NODE, DiskCall.WRITE, 1);
    assertThatThrownBy(() -> write("unreadable", 2, 1)).isInstanceOf(IOException.class);
    write("unreadable", 1, 1);
  }

  private void aFullDisk() throws IOException {
    control.space(NODE, 3 * BLOCK);
    write("full", 1, 3 * BLOCK);
    assertThatThrownBy(() -> write("full2", 1, 1)).hasMessageContaining("No space");
    control.space(NODE, -1);
    write("full2", 1, 1);
  }

  private void slowForces() throws IOException, InterruptedException {
    Path file = write("slow", 1, 1);
    control.slow(NODE, 300);
    long start = System.nanoTime();
    force(file);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(299));
    control.slow(NODE, 60_000);
    write("slow", 2, 1);
    long forces = control.report(NODE).forces();
    Process killed = new ProcessBuilder("sync", file.toString()).start();
    TimeUnit.MILLISECONDS.sleep(500);
    long delayed = control.affected(NODE, DiskEffect.DELAYED_FSYNC).count();
    control.slow(NODE, 90_000);
    TimeUnit.MILLISECONDS.sleep(500);
    assertThat(control.affected(NODE, DiskEffect.DELAYED_FSYNC).count()).isEqualTo(delayed + 1);
    killed.destroyForcibly();
    assertThat(killed.waitFor(30, TimeUnit.SECONDS)).isTrue();
    control.slow(NODE, 0);
    for (int i = 0; i < 300 && control.report(NODE).forces() == forces; i++) {
      TimeUnit.MILLISECONDS.sleep(100);
    }
    cut();
    assertFilled(file, 2, 1); // Its force went on.
  }

  private void damageIsSeenAtOnce() throws IOException {
    Path file = write("damaged", 1, 100);
    force(file);
    write("damaged", 2, 100);
    force(file);
    assertFilled(file, 2, 100);
    assertThat(control.old(NODE, "damaged")).isEqualTo(new DiskPlace("damaged", 0));
    assertFilled(file, 1, 100);
    DiskPlace place = control.flip(NODE, "dam*", 1);
    assertThat(Files.readAllBytes(file)[(int) place.offset()]).isNotEqualTo((byte) 1);
    assertThatThrownBy(() -> control.flip(NODE, "no such", 1)).hasMessageContaining("no such");
  }

  private void anExportHasAnyName() throws IOException {
    Path inner = Files.createDirectory(disk.resolve("a folder"));
    Files.writeString(inner.resolve("é\n%"), "text");
    Files.createSymbolicLink(disk.resolve("link"), Path.of("a folder"));
    control.export(NODE, folder.resolve("export"));
    assertThat(folder.resolve("export/link/é\n%")).hasContent("text");
    assertThat(control.report(NODE).forces()).isPositive();
  }

  private void aRenamedFileTakesItsBytesAlong() throws IOException {
    Path file = write("replaced", 1, BLOCK);
    force(file);
    Path other = write("other", 1, 1);
    try (FileChannel open =
        FileChannel.open(
            disk.resolve("replacing"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      open.write(filled(2, BLOCK));
      Files.move(disk.resolve("replacing"), file, StandardCopyOption.ATOMIC_MOVE);
      force(other);
      cut();
    }
    assertFilled(file, 2, BLOCK);
  }

  private void theDisksEndWithWhoeverStartedThem() throws IOException, InterruptedException {
    for (boolean mounted : new boolean[] {false, true}) {
      Path own = Files.createDirectory(folder.resolve("abandoned-" + mounted));
      Process starter =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Xmx64m",
                  "-cp",
                  System.getProperty("java.class.path"),
                  AbandonedDisks.class.getName(),
                  own.toString(),
                  Boolean.toString(mounted))
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      long pid = Long.parseLong(starter.inputReader().readLine());
      starter.waitFor();
      for (int i = 0; i < 300 && runs(pid); i++) {
        TimeUnit.MILLISECONDS.sleep(100);
      }
      assertThat(runs(pid)).isFalse();
      assertThat(Path.of("/proc/self/mounts")).content().doesNotContain(own.toString());
    }
  }

  /** Not true for one whose exit code nobody has asked for. */
  private static boolean runs(long pid) {
    return ProcessHandle.of(pid).flatMap(process -> process.info().command()).isPresent();
  }

  private void randomCallsDoWhatThePlainDiskDoes() throws IOException {
    new RandomCalls(new MountedFiles(disks, "random"), SEED).make(RANDOM_CALLS);
  }
}
