package ariadne.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds known secrets in what a database or a client prints, in the forms that they take there. */
record SecretMask(List<SecretForm> forms) {
  /** A driver that misreads a URL quotes the pieces between these characters. */
  private static final Pattern DELIMITERS = Pattern.compile("[\\s&;:,/?#@=(){}'\"\\\\]+");

  private static final Pattern WORDS =
      Pattern.compile("(?:[A-Z]?+[a-z]++|[-_. ]++)(?:[-_. ]++(?:[A-Z]?+[a-z]++)?)*+|[A-Z_ -]++");
  private static final Pattern NUMBERS = Pattern.compile("[\\d.:-]++");
  private static final String SEPARATORS = " \t=:,'\"\\[]>";
  private static final int MIN_PIECE_CHARS = 3;

  /** So much of a secret's beginning is recognized before the end of a shortened text. */
  private static final int PREFIX_CHARS = 6;

  private static final int MAX_NAME_CHARS = 64;

  /** How likely an occurrence of a text is to be the secret. */
  enum Rarity {
    /** As {@code 1} or {@code postgres}: only after a name that says secret. */
    COMMON,
    /** A long word or number: wherever it is a whole word. */
    WORD,
    /** Short, but no ordinary word: likewise. */
    SHORT,
    /** Wherever it occurs. */
    UNIQUE;

    static Rarity of(String text) {
      if (NUMBERS.matcher(text).matches()) {
        return text.matches("\\d{6,}") ? WORD : COMMON;
      } else if (WORDS.matcher(text).matches()) {
        return text.length() >= 20 ? UNIQUE : text.length() >= 9 ? WORD : COMMON;
      }
      return text.length() >= 8 ? UNIQUE : text.length() >= 4 ? SHORT : COMMON;
    }
  }

  /**
   * @param name of its variable, flag or parameter
   * @param lead the word before it in its option, such as a flag or a user
   */
  record KnownSecret(String value, String name, String lead) {}

  /** The text and the lead are in lower case. */
  record SecretForm(String text, Rarity rarity, String lead) {}

  /**
   * @param publicTexts are printed anyway, so a word in them is common
   */
  static SecretMask of(Collection<KnownSecret> secrets, Collection<String> publicTexts) {
    return new SecretMask(
        secrets.stream()
            .flatMap(secret -> forms(secret).map(text -> form(text, secret, publicTexts)))
            .filter(it -> !it.text.isBlank())
            .distinct()
            .toList());
  }

  private static SecretForm form(String text, KnownSecret secret, Collection<String> publicTexts) {
    Rarity rarity = Rarity.of(text);
    boolean isPublic =
        rarity == Rarity.WORD && publicTexts.stream().anyMatch(it -> it.contains(text));
    return new SecretForm(
        lowerCase(text), isPublic ? Rarity.COMMON : rarity, lowerCase(secret.lead));
  }

  private static Stream<String> forms(KnownSecret secret) {
    String value = secret.value;
    String decoded = new String(DecodedText.ofUrl(bytes(value)).text().getBytes(ISO_8859_1), UTF_8);
    return Stream.of(
            value, decoded, decoded.replace('+', ' '), value.replace("\\", ""), login(value))
        .distinct()
        .flatMap(plain ->
            Stream.concat(
                encoded(plain, secret.lead),
                DELIMITERS.splitAsStream(plain).filter(it -> it.length() >= MIN_PIECE_CHARS)))
        .flatMap(text -> Stream.of(text, bytes(text))); // Files are read a byte at a time.
  }

  private static Stream<String> encoded(String value, String user) {
    String inUrl = URLEncoder.encode(value, UTF_8);
    return Stream.of(
        value,
        inUrl,
        inUrl.replace("+", "%20"),
        value.replace("\\", "\\\\").replace("\"", "\\\""),
        base64(value),
        value.isEmpty() ? "" : base64(user + ":" + value));
  }

