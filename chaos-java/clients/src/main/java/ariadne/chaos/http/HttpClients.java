package ariadne.chaos.http;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.ClientTimeouts;
import ariadne.chaos.workload.Database;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The HTTP or command clients of a test. They share one calibration, and their connections. */
final class HttpClients implements ClientFactory {
  private static final long ANSWER_MILLIS = 1_500;

  /** A typical CLI needs 20 to 50 ms of CPU time to start, so this takes about one core. */
  private static final int COMMAND_RATE = 25;

  private final HttpApi api;
  private final HttpPool pool;
  private final HttpDatabase.Knowledge knowledge;
  private boolean hasCalibratedFailures;

  HttpClients(HttpApi api, HttpPool pool) {
    this.pool = pool;
    this.api = api;
    this.knowledge =
        new HttpDatabase.Knowledge(
            new HttpCalibration(api), new HttpAnswers(api), new LateAbsences());
  }

  @Override
  public Database connect(ClientSite site) {
    Database client = new HttpDatabase(api, knowledge, pool, site);
    return api.hasCommands() ? new ClientTimeouts(client, System::nanoTime) : client;
  }

  @Override
  public void calibrateFailures(Supplier<ClientSite> site) throws InterruptedException {
    if (api.hasCommands() && !hasCalibratedFailures) {
      hasCalibratedFailures = true;
      ClientSite down = site.get();
      FailureCalibration.run(api, () -> new HttpTransport(api, pool, down).forExperiments())
          .forEach(knowledge.answers()::addWithoutNode);
    }
  }

  @Override
  public AnswerRules answers() {
    return knowledge.answers().rules();
  }

  @Override
  public long answerMillis() {
    return api.hasCommands() ? ClientFactory.super.answerMillis() : ANSWER_MILLIS;
  }

  @Override
  public boolean isLightweight() {
    return !api.hasCommands();
  }

  @Override
  public boolean mayResend() {
    return Stream.of(api.write(), api.cas(), api.delete(), api.append()).anyMatch(api::hasIds);
  }

  @Override
  public OptionalInt maxDefaultRate() {
    return api.hasCommands() ? OptionalInt.of(COMMAND_RATE) : OptionalInt.empty();
  }

  @Override
  public void beginCluster() {
    pool.clear();
  }

  @Override
  public void endCluster() {
    pool.clear();
  }
}
