package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

/** Netty logs a stack trace for each exception that escapes during the handover to gRPC. */
class EarlyCloseTest {
  private final FirstBytes handler = new FirstBytes(null, false);
  private final EmbeddedChannel connection = new EmbeddedChannel(handler);

  @Test
  void aHandoverMayCompleteAfterTheConnectionHasClosed() {
    ChannelHandlerContext context = connection.pipeline().context(handler);
    connection.close();
    assertThatCode(() -> handler.onLookupComplete(context, connection.newSucceededFuture()))
        .doesNotThrowAnyException();
  }

  @Test
  void aResetClosesTheConnectionQuietly() {
    connection.pipeline().fireExceptionCaught(new SocketException("Connection reset"));
    assertThatCode(connection::checkException).doesNotThrowAnyException();
    assertThat(connection.isOpen()).isFalse();
  }

  @Test
  void otherExceptionsAreNotHidden() {
    connection.pipeline().fireExceptionCaught(new IllegalStateException("a bug"));
    assertThatThrownBy(connection::checkException).hasMessage("a bug");
  }
}
