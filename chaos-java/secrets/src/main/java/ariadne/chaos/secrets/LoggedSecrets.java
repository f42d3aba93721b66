package ariadne.chaos.secrets;

import ariadne.chaos.secrets.SecretMask.Rarity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the secrets that a log names, as in {@code password=X}, although the lab never saw them.
 * Numbers and ordinary words are evidence, such as a fencing token or "password: missing".
 */
final class LoggedSecrets {
  /** A name and its separator, or the user of a URL. */
  private static final Pattern LEAD =
      Pattern.compile(
          """
          (?x) (?<![\\w.-]) ([A-Za-z-][\\w.-]*+)
          (?: :// (?!\\[[\\p{XDigit}:.]++]) [^\\s:/@"]{0,99}+ : (?!%s) (?=([^\\s/"]{1,200})@)
            | (?:\\\\*+["'])?+ [\\ \\t]*+ (=>?|:|%%3[AD]) [\\ \\t]*+ | (?<=[a-z])\\ ++(?=[^\\s-]) )
          """
              .formatted(UrlPasswords.PORT));

  private static final Pattern VALUE =
      Pattern.compile(
          """
          (?x) (?!\\{) (?: [b\\[](?=['"]) | \\[(?=Bearer|Basic) )?
          (\\\\*+["'])? (?:(?i:bearer|basic)\\ +)?
          ( (?<=["']) .*? (?=(?<!\\\\)(?:\\\\\\\\)*+\\1|$)
          | \\S*? (?= [,;&][\\w.-]+= | %26 | ,\\\\*+["'][\\w.-]++\\\\*+["']:
            | [,;]?\\\\*+"[,:}] | [\\\\"',;.)}\\]]{0,8}+(?:\\s|$) ) )
          """,
          Pattern.MULTILINE);

  /** A number, a duration, a path or an address. */
  private static final Pattern SETTING =
      Pattern.compile(
          "(?i)[^a-z]*|0x\\p{XDigit}{1,16}|[\\d.]+[a-z]{1,2}|/[\\w./-]*|\\w+://.*|\\$.*");

  private static final int MAX_VALUE_CHARS = 8192;

  private LoggedSecrets() {}

  static List<SecretPlace> find(String log) {
    List<SecretPlace> places = new ArrayList<>();
    Map<String, Boolean> names = new HashMap<>();
    Matcher value = VALUE.matcher(log);
    int next = 0;
    for (Matcher lead = LEAD.matcher(log); lead.find(); ) {
      String name = lead.group(1);
      if (lead.group(2) != null) {
        places.add(SecretPlace.of(lead, 2, SecretPlace.PASSWORD));
      } else if (lead.end() >= next
          && (lead.group(3) != null || name.startsWith("-"))
          && names.computeIfAbsent(name, SecretNames::saysSecret)
          && value
              .region(lead.end(), Math.min(log.length(), lead.end() + MAX_VALUE_CHARS))
              .lookingAt()) {
        next = value.end();
        if (isSecret(name, value.group(2), !":".equals(lead.group(3)) || value.group(1) != null)) {
          places.add(SecretPlace.of(value, 2, name));
        }
      }
    }
    return places;
  }

  /**
   * @param isAssigned false after a bare colon, which may also continue a sentence
   */
  private static boolean isSecret(String name, String value, boolean isAssigned) {
    if (SETTING.matcher(value).matches() || value.matches("[<\\[(*]+[A-Za-z]*[>\\])*]*")) {
      return false; // The second is what a careful program logs: <redacted>.
    }
    Rarity rarity = Rarity.of(value);
    return rarity.compareTo(Rarity.SHORT) >= 0
        || (rarity == Rarity.WORD && isAssigned && SecretNames.saysPassword(name));
  }
}
