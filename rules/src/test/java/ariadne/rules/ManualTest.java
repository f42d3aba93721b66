package ariadne.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** The manual is short and describes the current release, and a first test needs one screen. */
@DisabledIfSystemProperty(named = "format", matches = ".*")
class ManualTest {
  private static final int MAX_WORDS = 35_000;
  private static final int SCREEN_LINES = 24;

  /** A bare "0.5" is usually a duration, so it counts only after a word that makes it a release. */
  private static final Pattern OLD_RELEASE =
      Pattern.compile(
          "(?i)(?<![\\d.])0\\.[1-8]\\.0(?!\\.?\\d)"
              + "|\\b(releases?|versions?|Ariadne|before|since|up to|in)\\s+0\\.[1-8]"
              + "(?!\\.?\\d|\\s(s|ms|%)\\W)");

  /** These sections describe stored formats or upgrades. */
  private static final List<String> SECTIONS_WITH_RELEASES =
      List.of("## Data formats", "## Judging a stored test again", "## Upgrades");

  private static Path root;
  private static Collection<MarkdownPage> pages;

  @BeforeAll
  static void parse() throws IOException {
    root = ProjectSources.find().root().toRealPath();
    pages =
        new MarkdownCheck(root)
            .pages().stream()
                .filter(page -> !page.file().startsWith(root.resolve("docs/findings")))
                .filter(page -> !page.file().endsWith("CHANGELOG.md"))
                .toList();
  }

  /** Counts as {@code wc -w} does. */
  @Test
  void theManualIsShort() {
    long words =
        pages.stream()
            .filter(page -> page.file().startsWith(root.resolve("docs")))
            .flatMap(page -> page.lines().stream())
            .flatMap(line -> matches("\\S+", line).stream())
            .count();
    assertThat(words).as("words in docs, without the findings").isBetween(1L, MAX_WORDS - 1L);
  }

  @Test
  void noPageNamesAnOldRelease() {
    List<String> found = new ArrayList<>();
    for (MarkdownPage page : pages) {
      for (String section : String.join("\n", page.lines()).split("\n(?=## )", -1)) {
        if (SECTIONS_WITH_RELEASES.stream().noneMatch(it -> section.startsWith(it + "\n"))) {
          OLD_RELEASE
              .matcher(section)
              .results()
              .forEach(it -> found.add(root.relativize(page.file()) + ": " + it.group()));
        }
      }
    }
    assertThat(found).as("describe this release; upgrade steps belong in CHANGELOG.md").isEmpty();
  }

  @Test
  void aReleaseDiffersFromOtherNumbers() {
    assertThat(List.of("Release 0.7.0 printed", "hunts before 0.5.", "ariadne-bench-0.8.0.jar"))
        .allMatch(text -> OLD_RELEASE.matcher(text).find());
    assertThat(List.of("0.9.0", "within 0.3 s.", "in 0.5 s ", "Jepsen 0.3.13", "10.0.1.0"))
        .noneMatch(text -> OLD_RELEASE.matcher(text).find());
  }

  @Test
  void theHelpOfATestFitsAScreenAndLeadsToEveryOption() throws Exception {
    String summary = launcher(0, "test", "--help");
    String all = Files.readString(root.resolve("docs/help/test.txt"));
    assertThat(summary.lines())
        .hasSizeLessThanOrEqualTo(SCREEN_LINES)
        .allMatch(line -> line.length() <= 80, "fits 80 columns");
    assertThat(options(all)).containsAll(options(summary));
    assertThat(launcher(0, "test", "--help", "all")).isEqualTo(all);

    String groups = matches("(?s)(?<=in full:).*(?=, or all)", summary).getFirst();
    List<String> described = new ArrayList<>();
    for (String group : matches("[a-z]+", groups)) {
      described.addAll(options(launcher(0, "test", "--help", group)));
    }
    assertThat(described).isNotEmpty().isEqualTo(options(all));
    assertThat(launcher(254, "test", "--help", "usage")).contains("unknown group");
  }

  private static List<String> options(String help) {
    return matches("(?m)(?<=^  )--[a-z-]+", help);
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
  }

  private static String launcher(int exitCode, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("./ariadne"));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
