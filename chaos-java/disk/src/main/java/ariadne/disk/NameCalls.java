package ariadne.disk;

import ariadne.disk.RecordedOperation.AddLink;
import ariadne.disk.RecordedOperation.CreateInode;
import ariadne.disk.RecordedOperation.MoveName;
import ariadne.disk.RecordedOperation.RemoveName;
import java.io.IOException;

/** The kernel's requests about names. */
final class NameCalls {
  private static final int RENAME_NO_REPLACE = 1;
  private static final int RENAME_EXCHANGE = 2;
  private static final String NO_TARGET = "";

  private final KernelRequest request;
  private final KernelAnswer answer;

  NameCalls(KernelChannel channel) {
    this.request = channel.request;
    this.answer = channel.answer;
  }

  void serve(int operation, MountedDisk disk) throws IOException {
    disk.disk.faults().checkPower();

    if (operation == KernelOperation.LINK) {
      Inode inode = disk.inode(request.getLong(0));
      Folder folder = disk.folder(request.node());
      disk.disk.unforced().names(inode, folder, request.text(8));
      disk.disk.apply(new AddLink(inode.number, folder.number, request.text(8)));
      answer.entry(disk, inode);
      return;
    }
    if (operation == KernelOperation.READLINK) {
      answer.put(((SpecialFile) disk.inode(request.node())).target);
      return;
    }
    Folder folder = disk.folder(request.node());
    switch (operation) {
      case KernelOperation.LOOKUP -> lookup(disk, folder);
      case KernelOperation.SYMLINK -> {
        String name = request.text(0);
        String target = request.text(name.length() + 1);
        create(disk, folder, name, Inode.LINK | 0777, 0, target);
      }
      case KernelOperation.MKNOD ->
          create(disk, folder, request.text(16), request.getInt(0), request.getInt(4), NO_TARGET);
      case KernelOperation.MKDIR ->
          create(disk, folder, request.text(8), Inode.FOLDER | request.getInt(0), 0, NO_TARGET);
      case KernelOperation.TMPFILE -> {
        FileAttributes attributes =
            new FileAttributes(request.getInt(4), request.user(), request.group());
        disk.disk.apply(new CreateInode(folder.number, "", attributes, 0, NO_TARGET));
        answer.entry(disk, disk.disk.tree().newest());
        answer.putZeros(16); // of the file that is open now
      }
      case KernelOperation.UNLINK -> {
        if (folder.get(request.text(0)) instanceof RegularFile) {
          disk.disk.beforeReplacement();
        }
        disk.disk.apply(new RemoveName(folder.number, request.text(0), false));
        disk.disk.unforced().deletes(folder, request.text(0));
      }
      case KernelOperation.RMDIR ->
          disk.disk.apply(new RemoveName(folder.number, request.text(0), true));
      case KernelOperation.RENAME -> rename(disk, folder, 8, 0);
      case KernelOperation.RENAME2 -> rename(disk, folder, 16, request.getInt(8));
      case KernelOperation.READDIR -> list(disk, folder, false);
      case KernelOperation.READDIRPLUS -> list(disk, folder, true);
      default -> throw LinuxError.ENOSYS;
    }
  }

  private void lookup(MountedDisk disk, Folder folder) {
    Inode inode = FileTree.lookUp(folder, request.text(0));
    if (inode == null) {
      answer.missing(disk.disk.unforced().misses(folder, request.text(0)));
    } else {
      answer.entry(disk, inode);
    }
  }

  private void create(
      MountedDisk disk, Folder folder, String name, int mode, int device, String target)
      throws IOException {
    FileAttributes attributes = new FileAttributes(mode, request.user(), request.group());
    disk.disk.apply(new CreateInode(folder.number, name, attributes, device, target));
    Inode inode = disk.disk.tree().newest();
    disk.disk.unforced().made(inode, folder, name, request.process());
    answer.entry(disk, inode);
  }

  /** The file that a rename puts in the place of another one; null if it does nothing like that. */
  RegularFile replacing(int operation, MountedDisk disk) {
    int names = operation == KernelOperation.RENAME ? 8 : 16;
    String name = request.text(names);
    String newName = request.text(names + name.length() + 1);
    boolean replaces = disk.folder(request.getLong(0)).get(newName) instanceof RegularFile;
    Inode inode = disk.folder(request.node()).get(name);
    return replaces && inode instanceof RegularFile file ? file : null;
  }

  private void rename(MountedDisk disk, Folder from, int names, int flags) throws IOException {
    Folder to = disk.folder(request.getLong(0));
    String name = request.text(names);
    String newName = request.text(names + name.length() + 1);
    if (flags != 0 && flags != RENAME_NO_REPLACE && flags != RENAME_EXCHANGE) {
      throw LinuxError.EINVAL;
    } else if (flags == RENAME_NO_REPLACE && to.get(newName) != null) {
      throw LinuxError.EEXIST;
    }
    disk.disk.beforeReplacement();
    disk.disk.apply(new MoveName(from.number, name, to.number, newName, flags == RENAME_EXCHANGE));
  }

  private void list(MountedDisk disk, Folder folder, boolean withEntries) {
    long after = request.getLong(8);
    int most = request.getInt(16);
    for (long place = after + 1; place <= 2; place++) {
      String name = place == 1 ? "." : "..";
      if (!answer.hasRoom(name, withEntries, most)) {
        return;
      }
      if (withEntries) {
        answer.noEntry();
      }
      Folder shown = place == 1 ? folder : folder.parent;
      answer.line(name, disk.fileNumber(shown), Inode.FOLDER, place);
    }
    for (Folder.FolderEntry entry : folder.after(after).values()) {
      if (!answer.hasRoom(entry.name(), withEntries, most)) {
        return;
      }
      if (withEntries) {
        answer.entry(disk, entry.inode());
      }
      Inode inode = entry.inode();
      answer.line(entry.name(), disk.fileNumber(inode), inode.type(), entry.place());
    }
  }
}
