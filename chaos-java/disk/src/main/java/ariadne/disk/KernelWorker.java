package ariadne.disk;

import ariadne.disk.RecordedOperation.SyncInode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Answers the kernel's requests, one after the other. */
final class KernelWorker implements Runnable {
  private static final String STORE_IS_FULL = "No space left";

  private final MountedDisks disks;
  private final WaitingCalls waiting;
  private final SlowForces slow;

  /** For workers that wait until others have served a write. */
  private final Semaphore mayWait;

  private final boolean gathers;

  private final KernelChannel channel = new KernelChannel();
  private final TopCalls top;
  private final NameCalls names = new NameCalls(channel);
  private final FileCalls files = new FileCalls(channel);

  KernelWorker(
      MountedDisks disks,
      WaitingCalls waiting,
      SlowForces slow,
      Semaphore mayWait,
      boolean gathers) {
    this.gathers = gathers;
    this.disks = disks;
    this.waiting = waiting;
    this.slow = slow;
    this.mayWait = mayWait;
    this.top = new TopCalls(disks, channel);
  }

  @Override
  public void run() {
    while (channel.receive()) {
      serve();
    }
  }

  private void serve() {
    KernelRequest request = channel.request;
    long unique = request.unique();
    switch (request.operation()) {
      case KernelOperation.FORGET -> forget(request.node(), request.getLong(0));
      case KernelOperation.BATCH_FORGET -> {
        for (int i = 0; i < request.getInt(0); i++) {
          forget(request.getLong(8 + 16 * i), request.getLong(16 + 16 * i));
        }
      }
      case KernelOperation.INTERRUPT -> {
        // The call may not have come to its place yet, and a later signal may kill.
        if (!waiting.interrupt(request.getLong(0))) {
          slow.askAgain(unique);
        }
      }
      default -> answer(unique);
    }
  }

  private void forget(long node, long times) {
    if (node == TopCalls.TOP) {
      return;
    }
    MountedDisk disk = disks.get(node);
    synchronized (disk.disk) {
      try {
        disk.forget(node, times);
      } catch (IOException e) {
        report(e);
      }
    }
  }

  private void answer(long unique) {
    long node = channel.request.node();
    channel.answer.clear();
    LinuxError error = null;
    try {
      if (node == TopCalls.TOP) {
        top.serve(channel.request.operation());
      } else if (!serve(disks.get(node))) {
        return;
      }
    } catch (LinuxError e) {
      error = e;
    } catch (IOException | RuntimeException e) {
      error = report(e);
    }
    channel.answer.finish(unique, error);
    channel.send();
  }

  /**
   * Ext4 writes the bytes of a file that takes the place of another one. The kernel sends them to
   * other workers now, if it still has some.
   */
  private void fetchBytesOfRenamed(int operation, MountedDisk disk) {
    boolean isRename = operation == KernelOperation.RENAME || operation == KernelOperation.RENAME2;
    if (!isRename || !gathers || !mayWait.tryAcquire()) {
      return;
    }
    try {
      RegularFile file;
      synchronized (disk.disk) {
        file = names.replacing(operation, disk);
      }
      if (file != null) {
        fetchPages(disk.node(file), FileRange.ALL);
      }
    } finally {
      mayWait.release();
    }
  }

  /** The kernel knows nothing of a forwarded sync, and may still hold gathered or mapped writes. */
  private void fetchBytesOfSynced(ForwardedSync sync, MountedDisk disk) {
    List<Long> nodes;
    synchronized (disk.disk) {
      nodes =
          sync.isWholeDisk()
              ? disk.disk.tree().knownFiles().stream().map(disk::node).toList()
              : List.of(channel.request.node());
    }
    if (!mayWait.tryAcquire()) {
      throw LinuxError.EAGAIN;
    }
    try {
      nodes.forEach(node -> fetchPages(node, sync.range()));
    } finally {
      mayWait.release();
    }
  }

  private void fetchPages(long node, FileRange range) {
    channel.answer.forgetPages(node, range);
    channel.send();
    channel.answer.clear();
  }

  /** Returns whether the answer can be sent now. */
  private boolean serve(MountedDisk disk) throws IOException {
    fetchBytesOfRenamed(channel.request.operation(), disk);
    files.forwardedSync().ifPresent(sync -> fetchBytesOfSynced(sync, disk));
    synchronized (disk.disk) {
      try {
        disk.disk.passTime();
        if (!call(disk)) {
          return true;
        }
        SyncInode sync = files.sync(disk.inode(channel.request.node()));
        if (disk.disk.faults().slowMillis > 0) {
          disk.disk.faults().count(DiskEffect.DELAYED_FSYNC);
          slow.add(disk, channel, sync);
          return false;
        }
        disk.disk.apply(sync);
        return true;
      } catch (LinuxError e) {
        if (e != LinuxError.NO_POWER) {
          throw e;
        }
        if (files.drop(channel.request.operation(), disk)) {
          return true;
        }
        waiting.add(channel.request, disk);
        return false;
      }
    }
  }

  private boolean call(MountedDisk disk) throws IOException {
    int operation = channel.request.operation();
    switch (operation) {
      case KernelOperation.LOOKUP,
          KernelOperation.SYMLINK,
          KernelOperation.READLINK,
          KernelOperation.MKNOD,
          KernelOperation.MKDIR,
          KernelOperation.UNLINK,
          KernelOperation.RMDIR,
          KernelOperation.RENAME,
          KernelOperation.RENAME2,
          KernelOperation.LINK,
          KernelOperation.TMPFILE,
          KernelOperation.READDIR,
          KernelOperation.READDIRPLUS -> {
        names.serve(operation, disk);
        return false;
      }
      case KernelOperation.GETATTR,
          KernelOperation.SETATTR,
          KernelOperation.OPEN,
          KernelOperation.READ,
          KernelOperation.WRITE,
          KernelOperation.FSYNC,
          KernelOperation.FSYNCDIR,
          KernelOperation.FLUSH,
          KernelOperation.FALLOCATE,
          KernelOperation.STATFS,
          KernelOperation.SETXATTR,
          KernelOperation.GETXATTR,
          KernelOperation.LISTXATTR,
          KernelOperation.REMOVEXATTR -> {
        return files.serve(operation, disk);
      }
      case KernelOperation.RELEASE -> {
        return false;
      }
      // The kernel then does by itself what access, lseek and locks need.
      default -> throw LinuxError.ENOSYS;
    }
  }

  /** The store or the server itself fails, which is no fault of the test. */
  static LinuxError report(Exception e) {
    System.err.println("the disks' server has failed: " + e);
    boolean full = String.valueOf(e.getMessage()).startsWith(STORE_IS_FULL);
    return full ? LinuxError.ENOSPC : LinuxError.EIO;
  }
}
