package ariadne.pem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Private keys as openssl, cfssl and Go write them. Those here protect nothing. */
class PemKeyTest {
  /** In PKCS#8, a key in PKCS#1 begins there: after the algorithm and two long lengths. */
  private static final int PKCS1_OFFSET = 26;

  private static final String SEC1 =
      """
      MHcCAQEEIMMOLnGsAuBQp4sElN2tLBW+q+s4V+R9klVBFSM1XWjroAoGCCqGSM49
      AwEHoUQDQgAEBPeZS4Jzkk3cKz0Jaj7rT/UOG+HRe+/LQVSHmIPQXHjXwcVHpccV
      C3tTpA+k02/P7ZTbK8eVZZWSi1DPnuB3WA==
      """;

  private static final String SAME_IN_PKCS8 =
      """
      MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgww4ucawC4FCniwSU
      3a0sFb6r6zhX5H2SVUEVIzVdaOuhRANCAAQE95lLgnOSTdwrPQlqPutP9Q4b4dF7
      78tBVIeYg9BceNfBxUelxxULe1OkD6TTb8/tlNsrx5VllZKLUM+e4HdY
      """;

  @TempDir private Path dir;

  private static String pem(String what, String base64) {
    return "-----BEGIN " + what + "-----\n" + base64 + "-----END " + what + "-----\n";
  }

  private PrivateKey read(String text) throws IOException, GeneralSecurityException {
    return PemKey.read(Files.writeString(dir.resolve("key.pem"), text));
  }

  @Test
  void ellipticCurves() throws Exception {
    BigInteger number = number(read(pem("PRIVATE KEY", SAME_IN_PKCS8)));
    assertThat(number(read(pem("EC PRIVATE KEY", SEC1)))).isEqualTo(number);
    String parameters = pem("EC PARAMETERS", "BggqhkjOPQMBBw==\n"); // openssl writes them, too.
    assertThat(number(read(parameters + pem("EC PRIVATE KEY", SEC1)))).isEqualTo(number);
  }

  private static BigInteger number(PrivateKey key) {
    return ((ECPrivateKey) key).getS();
  }

  @Test
  void rsa() throws Exception {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(2048);
    PrivateKey key = keys.generateKeyPair().getPrivate();
    byte[] pkcs8 = key.getEncoded();
    byte[] pkcs1 = Arrays.copyOfRange(pkcs8, PKCS1_OFFSET, pkcs8.length);
    Base64.Encoder base64 = Base64.getMimeEncoder();
    assertThat(read(pem("PRIVATE KEY", base64.encodeToString(pkcs8) + "\n"))).isEqualTo(key);
    assertThat(read(pem("RSA PRIVATE KEY", base64.encodeToString(pkcs1) + "\n"))).isEqualTo(key);
  }

  @Test
  void otherFilesGetOneLine() {
    assertThatThrownBy(() -> read("")).hasMessageEndingWith("has no private key in PEM");
    assertThatThrownBy(() -> read(pem("ENCRYPTED PRIVATE KEY", "AAAA\n")))
        .hasMessageContaining("is encrypted");
    String old = "Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,B3D0\n\nAAAA\n";
    assertThatThrownBy(() -> read(pem("EC PRIVATE KEY", old))).hasMessageContaining("is encrypted");
  }

  @Test
  void damagedKeysGetOneLine() throws Exception {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    for (int i = 0; i < 500; i++) {
      byte[] key = Base64.getMimeDecoder().decode(SEC1);
      key[random.nextInt(key.length)] = (byte) random.nextInt(256);
      byte[] cut = Arrays.copyOf(key, random.nextInt(key.length + 1));
      String text = Base64.getMimeEncoder().encodeToString(random.nextBoolean() ? key : cut) + "\n";
      try {
        read(pem("EC PRIVATE KEY", text));
      } catch (GeneralSecurityException e) {
        assertThat(e.getMessage()).doesNotContain("\n");
      }
    }
  }
}
