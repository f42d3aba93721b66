package ariadne.chaos.http;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.Database;

/** The HTTP clients of a test. They share one calibration, and their connections. */
final class HttpClients implements ClientFactory {
  private static final long ANSWER_MILLIS = 1_500;

  private final HttpApi api;
  private final HttpPool pool;
  private final HttpCalibration calibration;

  HttpClients(HttpApi api, HttpPool pool) {
    this.pool = pool;
    this.api = api;
    this.calibration = new HttpCalibration(api);
  }

  @Override
  public Database connect(ClientSite site) {
    return new HttpDatabase(api, calibration, pool, site);
  }

  @Override
  public long answerMillis() {
    return ANSWER_MILLIS;
  }

  @Override
  public boolean isLightweight() {
    return true;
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
