package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.disk.PlainDisk.PlainFile;
import ariadne.disk.PlainDisk.PlainFolder;
import ariadne.disk.PlainDisk.PlainNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Calls a {@link NodeDisk} itself, without a kernel. */
class CalledDisk implements TestedDisk {
  private final NodeDisk disk;
  private final PlainDisk plain;
  private final TestClock clock;
  private final Map<PlainNode, Inode> inodes = new HashMap<>();

  CalledDisk(NodeDisk disk, boolean strict, TestClock clock) throws IOException {
    this.disk = disk;
    this.clock = clock;
    this.plain = new PlainDisk(strict);
    inodes.put(plain.top, disk.tree().top());
    disk.passTime();
  }

  @Override
  public PlainDisk plain() {
    return plain;
  }

  @Override
  public boolean isMounted() {
    return false;
  }

  private Folder inode(PlainFolder folder) {
    return (Folder) inodes.get(folder);
  }

  private RegularFile inode(PlainFile file) {
    return (RegularFile) inodes.get(file);
  }

  @Override
  public void create(PlainFolder folder, String name, PlainNode node) {
    int type = node instanceof PlainFolder ? Inode.FOLDER : Inode.FILE;
    FileAttributes attributes = new FileAttributes(type | node.mode, 0, 0);
    inodes.put(node, disk.tree().create(inode(folder), name, attributes, 0, new byte[0]));
  }

  @Override
  public void setMode(PlainFile file, int mode) {
    disk.change(inode(file), inode(file).attributes.withMode(Inode.FILE | mode));
  }

  @Override
  public void write(PlainFile file, int offset, byte[] data) throws IOException {
    disk.write(inode(file), ByteBuffer.wrap(data), offset);
  }

  @Override
  public void writeDirectly(PlainFile file, int offset, byte[] data) throws IOException {
    disk.write(inode(file), ByteBuffer.wrap(data), offset, WriteWay.DIRECT);
    disk.close(inode(file));
  }

  @Override
  public void resize(PlainFile file, int size) throws IOException {
    disk.resize(inode(file), size);
  }

  @Override
  public void allocate(PlainFile file, int from, int to) throws IOException {
    disk.allocate(inode(file), from, to, false);
  }

  @Override
  public void punch(PlainFile file, int from, int to) throws IOException {
    disk.punch(inode(file), from, to);
  }

  @Override
  public void link(PlainFile file, PlainFolder folder, String name) {
    disk.tree().link(inode(file), inode(folder), name);
  }

  @Override
  public void rename(PlainFolder from, String name, PlainFolder to, String newName)
      throws IOException {
    disk.rename(inode(from), name, inode(to), newName);
  }

  @Override
  public void remove(PlainFolder folder, String name) throws IOException {
    if (folder.names.get(name) instanceof PlainFolder) {
      disk.tree().removeFolder(inode(folder), name);
    } else {
      disk.tree().unlink(inode(folder), name);
    }
  }

  @Override
  public void open(PlainFile file) {
    inode(file).lookups++;
  }

  @Override
  public void close(PlainFile file) throws IOException {
    disk.tree().forget(inode(file).number, 1);
  }

  @Override
  public void release(PlainFile file) throws IOException {
    disk.close(inode(file));
  }

  @Override
  public void force(PlainNode node, boolean dataOnly) throws IOException {
    disk.force(inodes.get(node), dataOnly);
  }

  @Override
  public void passTime(int seconds) throws IOException {
    clock.pass(seconds);
    disk.passTime();
  }

  @Override
  public void failToForce(PlainFile file) {
    disk.faults().fail(DiskCall.FORCE, 1);
    assertThatThrownBy(() -> disk.force(inode(file))).isSameAs(LinuxError.EIO);
  }

  @Override
  public void sync() throws IOException {
    disk.sync();
  }

  @Override
  public void syncFileSystem() throws IOException {
    disk.forceAll();
  }

  @Override
  public CutReport cut(CutKind kind) throws IOException {
    return disk.cut(kind);
  }

  @Override
  public byte[] read(PlainFile file) throws IOException {
    ByteBuffer into = ByteBuffer.allocate(RandomCalls.MOST_BYTES);
    disk.read(inode(file), into, 0, into.capacity());
    return Arrays.copyOf(into.array(), into.position());
  }

  @Override
  public void check(Map<PlainNode, Integer> links) {
    long blocks = 0;
    for (PlainNode node : links.keySet()) {
      Inode inode = inodes.get(node);
      assertThat(inode.attributes.mode() & 07777).isEqualTo(node.mode);
      if (node instanceof PlainFolder folder) {
        check(folder, (Folder) inode);
      } else {
        assertThat(inode.links).isEqualTo(links.get(node));
        assertThat(inode.size()).isEqualTo(((PlainFile) node).bytes.length);
        blocks += inode.allocatedBytes();
      }
    }
    assertThat(disk.space().total() - disk.space().free()).isGreaterThanOrEqualTo(blocks);
  }

  private void check(PlainFolder folder, Folder found) {
    Map<String, Inode> names = new HashMap<>();
    found.entries().forEach(entry -> names.put(entry.name(), entry.inode()));
    Map<String, Inode> expected = new HashMap<>();
    folder.names.forEach((name, node) -> expected.put(name, inodes.get(node)));
    assertThat(names).isEqualTo(expected);
    long folders = folder.names.values().stream().filter(PlainFolder.class::isInstance).count();
    assertThat(found.links).isEqualTo((int) (2 + folders));
  }
}
