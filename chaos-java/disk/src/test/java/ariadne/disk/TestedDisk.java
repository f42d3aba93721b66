package ariadne.disk;

import ariadne.disk.PlainDisk.PlainFile;
import ariadne.disk.PlainDisk.PlainFolder;
import ariadne.disk.PlainDisk.PlainNode;
import java.io.IOException;
import java.util.Map;

/** A disk on which {@link RandomCalls} are made. Its files are named as the plain one has them. */
interface TestedDisk {
  /** What the disk should have when a call begins. */
  PlainDisk plain();

  /** Then Java can't allocate or punch files, and the kernel chooses the order of writes. */
  boolean isMounted();

  /** A sound disk that knows one kind of cut. */
  default boolean isReal() {
    return false;
  }

  /** Waits for bytes that the disk got without a force, unless the clock is the test's. */
  default void awaitBytes(PlainFile file) throws IOException {}

  void create(PlainFolder folder, String name, PlainNode node) throws IOException;

  void setMode(PlainFile file, int mode) throws IOException;

  void write(PlainFile file, int offset, byte[] data) throws IOException;

  /** Whole blocks, by a process that has the file open for this write alone. */
  void writeDirectly(PlainFile file, int offset, byte[] data) throws IOException;

  void resize(PlainFile file, int size) throws IOException;

  void allocate(PlainFile file, int from, int to) throws IOException;

  void punch(PlainFile file, int from, int to) throws IOException;

  void link(PlainFile file, PlainFolder folder, String name) throws IOException;

  void rename(PlainFolder from, String name, PlainFolder to, String newName) throws IOException;

  void remove(PlainFolder folder, String name) throws IOException;

  /** It stays when its last name goes. */
  void open(PlainFile file) throws IOException;

  void close(PlainFile file) throws IOException;

  /** Closes a file that has a name, and opens it before if need be. */
  void release(PlainFile file) throws IOException;

  void force(PlainNode node, boolean dataOnly) throws IOException;

  void failToForce(PlainFile file) throws IOException;

  void sync() throws IOException;

  /** Calls {@code syncfs}. Java cannot make that call through the kernel. */
  default void syncFileSystem() throws IOException {
    throw new UnsupportedOperationException("syncfs");
  }

  void passTime(int seconds) throws IOException;

  CutReport cut(CutKind kind) throws IOException;

  byte[] read(PlainFile file) throws IOException;

  /**
   * Compares all but the bytes of files.
   *
   * @param links how many names each file or folder has that processes can use
   */
  void check(Map<PlainNode, Integer> links) throws IOException;
}