  private static String base64(String text) {
    return Base64.getEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  /** The password in the credentials of HTTP's Basic scheme; empty for any other text. */
  private static String login(String value) {
    try {
      String login =
          new String(Base64.getDecoder().decode(value.replaceFirst("(?i)^basic +", "")), UTF_8);
      return login.matches("[ -~]*:[ -~]+") ? login.substring(login.indexOf(':') + 1) : "";
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  private static String bytes(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  /** Changes only ASCII letters, so that every position stays the same. */
  private static String lowerCase(String text) {
    char[] chars = text.toCharArray();
    for (int i = 0; i < chars.length; i++) {
      chars[i] = chars[i] >= 'A' && chars[i] <= 'Z' ? (char) (chars[i] | 32) : chars[i];
    }
    return new String(chars);
  }

  SecretMask only(Predicate<Rarity> isWanted) {
    return new SecretMask(forms.stream().filter(it -> isWanted.test(it.rarity)).toList());
  }

  /** The positions of the secrets in a text. */
  BitSet find(String text) {
    BitSet found = new BitSet();
    String lower = forms.isEmpty() ? "" : lowerCase(text);
    for (SecretForm form : forms) {
      String anchor =
          form.rarity == Rarity.UNIQUE ? form.text.substring(0, PREFIX_CHARS) : form.text;
      for (int at = lower.indexOf(anchor); at >= 0; at = lower.indexOf(anchor, at + 1)) {
        int end = at + anchor.length();
        while (end < Math.min(lower.length(), at + form.text.length())
            && lower.charAt(end) == form.text.charAt(end - at)) {
          end++;
        }
        if (isSecret(form, text, at, end)) {
          found.set(at, end);
        }
      }
    }
    return found;
  }

  private static boolean isSecret(SecretForm form, String text, int start, int end) {
    if (form.rarity == Rarity.UNIQUE) {
      boolean isCutOff =
          end == text.length() || text.startsWith("...", end) || text.startsWith("…", end);
      return end - start == form.text.length()
          || (isCutOff && Rarity.of(text.substring(start, end)) != Rarity.COMMON);
    } else if (end < text.length() && Character.isLetterOrDigit(text.charAt(end))) {
      return false;
    }
    boolean beginsWord = beginsWord(text, start);
    if (beginsWord && form.rarity != Rarity.COMMON) {
      return true;
    }
    String lead = leadOf(text, start);
    boolean isInUrl = start > 0 && text.charAt(start - 1) == ':' && text.startsWith("@", end);
    return isInUrl
        || (!lead.isEmpty() && lowerCase(lead).equals(form.lead))
        || (separatorBefore(text, start) > 0 && lead.length() > 1 && SecretNames.saysSecret(lead));
  }

  /** A word also begins after an escape, such as {@code %3D} or {@code \n}. */
  static boolean beginsWord(String text, int at) {
    return at == 0
        || !Character.isLetterOrDigit(text.charAt(at - 1))
        || text.startsWith("%", at - 3)
        || text.startsWith("\\", at - 2);
  }

  /** The length of the separator that ends at a position, perhaps URL-encoded; 0 if none does. */
  private static int separatorBefore(String text, int at) {
    if (text.startsWith("%", at - 3)) {
      return 3;
    }
    return at > 0 && SEPARATORS.indexOf(text.charAt(at - 1)) >= 0 ? 1 : 0;
  }

  /** The word before a position, on the same line. */
  static String leadOf(String text, int position) {
    int limit = Math.max(0, position - MAX_NAME_CHARS);
    int end = position;
    while (end > limit && separatorBefore(text, end) > 0) {
      end -= separatorBefore(text, end);
    }
    int start = end;
    while (start > limit
        && separatorBefore(text, start) == 0
        && (Character.isLetterOrDigit(text.charAt(start - 1))
            || "_.-".indexOf(text.charAt(start - 1)) >= 0)) {
      start--;
    }
    return text.substring(start, end);
  }
}
