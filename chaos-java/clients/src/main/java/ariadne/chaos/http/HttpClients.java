package ariadne.chaos.http;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.Database;

/** The HTTP clients of a test. They share one calibration. */
final class HttpClients implements ClientFactory {
  private static final long ANSWER_MILLIS = 1_500;

  private final HttpApi api;
  private final HttpCalibration calibration;

  HttpClients(HttpApi api) {
    this.api = api;
    this.calibration = new HttpCalibration(api);
  }

  @Override
  public Database connect(ClientSite site) {
    return new HttpDatabase(api, calibration, site);
  }

  @Override
  public long answerMillis() {
    return ANSWER_MILLIS;
  }
}
