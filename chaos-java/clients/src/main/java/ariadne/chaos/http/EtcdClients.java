package ariadne.chaos.http;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.ClientTimeouts;
import ariadne.chaos.workload.Database;
import ariadne.command.BadInput;
import java.util.Objects;
import java.util.Optional;

/**
 * The clients of etcd's HTTP gateway. They read and change single keys themselves, and leave all
 * other operations to a program, which starts only if a workload has such an operation.
 */
public final class EtcdClients implements ClientFactory {
  /** The value of {@code --client}. */
  public static final String NAME = "etcd";

  private final HttpPool pool = new HttpPool(null, true);
  private final Optional<ClientFactory> programs;
  private volatile boolean needsPrograms;

  /** Without programs, the other operations are unsupported. */
  public EtcdClients(Optional<ClientFactory> programs) {
    this.programs = programs;
  }

  @Override
  public Database connect(ClientSite site) {
    EtcdDatabase client =
        new EtcdDatabase(
            programs.isPresent() ? withProgramTimeout(site) : site,
            pool,
            () -> {
              needsPrograms = true;
              return programs.map(it -> it.connect(site));
            });
    if (needsPrograms) {
      client.startProgram(); // Otherwise the first operation would wait for it.
    }
    return new ClientTimeouts(client, System::nanoTime);
  }

  /** The bundled program's variable TIMEOUT applies to all operations. */
  private static ClientSite withProgramTimeout(ClientSite site) {
    String seconds = Objects.requireNonNullElse(variable(site, "TIMEOUT"), "1.5");
    BadInput.require(
        seconds.matches("\\d+\\.?\\d*|\\.\\d+"), "TIMEOUT=" + seconds + " is no number of seconds");
    long millis = Math.round(Double.parseDouble(seconds) * 1000);
    return site.withAnswerMillis(Math.min(site.answerMillis(), millis));
  }

  /** A variable as the program would see it; null if it is not set. */
  static String variable(ClientSite site, String name) {
    return site.environment().getOrDefault(name, System.getenv(name));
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
