package ariadne.disk;

/** A refusal of the file system, by its number in Linux. It is thrown often, so it has no stack. */
final class LinuxError extends RuntimeException {
  static final LinuxError EPERM = new LinuxError(1, "operation not permitted");
  static final LinuxError ENOENT = new LinuxError(2, "no such file");
  static final LinuxError EINTR = new LinuxError(4, "interrupted");
  static final LinuxError EIO = new LinuxError(5, "input or output error");
  static final LinuxError EAGAIN = new LinuxError(11, "try again");
  static final LinuxError EEXIST = new LinuxError(17, "file exists");
  static final LinuxError ENOTDIR = new LinuxError(20, "not a folder");
  static final LinuxError EISDIR = new LinuxError(21, "a folder");
  static final LinuxError EINVAL = new LinuxError(22, "invalid argument");
  static final LinuxError EFBIG = new LinuxError(27, "file too large");
  static final LinuxError ENOSPC = new LinuxError(28, "no space left");
  static final LinuxError ERANGE = new LinuxError(34, "buffer too small");
  static final LinuxError ENAMETOOLONG = new LinuxError(36, "name too long");
  static final LinuxError ENOSYS = new LinuxError(38, "not served");
  static final LinuxError ENOTEMPTY = new LinuxError(39, "folder not empty");
  static final LinuxError ENODATA = new LinuxError(61, "no such attribute");
  static final LinuxError EOPNOTSUPP = new LinuxError(95, "not supported");
  static final LinuxError ESTALE = new LinuxError(116, "file of an earlier start");

  /** The disk has no power: the call is not answered before it is back. */
  static final LinuxError NO_POWER = new LinuxError(5, "no power");

  final int number;

  private LinuxError(int number, String text) {
    super(text, null, false, false);
    this.number = number;
  }
}
