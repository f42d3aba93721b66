package ariadne.command;

import ariadne.command.SecretMask.KnownSecret;
import ariadne.command.SecretMask.Rarity;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The secrets that this process has met, and their masks. Any thread may call these methods. */
final class KnownSecrets {
  static final String VARIABLE_PREFIX = "ARIADNE_SECRET_";

  private static final Set<KnownSecret> KNOWN = new LinkedHashSet<>();
  private static final Set<String> PUBLIC_TEXTS = new HashSet<>();

  /** Null after a change of the known secrets. */
  private static volatile KnownMasks masks;

  private record KnownMasks(SecretMask all, SecretMask unique) {}

  private KnownSecrets() {}

  static synchronized void add(KnownSecret secret) {
    if (KNOWN.add(secret)) {
      masks = null;
    }
  }

  /** Adds a text that the lab prints anyway, so that its words are not masked. */
  static synchronized void addPublicText(String text) {
    if (PUBLIC_TEXTS.add(text)) {
      masks = null;
    }
  }

  static synchronized List<KnownSecret> all() {
    return List.copyOf(KNOWN);
  }

  static String mask(String text) {
    return masked(text, masks().all);
  }

  static String masked(String text, SecretMask mask) {
    if (text == null || text.isEmpty() || mask.forms().isEmpty()) {
      return text;
    }
    BitSet secret = find(text, mask);
    StringBuilder masked = new StringBuilder();
    int done = 0;
    for (int start = secret.nextSetBit(0); start >= 0; start = secret.nextSetBit(done)) {
      masked.append(text, done, start).append("***");
      done = secret.nextClearBit(start);
    }
    return done == 0 ? text : masked + text.substring(done);
  }

  /** A secret such as "password" is no reason to mask the name of a variable. */
  static BitSet find(String text, SecretMask mask) {
    BitSet secret = mask.find(text);
    if (!secret.isEmpty()) {
      Pattern.compile(VARIABLE_PREFIX + "\\w+")
          .matcher(text)
          .results()
          .forEach(it -> secret.clear(it.start(), it.end()));
    }
    return secret;
  }

  static SecretMask maskOf(boolean isLog) {
    return isLog ? masks().all : masks().unique;
  }

  private static KnownMasks masks() {
    KnownMasks current = masks;
    return current != null ? current : newMasks();
  }

  private static synchronized KnownMasks newMasks() {
    SecretMask all = SecretMask.of(KNOWN, PUBLIC_TEXTS);
    KnownMasks current = new KnownMasks(all, all.only(it -> it == Rarity.UNIQUE));
    masks = current;
    return current;
  }
}
