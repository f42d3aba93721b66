package ariadne.receipt;

import ariadne.kv.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A statement with signatures, as a C2SP signed note. Only {@link #verify} makes it credible. */
public record Receipt(ReceiptStatement statement, List<NoteSignature> signatures) {
  /** Enough for the largest transaction with every byte escaped. */
  public static final int MAX_BYTES = 8 << 20;

  private static final int MAX_SIGNATURES = 100;
  private static final Pattern SIGNATURE =
      Pattern.compile("— ([^\\s+\\p{Cc}]+) ([A-Za-z0-9+/]{7,}=*)");

  /** The em dash, or what another encoding or an editor made of it. */
  private static final String DASH = "[-?\\P{ASCII}]{1,3}";

  private static final Pattern WRAPPED =
      Pattern.compile("cluster|block|transaction|key|expected|value|" + DASH + " \\S+");
  private static final Pattern LINE =
      Pattern.compile(
          "ariadne receipt \\d+|(cluster|block|transaction|operation|key|outcome) \\S+"
              + "|(expected|value)( \\S+)?|"
              + DASH
              + " \\S+ \\S+");

  /** One signature line. The name and the key id select the key. */
  public record NoteSignature(String name, Bytes keyId, Bytes signature) {
    public NoteSignature(VerifierKey key, Bytes signature) {
      this(key.name(), Bytes.of(key.id()), signature);
    }

    private static NoteSignature parse(String line) throws ReceiptException {
      Matcher parts = SIGNATURE.matcher(line);
      ReceiptException.require(parts.matches(), "a signature line is malformed");
      try {
        byte[] bytes = Base64.getDecoder().decode(parts.group(2));
        return new NoteSignature(
            parts.group(1),
            Bytes.of(Arrays.copyOf(bytes, VerifierKey.ID_BYTES)),
            Bytes.of(Arrays.copyOfRange(bytes, VerifierKey.ID_BYTES, bytes.length)));
      } catch (IllegalArgumentException e) {
        throw new ReceiptException("a signature is not Base64");
      }
    }

    private boolean isBy(VerifierKey key) {
      return name.equals(key.name()) && Arrays.equals(keyId.array(), key.id());
    }

    private String line() {
      ByteBuffer bytes =
          ByteBuffer.allocate(keyId.length() + signature.length())
              .put(keyId.array())
              .put(signature.array());
      return "— " + name + " " + Base64.getEncoder().encodeToString(bytes.array()) + "\n";
    }
  }

  public Receipt {
    signatures = List.copyOf(signatures);
  }

  /**
   * Parses a note, without verifying it. Its layout may have changed in mail or an editor; {@link
   * #text} returns the original.
   */
  public static Receipt parse(String copy) throws ReceiptException {
    StringBuilder note = new StringBuilder();
    for (String line : CopiedText.lines(copy, WRAPPED, LINE)) {
      note.append(line.replaceFirst("^" + DASH, "—"))
          .append(line.contains(" ") ? "" : " ") // An empty value follows a space.
          .append(line.startsWith("outcome ") ? "\n\n" : "\n");
    }
    return parseExact(note.toString());
  }

  private static Receipt parseExact(String note) throws ReceiptException {
    String[] parts = note.split("\n\n", 2);
    ReceiptException.require(parts.length == 2, "it is incomplete: it has no outcome line");
    List<NoteSignature> signatures = new ArrayList<>();
    for (String line : parts[1].lines().limit(MAX_SIGNATURES).toList()) {
      signatures.add(NoteSignature.parse(line));
    }
    Receipt receipt = new Receipt(ReceiptStatement.parse(parts[0] + "\n"), signatures);
    ReceiptException.require(
        receipt.text().equals(note), "its signature lines were edited or truncated");
    return receipt;
  }

  /** The note, to be stored as UTF-8. */
  public String text() {
    return statement.text()
        + "\n"
        + signatures.stream().map(NoteSignature::line).collect(Collectors.joining());
  }

  /**
   * Verifies offline, and returns the keys that signed. Signatures of unknown keys are ignored.
   *
   * @throws ReceiptException if too few trusted keys signed, or one did so wrongly or twice
   */
  public List<VerifierKey> verify(TrustedKeys trusted) throws ReceiptException {
    ReceiptException.require(
        statement.cluster().equals(trusted.cluster()),
        "it is from cluster "
            + statement.cluster()
            + ", but the keys are for "
            + trusted.cluster());
    String text = statement.text();
    List<VerifierKey> signers = new ArrayList<>();
    for (VerifierKey key : trusted.keys()) {
      for (NoteSignature each : signatures) {
        if (each.isBy(key)) {
          ReceiptException.require(!signers.contains(key), key.member() + " signed twice");
          ReceiptException.require(
              key.verifies(text, each.signature),
              "the signature of " + key.member() + " does not match the text");
          signers.add(key);
        }
      }
    }
    ReceiptException.require(
        signers.size() >= trusted.threshold(),
        "too few trusted signatures: "
            + signers.size()
            + " of the required "
            + trusted.threshold()
            + (signers.size() < signatures.size()
                ? "; if members or keys have changed, use the trust file from the time of the write"
                : ""));
    return signers;
  }
}
