package ariadne.etcd;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Tells systemd that this process serves, as a unit of {@code Type=notify} must: by one datagram to
 * a Unix socket. The JDK has only stream sockets there, so this calls the C library.
 */
final class SystemdNotice {
  private static final Logger LOG = LogManager.getLogger(SystemdNotice.class);
  private static final String VARIABLE = "NOTIFY_SOCKET";
  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int MOST_PATH_BYTES = 108;

  private SystemdNotice() {}

  /** Does nothing unless systemd waits for it. */
  static void ready() {
    String socket = System.getenv(VARIABLE);
    if (socket == null || socket.isEmpty()) {
      return;
    }
    try {
      send(socket, "READY=1");
    } catch (Throwable e) { // The node itself can still serve.
      LOG.warn("can't notify systemd at {} that this member is ready: {}", socket, e.toString());
    }
  }

  /**
   * Sends one datagram.
   *
   * @param socket a path; one that begins with @ has no file
   */
  static void send(String socket, String text) throws Throwable {
    byte[] path = socket.getBytes(StandardCharsets.UTF_8);
    if (path.length >= MOST_PATH_BYTES) {
      throw new IllegalArgumentException("the path is too long");
    } else if (path[0] == '@') {
      path[0] = 0;
    }
    byte[] message = text.getBytes(StandardCharsets.UTF_8);
    try (Arena arena = Arena.ofConfined()) {
      int length = Short.BYTES + path.length;
      MemorySegment address = arena.allocate(length);
      address.asByteBuffer().order(ByteOrder.nativeOrder()).putShort(AF_UNIX).put(path);
      MemorySegment content = arena.allocateFrom(JAVA_BYTE, message);
      int descriptor =
          (int)
              function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT)
                  .invoke(AF_UNIX, SOCK_DGRAM, 0);
      try {
        MethodHandle sendto =
            function(
                "sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
        if ((long) sendto.invoke(descriptor, content, message.length, 0, address, length) < 0) {
          throw new IllegalStateException("nobody listens there");
        }
      } finally {
        function("close", JAVA_INT, JAVA_INT).invoke(descriptor);
      }
    }
  }

  private static MethodHandle function(
      String name, MemoryLayout result, MemoryLayout... arguments) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
  }
}
