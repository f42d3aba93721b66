package ariadne.receipt;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.kv.Bytes;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A member's Ed25519 key pair. Immutable. */
public final class SigningKey {
  private static final String HEADER = "ariadne signing key 1\n";
  private static final Pattern TEXT =
      Pattern.compile(HEADER + "public (\\S+)\nprivate ([0-9a-f]{64})\n");

  private final VerifierKey verifier;
  private final byte[] seed;

  private SigningKey(VerifierKey verifier, byte[] seed) {
    this.verifier = verifier;
    this.seed = seed;
  }

  public static SigningKey generate(String name) {
    return generate(name, new SecureRandom());
  }

  public static SigningKey generate(String name, SecureRandom random) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(VerifierKey.ALGORITHM);
      generator.initialize(NamedParameterSpec.ED25519, random);
      KeyPair pair = generator.generateKeyPair();
      return new SigningKey(
          VerifierKey.of(name, pair.getPublic().getEncoded()),
          ((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + VerifierKey.ALGORITHM, e);
    }
  }

  /** Parses the {@link #secretText}, and checks that the two keys are a pair. */
  public static SigningKey parse(String text) throws ReceiptException {
    Matcher parts = TEXT.matcher(text);
    ReceiptException.require(parts.matches(), "it is not a signing key of format 1");
    SigningKey key =
        new SigningKey(VerifierKey.parse(parts.group(1)), HexFormat.of().parseHex(parts.group(2)));
    ReceiptException.require(
        key.verifier.verifies(HEADER, key.sign(HEADER)),
        "its private and public keys do not match");
    return key;
  }

  public String secretText() {
    return HEADER + "public " + verifier + "\nprivate " + HexFormat.of().formatHex(seed) + "\n";
  }

  public VerifierKey verifier() {
    return verifier;
  }

  public Bytes sign(String text) {
    try {
      Signature signer = Signature.getInstance(VerifierKey.ALGORITHM);
      signer.initSign(
          KeyFactory.getInstance(VerifierKey.ALGORITHM)
              .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed)));
      signer.update(text.getBytes(UTF_8));
      return Bytes.of(signer.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + VerifierKey.ALGORITHM, e);
    }
  }
}
