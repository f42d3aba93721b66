package ariadne.disk;

import ariadne.disk.RecordedOperation.SetAttributes;
import ariadne.disk.RecordedOperation.SetSize;
import java.io.IOException;

/** Reads from a request how an inode's size, owner, permissions and times change. */
final class AttributeChange {
  private static final int MODE = 1;
  private static final int OWNER = 1 << 1;
  private static final int GROUP = 1 << 2;
  private static final int SIZE = 1 << 3;
  private static final int ACCESSED = 1 << 4;
  private static final int MODIFIED = 1 << 5;
  private static final int ACCESSED_NOW = 1 << 7;
  private static final int MODIFIED_NOW = 1 << 8;
  private static final int DROP_PRIVILEGES = 1 << 11;
  private static final int WRITE_DROPS_PRIVILEGES = 1 << 2;

  private static final int SET_USER_ID = 04000;
  private static final int SET_GROUP_ID = 02000;
  private static final int GROUP_EXECUTES = 010;
  private static final int PERMISSIONS = 07777;
  private static final long NANOS = 1_000_000_000;

  private final KernelRequest request;

  AttributeChange(KernelRequest request) {
    this.request = request;
  }

  void apply(NodeDisk disk, Inode inode) throws IOException {
    int what = request.getInt(0);
    if ((what & SIZE) != 0) {
      if (!(inode instanceof RegularFile file)) {
        throw LinuxError.EINVAL;
      }
      if (request.getLong(16) < file.size()) {
        disk.beforeReplacement();
      }
      disk.apply(new SetSize(file.number, request.getLong(16)));
    }
    FileAttributes changed = inode.attributes;
    if ((what & DROP_PRIVILEGES) != 0) {
      changed = changed.withMode(withoutPrivileges(changed.mode()));
    }
    if ((what & MODE) != 0) {
      changed = changed.withMode(inode.type() | request.getInt(68) & PERMISSIONS);
    }
    if ((what & OWNER) != 0) {
      changed = changed.withOwner(request.getInt(76));
    }
    if ((what & GROUP) != 0) {
      changed = changed.withGroup(request.getInt(80));
    }
    long now = Inode.now();
    if ((what & ACCESSED) != 0) {
      changed = changed.withAccessed((what & ACCESSED_NOW) != 0 ? now : time(32, 56));
    }
    if ((what & (MODIFIED | SIZE)) == MODIFIED) { // A truncation has set the time already.
      changed = changed.withModified((what & MODIFIED_NOW) != 0 ? now : time(40, 60));
    }
    if (!changed.equals(inode.attributes) || (what & (MODE | OWNER | GROUP)) != 0) {
      disk.apply(new SetAttributes(inode.number, changed));
    }
    inode.changedNanos = now;
  }

  boolean isOnlyOfTimes() {
    return (request.getInt(0) & (MODE | OWNER | GROUP | SIZE)) == 0;
  }

  private long time(int seconds, int nanos) {
    return request.getLong(seconds) * NANOS + request.getInt(nanos);
  }

  /** Somebody else's write takes a program the right to run as its owner. */
  void dropPrivileges(NodeDisk disk, Inode inode, int writeFlags) throws IOException {
    int mode = inode.attributes.mode();
    if ((writeFlags & WRITE_DROPS_PRIVILEGES) != 0 && withoutPrivileges(mode) != mode) {
      disk.apply(
          new SetAttributes(inode.number, inode.attributes.withMode(withoutPrivileges(mode))));
    }
  }

  private static int withoutPrivileges(int mode) {
    int less = mode & ~SET_USER_ID;
    return (mode & GROUP_EXECUTES) != 0 ? less & ~SET_GROUP_ID : less;
  }
}
