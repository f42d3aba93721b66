package ariadne.disk;

import ariadne.disk.RecordedOperation.CreateInode;
import ariadne.disk.RecordedOperation.MoveName;
import ariadne.disk.RecordedOperation.RemoveName;
import ariadne.disk.RecordedOperation.SetSize;
import ariadne.disk.RecordedOperation.SyncInode;
import ariadne.disk.RecordedOperation.WriteBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The files at the top of a disk in memory. Each call returns whether it succeeded. */
public final class MemoryFiles {
  final NodeDisk disk = NodeDisk.inMemory(false);
  private final long top = disk.tree().top().number;

  public MemoryFiles(DiskImage image) throws IOException {
    for (RecordedOperation operation : image.operations()) {
      disk.apply(operation);
    }
    disk.makeDurable();
  }

  public DiskImage image() {
    return DiskImage.of(disk.tree());
  }

  public boolean exists(String name) {
    return inode(name) != null;
  }

  private Inode inode(String name) {
    return name.equals(".") ? disk.tree().top() : disk.tree().top().get(name);
  }

  private boolean call(RecordedOperation operation) {
    try {
      disk.apply(operation);
      return true;
    } catch (LinuxError e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates or truncates a file. */
  public boolean create(String name) {
    return call(
        exists(name)
            ? new SetSize(inode(name).number, 0)
            : new CreateInode(top, name, new FileAttributes(Inode.FILE | 0644, 0, 0), 0, ""));
  }

  public boolean append(String name, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return exists(name)
        && call(new WriteBytes(inode(name).number, inode(name).size(), bytes, WriteWay.BUFFERED));
  }

  public boolean fsync(String name) {
    return exists(name) && call(new SyncInode(inode(name).number, false));
  }

  public boolean rename(String name, String newName) {
    return call(new MoveName(top, name, top, newName, false));
  }

  public boolean delete(String name) {
    return call(new RemoveName(top, name, false));
  }

  /** Empty for a missing file. Reads are not recorded. */
  public String read(String name) {
    if (!(inode(name) instanceof RegularFile file)) {
      return "";
    }
    ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
    try {
      disk.read(file, bytes, 0, bytes.capacity());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new String(bytes.array(), StandardCharsets.UTF_8);
  }
}
