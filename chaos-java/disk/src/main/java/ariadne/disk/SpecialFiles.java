package ariadne.disk;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Creates sockets, named pipes and devices, for which Java has no {@code mknod}. */
final class SpecialFiles {
  // The C library has exported mknod only since glibc 2.33. Apart from x86-64, the 64-bit
  // architectures that the lab supports share their numbers.
  private static final boolean IS_X86 = System.getProperty("os.arch").equals("amd64");
  private static final long SYS_MKNODAT = IS_X86 ? 259 : 33;
  private static final long SYS_UTIMENSAT = IS_X86 ? 280 : 88;

  private static final int EPERM = 1;
  private static final long AT_FDCWD = -100;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private static final MethodHandle SYSCALL =
      Linker.nativeLinker()
          .downcallHandle(
              Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
              FunctionDescriptor.of(
                  JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
              Linker.Option.captureCallState("errno"));

  private SpecialFiles() {}

  /** Creates the file with its modification time. Java would open it to set that, and block. */
  static void create(Path path, ImageEntry entry) throws IOException {
    // Java does not tell the bytes of a path, which need not be text.
    Path scratch = Files.createTempDirectory("mknod");
    Path link = Files.createSymbolicLink(scratch.resolve("d"), path.toAbsolutePath().getParent());
    try (Arena arena = Arena.ofConfined()) {
      Path draft = link.resolve(scratch.getFileName());
      long name = arena.allocateFrom(draft.toString()).address();
      call(SYS_MKNODAT, name, entry.type() | 0600, Integer.toUnsignedLong(entry.device()));
      long seconds = Math.floorDiv(entry.attributes().modifiedNanos(), NANOS_PER_SECOND);
      long nanos = Math.floorMod(entry.attributes().modifiedNanos(), NANOS_PER_SECOND);
      MemorySegment times = arena.allocateFrom(JAVA_LONG, seconds, nanos, seconds, nanos);
      call(SYS_UTIMENSAT, name, times.address(), 0);
      Files.move(draft, path, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.delete(link);
      Files.delete(scratch);
    }
  }

  private static void call(long number, long name, long first, long second) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
      if (invoke(errno, number, name, first, second) != 0) {
        int error = errno.get(JAVA_INT, 0);
        throw new IOException(
            "a socket, pipe or device can't be created: "
                + (error == EPERM ? "Operation not permitted" : "errno " + error));
      }
    }
  }

  private static long invoke(MemorySegment errno, long number, long name, long first, long second) {
    try {
      return (long) SYSCALL.invokeExact(errno, number, AT_FDCWD, name, first, second);
    } catch (Throwable e) {
      throw new IllegalStateException("a call of the C library failed", e);
    }
  }
}
