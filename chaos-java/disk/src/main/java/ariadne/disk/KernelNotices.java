package ariadne.disk;

import java.util.List;

/** Tells the kernel to forget what is no longer so. */
final class KernelNotices {
  private final KernelChannel channel = new KernelChannel();

  /** The bytes of a file; what was changed by mmap comes to the disk first. */
  synchronized void forgetPages(MountedDisk disk, RegularFile file) {
    channel.answer.forgetPages(disk.node(file), FileRange.ALL);
    channel.send();
  }

  void forgetPages(MountedDisk disk) {
    List<RegularFile> known;
    synchronized (disk.disk) {
      known = disk.disk.tree().knownFiles();
    }
    known.forEach(file -> forgetPages(disk, file));
  }

  /** All that it knows of a disk. */
  synchronized void forget(MountedDisk disk) {
    channel.answer.forgetEntry(TopCalls.TOP, disk.name);
    channel.send();
  }
}
