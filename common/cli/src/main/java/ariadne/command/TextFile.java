package ariadne.command;

import ariadne.text.TextReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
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

/** Reads the text files that people write. {@link TextReader} decodes them. */
public final class TextFile {
  /** No schedule, config file or inventory is nearly as large. */
  public static final int MAX_BYTES = 32 << 20;

  private static final Pattern TRAILING_COMMENT = Pattern.compile("(^|[\\s\\h]+)#.*");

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
      StringWriter text = new StringWriter();
      new TextReader(new ByteArrayInputStream(bytes)).transferTo(text);
      return text.toString();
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
    properties.replaceAll((name, value) -> {
      String text =
          (patterns.test(name.toString()) ? escaped.getOrDefault(name, value) : value).toString();
      Matcher comment = TRAILING_COMMENT.matcher(text);
      if (!comment.find()) {
        return text;
      } else if (!wholeValues.test(name.toString(), text)) {
        return text.substring(0, comment.start());
      }
      // The value may be a secret.
      warnings.accept(
          "%s: the value of %s includes a #; a comment needs its own line".formatted(file, name));
      return text;
    });
    return properties;
  }
}
