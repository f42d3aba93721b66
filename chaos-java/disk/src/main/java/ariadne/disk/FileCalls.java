package ariadne.disk;

import ariadne.disk.RecordedOperation.AllocateRange;
import ariadne.disk.RecordedOperation.CloseFile;
import ariadne.disk.RecordedOperation.PunchHole;
import ariadne.disk.RecordedOperation.ReadBytes;
import ariadne.disk.RecordedOperation.SetAttributes;
import ariadne.disk.RecordedOperation.SyncInode;
import ariadne.disk.RecordedOperation.WriteBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The kernel's requests about files by themselves, whatever their names are. */
final class FileCalls {
  private static final int KEEP_SIZE = 1;
  private static final int PUNCH_HOLE = 2;
  private static final int ZERO_RANGE = 16;
  private static final int OPENED_DSYNC = 010000;
  private static final int OPENED_SYNC = 04000000;

  /** Each of these values is part of O_TMPFILE on the other architecture. */
  private static final int OPENED_DIRECT =
      System.getProperty("os.arch").matches("aarch64|arm") ? 0200000 : 040000;

  /** The file handle of a descriptor that was opened with O_SYNC or O_DSYNC. */
  private static final long SYNCHRONOUS_HANDLE = 1;

  private static final int FORCE_DATA = 1;
  private static final int ACCESS = 3;
  private static final int WRITE_ONLY = 1;
  private static final int KEEP_PAGES = 2;
  private static final int GATHERED = 1;
  private static final int CREATE_ATTRIBUTE = 1;
  private static final int REPLACE_ATTRIBUTE = 2;

  private final KernelRequest request;
  private final KernelAnswer answer;
  private final AttributeChange change;

  FileCalls(KernelChannel channel) {
    this.request = channel.request;
    this.answer = channel.answer;
    this.change = new AttributeChange(channel.request);
  }

  /** Returns whether the disk has to be forced before the answer is sent. */
  boolean serve(int operation, MountedDisk disk) throws IOException {
    disk.disk.faults().checkPower();
    long node = request.node();
    switch (operation) {
      case KernelOperation.GETATTR -> attributes(disk, disk.inode(node));
      case KernelOperation.SETATTR -> {
        change.apply(disk.disk, disk.inode(node));
        attributes(disk, disk.inode(node));
      }
      case KernelOperation.OPEN -> open(disk.disk, disk.file(node));
      case KernelOperation.READ -> read(disk.disk, disk.file(node));
      case KernelOperation.WRITE -> {
        return write(disk, disk.file(node));
      }
      case KernelOperation.FLUSH -> {
        if (disk.isKnown(node)) {
          disk.disk.apply(new CloseFile(disk.file(node).number));
        }
      }
      case KernelOperation.FALLOCATE -> allocate(disk.disk, disk.file(node));
      case KernelOperation.STATFS -> answer.space(disk.disk.reportedSpace());
      case KernelOperation.FSYNC, KernelOperation.FSYNCDIR -> {
        return true;
      }
      default -> extended(operation, disk.disk, disk.inode(node));
    }
    return false;
  }

  /** The sync that the request needs. */
  SyncInode sync(Inode inode) {
    if (request.operation() == KernelOperation.WRITE) {
      return new SyncInode(inode.number, (request.getInt(32) & OPENED_SYNC) == 0, writtenRange());
    }
    FileRange range =
        inode instanceof RegularFile file ? file.synchronousWrites.remove(request.process()) : null;
    return new SyncInode(
        inode.number, (request.getInt(8) & FORCE_DATA) != 0, range == null ? FileRange.ALL : range);
  }

  private FileRange writtenRange() {
    return new FileRange(request.getLong(8), request.getLong(8) + request.getInt(16));
  }

  /** Present if the request comes from the {@link SyncForwarder}. */
  Optional<ForwardedSync> forwardedSync() {
    return request.operation() == KernelOperation.GETXATTR
        ? ForwardedSync.parse(request.text(8))
        : Optional.empty();
  }

  /**
   * Without power, a write that the kernel had gathered leads nowhere, and so do its time and the
   * end of a file's use. A process that was killed could not end before their answers.
   */
  boolean drop(int operation, MountedDisk disk) {
    if (operation == KernelOperation.FLUSH) {
      answer.clear();
      return true;
    } else if (operation == KernelOperation.SETATTR && change.isOnlyOfTimes()) {
      answer.clear();
      attributes(disk, disk.inode(request.node()));
      return true;
    }
    boolean gathered = operation == KernelOperation.WRITE && (request.getInt(20) & GATHERED) != 0;
    if (gathered) {
      answer.clear();
      answer.putInt(request.getInt(16));
      answer.putInt(0);
    }
    return gathered;
  }

  private void attributes(MountedDisk disk, Inode inode) {
    answer.attributes(disk.fileNumber(inode), inode);
  }

