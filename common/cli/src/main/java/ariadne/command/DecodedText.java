package ariadne.command;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** A text without its quotes or escapes, which knows where each character was in its source. */
final class DecodedText {
  private final StringBuilder text = new StringBuilder();
  private final List<Integer> starts = new ArrayList<>();
  private final List<Integer> ends = new ArrayList<>();

  /** A part of the source, unchanged. */
  static DecodedText of(String source, int start, int end) {
    DecodedText part = new DecodedText();
    for (int i = start; i < end; i++) {
      part.add(source.charAt(i), i, i + 1);
    }
    return part;
  }

  /** Each percent-encoded byte becomes one character. */
  static DecodedText ofUrl(String source) {
    DecodedText decoded = new DecodedText();
    for (int i = 0; i < source.length(); ) {
      boolean isEscape =
          source.charAt(i) == '%'
              && i + 2 < source.length()
              && HexFormat.isHexDigit(source.charAt(i + 1))
              && HexFormat.isHexDigit(source.charAt(i + 2));
      int end = i + (isEscape ? 3 : 1);
      decoded.add(
          isEscape ? (char) HexFormat.fromHexDigits(source, i + 1, end) : source.charAt(i), i, end);
      i = end;
    }
    return decoded;
  }

  void add(char character, int start, int end) {
    text.append(character);
    starts.add(start);
    ends.add(end);
  }

  String text() {
    return text.toString();
  }

  List<SecretPlace> inSource(List<SecretPlace> places) {
    return places.stream()
        .filter(it -> it.start() < it.end())
        .map(it -> new SecretPlace(starts.get(it.start()), ends.get(it.end() - 1), it.name()))
        .toList();
  }
}
