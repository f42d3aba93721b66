package ariadne.disk;

import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * One change of a disk, or a read, as a value. Inodes are given by their numbers, which are the
 * same whenever the same operations are applied in the same order.
 */
sealed interface RecordedOperation extends Serializable {
  /** Applies it. Only {@link NodeDisk#apply} calls this. */
  void applyTo(NodeDisk disk) throws IOException;

  /**
   * Creates a file, directory or symbolic link, which is {@link FileTree#newest} afterwards.
   *
   * @param name empty for a file without a name
   * @param target of a symbolic link, each byte as one char
   */
  record CreateInode(long folder, String name, FileAttributes attributes, int device, String target)
      implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) {
      byte[] bytes = target.getBytes(StandardCharsets.ISO_8859_1);
      if (name.isEmpty()) {
        disk.tree().createUnnamed(disk.tree().folder(folder), attributes, device, bytes);
      } else {
        disk.tree().create(disk.tree().folder(folder), name, attributes, device, bytes);
      }
    }
  }

  /** Gives an inode another name. */
  record AddLink(long inode, long folder, String name) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) {
      disk.tree().link(disk.tree().inode(inode), disk.tree().folder(folder), name);
    }
  }

  /** As unlink or rmdir. */
  record RemoveName(long folder, String name, boolean isDirectory) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      if (isDirectory) {
        disk.tree().removeFolder(disk.tree().folder(folder), name);
      } else {
        disk.tree().unlink(disk.tree().folder(folder), name);
      }
    }
  }

  /** As rename, or as RENAME_EXCHANGE. */
  record MoveName(long from, String name, long to, String newName, boolean exchanges)
      implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      FileTree tree = disk.tree();
      if (exchanges) {
        tree.exchange(tree.folder(from), name, tree.folder(to), newName);
      } else {
        disk.rename(tree.folder(from), name, tree.folder(to), newName);
      }
    }
  }

  /** As pwrite, or the writeback of a mapped page. */
  @SuppressWarnings("ArrayRecordComponent") // A trace has many; none is compared.
  record WriteBytes(long file, long offset, byte[] data, WriteWay way)
      implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.write(disk.tree().file(file), ByteBuffer.wrap(data), offset, way);
    }

    /** Called when a trace is read. */
    private Object readResolve() {
      return new WriteBytes(file, offset, SharedBytes.of(data, SharedBytes.checksum(data)), way);
    }
  }

  /** A read changes nothing, but it may fail. The caller takes the bytes afterwards. */
  record ReadBytes(long file, long offset, int length) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) {}
  }

  /** As truncate. */
  record SetSize(long file, long size) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.resize(disk.tree().file(file), size);
    }
  }

  /** As fallocate. */
  record AllocateRange(long file, long from, long to, boolean keepSize)
      implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.allocate(disk.tree().file(file), from, to, keepSize);
    }
  }

  /** As fallocate with FALLOC_FL_PUNCH_HOLE. */
  record PunchHole(long file, long from, long to) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.punch(disk.tree().file(file), from, to);
    }
  }

  /** As chmod, chown or setxattr. */
  record SetAttributes(long inode, FileAttributes attributes) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) {
      disk.change(disk.tree().inode(inode), attributes);
    }
  }

  /** A process closes a file. */
  record CloseFile(long file) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.close(disk.tree().file(file));
    }
  }

  /** As fsync or fdatasync; with a range, the end of a write with O_SYNC or O_DSYNC. */
  record SyncInode(long inode, boolean dataOnly, FileRange range) implements RecordedOperation {
    SyncInode(long inode, boolean dataOnly) {
      this(inode, dataOnly, FileRange.ALL);
    }

    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.force(disk.tree().inode(inode), dataOnly, range);
    }
  }

  /** As sync, or syncfs on this inode. */
  record SyncDisk(long inode) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.forceAll();
    }
  }

  /** As sync_file_range. It neither commits the journal nor flushes the device. */
  record WriteBackRange(long file, FileRange range, int flags) implements RecordedOperation {
    private static final int WAIT_BEFORE = 1;
    private static final int WRITE = 2;
    private static final int WAIT_AFTER = 4;

    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      RegularFile target = disk.tree().file(file);
      if ((flags & WAIT_BEFORE) != 0) {
        disk.awaitWriteBack(target, range);
      }
      if ((flags & WRITE) != 0) {
        target.bytes.submit(range);
      }
      if ((flags & WAIT_AFTER) != 0) {
        disk.awaitWriteBack(target, range);
      }
    }
  }

  /** Gives a new file durable bytes, without copying them. */
  record LoadFile(long file, BaseFile base) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) {
      disk.tree().file(file).bytes.load(base);
    }
  }

  /** What a failed fsync does: Linux marks the dirty pages as clean. */
  record DropDirtyPages(long inode, FileRange range) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) {
      if (disk.tree().inode(inode) instanceof RegularFile file) {
        file.bytes.failForce(range);
      }
    }
  }

  /** No process has this deleted inode open any more. */
  record ReleaseInode(long inode) implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.tree().forget(inode, disk.tree().inode(inode).lookups);
    }
  }

  /** Ext4 commits its journal, as it does before it reports a full disk. */
  record CommitJournal() implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) throws IOException {
      disk.commit();
    }
  }

  /** A call that failed and changed nothing. */
  record NoChange() implements RecordedOperation {
    @Override
    public void applyTo(NodeDisk disk) {}
  }
}