  private void open(NodeDisk disk, RegularFile file) {
    if ((request.getInt(0) & ACCESS) != WRITE_ONLY) {
      disk.unforced().opens(file);
    }
    answer.putLong((request.getInt(0) & OPENED_DSYNC) != 0 ? SYNCHRONOUS_HANDLE : 0);
    answer.putInt(KEEP_PAGES);
    answer.putInt(0);
  }

  private void read(NodeDisk disk, RegularFile file) throws IOException {
    long offset = request.getLong(8);
    int length = request.getInt(16);
    if ((request.getInt(32) & ACCESS) != WRITE_ONLY) { // Else the kernel reads, to fill a page.
      disk.unforced().reads(file, offset, length);
    }
    disk.apply(new ReadBytes(file.number, offset, length));
    disk.read(file, answer.buffer(), offset, length);
  }

  private boolean write(MountedDisk disk, RegularFile file) throws IOException {
    change.dropPrivileges(disk.disk, file, request.getInt(20));
    WriteBytes write =
        new WriteBytes(
            file.number, request.getLong(8), request.bytes(40, request.getInt(16)), way());
    answer.putInt(((WriteBytes) disk.disk.apply(write)).data().length);
    answer.putInt(0);
    if ((request.getInt(32) & OPENED_DSYNC) == 0) {
      return false;
    }
    // The kernel follows such a write with an FSYNC request that lacks the range. After an
    // asynchronous direct write it sends none, so a direct write is also synced at once.
    if (way() == WriteWay.BUFFERED || request.getLong(0) == SYNCHRONOUS_HANDLE) {
      file.synchronousWrites.merge(request.process(), writtenRange(), FileRange::span);
    }
    return way() != WriteWay.BUFFERED;
  }

  private WriteWay way() {
    if ((request.getInt(20) & GATHERED) != 0) {
      return WriteWay.GATHERED;
    }
    return (request.getInt(32) & OPENED_DIRECT) != 0 ? WriteWay.DIRECT : WriteWay.BUFFERED;
  }

  private void allocate(NodeDisk disk, RegularFile file) throws IOException {
    long from = request.getLong(8);
    long to = from + request.getLong(16);
    int mode = request.getInt(24);
    if ((mode & ~(KEEP_SIZE | PUNCH_HOLE | ZERO_RANGE)) != 0) {
      throw LinuxError.EOPNOTSUPP;
    }
    if ((mode & (PUNCH_HOLE | ZERO_RANGE)) != 0) {
      disk.apply(new PunchHole(file.number, from, to));
    }
    if ((mode & PUNCH_HOLE) == 0) {
      disk.apply(new AllocateRange(file.number, from, to, (mode & KEEP_SIZE) != 0));
    }
  }

  private void extended(int operation, NodeDisk disk, Inode inode) throws IOException {
    FileAttributes attributes = inode.attributes;
    switch (operation) {
      case KernelOperation.SETXATTR -> {
        String name = request.text(8);
        if (name.startsWith("system.posix_acl_")) { // Else cp -p takes an ACL to have set the mode.
          throw LinuxError.EOPNOTSUPP;
        }
        boolean known = attributes.extended().containsKey(name);
        if (known && request.getInt(4) == CREATE_ATTRIBUTE) {
          throw LinuxError.EEXIST;
        }
        if (!known && request.getInt(4) == REPLACE_ATTRIBUTE) {
          throw LinuxError.ENODATA;
        }
        byte[] value = request.bytes(8 + name.length() + 1, request.getInt(0));
        disk.apply(new SetAttributes(inode.number, attributes.with(name, value)));
      }
      case KernelOperation.GETXATTR -> {
        Optional<ForwardedSync> sync = forwardedSync();
        if (sync.isPresent()) {
          disk.apply(sync.get().on(inode));
        }
        sized(sync.isPresent() ? new byte[0] : value(attributes, request.text(8)));
      }
      case KernelOperation.LISTXATTR -> {
        StringBuilder names = new StringBuilder();
        attributes.extended().keySet().forEach(name -> names.append(name).append('\0'));
        sized(names.toString().getBytes(StandardCharsets.ISO_8859_1));
      }
      case KernelOperation.REMOVEXATTR -> {
        value(attributes, request.text(0));
        disk.apply(new SetAttributes(inode.number, attributes.without(request.text(0))));
      }
      default -> throw LinuxError.ENOSYS;
    }
  }

  private static byte[] value(FileAttributes attributes, String name) {
    byte[] value = attributes.extended().get(name);
    if (value == null) {
      throw LinuxError.ENODATA;
    }
    return value;
  }

  /** The caller asks with no room first, to learn the length. */
  private void sized(byte[] value) {
    int room = request.getInt(0);
    if (room == 0) {
      answer.putInt(value.length);
      answer.putInt(0);
    } else if (room < value.length) {
      throw LinuxError.ERANGE;
    } else {
      answer.put(value);
    }
  }
}
