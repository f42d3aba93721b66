package ariadne.receipt;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.kv.Bytes;
import ariadne.kv.Member;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member's public Ed25519 key. Its text is a verifier key of the signed note format.
 *
 * @param name {@code CLUSTER/NODE/MEMBER-ID}
 * @param encoded the algorithm byte, then the 32 bytes of the key
 */
public record VerifierKey(String name, Bytes encoded) {
  static final String ALGORITHM = "Ed25519";
  static final int KEY_BYTES = 32;
  static final int ID_BYTES = 4;
  private static final byte ED25519 = 1;
  private static final byte[] X509_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");
  private static final Pattern TEXT =
      Pattern.compile("([\\w./-]+)\\+[0-9a-f]{8}\\+([A-Za-z0-9+/]{44})");

  public static String nameOf(String cluster, Member member) {
    return cluster + "/" + member.name() + "/" + member.id();
  }

  /** Takes the key from the end of these bytes, where X.509 has it too. */
  static VerifierKey of(String name, byte[] bytes) {
    ByteBuffer key =
        ByteBuffer.allocate(1 + KEY_BYTES)
            .put(ED25519)
            .put(bytes, bytes.length - KEY_BYTES, KEY_BYTES);
    return new VerifierKey(name, Bytes.of(key.array()));
  }

  public static VerifierKey parse(String text) throws ReceiptException {
    Matcher parts = TEXT.matcher(text);
    ReceiptException.require(parts.matches(), "a key is not NAME+ID+KEY");
    VerifierKey key = of(parts.group(1), Base64.getDecoder().decode(parts.group(2)));
    ReceiptException.require(
        key.toString().equals(text), "the key of " + key.name + " does not match its id");
    return key;
  }

  public String cluster() {
    return name.split("/", 2)[0];
  }

  /** The name without the cluster. */
  public String member() {
    return name.substring(name.indexOf('/') + 1);
  }

  byte[] id() {
    return Arrays.copyOf(sha256((name + "\n").getBytes(UTF_8), encoded.array()), ID_BYTES);
  }

  static byte[] sha256(byte[]... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      Arrays.stream(parts).forEach(digest::update);
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  public boolean verifies(String text, Bytes signature) {
    byte[] x509 =
        ByteBuffer.allocate(X509_PREFIX.length + KEY_BYTES)
            .put(X509_PREFIX)
            .put(encoded.array(), 1, KEY_BYTES)
            .array();
    try {
      Signature verifier = Signature.getInstance(ALGORITHM);
      verifier.initVerify(
          KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(x509)));
      verifier.update(text.getBytes(UTF_8));
      return signature.length() == 2 * KEY_BYTES && verifier.verify(signature.array());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    } catch (GeneralSecurityException e) {
      return false; // The key or the signature is not a point on the curve.
    }
  }

  @Override
  public String toString() {
    return name
        + "+"
        + HexFormat.of().formatHex(id())
        + "+"
        + Base64.getEncoder().encodeToString(encoded.array());
  }
}
