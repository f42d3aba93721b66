package ariadne.disk;

import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;

/**
 * What the journal has of an inode besides its names and size.
 *
 * @param mode the permissions, with the type in the upper bits as in {@code st_mode}
 * @param extended names are bytes, each as one char
 * @param accessedNanos since 1970. Reads do not change it, as with {@code noatime}
 */
record FileAttributes(
    int mode,
    int owner,
    int group,
    Map<String, byte[]> extended,
    long accessedNanos,
    long modifiedNanos)
    implements Serializable {
  FileAttributes(int mode, int owner, int group) {
    this(mode, owner, group, Map.of(), Inode.now(), Inode.now());
  }

  FileAttributes withMode(int newMode) {
    return new FileAttributes(newMode, owner, group, extended, accessedNanos, modifiedNanos);
  }

  FileAttributes withOwner(int newOwner) {
    return new FileAttributes(mode, newOwner, group, extended, accessedNanos, modifiedNanos);
  }

  FileAttributes withGroup(int newGroup) {
    return new FileAttributes(mode, owner, newGroup, extended, accessedNanos, modifiedNanos);
  }

  FileAttributes with(String name, byte[] value) {
    Map<String, byte[]> changed = new HashMap<>(extended);
    changed.put(name, value);
    return new FileAttributes(mode, owner, group, changed, accessedNanos, modifiedNanos);
  }

  FileAttributes without(String name) {
    Map<String, byte[]> changed = new HashMap<>(extended);
    changed.remove(name);
    return new FileAttributes(mode, owner, group, changed, accessedNanos, modifiedNanos);
  }

  FileAttributes withAccessed(long nanos) {
    return new FileAttributes(mode, owner, group, extended, nanos, modifiedNanos);
  }

  FileAttributes withModified(long nanos) {
    return new FileAttributes(mode, owner, group, extended, accessedNanos, nanos);
  }
}
