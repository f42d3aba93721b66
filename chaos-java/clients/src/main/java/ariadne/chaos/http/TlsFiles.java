package ariadne.chaos.http;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.BadAnswer;
import ariadne.pem.PemKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The PEM files of an HTTPS client. A node's certificate must come from the CA, but may have any
 * name, since the lab chooses the addresses.
 *
 * @param certificate of the client; null if it has none
 * @param locator resolves a relative path
 */
record TlsFiles(String ca, String certificate, String key, UnaryOperator<Path> locator) {

  private static final char[] NO_PASSWORD = {};

  /**
   * Reads the files, whose paths may contain the lab's variables.
   *
   * @throws BadAnswer if one is missing or malformed
   */
  SSLContext load(Map<String, String> variables) {
    String reading = "--tls-ca " + ca;
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      for (Certificate authority : certificates(path(ca, variables))) {
        store.setCertificateEntry("ca" + store.size(), authority);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      if (certificate != null) {
        reading = "--tls-cert " + certificate;
        Certificate[] chain = certificates(path(certificate, variables));
        reading = "--tls-key " + key;
        store.setKeyEntry("client", PemKey.read(path(key, variables)), NO_PASSWORD, chain);
      }
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, NO_PASSWORD);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (IOException e) {
      throw new BadAnswer(reading + ": can't read this file");
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new BadAnswer(reading + ": not a usable PEM file (" + e.getMessage() + ")");
    }
  }

  private Path path(String file, Map<String, String> variables) {
    return locator.apply(Path.of(ClientSite.expanded(file, variables)));
  }

  private static Certificate[] certificates(Path file)
      throws IOException, GeneralSecurityException {
    byte[] bytes =
        Files.readString(file, StandardCharsets.ISO_8859_1)
            .replaceAll("(?s)-----BEGIN ((?!CERTIFICATE)[A-Z ]+)-----.*?-----END \\1-----", "")
            .strip()
            .getBytes(StandardCharsets.ISO_8859_1);
    Certificate[] all =
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(bytes))
            .toArray(Certificate[]::new);
    if (all.length == 0) {
      throw new GeneralSecurityException("it has no certificate");
    }
    return all;
  }
}
