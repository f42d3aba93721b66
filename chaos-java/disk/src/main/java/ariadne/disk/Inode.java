package ariadne.disk;

import java.time.Instant;

/** A file, folder or link without its name. Guarded by its {@link NodeDisk}. */
class Inode {
  static final int TYPE = 0170000;
  static final int FOLDER = 0040000;
  static final int FILE = 0100000;
  static final int LINK = 0120000;

  final long number;
  FileAttributes attributes;

  /** What the disk has; null if it has the same. */
  FileAttributes lastingAttributes;

  /** The names that processes see. */
  int links;

  /** The names that only the disk still has. */
  int lastingLinks;

  /** How often the kernel was told of this inode. It forgets what no process has open. */
  long lookups;

  /** The last commit of the journal that a force of this inode needs; see {@link Journal}. */
  long commit;

  /** The same for a force of its data alone. */
  long dataCommit;

  long changedNanos = now();

  Inode(long number, FileAttributes attributes) {
    this.number = number;
    this.attributes = attributes;
  }

  /** A copy of an inode in memory, without the entries of a folder. */
  final Inode fork(DiskSpace space) {
    Inode copy =
        switch (this) {
          case RegularFile file -> file.withBytes(new FileBytes(file.bytes, space));
          case SpecialFile special ->
              new SpecialFile(number, attributes, special.device, special.target);
          default -> new Folder(number, attributes);
        };
    copy.lastingAttributes = lastingAttributes;
    copy.links = links;
    copy.lastingLinks = lastingLinks;
    copy.lookups = lookups;
    copy.commit = commit;
    copy.dataCommit = dataCommit;
    return copy;
  }

  /** Since 1970. */
  static long now() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000_000L + now.getNano();
  }

  final int type() {
    return attributes.mode() & TYPE;
  }

  long size() {
    return 0;
  }

  long allocatedBytes() {
    return 0;
  }

  final boolean isGone() {
    return links == 0 && lastingLinks == 0 && lookups == 0;
  }
}
