package ariadne.pem;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a private key in PEM: PKCS#8, and what openssl, cfssl and Go write for RSA (PKCS#1) and for
 * elliptic curves (SEC1, RFC 5915). The JDK reads only PKCS#8, which is the others in a frame that
 * names the algorithm.
 */
public final class PemKey {
  private static final Pattern KEY =
      Pattern.compile(
          "-----BEGIN ((?:RSA |EC |ENCRYPTED )?PRIVATE KEY)-----(.*?)-----END \\1-----",
          Pattern.DOTALL);

  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 0x04;

  /** Where a SEC1 key names its curve. */
  private static final int PARAMETERS = 0xa0;

  private static final byte[] VERSION = {2, 1, 0};

  /** 1.2.840.113549.1.1.1 without parameters. */
  private static final byte[] RSA = {
    6, 9, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 1, 1, 1, 5, 0
  };

  /** 1.2.840.10045.2.1; the curve follows. */
  private static final byte[] ELLIPTIC = {6, 7, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 2, 1};

  private PemKey() {}

  /**
   * Reads the first key of a file.
   *
   * @throws GeneralSecurityException when there is none that can be used, with one clear line
   */
  public static PrivateKey read(Path file) throws IOException, GeneralSecurityException {
    Matcher key = KEY.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!key.find()) {
      throw new GeneralSecurityException(file + " has no private key in PEM");
    } else if (key.group(1).startsWith("ENCRYPTED") || key.group(2).contains("ENCRYPTED")) {
      throw new GeneralSecurityException(file + " is encrypted: openssl pkey -in FILE decrypts it");
    }
    try {
      byte[] bytes = Base64.getMimeDecoder().decode(key.group(2));
      return parse(
          switch (key.group(1)) {
            case "RSA PRIVATE KEY" -> framed(RSA, bytes);
            case "EC PRIVATE KEY" -> framed(join(ELLIPTIC, curve(bytes)), bytes);
            default -> bytes;
          });
    } catch (RuntimeException e) {
      throw new GeneralSecurityException(file + " is damaged", e);
    }
  }

  private static PrivateKey parse(byte[] pkcs8) throws GeneralSecurityException {
    GeneralSecurityException last = null;
    for (String algorithm : List.of("RSA", "EC", "EdDSA")) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (GeneralSecurityException e) {
        last = e;
      }
    }
    throw last;
  }

  private static byte[] framed(byte[] algorithm, byte[] key) {
    return element(SEQUENCE, join(VERSION, element(SEQUENCE, algorithm), element(OCTETS, key)));
  }

  /** The name of the curve, after the version and the number of a SEC1 key. */
  private static byte[] curve(byte[] sec1) {
    ByteBuffer key = content(ByteBuffer.wrap(sec1), SEQUENCE);
    while (key.get(key.position()) != (byte) PARAMETERS) {
      content(key, key.get(key.position()));
    }
    ByteBuffer name = content(key, PARAMETERS);
    byte[] bytes = new byte[name.remaining()];
    name.get(bytes);
    return bytes;
  }

  /** Reads one element of DER, and returns what is in it. */
  private static ByteBuffer content(ByteBuffer in, int tag) {
    if (in.get() != (byte) tag) {
      throw new IllegalArgumentException("another element");
    }
    int length = in.get() & 0xff;
    if (length > 0x80) {
      int bytes = length - 0x80;
      length = 0;
      for (int i = 0; i < bytes; i++) {
        length = length << 8 | in.get() & 0xff;
      }
    }
    ByteBuffer content = in.slice(in.position(), length);
    in.position(in.position() + length);
    return content;
  }

  private static byte[] element(int tag, byte[] content) {
    int length = content.length;
    byte[] header =
        length < 0x80
            ? new byte[] {(byte) tag, (byte) length}
            : new byte[] {(byte) tag, (byte) 0x82, (byte) (length >> 8), (byte) length};
    return join(header, content);
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      joined.writeBytes(part);
    }
    return joined.toByteArray();
  }
}
