package ariadne.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions.Style;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * All Java is formatted by google-java-format. With {@code -Dformat} this formats it. {@code
 * -Dformat.only=FILE} limits the test to the paths that the file lists, one per line.
 */
final class FormatTest {
  private static final Formatter FORMATTER = new Formatter();

  @Test
  void allJavaIsFormatted() throws IOException {
    ProjectSources sources = ProjectSources.find();
    String list = System.getProperty("format.only");
    List<String> only = list == null ? null : Files.readAllLines(Path.of(list));
    List<String> offenders =
        sources.java().parallelStream()
            .filter(file -> only == null || only.contains(sources.name(file)))
            .filter(file -> !isFormatted(file))
            .map(sources::name)
            .toList();
    assertThat(offenders).as("mvn -q -pl rules test -Dformat formats them").isEmpty();
  }

  private static boolean isFormatted(Path file) {
    try {
      String text = Files.readString(file);
      String imports =
          RemoveUnusedImports.removeUnusedImports(ImportOrderer.reorderImports(text, Style.GOOGLE));
      String formatted = FORMATTER.formatSource(imports);
      if (System.getProperty("format") != null && !formatted.equals(text)) {
        Files.writeString(file, formatted);
        System.out.println("formatted " + file);
        return true;
      }
      return formatted.equals(text);
    } catch (FormatterException e) {
      throw new IllegalStateException(file + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
