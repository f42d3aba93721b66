package ariadne.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TextFileTest {
  @TempDir Path directory;

  private Path write(String text, Charset charset) throws IOException {
    return Files.write(directory.resolve("file"), text.getBytes(charset));
  }

  @Test
  void aFileThatPowerShellSavedIsRead() throws IOException {
    Path file = write("\uFEFFone\r\nthr\u00e9e\r\n", UTF_16LE);
    assertThat(TextFile.read(file, "schedule")).isEqualTo("one\nthr\u00e9e\n");
  }

  private void assertRefused(Path file, String why) {
    assertThatThrownBy(() -> TextFile.read(file, "schedule"))
        .isInstanceOf(BadInput.class)
        .hasMessage("can't read the schedule " + file + ": " + why);
  }

  @Test
  void whatIsNoTextIsRefusedWithTheCause() throws IOException {
    assertRefused(directory.resolve("nowhere"), "there is no such file");
    assertRefused(directory, "it is a folder");
    assertRefused(
        write("one\ntwo\nthr\u00e9e\n", ISO_8859_1),
        "line 3 is not UTF-8 text (it has a NUL or an undecodable byte); save it as UTF-8");
  }

  @Test
  void aFarTooLargeFileIsRefused() throws IOException {
    Path file = directory.resolve("large");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(1L << 40);
    }
    assertRefused(file, "it has more than 32 MB");
  }

  @Test
  void aCommentMayStandBehindAValue() throws IOException {
    Path file = write("a=1\u00a0# one\nb=c#d\n#e=f\nerror=x # y\nempty= # nothing\n", UTF_8);
    assertThat(TextFile.properties(file, "file", (name, value) -> name.equals("error")))
        .isEqualTo(Map.of("a", "1", "b", "c#d", "error", "x # y", "empty", ""));
  }

  @Test
  void onlyPatternsKeepUndefinedEscapes() throws IOException {
    // As written, as a pattern, and as any other value.
    String[][] pieces = {
      {"d", "d", "d"},
      {"\\d", "\\d", "d"},
      {"\\b", "\\b", "b"},
      {"\\.", "\\.", "."},
      {"\\$", "\\$", "$"},
      {"\\\\", "\\", "\\"},
      {"\\n", "\n", "\n"},
      {"\\t", "\t", "\t"},
      {"\\:", ":", ":"},
      {"\\=", "=", "="},
      {"\\!", "!", "!"},
      {"\\ ", " ", " "},
      {"\\u00e9", "é", "é"},
      {"\\\r\n  x", "x", "x"}
    };
    Random random = new Random(7);
    for (int i = 0; i < 300; i++) {
      String[] forms = {"", "", ""};
      for (int piece : random.ints(6, 0, pieces.length).toArray()) {
        Arrays.setAll(forms, form -> forms[form] + pieces[piece][form]);
      }
      Path file = write("p:old\n#q=\\\nq=" + forms[0] + "\n p = " + forms[0], UTF_8);
      List<String> repeated = new ArrayList<>();
      assertThat(
              TextFile.properties(
                  file, "file", (name, value) -> true, "p"::equals, repeated::add, text -> {}))
          .isEqualTo(Map.of("p", forms[1], "q", forms[2]));
      assertThat(repeated).containsExactly("p");
    }
  }
}
