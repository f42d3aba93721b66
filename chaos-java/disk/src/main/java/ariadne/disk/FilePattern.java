package ariadne.disk;

import java.util.regex.Pattern;

/**
 * Which files are meant: a path from the top of the disk, or the end of one. {@code *} stands for
 * any text and {@code ?} for one character, so {@code snap/db} and {@code *.wal} are patterns.
 */
final class FilePattern {
  private final Pattern pattern;

  FilePattern(String text) {
    StringBuilder regex = new StringBuilder("(.*/)?");
    text.codePoints()
        .forEach(c -> {
          switch (c) {
            case '*' -> regex.append(".*");
            case '?' -> regex.append('.');
            default -> regex.append(Pattern.quote(Character.toString(c)));
          }
        });
    pattern = Pattern.compile(regex.toString(), Pattern.DOTALL);
  }

  /** Null if no file can have such a name. It saves a look at all names before each write. */
  static FilePattern ofFile(String text) {
    return text.isEmpty() || text.endsWith("/") ? null : new FilePattern(text);
  }

  /** Takes a path as bytes. */
  boolean matches(String path) {
    return pattern.matcher(FileName.shown(path)).matches();
  }
}
