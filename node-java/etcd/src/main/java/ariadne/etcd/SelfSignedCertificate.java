package ariadne.etcd;

import ariadne.transport.TlsSettings;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Certificates that a program makes for itself, by the JDK's keytool. They encrypt, and prove
 * nothing.
 */
final class SelfSignedCertificate {
  /** The file exists only while it is read. */
  private static final String PASSWORD = "changeit";

  private SelfSignedCertificate() {}

  /** A new key with its certificate. */
  static KeyManagerFactory create() throws IOException, GeneralSecurityException {
    Path directory = Files.createTempDirectory("certificate");
    Path file = directory.resolve("keys.p12");
    try {
      run(
          Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
          "-J-XX:TieredStopAtLevel=1", // It runs for a second.
          "-genkeypair",
          "-alias",
          "self",
          "-keyalg",
          "EC",
          "-groupname",
          "secp256r1",
          "-validity",
          "365",
          "-dname",
          "CN=ariadne",
          "-ext",
          "san=dns:localhost,ip:127.0.0.1",
          "-storetype",
          "PKCS12",
          "-storepass",
          PASSWORD,
          "-keystore",
          file.toString());
      KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
      KeyManagerFactory managers =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      managers.init(keys, PASSWORD.toCharArray());
      return managers;
    } finally {
      Files.deleteIfExists(file);
      Files.delete(directory);
    }
  }

  /** For both ends of a connection, which then trust everybody. */
  static TlsSettings settings() throws IOException, GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        create().getKeyManagers(), InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    return new TlsSettings(context, false, false);
  }

  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (process.waitFor() != 0) {
        throw new IOException("keytool can't make a certificate: " + output.strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
