package ariadne.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An ordinary directory that holds one {@link DiskImage} after another. A file is not written again
 * if it is the same in the next image and no program has changed it. For one thread.
 */
public final class ImageDirectory {
  private static final int PERMISSIONS = 07777;
  private static final String USER_NAMESPACE = "user.";

  private record WrittenFile(long fingerprint, Map<String, Object> status) {}

  private final Path top;
  private final Set<Path> mounted;
  private final Map<Path, WrittenFile> written = new HashMap<>();

  /** Whether a file's times show each change. Tmpfs does not update them for mapped writes. */
  private boolean showsChanges;

  /**
   * @param mounted directories in it that are emptied, but never deleted
   */
  public ImageDirectory(Path top, Set<Path> mounted) {
    this.top = top;
    this.mounted = mounted;
  }

  /** Turns on the reuse of unchanged files, if the file system allows it. */
  public void reuseFiles() throws IOException {
    showsChanges =
        Set.of("ext4", "xfs", "btrfs", "zfs", "overlay").contains(Files.getFileStore(top).type());
  }

  public Path path() {
    return top;
  }

  /** Deletes its contents. */
  public void clear() throws IOException {
    prune(top, Map.of());
  }

  /**
   * Replaces its contents. No program may be using it.
   *
   * @param withOwners otherwise all files belong to this user
   */
  public void write(DiskImage image, boolean withOwners) throws IOException {
    LinkedHashMap<Path, ImageEntry> wanted = new LinkedHashMap<>();
    image.entries.forEach((name, entry) -> wanted.put(top.resolve(FileName.path(name)), entry));
    Set<Path> kept = prune(top, wanted);
    written.keySet().retainAll(kept);
    Map<Long, Path> inodes = new HashMap<>();
    for (Path path : kept) {
      if (inodes.putIfAbsent(wanted.get(path).inode(), path) == null) {
        wanted.remove(path);
      } else {
        Files.delete(path); // It becomes a hard link.
      }
    }
    for (Map.Entry<Path, ImageEntry> file : wanted.entrySet()) {
      Path linked = inodes.putIfAbsent(file.getValue().inode(), file.getKey());
      if (linked == null || file.getValue().type() == Inode.FOLDER) {
        create(file.getKey(), file.getValue());
      } else {
        Files.createLink(file.getKey(), linked);
      }
    }
    for (Map.Entry<Path, ImageEntry> file : wanted.reversed().entrySet()) {
      setAttributes(file.getKey(), file.getValue(), withOwners);
      if (showsChanges && file.getValue().type() == Inode.FILE) {
        written.put(file.getKey(), describe(file.getKey(), file.getValue()));
      }
    }
  }

  /** Deletes all but the wanted directories and the reusable files, and returns those files. */
  private Set<Path> prune(Path directory, Map<Path, ImageEntry> wanted) throws IOException {
    Set<Path> kept = new HashSet<>();
    try (Stream<Path> listing = Files.list(directory)) {
      for (Path path : listing.toList()) {
        ImageEntry entry = wanted.get(path);
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
          kept.addAll(prune(path, wanted));
          if (!mounted.contains(path) && (entry == null || entry.type() != Inode.FOLDER)) {
            Files.delete(path);
          }
        } else if (entry != null && isReusable(path, entry)) {
          kept.add(path);
        } else {
          Files.delete(path);
        }
      }
    }
    return kept;
  }

  private boolean isReusable(Path path, ImageEntry entry) throws IOException {
    WrittenFile before = written.get(path);
    return before != null
        && before.status.get("nlink").equals(1)
        && before.equals(describe(path, entry));
  }

  private static WrittenFile describe(Path path, ImageEntry entry) throws IOException {
    return new WrittenFile(
        entry.fingerprint(true),
        Files.readAttributes(
            path,
            "unix:ino,ctime,lastModifiedTime,size,mode,nlink,uid,gid",
            LinkOption.NOFOLLOW_LINKS));
  }

  private static void create(Path path, ImageEntry entry) throws IOException {
    switch (entry.type()) {
      case Inode.FOLDER -> Files.createDirectories(path);
      case Inode.FILE -> entry.contents().writeTo(path);
      case Inode.LINK -> Files.createSymbolicLink(path, FileName.path(entry.target()));
      default -> SpecialFiles.create(path, entry);
    }
  }

  private static void setAttributes(Path path, ImageEntry entry, boolean withOwners)
      throws IOException {
    FileAttributes attributes = entry.attributes();
    boolean isFolder = entry.type() == Inode.FOLDER; // It may remain from the last image.
    if (isFolder || (entry.type() == Inode.FILE && !attributes.extended().isEmpty())) {
      setExtended(path, attributes.extended());
    }
    if (isFolder || entry.type() == Inode.FILE || entry.type() == Inode.LINK) {
      Files.getFileAttributeView(path, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setTimes(
              FileTime.from(attributes.modifiedNanos(), TimeUnit.NANOSECONDS),
              FileTime.from(attributes.accessedNanos(), TimeUnit.NANOSECONDS),
              null);
    }
    if (withOwners && (isFolder || attributes.owner() != 0 || attributes.group() != 0)) {
      Files.setAttribute(path, "unix:uid", attributes.owner(), LinkOption.NOFOLLOW_LINKS);
      Files.setAttribute(path, "unix:gid", attributes.group(), LinkOption.NOFOLLOW_LINKS);
    }
    if (entry.type() != Inode.LINK) { // After chown, which clears the setuid bit.
      Files.setAttribute(path, "unix:mode", attributes.mode() & PERMISSIONS);
    }
  }

  private static void setExtended(Path path, Map<String, byte[]> extended) throws IOException {
    UserDefinedFileAttributeView view =
        Files.getFileAttributeView(path, UserDefinedFileAttributeView.class);
    for (String old : names(view)) {
      view.delete(old);
    }
    for (Map.Entry<String, byte[]> attribute : extended.entrySet()) {
      if (attribute.getKey().startsWith(USER_NAMESPACE)) {
        view.write(
            FileName.shown(attribute.getKey().substring(USER_NAMESPACE.length())),
            ByteBuffer.wrap(attribute.getValue()));
      }
    }
  }

  private static List<String> names(UserDefinedFileAttributeView view) throws IOException {
    try {
      return view.list();
    } catch (FileSystemException e) {
      return List.of(); // The file system has no extended attributes.
    }
  }
}
