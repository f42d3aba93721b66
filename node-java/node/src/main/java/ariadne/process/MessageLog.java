package ariadne.process;

import ariadne.chain.PrivateFiles;
import ariadne.paxos.Message;
import ariadne.server.MessageTap;
import ariadne.server.Node;
import ariadne.wire.Frame;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Appends a line for each message that a node sends to a file, which all nodes may share. */
public final class MessageLog implements MessageTap, Closeable {
  private final MessageFormatter formatter = new MessageFormatter();
  private final Node node;
  private final boolean hasHeartbeats;

  /** By peer and kind. A node repeats a message at each heartbeat until it has the answer. */
  private final Map<List<Object>, Message> lastMessages = new HashMap<>();

  /** A print stream ignores write errors, which must not stop the node. */
  private final PrintStream out;

  public MessageLog(Node node, Path file, boolean hasHeartbeats) throws IOException {
    this.node = node;
    this.hasHeartbeats = hasHeartbeats;
    this.out = new PrintStream(new FileOutputStream(PrivateFiles.createFile(file).toFile(), true));
  }

  @Override
  public void onFrame(int peer, Frame frame, boolean isSent) {
    if (hasHeartbeats || !MessageFormatter.isPeriodic(frame)) {
      String line =
          "%tT.%<tL  %s -> %s  %s%s%n"
              .formatted(
                  node.environment.clock().wallMillis(),
                  node.config.self().name(),
                  node.directory.nameOf(peer),
                  formatter.format(frame),
                  !isSent ? " (lost)" : isRepeat(peer, frame) ? " (repeated)" : "");
      out.writeBytes(line.getBytes(StandardCharsets.UTF_8)); // One write, so lines do not mix.
    }
  }

  private boolean isRepeat(int peer, Frame frame) {
    return frame instanceof Frame.PeerMessage(Message message)
        && message.equals(lastMessages.put(List.of(peer, message.getClass()), message));
  }

  @Override
  public void close() {
    out.close();
  }
}
