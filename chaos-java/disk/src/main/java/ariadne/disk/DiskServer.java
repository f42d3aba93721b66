package ariadne.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * A file system for the data of a lab's nodes. The kernel's requests come on descriptor 0, which is
 * {@code /dev/fuse}; {@link DiskProcess} has the right command. It ends when it is unmounted.
 */
public final class DiskServer {
  private static final String USAGE =
      "usage: MOUNT STORE SOCKET [--strict] [--gather] [--no-background] [--seed N]"
          + " [--parent PID]";
  private static final int THREADS = 4;
  private static final long PARENT_POLL_NANOS = 200_000_000;

  private DiskServer() {}

  /** Needs an empty store, as only the process that wrote it knows the names of its files. */
  public static void main(String[] arguments) throws IOException {
    Queue<String> words = new ArrayDeque<>(List.of(arguments));
    if (words.size() < 3) {
      refuse(USAGE);
    }
    String mount = words.remove();
    Path store = Files.createDirectories(Path.of(words.remove()));
    Path socket = Path.of(words.remove());
    boolean strict = false;
    boolean gather = false;
    boolean background = true;
    long seed = 0;
    while (!words.isEmpty()) {
      switch (words.remove()) {
        case "--strict" -> strict = true;
        case "--gather" -> gather = true;
        case "--no-background" -> background = false;
        case "--seed" -> seed = number("--seed", words.poll());
        case "--parent" -> endWithParent(number("--parent", words.poll()), mount);
        default -> refuse(USAGE);
      }
    }
    if (store.toFile().list().length > 0) {
      refuse("the store " + store + " is not empty. Give another folder");
    }
    KernelGreeting.answer(new KernelChannel(), gather);
    long start = System.nanoTime();
    LongSupplier clock = background ? () -> System.nanoTime() - start : () -> 0;
    serve(new MountedDisks(store, strict, seed, clock), socket, gather);
    if (gather) {
      Thread.ofPlatform().daemon().name("gathered writes").start(new GatheredWrites(mount));
    }
  }

  private static long number(String option, String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      refuse(option + " needs a whole number");
      return 0;
    }
  }

  private static void refuse(String why) {
    System.err.println(why);
    System.exit(2);
  }

  /** Who was killed can't unmount the disks. */
  private static void endWithParent(long parent, String mount) {
    ProcessHandle own = ProcessHandle.current();
    Thread.ofPlatform()
        .daemon()
        .name("end with the parent")
        .start(() -> {
          // A dead parent may look alive for long, but this process gets another one at once.
          while (own.parent().filter(it -> it.pid() == parent).isPresent()) {
            LockSupport.parkNanos(PARENT_POLL_NANOS);
          }
          try {
            new ProcessBuilder("umount", "-l", mount).start().waitFor();
          } catch (IOException | InterruptedException e) {
            System.err.println("the disks stay mounted: " + e);
          }
          System.exit(0);
        });
  }

  private static void serve(MountedDisks disks, Path socket, boolean gather) throws IOException {
    WaitingCalls waiting = new WaitingCalls();
    SlowForces slow = new SlowForces(waiting);
    Semaphore mayWait = new Semaphore(THREADS - 1);
    for (int i = 0; i < THREADS; i++) {
      Thread.ofPlatform()
          .name("disk " + i)
          .start(new KernelWorker(disks, waiting, slow, mayWait, gather));
    }
    DiskCommands commands = new DiskCommands(disks, waiting);
    Thread.ofPlatform().daemon().name("commands").start(new ControlSocket(socket, commands));
  }
}
