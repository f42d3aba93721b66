package ariadne.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the text files that people write, in UTF-8 or in UTF-16, as PowerShell saves them. */
public final class TextFile {
  /** No schedule, config file or inventory is nearly as large. */
  public static final int MAX_BYTES = 32 << 20;

  private static final Pattern TRAILING_COMMENT = Pattern.compile("(^|\\s+)#.*");

  /** Group 1 is an escape that properties files define, or a line continuation. */
  private static final Pattern ESCAPE = Pattern.compile("(\\\\(?:[\\\\tnrfu=:#!\"'\\s]|\\z))|\\\\");

  private TextFile() {}

  /**
   * Reads a whole file. Its lines end with {@code \n}, whatever ends them there.
   *
   * @param what it is, for the message, such as "schedule"
   * @throws BadInput if it can't be read, with the cause in one line
   */
  public static String read(Path file, String what) {
    if (Files.isDirectory(file)) {
      throw unreadable(file, what, "it is a folder");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw unreadable(file, what, "it has more than " + (MAX_BYTES >> 20) + " MB");
      }
      return decode(bytes);
    } catch (NoSuchFileException e) {
      throw unreadable(file, what, "there is no such file");
    } catch (AccessDeniedException e) {
      throw unreadable(file, what, "you may not read it");
    } catch (IOException e) {
      throw unreadable(file, what, e.getMessage());
    }
  }

  private static BadInput unreadable(Path file, String what, String why) {
    return new BadInput("can't read the " + what + " " + file + ": " + why);
  }

  /** Decodes as {@link #read} does; the exception says why the bytes are not text. */
  public static String decode(byte[] bytes) throws IOException {
    Charset charset = charset(bytes);
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    String text;
    try {
      text = charset.newDecoder().decode(rest).toString();
    } catch (CharacterCodingException e) {
      // The decoder stops at the first byte that it can't read.
      String before = new String(bytes, 0, rest.position(), charset);
      long line = before.chars().filter(c -> c == '\n').count() + 1;
      throw new IOException("line " + line + " is not UTF-8 text; save the file as UTF-8", e);
    }
    return (text.startsWith("\uFEFF") ? text.substring(1) : text).replaceAll("\r\n?", "\n");
  }

  /** By the mark at the beginning, or by the half of the first character that is zero. */
  private static Charset charset(byte[] bytes) throws IOException {
    String head = new String(bytes, 0, Math.min(2, bytes.length), StandardCharsets.ISO_8859_1);
    if (head.matches("\u00fe\u00ff|\\x00[\\t-~]")) {
      return StandardCharsets.UTF_16BE;
    } else if (head.matches("\u00ff\u00fe|[\\t-~]\\x00")) {
      return StandardCharsets.UTF_16LE;
    }
    for (byte each : bytes) {
      if (each == 0) {
        throw new IOException("it is not a text file");
      }
    }
    return StandardCharsets.UTF_8;
  }

  /**
   * Reads a file of lines {@code name=value}, like {@link #read}. In such a file only a whole line
   * can be a comment, but people write {@code data=data # the chain}, too.
   *
   * @param wholeValues tells by name and value where the text behind a # has always been a part of
   *     the value; it stays, and the user is told
   */
  public static Properties properties(
      Path file, String what, BiPredicate<String, String> wholeValues) {
    return properties(
        file,
        what,
        wholeValues,
        name -> false,
        name -> {},
        text -> System.err.println("ariadne: warning: " + text));
  }

  /**
   * Reads a properties file that may have regular expressions.
   *
   * @param patterns the keys in whose values an undefined escape keeps its backslash
   * @param repeated gets each key that a later line overrides
   * @param warnings gets a sentence for each value that seems to include a comment
   */
  public static Properties properties(
      Path file,
      String what,
      BiPredicate<String, String> wholeValues,
      Predicate<String> patterns,
      Consumer<String> repeated,
      Consumer<String> warnings) {
    Properties properties = new Properties();
    Properties escaped =
        new Properties() {
          @Override
          public synchronized Object put(Object name, Object value) {
            if (containsKey(name)) {
              repeated.accept(name.toString());
            }
            return super.put(name, value);
          }
        };
    try {
      String text = read(file, what);
      properties.load(new StringReader(text));
      escaped.load(
          new StringReader(
              ESCAPE.matcher(text).replaceAll(it -> it.group(1) == null ? "$0$0" : "$0")));
    } catch (IOException | IllegalArgumentException e) {
      throw unreadable(file, what, e.getMessage());
    }
    properties.replaceAll(
        (name, value) -> {
          String text =
              (patterns.test(name.toString()) ? escaped.getOrDefault(name, value) : value)
                  .toString();
          Matcher comment = TRAILING_COMMENT.matcher(text);
          if (!comment.find()) {
            return text;
          } else if (!wholeValues.test(name.toString(), text)) {
            return text.substring(0, comment.start());
          }
          // The value may be a secret.
          warnings.accept(
              "%s: the value of %s includes a #; a comment needs its own line"
                  .formatted(file, name));
          return text;
        });
    return properties;
  }
}
