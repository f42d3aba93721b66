package ariadne.receipt;

import ariadne.kv.ClusterConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A trust file: the public keys of the members of one epoch.
 *
 * @param threshold the number of these keys that must have signed a receipt
 */
public record TrustedKeys(String cluster, int epoch, int threshold, List<VerifierKey> keys) {
  private static final String HEADER = "ariadne keys 1\n";
  private static final Pattern TEXT =
      Pattern.compile(
          HEADER
              + "cluster ([\\w.-]+)\nepoch (\\d{1,9})\nthreshold (\\d{1,9})\n((?:key \\S+\n){1,"
              + ClusterConfig.MAX_MEMBERS
              + "})");
  private static final Pattern WRAPPED = Pattern.compile("cluster|key");
  private static final Pattern LINE =
      Pattern.compile("(?s)#.*|ariadne keys \\d+|(cluster|epoch|threshold|key) \\S+");

  /** Throws {@link IllegalArgumentException} if a minority could reach the threshold. */
  public TrustedKeys {
    keys = List.copyOf(keys);
    if (threshold <= keys.size() / 2 || threshold > keys.size()) {
      throw new IllegalArgumentException(
          "threshold " + threshold + " is not a majority of its " + keys.size() + " keys");
    } else if (keys.stream().map(VerifierKey::name).distinct().count() < keys.size()
        || keys.stream().map(VerifierKey::encoded).distinct().count() < keys.size()) {
      throw new IllegalArgumentException("it lists a member or a key twice");
    } else if (!keys.stream().map(VerifierKey::cluster).allMatch(cluster::equals)) {
      throw new IllegalArgumentException("it has a key of another cluster");
    }
  }

  /** Parses a trust file. Comment lines and changes of layout are ignored. */
  public static TrustedKeys parse(String text) throws ReceiptException {
    Matcher parts =
        TEXT.matcher(
            CopiedText.lines(text, WRAPPED, LINE).stream()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.joining("\n", "", "\n")));
    ReceiptException.require(parts.matches(), "it is not a trust file of format 1");
    List<VerifierKey> keys = new ArrayList<>();
    for (String line : parts.group(4).lines().toList()) {
      keys.add(VerifierKey.parse(line.substring("key ".length())));
    }
    try {
      return new TrustedKeys(
          parts.group(1), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)), keys);
    } catch (IllegalArgumentException e) {
      throw new ReceiptException(e.getMessage());
    }
  }

  public String text() {
    return HEADER
        + "cluster "
        + cluster
        + "\nepoch "
        + epoch
        + "\nthreshold "
        + threshold
        + "\n"
        + keys.stream().map(key -> "key " + key + "\n").collect(Collectors.joining());
  }
}
