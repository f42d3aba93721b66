package ariadne.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** All but the format. */
@DisabledIfSystemProperty(named = "format", matches = ".*")
class SourceRulesTest {
  private static final int METHOD_BELOW = 60;
  private static final int COLUMNS = 100;

  private static final Pattern FORBIDDEN =
      Pattern.compile("Abstract[A-Z].*|.*(Util|Utils|Helper|Manager|Impl|Common)s?");
  private static final Pattern FORBIDDEN_PACKAGE =
      Pattern.compile("utils?|helpers?|managers?|impl|commons?");

  /** Any web address but XML name spaces, this machine, and the site of the charts' library. */
  private static final Pattern FOREIGN =
      Pattern.compile(
          "https?://(?!maven\\.apache\\.org/"
              + "(POM|xsd)|www\\W+w3|d3js\\W+org|127\\.0\\.0\\.1|localhost)[\\w-]");

  private static ProjectSources sources;
  private static JavacTask compiler;
  private static List<CompilationUnitTree> units;

  @BeforeAll
  static void parse() throws IOException {
    sources = ProjectSources.find();
    assertThat(sources.java()).hasSizeGreaterThan(100);
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    StandardJavaFileManager manager = javac.getStandardFileManager(null, null, UTF_8);
    compiler =
        (JavacTask)
            javac.getTask(
                null,
                manager,
                null,
                null,
                null,
                manager.getJavaFileObjectsFromPaths(sources.java()));
    units = new ArrayList<>();
    compiler.parse().forEach(units::add);
  }

  /** The lines of a text; none for bytes that are no text. */
  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (MalformedInputException e) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void linesOfJavaFitAHundredColumns() {
    List<String> offenders = new ArrayList<>();
    for (Path file : sources.java()) {
      offenders.addAll(wide(file, line -> line.startsWith("import ")));
    }
    assertThat(offenders).isEmpty();
  }

  /** Rows of tables, links and the output of programs can't be broken. */
  @Test
  void linesOfMarkdownFitAHundredColumns() throws IOException {
    List<String> offenders = new ArrayList<>();
    try (Stream<Path> all = Files.find(sources.root(), 4, (file, of) -> isOurs(file, ".md"))) {
      for (Path file : all.sorted().toList()) {
        offenders.addAll(wide(file, line -> line.matches("\\|.*|.*\\]\\(.*| {4}.*")));
      }
    }
    assertThat(offenders).isEmpty();
  }

  private static boolean isOurs(Path file, String ending) {
    return file.toString().endsWith(ending)
        && !sources.name(file).matches("(.*/)?(target|store|run|node_modules|\\..*)/.*");
  }

  private static List<String> wide(Path file, Predicate<String> mayBeWide) {
    List<String> offenders = new ArrayList<>();
    int number = 0;
    boolean output = false;
    for (String line : lines(file)) {
      number++;
      output ^= line.startsWith("```");
      int columns = line.codePointCount(0, line.length());
      if (columns > COLUMNS && !output && !mayBeWide.test(line)) {
        offenders.add(sources.name(file) + ":" + number + ": " + columns + " columns");
      }
    }
    return offenders;
  }

  /** Nested classes included: a name says what a class is without its package. */
  @Test
  void noTwoClassesHaveOneName() {
    Map<String, String> known = new TreeMap<>();
    List<String> offenders = new ArrayList<>();
    declarations((unit, declaration) -> {
      String file = name(unit);
      if (declaration instanceof ClassTree type
          && file.contains("src/main/")
          && !type.getSimpleName().isEmpty()) {
        String other = known.put(type.getSimpleName().toString(), file);
        if (other != null) {
          offenders.add(type.getSimpleName() + ": " + other + " and " + file);
        }
      }
    });
    assertThat(known).hasSizeGreaterThan(100);
    assertThat(offenders).isEmpty();
  }

  @Test
  void theGlossaryNamesClassesThatExist() throws IOException {
    Set<String> types = new TreeSet<>();
    sources.java().forEach(file -> types.add(file.getFileName().toString().replace(".java", "")));
    Matcher named =
        Pattern.compile("`[a-z.]*\\.?([A-Z][a-z]\\w+)(\\.\\w+)?`")
            .matcher(Files.readString(sources.root().resolve("GLOSSARY.md")));
    List<String> unknown = new ArrayList<>();
    int count = 0;
    for (; named.find(); count++) {
      if (!types.contains(named.group(1))) {
        unknown.add(named.group());
      }
    }
    assertThat(count).isGreaterThan(20);
    assertThat(unknown).isEmpty();
  }

  @Test
  void methodsAreUnderSixtyLines() {
    List<String> offenders = new ArrayList<>();
    declarations((unit, declaration) -> {
      if (declaration instanceof MethodTree method) {
        SourcePositions positions = Trees.instance(compiler).getSourcePositions();
        LineMap lines = unit.getLineMap();
        long first = lines.getLineNumber(positions.getStartPosition(unit, method));
        long length = lines.getLineNumber(positions.getEndPosition(unit, method)) - first + 1;
        if (length >= METHOD_BELOW) {
          offenders.add(name(unit) + ":" + first + ": " + length + " lines");
        }
      }
    });
    assertThat(offenders).isEmpty();
  }

