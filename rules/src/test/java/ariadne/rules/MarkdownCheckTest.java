package ariadne.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkdownCheckTest {
  private static final String HEADER = "| a | b |\n|---|---|\n";

  @TempDir Path directory;

  private List<String> problems(String page) throws IOException {
    Path root = Files.createDirectory(directory.resolve("root"));
    Files.createFile(directory.resolve("outside.md"));
    Files.createFile(root.resolve("a chart.png"));
    Files.writeString(root.resolve("other.md"), "# Use `--x`, too\n# Twice\n# Twice\n");
    Files.writeString(root.resolve("page.md"), page);
    return new MarkdownCheck(root).problems();
  }

  static List<Arguments> brokenPages() {
    return List.of(
        arguments("```\ncode", "1: a fence is not closed"),
        arguments("Text\n\n```\nlost update. ... ```\n\nText", "3: a fence is not closed"),
        arguments("```\ncode\n\nText\n\n```java\ncode\n```", "1: a fence is not closed"),
        arguments("- Item\n  ```\ncode\n  ```", "2: a fence is not closed"),
        arguments("Text ``` code\ncode ```", "1: a fence is not on its own line"),
        arguments("Text `code", "1: a backtick is unmatched"),
        arguments(HEADER + "| 1 |", "3: a row needs 2 cells, but has 1"),
        arguments(HEADER + "| 1 | `x|y` |", "3: a row needs 2 cells, but has 3"),
        arguments(HEADER + "| 1 | a wrapped\nrow |", "4: a row needs 2 cells, but has 1"),
        arguments(HEADER + "\n| 1 | 2 |", "4: a row is not part of a table"),
        arguments("| a | b |\n|---|\n| 1 | 2 |", "1: a row is not part of a table"),
        arguments("[a](other.md", "1: a link is malformed"),
        arguments("[a][undefined]", "1: a link is malformed"),
        arguments("[a]()", "1: no such file"),
        arguments("[a](gone.md \"title\")", "1: no such file: gone.md"),
        arguments("[a][b]\n\n[b]: gone.md", "1: no such file: gone.md"),
        arguments(HEADER + "| 1 | [a](gone.md) |", "3: no such file: gone.md"),
        arguments("[a](../outside.md)", "1: no such file"),
        arguments("![a](gone.png)", "1: no such file: gone.png"),
        arguments("[a](other.md#twice-2)", "1: no such anchor"),
        arguments("[a](#b)\n```\n# b\n<a id=\"b\">\n```", "1: no such anchor"));
  }

  @ParameterizedTest
  @MethodSource("brokenPages")
  void reportsABrokenPage(String page, String problem) throws IOException {
    assertThat(problems(page)).first().asString().startsWith("page.md:" + problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "```\n| [a](gone.md)\n```\n\n    [a](gone.md)\n\n`[a](gone.md)` \\` \\|",
        "````\n```\n````",
        HEADER + "| | `x\\|y` or `z` |",
        "[a](other.md#use---x-too) [b](other.md#twice-1) [c](http://127.0.0.1/gone#d)",
        "![a](a%20chart.png) <a id=\"b\"></a> [b](#b)"
      })
  void acceptsACorrectPage(String page) throws IOException {
    assertThat(problems(page)).isEmpty();
  }
}
