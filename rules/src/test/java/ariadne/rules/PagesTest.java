package ariadne.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** The pages are well-formed Markdown, and their reference tables are complete. */
@DisabledIfSystemProperty(named = "format", matches = ".*")
class PagesTest {
  private static final int LINES = 350;
  private static final int LINES_OF_FIRST_PAGE = 110;

  private static final Pattern TEXT = Pattern.compile("\"([^\"]+)\"");

  private static Path root;
  private static MarkdownCheck manual;

  /** {@code .ci/archive} sets the property {@code pages} to an unpacked release archive. */
  @BeforeAll
  static void parse() throws IOException {
    root = ProjectSources.find().root();
    manual = new MarkdownCheck(root.resolve(System.getProperty("pages", "")));
    assertThat(manual.pages()).hasSizeGreaterThan(20);
  }

  @Test
  void noFenceTableOrLinkIsBroken() {
    assertThat(manual.problems()).isEmpty();
  }

  /** The changelog is exempt, because it grows with each release. */
  @Test
  void noPageIsTooLong() {
    for (MarkdownPage page : manual.pages()) {
      if (!page.file().endsWith("CHANGELOG.md")) {
        int limit = page.file().equals(root.resolve("README.md")) ? LINES_OF_FIRST_PAGE : LINES;
        assertThat(page.lines().size())
            .as("lines of %s; move a topic to another page instead of compressing it", page.file())
            .isLessThanOrEqualTo(limit);
      }
    }
  }

  @Test
  void eachWorkloadHasARow() throws IOException {
    String help = read("docs/help/test.txt").replaceAll("\\s+", " ");
    Matcher names = Pattern.compile("allows, any of ([^.]*)[.]").matcher(help);
    assertThat(names.find()).isTrue();
    assertThat(rows("docs/workloads.md", "The workloads"))
        .containsExactlyInAnyOrder(names.group(1).split(", "));
  }

  @Test
  void eachVariableHasARow() throws IOException {
    Set<String> given = new TreeSet<>();
    for (Path file : ProjectSources.find().java()) {
      if (file.toString().contains("src/main/java/ariadne/chaos/")) {
        Pattern.compile("\"(LAB_[A-Z]+)\"")
            .matcher(Files.readString(file))
            .results()
            .forEach(found -> given.add(found.group(1)));
      }
    }
    assertThat(given).hasSizeGreaterThan(5);
    assertThat(rows("docs/your-database.md", "Variables of a node"))
        .containsExactlyInAnyOrderElementsOf(given);
  }

  @Test
  void eachKeyOfAFileHasARow() throws IOException {
    String lab = "chaos-java/engine/src/main/java/ariadne/chaos/plan/TargetFolder.java";
    assertThat(rows("docs/databases.md", "Keys of target.properties"))
        .containsExactlyInAnyOrderElementsOf(constants(lab, "PROPERTIES"));
    String node = "node-java/node/src/main/java/ariadne/settings/NodeConfig.java";
    assertThat(rows("docs/database/README.md", "The file of a node"))
        .contains("member.NAME")
        .containsAll(constants(node, "SETTINGS"));
  }

  private static String read(String file) throws IOException {
    return Files.readString(root.resolve(file));
  }

  /** The words in a list or set of a class. */
  private static List<String> constants(String file, String name) throws IOException {
    Matcher list = Pattern.compile(" " + name + " =([^;]*);").matcher(read(file));
    assertThat(list.find()).as("%s in %s", name, file).isTrue();
    return TEXT.matcher(list.group(1))
        .results()
        .flatMap(text -> Stream.of(text.group(1).strip().split(" ")))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  private static List<String> rows(String file, String heading) throws IOException {
    List<String> names = MarkdownPage.read(root.resolve(file)).rowNames(heading);
    assertThat(names).as("rows below \"%s\" in %s", heading, file).isNotEmpty();
    return names;
  }
}
