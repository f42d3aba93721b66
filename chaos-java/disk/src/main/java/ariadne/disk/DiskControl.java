package ariadne.disk;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives commands to a {@link DiskServer}. A node is named as its folder at the top of the mount.
 * Each method throws an {@link IOException} with the cause if the server refuses. It may be used by
 * many threads.
 */
public class DiskControl {
  private final UnixDomainSocketAddress address;

  public DiskControl(Path socket) {
    this.address = UnixDomainSocketAddress.of(socket);
  }

  /** All that was written is on the disk now. */
  public void sync(String node) throws IOException {
    ask("sync", node);
  }

  /**
   * The same for files alone that were made by scripts, or by programs that have ended. It works
   * until the first {@link #sync}.
   */
  public void syncSettings(String node) throws IOException {
    ask("sync-settings", node);
  }

  /**
   * The power fails, and the disk goes back to what it had. Kill the node's processes before, and
   * open its files by their paths again afterwards.
   */
  public CutReport cut(String node, CutKind kind) throws IOException {
    return cut(node, kind, Duration.ZERO);
  }

  /**
   * The same.
   *
   * @param killed for how long the processes have been dead: until then {@link #unforced} counts
   */
  public CutReport cut(String node, CutKind kind, Duration killed) throws IOException {
    List<String> answer = ask("cut", node, kind, killed.toMillis());
    return new CutReport(
        Long.parseLong(answer.get(0)),
        Integer.parseInt(answer.get(1)),
        Long.parseLong(answer.get(2)),
        Boolean.parseBoolean(answer.get(3)));
  }

  /**
   * The power fails in the next write to a file that matches. From then on no call of the node is
   * answered until it is killed and {@link #cut} is called.
   *
   * @param pattern the end of a path, where {@code *} stands for any text: {@code snap/db}; an
   *     empty one ends it
   */
  public void cutAt(String node, String pattern) throws IOException {
    ask("cut-at", node, pattern);
  }

  /**
   * As {@link #cutAt}, in the next call that counts for {@link #replacements}, before its effect.
   */
  public void cutAtReplacement(String node, boolean isArmed) throws IOException {
    ask("cut-at-replacement", node, isArmed);
  }

  /** The number of calls so far that were to rename, shorten or delete a file. */
  public long replacements(String node) throws IOException {
    return Long.parseLong(ask("replacements", node).getFirst());
  }

  /** Waits for the write in which the power fails. Returns whether it came. */
  public boolean awaitCut(String node, Duration timeout) throws IOException {
    return Boolean.parseBoolean(ask("await-cut", node, timeout.toMillis()).getFirst());
  }

  /**
   * The next calls fail with EIO. After a failed force the later ones succeed, and yet the data is
   * lost in a cut, unless it is written again. So it is on Linux.
   *
   * @param count 0 ends it
   */
  public void failing(String node, DiskCall call, int count) throws IOException {
    ask("failing", node, call, count);
  }

  /**
   * Each force takes so long.
   *
   * @param millis 0 ends it
   */
  public void slow(String node, long millis) throws IOException {
    ask("slow", node, millis);
  }

  /**
   * So much can be written before the disk is full.
   *
   * @param bytes a negative number ends it
   */
  public void space(String node, long bytes) throws IOException {
    ask("space", node, bytes);
  }

  /** Changes one bit that was forced, in a file that matches. */
  public DiskPlace flip(String node, String pattern, long seed) throws IOException {
    return place(ask("flip", node, pattern, seed));
  }

  /** A block of a file that matches goes back to what it was before its last force. */
  public DiskPlace old(String node, String pattern) throws IOException {
    return place(ask("old", node, pattern));
  }

  private static DiskPlace place(List<String> answer) {
    return new DiskPlace(answer.get(0), Long.parseLong(answer.get(1)));
  }

  /**
   * Makes ordinary files of all that processes see on the disk, which stay when the server ends. It
   * copies nothing, so the folder has to be on the file system of the store.
   */
  public void export(String node, Path folder) throws IOException {
    ask("export", node, folder.toAbsolutePath());
  }

  /**
   * Turns a disk into an image, and frees the disk.
   *
   * @param folder gets the large files, and must exist as long as the image is used. It has to be
   *     on the file system of the store
   */
  public DiskImage freeze(String node, Path folder) throws IOException {
    Path file = Files.createDirectories(folder).toRealPath().resolve("image");
    ask("freeze", node, file);
    ask("discard", node);
    return TraceFile.read(file, DiskImage.class);
  }

  public DiskReport report(String node) throws IOException {
    List<String> answer = ask("report", node);
    return new DiskReport(Long.parseLong(answer.get(0)), Long.parseLong(answer.get(1)));
  }

  /** The calls on which injected faults have had this effect so far. */
  public AffectedCalls affected(String node, DiskEffect effect) throws IOException {
    List<String> answer = ask("affected", node, effect);
    return new AffectedCalls(Long.parseLong(answer.get(0)), Long.parseLong(answer.get(1)));
  }

  /** What the node had not forced when its power failed, for each cut until now. */
  public List<UnforcedFile> unforced(String node) throws IOException {
    List<String> answer = ask("unforced", node);
    List<UnforcedFile> files = new ArrayList<>();
    for (int i = 0; i < answer.size(); i += UnforcedFile.WORDS) {
      files.add(UnforcedFile.of(answer.subList(i, i + UnforcedFile.WORDS)));
    }
    return files;
  }

  List<String> ask(String command, String node, Object... more) throws IOException {
    List<Object> words = new ArrayList<>(List.of(command, node));
    words.addAll(List.of(more));
    return ask(CommandWords.join(words));
  }

  private List<String> ask(String line) throws IOException {
    try (SocketChannel server = SocketChannel.open(address);
        BufferedReader in =
            new BufferedReader(Channels.newReader(server, StandardCharsets.UTF_8))) {
      server.write(ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8)));
      String answer = in.readLine();
      if (answer == null) {
        throw new IOException("the disks' server has ended");
      }
      List<String> words = CommandWords.split(answer);
      if (!words.getFirst().equals("ok")) {
        throw new IOException(words.getLast());
      }
      return words.subList(1, words.size());
    }
  }

  /** When data or a name was last written to the disk; the start of 1970 if never. */
  public Instant lastWrite(String node) throws IOException {
    return Instant.ofEpochMilli(Long.parseLong(ask("last-write", node).getFirst()));
  }
}
