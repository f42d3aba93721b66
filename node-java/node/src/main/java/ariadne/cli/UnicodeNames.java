package ariadne.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/** Unicode's character names, with those that the JDK lacks: aliases, Hangul and CJK ideographs. */
final class UnicodeNames {
  private static final String IDEOGRAPH = "CJK UNIFIED IDEOGRAPH-";
  private static final int FIRST_SYLLABLE = 0xac00;
  private static final String INITIALS = "G,GG,N,D,DD,R,M,B,BB,S,SS,,J,JJ,C,K,T,P,H";
  private static final String VOWELS =
      "A,AE,YA,YAE,EO,E,YEO,YE,O,WA,WAE,OE,YO,U,WEO,WE,WI,YU,EU,YI,I";
  private static final String FINALS =
      ",G,GG,GS,N,NJ,NH,D,L,LG,LM,LB,LS,LT,LP,LH,M,B,BS,S,SS,NG,J,C,K,T,P,H";
  private static final Map<String, Integer> ALIASES = aliases();
  private static final Map<String, Integer> SYLLABLES = syllables();

  private UnicodeNames() {}

  /** Throws {@link IllegalArgumentException} for an unknown name. */
  static int codePointOf(String name) {
    if (name.matches(IDEOGRAPH + "[0-9A-F]{4,5}")) {
      int code = Integer.parseInt(name.substring(IDEOGRAPH.length()), 16);
      if (Character.isDefined(code) && Character.getName(code).startsWith("CJK UNIFIED")) {
        return code;
      }
    }
    String upper = name.toUpperCase(Locale.ROOT);
    Integer known = ALIASES.getOrDefault(upper, SYLLABLES.get(upper));
    return known != null
        ? known
        : Character.codePointOf(upper.replaceFirst("^VS(?=\\d)", "VARIATION SELECTOR-"));
  }

  private static Map<String, Integer> aliases() {
    Properties table = new Properties();
    try (InputStream in = UnicodeNames.class.getResourceAsStream("unicode-aliases.properties")) {
      table.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, Integer> codes = new HashMap<>();
    for (String code : table.stringPropertyNames()) {
      for (String alias : table.getProperty(code).split(",")) {
        codes.put(alias, Integer.parseInt(code, 16));
      }
    }
    return codes;
  }

  private static Map<String, Integer> syllables() {
    Map<String, Integer> codes = new HashMap<>();
    int code = FIRST_SYLLABLE;
    for (String initial : INITIALS.split(",")) {
      for (String vowel : VOWELS.split(",")) {
        for (String last : FINALS.split(",")) {
          codes.put("HANGUL SYLLABLE " + initial + vowel + last, code++);
        }
      }
    }
    return codes;
  }
}
