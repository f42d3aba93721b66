package ariadne.chaos.http;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.BadAnswer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([\\w+/=\\s]+)-----END");
  private static final char[] NO_PASSWORD = {};
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 4;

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
      for (Certificate authority : certificates(read(ca, variables))) {
        store.setCertificateEntry("ca" + store.size(), authority);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      if (certificate != null) {
        reading = "--tls-cert " + certificate;
        Certificate[] chain = certificates(read(certificate, variables));
        reading = "--tls-key " + key;
        store.setKeyEntry(
            "client",
            privateKey(read(key, variables), chain[0].getPublicKey()),
            NO_PASSWORD,
            chain);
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

  private String read(String file, Map<String, String> variables) throws IOException {
    return Files.readString(
        locator.apply(Path.of(ClientSite.expanded(file, variables))), StandardCharsets.ISO_8859_1);
  }

  private static Certificate[] certificates(String pem) throws GeneralSecurityException {
    byte[] bytes =
        pem.replaceAll("(?s)-----BEGIN ((?!CERTIFICATE)[A-Z ]+)-----.*?-----END \\1-----", "")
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

  private static PrivateKey privateKey(String pem, PublicKey partner)
      throws GeneralSecurityException {
    Matcher found = KEY.matcher(pem);
    if (!found.find()) {
      throw new GeneralSecurityException("it has no unencrypted private key");
    }
    byte[] encoded = Base64.getMimeDecoder().decode(found.group(2));
    return KeyFactory.getInstance(partner.getAlgorithm())
        .generatePrivate(
            new PKCS8EncodedKeySpec(
                found.group(1) == null ? encoded : asPkcs8(encoded, partner.getEncoded())));
  }

  /** The JDK reads only PKCS #8: version 0, the algorithm as the public key has it, and the key. */
  private static byte[] asPkcs8(byte[] traditional, byte[] publicKey) {
    int algorithm = publicKey[1] < 0 ? 2 + (publicKey[1] & 0x7f) : 2;
    ByteArrayOutputStream parts = new ByteArrayOutputStream();
    parts.writeBytes(new byte[] {2, 1, 0});
    parts.write(publicKey, algorithm, 2 + publicKey[algorithm + 1]);
    parts.writeBytes(der(OCTET_STRING, traditional));
    return der(SEQUENCE, parts.toByteArray());
  }

  private static byte[] der(int tag, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (content.length > 0xff) {
      out.write(0x82);
      out.write(content.length >> 8);
    } else if (content.length > 0x7f) {
      out.write(0x81);
    }
    out.write(content.length);
    out.writeBytes(content);
    return out.toByteArray();
  }
}
