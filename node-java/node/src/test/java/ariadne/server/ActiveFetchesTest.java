package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.settings.NodeConfig.Retention;
import ariadne.transport.Connection;
import ariadne.transport.LocalConnection;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The log is kept for nodes that fetch it, within limits of number, length and time. */
class ActiveFetchesTest {
  private static final long NOBODY = Long.MAX_VALUE;

  private final ActiveFetches fetches = new ActiveFetches(Retention.STANDARD);

  private static Connection peer() {
    return (Connection)
        Proxy.newProxyInstance(
            Connection.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (self, method, arguments) ->
                method.getName().equals("equals")
                    ? (Object) (self == arguments[0])
                    : System.identityHashCode(self));
  }

  @Test
  void theLowestFetchCountsUntilItExpires() {
    Connection slow = peer();
    fetches.recordFetch(slow, true, 50, 0);
    fetches.recordFetch(peer(), true, 90, 5);
    assertThat(fetches.lowestHeight(0, 5)).isEqualTo(50);
    assertThat(fetches.isFetchingSnapshot(49)).isTrue();
    assertThat(fetches.isFetchingSnapshot(50)).isFalse();
    fetches.recordFetch(slow, true, 95, 9);
    assertThat(fetches.lowestHeight(0, 9)).isEqualTo(90);
    assertThat(fetches.lowestHeight(0, 6 + Retention.STANDARD.fetchExpiryNanos())).isEqualTo(95);
    assertThat(fetches.lowestHeight(0, 10 + Retention.STANDARD.fetchExpiryNanos()))
        .isEqualTo(NOBODY);
  }

  @Test
  void aLongLogIsCompactedAnyway() {
    fetches.recordFetch(peer(), true, 50, 0);
    assertThat(fetches.lowestHeight(ActiveFetches.MAX_LOG_BYTES, 0)).isEqualTo(50);
    assertThat(fetches.lowestHeight(ActiveFetches.MAX_LOG_BYTES + 1, 0)).isEqualTo(NOBODY);
  }

  @Test
  void theNumberOfFetchesIsLimited() {
    for (int i = 0; i < ActiveFetches.MAX_FETCHES; i++) {
      fetches.recordFetch(peer(), true, 100 + i, 0);
    }
    fetches.recordFetch(peer(), true, 1, 0);
    assertThat(fetches.lowestHeight(0, 0)).isEqualTo(100);
  }

  @Test
  void othersTakeNoPlaceOfAMemberAndCountUntilTheyDisconnect() {
    List<Connection> others = new ArrayList<>();
    for (int i = 0; i < ActiveFetches.MAX_FETCHES; i++) {
      others.add(LocalConnection.dial(null, null, task -> {}, () -> 0));
      fetches.recordFetch(others.getLast(), false, 10, 0);
    }
    fetches.recordFetch(peer(), true, 20, 0);
    assertThat(fetches.lowestHeight(0, 0)).isEqualTo(10);
    others.forEach(other -> other.close("done"));
    assertThat(fetches.lowestHeight(0, 0)).isEqualTo(20);
  }
}
