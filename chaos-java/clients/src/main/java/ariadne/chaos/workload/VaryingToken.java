package ariadne.chaos.workload;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A word of an answer that differed between the samples, such as a hash or a request id. Another
 * word may take its place only if it looks like the samples, so {@code timeout} is no hash.
 */
public record VaryingToken(List<String> samples) {
  /** A word, or a single other character. */
  public static final Pattern TOKEN = Pattern.compile("[\\w+/-]+|\\S");

  private static final Pattern HEX = Pattern.compile("(0x)?[\\p{XDigit}-]+");
  private static final Pattern WORD =
      Pattern.compile("(?:(?:[A-Z]?[a-z]{2,}+|[A-Z]{2,}+|\\b[aAI]\\b)[_/-]?)++");
  private static final int MIN_ID_CHARS = 8;

  /** Empty unless the word differed in every sample, or is a hash that differed at all. */
  public static Optional<VaryingToken> of(List<String> samples) {
    long distinct = samples.stream().distinct().count();
    boolean varies =
        samples.stream().allMatch(VaryingToken::isHash)
            ? distinct > 1
            : distinct > 2 && distinct == samples.size();
    return Optional.of(new VaryingToken(samples)).filter(it -> varies);
  }

  public boolean accepts(String token) {
    IntSummaryStatistics lengths = samples.stream().mapToInt(String::length).summaryStatistics();
    if (2 * token.length() < lengths.getMin()) {
      return false;
    } else if (samples.stream().allMatch(it -> HEX.matcher(it).matches())) {
      return HEX.matcher(token).matches();
    }
    return !isWord(token)
        || (samples.stream().anyMatch(VaryingToken::isWord)
            && token.length() >= lengths.getMin()
            && token.length() <= lengths.getMax());
  }

  /** A text in which a star replaces each word that looks like a counter or an id. */
  static String masked(String text) {
    return TOKEN.matcher(text).replaceAll(it -> looksLikeOne(it.group()) ? "*" : "$0");
  }

  /** Whether a word of a single answer is probably a counter or an id. */
  public static boolean looksLikeOne(String token) {
    return token.chars().anyMatch(Character::isDigit)
        || isHash(token)
        || (token.length() >= MIN_ID_CHARS && !isWord(token));
  }

  private static boolean isHash(String token) {
    return token.length() >= MIN_ID_CHARS && HEX.matcher(token).matches();
  }

  private static boolean isWord(String token) {
    return WORD.matcher(token).matches();
  }
}
