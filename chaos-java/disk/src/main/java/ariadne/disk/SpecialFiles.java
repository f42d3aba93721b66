package ariadne.disk;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Creates sockets, named pipes and devices, for which Java has no {@code mknod}. */
final class SpecialFiles {
  private static final int PIPE = 0010000;
  private static final int BLOCK_DEVICE = 0060000;
  private static final int SOCKET = 0140000;

  private SpecialFiles() {}

  /** Creates the file with its modification time. Java would open it to set that, and block. */
  static void create(Path path, ImageEntry entry) throws IOException {
    // The path of a socket must be short, and the argument of a program must be text.
    Path scratch = Files.createTempDirectory("mknod");
    Path link = Files.createSymbolicLink(scratch.resolve("d"), path.toAbsolutePath().getParent());
    try {
      Path draft = link.resolve(scratch.getFileName());
      int major = (entry.device() >> 8) & 0xfff;
      int minor = (entry.device() & 0xff) | ((entry.device() >> 12) & 0xfff00);
      switch (entry.type()) {
        case SOCKET -> {
          try (SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(draft));
          }
        }
        case PIPE -> run("mkfifo", draft.toString());
        default ->
            run(
                "mknod",
                draft.toString(),
                entry.type() == BLOCK_DEVICE ? "b" : "c",
                "" + major,
                "" + minor);
      }
      String seconds = BigDecimal.valueOf(entry.attributes().modifiedNanos(), 9).toPlainString();
      run("touch", "-c", "-d", "@" + seconds, draft.toString());
      Files.move(draft, path, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.delete(link);
      Files.delete(scratch);
    }
  }

  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(output.strip());
    }
  }
}
