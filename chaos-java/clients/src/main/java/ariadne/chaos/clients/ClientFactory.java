package ariadne.chaos.clients;

import ariadne.chaos.tested.TestedStore;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.ClientTimeouts;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.JavaDatabase;
import ariadne.chaos.workload.ProgramDatabase;
import ariadne.chaos.workload.RedisAnswers;
import ariadne.chaos.workload.RedisDatabase;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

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

  /** Whether any update carries an id, with which a client could send it again. */
  default boolean mayResend() {
    return false;
  }

  /** The highest default rate of operations, if each request is expensive. */
  default OptionalInt maxDefaultRate() {
    return OptionalInt.empty();
  }

  /** Downloads what the clients need. It is called while the network can still be reached. */
  default void fetch() throws IOException, InterruptedException {}

  /**
   * Learns how requests fail. It is called before the nodes start, and may block for a few
   * timeouts.
   *
   * @param site of a node that does not listen
   */
  default void calibrateFailures(Supplier<ClientSite> site) throws InterruptedException {}

  /** The answers that the clients had to interpret so far. */
  default AnswerRules answers() {
    return AnswerRules.NONE;
  }

  /**
   * Advice for a database that lacks the optional feature on which the clients build an operation.
   * Empty if they need none for it.
   *
   * @param function as a {@code TrialOperation} has it
   */
  default String remedy(String function) {
    return "";
  }

  /** The same advice, but only if this error shows that the feature is missing. */
  default String remedy(String function, String error) {
    return "";
  }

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
    RedisAnswers answers = new RedisAnswers();
    return new ClientFactory() {
      @Override
      public Database connect(ClientSite site) {
        return new RedisDatabase(
                site.node(),
                site.address(),
                site.answerMillis(),
                site.nodeAddresses(),
                site.nodeNames())
            .sharing(answers);
      }

      @Override
      public long answerMillis() {
        return RedisDatabase.ANSWER_MILLIS;
      }

      @Override
      public boolean isLightweight() {
        return true;
      }

      @Override
      public AnswerRules answers() {
        return answers.rules();
      }

      @Override
      public String remedy(String function) {
        return RedisDatabase.remedy(function);
      }

      @Override
      public String remedy(String function, String error) {
        return RedisDatabase.saysNoScripts(error) ? remedy(function) : "";
      }
    };
  }

  static ClientFactory ofJava(TestedStore store) {
    return new ClientFactory() {
      @Override
      public Database connect(ClientSite site) {
        return new JavaDatabase(store, site.node(), site.address(), site.answerMillis());
      }

      @Override
      public long answerMillis() {
        return JavaDatabase.ANSWER_MILLIS;
      }
    };
  }
}
