package ariadne.chaos.secrets;

import ariadne.chaos.shell.DecodedText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.MatchResult;

/**
 * The range of a text that holds a secret.
 *
 * @param name of its variable, flag or parameter
 */
record SecretPlace(int start, int end, String name) {
  static final String PASSWORD = "password";

  /** A group of a match. Without a name, it is a password. */
  static SecretPlace of(MatchResult found, int group, String name) {
    return new SecretPlace(found.start(group), found.end(group), name.isEmpty() ? PASSWORD : name);
  }

  /** A password for each run of set bits. */
  static List<SecretPlace> of(BitSet secret) {
    List<SecretPlace> places = new ArrayList<>();
    for (int at = secret.nextSetBit(0); at >= 0; at = secret.nextSetBit(places.getLast().end)) {
      places.add(new SecretPlace(at, secret.nextClearBit(at), PASSWORD));
    }
    return places;
  }

  static List<SecretPlace> shifted(List<SecretPlace> places, int offset) {
    return places.stream()
        .map(it -> new SecretPlace(it.start + offset, it.end + offset, it.name))
        .toList();
  }

  /** Converts places in a decoded text to places in its source. */
  static List<SecretPlace> inSource(DecodedText text, List<SecretPlace> places) {
    return places.stream()
        .filter(it -> it.start < it.end)
        .map(it -> new SecretPlace(text.startOf(it.start), text.endOf(it.end - 1), it.name))
        .toList();
  }

  String in(String text) {
    return text.substring(start, end);
  }
}
