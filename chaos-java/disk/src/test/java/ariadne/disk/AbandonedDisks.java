package ariadne.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/** Starts disks and dies without an end, as by SIGKILL. Prints the process of the disks before. */
final class AbandonedDisks {
  private AbandonedDisks() {}

  /** Takes an empty folder, and whether to wait until the disks can be used. */
  public static void main(String[] arguments) throws InterruptedException {
    Thread start =
        Thread.ofPlatform()
            .start(() -> {
              try {
                DiskProcess.start(Path.of(arguments[0]));
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    if (Boolean.parseBoolean(arguments[1])) {
      start.join();
    }
    Optional<ProcessHandle> disks = Optional.empty();
    while (disks.isEmpty()) {
      disks = ProcessHandle.current().children().findFirst();
    }
    System.out.println(disks.get().pid());
    Runtime.getRuntime().halt(0);
  }
}
