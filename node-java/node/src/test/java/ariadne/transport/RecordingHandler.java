package ariadne.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Records all events. */
class RecordingHandler implements ConnectionHandler {
  final List<Connection> accepted = new ArrayList<>();
  final List<Connection> connected = new ArrayList<>();
  final List<byte[]> frames = new ArrayList<>();
  final List<String> closed = new ArrayList<>();
  BiConsumer<Connection, byte[]> onFrame = (connection, payload) -> {};

  @Override
  public void onAccepted(Connection connection) {
    accepted.add(connection);
  }

  @Override
  public void onConnected(Connection connection) {
    connected.add(connection);
  }

  @Override
  public void onFrame(Connection connection, ByteBuffer payload) {
    byte[] bytes = new byte[payload.remaining()];
    payload.get(bytes);
    frames.add(bytes);
    onFrame.accept(connection, bytes);
  }

  @Override
  public void onClosed(Connection connection, String reason) {
    closed.add(reason);
  }
}
