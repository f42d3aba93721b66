package ariadne.disk;

import ariadne.disk.RecordedOperation.AddLink;
import ariadne.disk.RecordedOperation.AllocateRange;
import ariadne.disk.RecordedOperation.CreateInode;
import ariadne.disk.RecordedOperation.MoveName;
import ariadne.disk.RecordedOperation.PunchHole;
import ariadne.disk.RecordedOperation.ReadBytes;
import ariadne.disk.RecordedOperation.RemoveName;
import ariadne.disk.RecordedOperation.SetAttributes;
import ariadne.disk.RecordedOperation.SetSize;
import ariadne.disk.RecordedOperation.SyncDisk;
import ariadne.disk.RecordedOperation.SyncInode;
import ariadne.disk.RecordedOperation.WriteBackRange;
import ariadne.disk.RecordedOperation.WriteBytes;
import java.util.HashMap;
import java.util.Map;

/** Describes operations by paths. A file keeps its last path after it was deleted. */
final class CallNames {
  private static final int HEADER_BYTES = 2 * FileBytes.BLOCK;

  private final FileTree tree;
  private final Map<Long, String> paths = new HashMap<>();

  CallNames(FileTree tree) {
    this.tree = tree;
    readPaths();
  }

  private void readPaths() {
    tree.all().forEach(it -> paths.put(it.inode().number, FileName.shown(it.path())));
  }

  private String path(long inode) {
    return inode == tree.top().number ? "." : paths.getOrDefault(inode, "(unnamed)");
  }

  private String path(long folder, String name) {
    return (folder == tree.top().number ? "" : path(folder) + "/")
        + (name.isEmpty() ? "(unnamed)" : FileName.shown(name));
  }

  /** To be called before the operation is applied. */
  TracedCall describe(RecordedOperation operation) {
    return switch (operation) {
      case CreateInode it -> named(CallKind.CREATE, path(it.folder(), it.name()), "");
      case AddLink it -> named(CallKind.LINK, path(it.inode()), path(it.folder(), it.name()));
      case RemoveName it -> named(CallKind.DELETE, path(it.folder(), it.name()), "");
      case MoveName it ->
          named(CallKind.RENAME, path(it.from(), it.name()), path(it.to(), it.newName()));
      case WriteBytes it -> range(kind(it), it.file(), it.offset(), it.data().length);
      case ReadBytes it -> range(CallKind.READ, it.file(), it.offset(), readable(it));
      case SetSize it -> range(CallKind.TRUNCATE, it.file(), it.size(), 0);
      case AllocateRange it -> range(CallKind.ALLOCATE, it.file(), it.from(), it.to() - it.from());
      case PunchHole it -> range(CallKind.ALLOCATE, it.file(), it.from(), it.to() - it.from());
      case SyncInode it ->
          named(
              tree.inode(it.inode()) instanceof Folder ? CallKind.FSYNC_DIRECTORY : CallKind.FSYNC,
              path(it.inode()),
              "");
      case SyncDisk it -> named(CallKind.SYNC, path(it.inode()), "");
      case WriteBackRange it -> named(CallKind.SYNC_RANGE, path(it.file()), "");
      case SetAttributes it -> named(CallKind.ATTRIBUTES, path(it.inode()), "");
      default -> named(CallKind.OTHER, "", "");
    };
  }

  private long readable(ReadBytes read) {
    return Math.clamp(tree.inode(read.file()).size() - read.offset(), 0, read.length());
  }

  private CallKind kind(WriteBytes write) {
    if (write.way() == WriteWay.GATHERED) {
      return CallKind.WRITEBACK;
    } else if (write.offset() + write.data().length > tree.inode(write.file()).size()) {
      return CallKind.APPEND;
    }
    return write.offset() < HEADER_BYTES ? CallKind.WRITE_HEADER : CallKind.OVERWRITE;
  }

  private static TracedCall named(CallKind kind, String path, String newPath) {
    return new TracedCall(kind, path, newPath, 0, 0, false);
  }

  private TracedCall range(CallKind kind, long file, long offset, long length) {
    return new TracedCall(kind, path(file), "", offset, length, false);
  }

  /** To be called after the operation has succeeded. */
  void update(RecordedOperation operation, TracedCall call) {
    if (operation instanceof CreateInode) {
      paths.put(tree.newest().number, call.path());
    } else if (operation instanceof AddLink link) {
      paths.put(link.inode(), call.newPath());
    } else if (operation instanceof MoveName move) {
      Inode moved = tree.folder(move.to()).get(move.newName());
      paths.put(moved.number, call.newPath());
      if (moved instanceof Folder || move.exchanges()) {
        readPaths();
      }
    }
  }
}
