package ariadne.chaos.clients;

import ariadne.chaos.tested.TestedStore;
import ariadne.chaos.workload.ClientTimeouts;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.JavaDatabase;
import ariadne.chaos.workload.ProgramDatabase;
import ariadne.chaos.workload.RedisDatabase;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Creates the clients of one test, and holds what they share, such as a calibration. */
public interface ClientFactory {
  /** Creates a client. It need not connect before its first operation. */
  Database connect(ClientSite site);

  /** The timeout of an operation unless the user sets one. */
  default long answerMillis() {
    return ProgramDatabase.ANSWER_MILLIS;
  }

  /** Whether a client costs no more than a socket, so that a test can have hundreds. */
  default boolean isLightweight() {
    return false;
  }

  /** The highest default rate of operations, if each request is expensive. */
  default OptionalInt maxDefaultRate() {
    return OptionalInt.empty();
  }

  /** Downloads what the clients need. It is called while the network can still be reached. */
  default void fetch() throws IOException, InterruptedException {}

  /** The nodes have started with empty data. */
  default void beginCluster() {}

  /** The test is over: removes what the clients have created outside the lab. */
  default void endCluster() {}

  /** A warning about data that {@link #endCluster} could not remove. */
  default Optional<String> leftover() {
    return Optional.empty();
  }

  /** Each client is a process that speaks JSON lines. */
  static ClientFactory ofProgram(String command) {
    return ofProgram(command, Map.of());
  }

  /** The same with variables that only the clients get. */
  static ClientFactory ofProgram(String command, Map<String, String> variables) {
    return site ->
        new ClientTimeouts(
            new ProgramDatabase(
                    command,
                    site.environmentWith(variables),
                    site.directory().resolve("client.log"),
                    site.node(),
                    site.answerMillis())
                .withNodeNames(site.nodeNames())
                .withReadyMillis(site.readyMillis())
                .started(),
            System::nanoTime);
  }

  static ClientFactory ofRedis() {
    return of(
        RedisDatabase.ANSWER_MILLIS,
        true,
        site ->
            new RedisDatabase(
                site.node(),
                site.address(),
                site.answerMillis(),
                site.nodeAddresses(),
                site.nodeNames()));
  }

  static ClientFactory ofJava(TestedStore store) {
    return of(
        JavaDatabase.ANSWER_MILLIS,
        false,
        site -> new JavaDatabase(store, site.node(), site.address(), site.answerMillis()));
  }

  private static ClientFactory of(long answerMillis, boolean isLightweight, ClientFactory clients) {
    return new ClientFactory() {
      @Override
      public Database connect(ClientSite site) {
        return clients.connect(site);
      }

      @Override
      public long answerMillis() {
        return answerMillis;
      }

      @Override
      public boolean isLightweight() {
        return isLightweight;
      }
    };
  }
}
