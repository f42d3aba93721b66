package ariadne.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** What holds for the pages: they can be read, each link leads somewhere, and tables are whole. */
@DisabledIfSystemProperty(named = "format", matches = ".*")
class PagesTest {
  private static final int LINES = 350;
  private static final int LINES_OF_FIRST_PAGE = 110;

  private static final Pattern FENCE = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern LINK = Pattern.compile("]\\(([^()\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*)$");
  private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");
  private static final Pattern TEXT = Pattern.compile("\"([^\"]+)\"");

  private static Path root;
  private static final Map<Path, String> PAGES = new TreeMap<>();

  @BeforeAll
  static void read() throws IOException {
    root = ProjectSources.find().root();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes of) {
            boolean isOther =
                folder.getFileName().toString().matches("target|store|run|node_modules|[.].*");
            return isOther && !folder.equals(root)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes of) throws IOException {
            if (file.toString().endsWith(".md")) {
              PAGES.put(file, Files.readString(file));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    assertThat(PAGES).hasSizeGreaterThan(20);
  }

  /** The list of changes grows with each release. */
  @Test
  void noPageIsTooLong() {
    List<String> offenders = new ArrayList<>();
    PAGES.forEach(
        (page, text) -> {
          long lines = text.lines().count();
          int most = page.equals(root.resolve("README.md")) ? LINES_OF_FIRST_PAGE : LINES;
          if (lines > most && !page.endsWith("CHANGELOG.md")) {
            offenders.add(root.relativize(page) + ": " + lines + " lines, not " + most);
          }
        });
    assertThat(offenders).isEmpty();
  }

  /** A fence within a line closes nothing, so the rest of the page would become code. */
  @Test
  void eachFenceIsClosedOnItsOwnLine() {
    PAGES.forEach(
        (page, text) -> {
          assertThat(text).as(page.toString()).doesNotContainPattern("[^`\\s] *```");
          assertThat(FENCE.matcher(text).replaceAll("")).as(page.toString()).doesNotContain("```");
        });
  }

  @Test
  void eachLinkLeadsSomewhere() {
    List<String> offenders = new ArrayList<>();
    PAGES.forEach(
        (page, text) -> {
          Matcher link = LINK.matcher(FENCE.matcher(text).replaceAll(""));
          while (link.find()) {
            if (!link.group(1).matches("\\w+:.*") && !leadsSomewhere(page, link.group(1))) {
              offenders.add(root.relativize(page) + ": " + link.group(1));
            }
          }
        });
    assertThat(offenders).isEmpty();
  }

  private static boolean leadsSomewhere(Path page, String link) {
    String[] parts = link.split("#", 2);
    // An archive has this page in its first folder.
    Path folder = page.endsWith("archive/INSTALL.md") ? root : page.getParent();
    Path file = parts[0].isEmpty() ? page : folder.resolve(parts[0]).normalize();
    return Files.exists(file)
        && (parts.length == 1 || anchors(PAGES.getOrDefault(file, "")).contains(parts[1]));
  }

  /** The names of the headings as GitHub makes them, and those that a page gives itself. */
  private static Set<String> anchors(String text) {
    Set<String> anchors = new TreeSet<>();
    Map<String, Integer> seen = new HashMap<>();
    Matcher heading = HEADING.matcher(FENCE.matcher(text).replaceAll(""));
    while (heading.find()) {
      String words = heading.group(1).replaceAll("\\[(.*?)]\\(.*?\\)", "$1").strip().toLowerCase();
      String name = words.replaceAll("[^\\w\\- ]", "").replace(' ', '-');
      int before = seen.merge(name, 1, Integer::sum) - 1;
      anchors.add(before == 0 ? name : name + "-" + before);
    }
    ANCHOR.matcher(text).results().forEach(found -> anchors.add(found.group(1)));
    return anchors;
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
    assertThat(rows("docs/databases.md", "Keys of `target.properties`"))
        .containsExactlyInAnyOrderElementsOf(constants(lab, "PROPERTIES"));
    String node = "node-java/node/src/main/java/ariadne/settings/NodeConfig.java";
    assertThat(rows("docs/database.md", "The file of a node"))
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

  /** What stands first, as code, in each row of the tables below a heading. */
  private static List<String> rows(String file, String heading) throws IOException {
    Matcher section =
        Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "$(.*?)(^#|\\z)")
            .matcher(read(file));
    assertThat(section.find()).as("\"%s\" in %s", heading, file).isTrue();
    return Pattern.compile("(?m)^\\| `([^`]+)`")
        .matcher(section.group(1))
        .results()
        .map((MatchResult row) -> row.group(1))
        .toList();
  }
}