  /** Gives each class and each method of all modules to the visitor, with the file that has it. */
  private static void declarations(BiConsumer<CompilationUnitTree, Tree> visitor) {
    for (CompilationUnitTree unit : units) {
      new TreeScanner<Void, Void>() {
        @Override
        public Void visitClass(ClassTree type, Void unused) {
          visitor.accept(unit, type);
          return super.visitClass(type, unused);
        }

        @Override
        public Void visitMethod(MethodTree method, Void unused) {
          visitor.accept(unit, method);
          return super.visitMethod(method, unused);
        }
      }.scan(unit, null);
    }
  }

  private static String name(CompilationUnitTree unit) {
    return sources.name(Path.of(unit.getSourceFile().toUri()));
  }

  /** Also if a class that the test uses sleeps. */
  @Test
  void testsThatSleepAreTaggedSlow() {
    Pattern sleeps = Pattern.compile("[A-Z]\\w*\\.sleep\\(|\\.parkNanos\\(");
    List<Path> tests =
        sources.java().stream().filter(f -> sources.name(f).contains("src/test/")).toList();
    Map<Path, String> texts = new HashMap<>();
    tests.forEach(file -> texts.put(file, String.join("\n", lines(file))));
    Set<Path> sleepy = new TreeSet<>();
    Deque<Path> found = new ArrayDeque<>();
    tests.stream()
        .filter(file -> texts.get(file).contains(".sleep(") || texts.get(file).contains(".park"))
        .filter(file -> sleeps.matcher(texts.get(file)).find())
        .forEach(found::add);
    while (!found.isEmpty()) {
      Path helper = found.remove();
      if (sleepy.add(helper)) {
        found.addAll(usersOf(helper, texts));
      }
    }
    assertThat(sleepy)
        .filteredOn(f -> f.toString().endsWith("Test.java"))
        .isNotEmpty()
        .allSatisfy(f -> assertThat(lines(f)).as(sources.name(f)).contains("@Tag(\"slow\")"));
  }

  /** The files among the tests of its module that name a class. */
  private static List<Path> usersOf(Path helper, Map<Path, String> texts) {
    String tests = helper.toString().replaceFirst("src/test/.*", "src/test/");
    String type = helper.getFileName().toString().replace(".java", "");
    Pattern word = Pattern.compile("\\b" + type + "\\b");
    return texts.keySet().stream()
        .filter(file -> file.toString().startsWith(tests) && texts.get(file).contains(type))
        .filter(file -> word.matcher(texts.get(file)).find())
        .toList();
  }

  /** A package that spans several modules is described in one of them. */
  @Test
  void everyPackageIsDescribed() {
    Set<String> described = new TreeSet<>();
    sources.files().stream()
        .filter(file -> file.endsWith("package-info.java"))
        .forEach(file -> described.add(packageOf(file)));
    assertThat(sources.java().stream().map(SourceRulesTest::packageOf).distinct())
        .isSubsetOf(described);
  }

  private static String packageOf(Path file) {
    return sources.name(file.getParent()).replaceFirst(".*src/(main|test)/java/?", "");
  }

  @Test
  void noNameIsEmptyOfMeaning() {
    List<String> offenders = new ArrayList<>();
    for (Path file : sources.java()) {
      String type = file.getFileName().toString().replace(".java", "");
      boolean badPackage =
          FORBIDDEN_PACKAGE.matcher(file.getParent().getFileName().toString()).matches();
      if (badPackage || FORBIDDEN.matcher(type).matches()) {
        offenders.add(sources.name(file));
      }
    }
    assertThat(offenders).isEmpty();
  }

  @Test
  void noFileHasAForeignAddress() {
    List<String> offenders = new ArrayList<>();
    for (Path file : sources.files()) {
      int number = 0;
      for (String line : lines(file)) {
        number++;
        if (line.contains("://") && FOREIGN.matcher(line).find()) {
          offenders.add(sources.name(file) + ":" + number);
        }
      }
    }
    assertThat(offenders).isEmpty();
  }

  @Test
  void nothingIsMarkedAsUnfinished() {
    List<String> marks = List.of("TO" + "DO", "FIX" + "ME", "X" + "XX");
    Pattern later = Pattern.compile("\\b(" + String.join("|", marks) + ")\\b");
    List<String> offenders = new ArrayList<>();
    for (Path file : sources.java()) {
      String text = String.join("\n", lines(file));
      if (marks.stream().anyMatch(text::contains) && later.matcher(text).find()) {
        offenders.add(sources.name(file));
      }
    }
    assertThat(offenders).isEmpty();
  }
}
