package ariadne.checker.history;

import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.EdnReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads a history in Jepsen's format, such as {@code history.edn}: one map a line, or one vector or
 * list of maps. Tags are ignored. Or the same as JSON, with strings in place of keywords:
 *
 * <pre>{@code
 * {"type":"invoke","process":0,"f":"write","key":"x","value":3,"time":1200}
 * {"type":"ok","process":0,"f":"write","key":"x","value":3,"time":5300}
 * }</pre>
 *
 * <p>An independent key is the attribute {@code key}. But Jepsen writes it and its value as a plain
 * pair. So a history without that attribute has keys if the value of every client invocation is a
 * pair; for a cas, the second part must be a pair, too. Only the invocation of a read, {@code [key
 * nil]}, proves it. Without one, the pairs may also be values: see {@link History#withoutKeys}.
 */
@SuppressWarnings("ReferenceEquality") // END is one object
public final class HistoryReader {
  private final Entries entries;
  private final OpForm forms = new OpForm();
  private final EntryForms entryForms;

  private HistoryReader(String source, LogMapping mapping) {
    entries = new Entries(source);
    entryForms = new EntryForms(entries, forms, mapping);
  }

  /**
   * Reads a file, or the history in a folder of Jepsen's store or in a zip of one. The file may be
   * compressed by gzip, and is in UTF-8, or in UTF-16 with a byte order mark.
   *
   * @throws BadHistoryException if the file does not exist, is empty or cut off, or is no history
   */
  public static History read(Path given) {
    return read(given, LogMapping.NONE);
  }

  /** Reads a log whose columns or statuses the user has explained. */
  public static History read(Path given, LogMapping mapping) {
    Path file = find(given);
    try (InputStream in = Files.newInputStream(file)) {
      return read(in, file.toString(), mapping);
    } catch (NoSuchFileException e) {
      throw new BadHistoryException("there is no file " + file);
    } catch (IOException e) {
      throw new BadHistoryException("cannot read " + file + ": " + e.getMessage());
    }
  }

  /**
   * Returns the file with the history in a folder of Jepsen's store; any other path as it is.
   *
   * @throws BadHistoryException if the folder has none
   */
  public static Path find(Path given) {
    return HistoryText.find(given);
  }

  /** Reads a stream, like {@link #read(Path)}; {@code source} is its name in error messages. */
  public static History read(InputStream in, String source) throws IOException {
    return read(in, source, LogMapping.NONE);
  }

  /** Reads a stream, like {@link #read(Path, LogMapping)}. */
  public static History read(InputStream in, String source, LogMapping mapping) throws IOException {
    return HistoryText.read(
        in,
        source,
        (text, entry) -> {
          HistoryReader reader =
              new HistoryReader(entry == null ? source : source + ", entry " + entry, mapping);
          reader.entries.zipEntry = entry;
          return reader.history(text);
        });
  }

  /** Reads a text; {@code source} is its name in error messages. */
  public static History read(Reader in, String source) {
    return new HistoryReader(source, LogMapping.NONE).history(in);
  }

  private History history(Reader text) {
    PushbackReader in = new PushbackReader(text, LogLines.SNIFFED_CHARS);
    EdnReader edn = new EdnReader(in, new Fractions(false)::read);
    try {
      String head = LogLines.head(in);
      char separator = TableReader.separator(head, entryForms.names);
      if (separator > 0) {
        TableReader.read(in, separator, entries, entryForms);
      } else if (LogLines.isLog(head)) {
        LogLines.read(new BufferedReader(in, 1 << 16), entries, forms);
      } else if (TableReader.lacksHeader(head)) {
        throw TableReader.withoutOperation(head, entries.source, entryForms.names);
      } else {
        edn.enter();
        for (Object form = edn.next(); form != EdnReader.END; form = edn.next()) {
          add(form, edn.line());
        }
      }
    } catch (EdnException e) {
      String advice =
          e.truncated()
              ? "; the file is cut off, or a closing bracket or quote is missing. If the test was"
                  + " killed, delete the unfinished end and check what is left"
              : "; this is neither EDN nor JSON: is it a history?";
      throw new BadHistoryException(entries.source, e.line(), e.getMessage() + advice);
    } catch (IOException e) {
      String advice = entries.ops().isEmpty() ? ". Unpack any archive but zip and gzip first" : "";
      throw new BadHistoryException(
          "cannot read " + entries.source + ": " + e.getMessage() + advice);
    }
    if (entries.ops().isEmpty()) {
      throw new BadHistoryException(
          entries.source,
          1,
          "the file holds no operation; perhaps the test was "
              + "killed before it wrote its history: give the history.edn of a finished test");
    }
    return inEachOrder(HistoryOrder.sorted(entryForms.finished()));
  }

  private static History inEachOrder(Entries sorted) {
    History history = withKeys(MissingInvocations.added(sorted));
    if (sorted.loose != null) {
      history = history.orInOrder(inEachOrder(sorted.loose));
    }
    return sorted.apart == null ? history : history.orInOrder(inEachOrder(sorted.apart));
  }

  private void add(Object form, int line) {
    try {
      entryForms.add(form, line);
    } catch (IllegalArgumentException e) {
      throw new BadHistoryException(entries.source, line, e.getMessage());
    }
  }

  /**
   * Whether the client operations have a key attribute.
   *
   * @throws BadHistoryException if some have one and others have none
   */
  private static boolean keysNamed(Entries sorted) {
    Boolean named = null;
    for (int place = 0; place < sorted.ops().size(); place++) {
      Op op = sorted.ops().get(place);
      if (op.byClient() && op.type() == OpType.INVOKE) {
        if (named != null && named != (op.key() != null)) {
          throw sorted.bad(
              place,
              "some operations have a :key and some have none: check them in separate files");
        }
        named = op.key() != null;
      }
    }
    return Boolean.TRUE.equals(named);
  }

  private static History withKeys(Entries sorted) {
    History plain = History.of(sorted, sorted.ops());
    if (keysNamed(sorted)) {
      return plain;
    }
    int proof = IndependentKeys.proof(sorted);
    if (!IndependentKeys.mayHaveKeys(sorted)) {
      if (proof >= 0) {
        throw sorted.bad(
            IndependentKeys.without(sorted),
            "no independent key, though line "
                + sorted.line(proof)
                + " has one, :value [key value]; some have none: check them in separate files");
      }
      return plain;
    }
    History keyed = History.of(sorted, sorted.ops().stream().map(IndependentKeys::split).toList());
    return proof >= 0 ? keyed : keyed.orWithoutKeys(plain);
  }
}
