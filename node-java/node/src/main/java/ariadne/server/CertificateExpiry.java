package ariadne.server;

import ariadne.settings.Clock;
import ariadne.transport.TlsSettings;
import ariadne.wire.StatusField;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Warns before the certificates that a node has loaded expire. */
final class CertificateExpiry {
  private static final long WARNING_DAYS = 30;
  private static final Logger LOG = LogManager.getLogger(CertificateExpiry.class);

  private final long expiryMillis;
  private final Clock clock;
  private long loggedDaysLeft = Long.MAX_VALUE;

  CertificateExpiry(long expiryMillis, Clock clock) {
    this.expiryMillis = expiryMillis;
    this.clock = clock;
  }

  private long daysLeft() {
    return expiryMillis == TlsSettings.NO_EXPIRY
        ? Long.MAX_VALUE
        : Math.ceilDiv(expiryMillis - clock.wallMillis(), TimeUnit.DAYS.toMillis(1));
  }

  /** Empty while the expiry is far away. */
  String warning() {
    long days = daysLeft();
    if (days > WARNING_DAYS) {
      return "";
    }
    String when =
        days <= 0 ? "has expired" : "expires within " + (days == 1 ? "a day" : days + " days");
    return "its TLS certificate or CA " + when + "; renew it and restart the node";
  }

  /** Logs the warning once a day. */
  void tick() {
    long days = daysLeft();
    if (days <= WARNING_DAYS && days != loggedDaysLeft) {
      loggedDaysLeft = days;
      LOG.warn(warning());
    }
  }

  void addTo(Map<String, String> status) {
    if (expiryMillis != TlsSettings.NO_EXPIRY) {
      StatusField.TLS_EXPIRY_MILLIS.put(status, expiryMillis);
    }
  }
}
