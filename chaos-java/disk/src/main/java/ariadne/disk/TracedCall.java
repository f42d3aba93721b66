package ariadne.disk;

import java.io.Serializable;

/**
 * A recorded call, as people and the explorer see it.
 *
 * @param path from the top of the disk; of a rename, the old one
 * @param newPath of a rename or link; else empty
 * @param offset of a read or write; of a truncate, the new size
 * @param failed by an injected fault
 * @param role of its file, by the {@link FileRoles} of its trace
 * @param written the bytes that a failed write stored all the same: a short write
 */
public record TracedCall(
    CallKind kind,
    String path,
    String newPath,
    long offset,
    long length,
    boolean failed,
    String role,
    long written)
    implements Serializable {
  public TracedCall(
      CallKind kind, String path, String newPath, long offset, long length, boolean failed) {
    this(kind, path, newPath, offset, length, failed, FileRoles.BY_FORM.of(path), 0);
  }

  /** The bytes up to a block boundary in the middle of this write; 0 if it is within one block. */
  public int shortLength() {
    FileRange range = new FileRange(offset, offset + length);
    long middle = (range.firstBlock() + (long) range.endBlock()) / 2;
    return (int) Math.max(0, middle * FileBytes.BLOCK - offset);
  }

  TracedCall with(FileRoles roles) {
    return new TracedCall(kind, path, newPath, offset, length, failed, roles.of(path), written);
  }

  /** Whether it is on this directory at the top of the disk, or within it. */
  public boolean isIn(String directory) {
    return isIn(path, directory);
  }

  static boolean isIn(String path, String directory) {
    return path.equals(directory) || path.startsWith(directory + "/");
  }

  TracedCall asFailed(long writtenBytes) {
    return new TracedCall(kind, path, newPath, offset, length, true, role, writtenBytes);
  }
}
