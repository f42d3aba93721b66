package ariadne.etcd;

import ariadne.transport.CommonName;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Lets in the clients that an authority has certified under some names, as {@code allowed-cn} of
 * etcd's config file asks. For all others of that authority the port is closed.
 */
final class NamedClients extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager authority;
  private final List<String> names;

  /**
   * @param authority says which certificates are genuine
   * @param names the common names that may come in
   */
  NamedClients(X509ExtendedTrustManager authority, List<String> names) {
    this.authority = authority;
    this.names = List.copyOf(names);
  }

  private void check(X509Certificate client) throws CertificateException {
    String name = CommonName.of(client.getSubjectX500Principal());
    if (!names.contains(name)) {
      throw new CertificateException("allowed-cn does not have '" + name + "'");
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authority.checkClientTrusted(chain, type);
    check(chain[0]);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    authority.checkClientTrusted(chain, type, socket);
    check(chain[0]);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    authority.checkClientTrusted(chain, type, engine);
    check(chain[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authority.checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    authority.checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    authority.checkServerTrusted(chain, type, engine);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authority.getAcceptedIssuers();
  }
}
