package ariadne.chaos.image;

import ariadne.command.BadInput;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Digests as images name their parts: {@code sha256:} and 64 digits. */
public final class Sha256 {
  private static final Pattern NAME = Pattern.compile("sha256:([0-9a-f]{64})");

  private Sha256() {}

  public static MessageDigest digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // Each JDK has it.
    }
  }

  static String of(byte[] bytes) {
    return HexFormat.of().formatHex(digest().digest(bytes));
  }

  /**
   * The digits in such a name. Nothing else may become a part of a path.
   *
   * @throws BadInput for any other text
   */
  static String digits(String name) {
    var matcher = NAME.matcher(name);
    if (!matcher.matches()) {
      throw new BadInput("the image names a part \"" + name + "\", which is not a sha256 digest");
    }
    return matcher.group(1);
  }
}
