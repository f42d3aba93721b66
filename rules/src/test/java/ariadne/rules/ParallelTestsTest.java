package ariadne.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Rules for the modules whose {@code junit-platform.properties} can run tests in parallel. */
class ParallelTestsTest {
  private static final String SETTINGS = "junit-platform.properties";

  private static final Pattern CHANGES_GLOBAL_STATE =
      Pattern.compile(
          "\\b(set(Out|Err|In|Default|DefaultUncaughtExceptionHandler)|addAppender)\\("
              + "|\\b(System|Security)(\\.|::)((set|clear)Propert|getProperties\\(\\)\\.put)"
              + "|\\bSystem::set|\\bConfigurator\\.");

  // A lock on one resource is not enough: the tests that only print or read take no lock.
  private static final Pattern ISOLATED = Pattern.compile("(?m)^@Isolated\\b");

  private static ProjectSources sources;
  private static List<Path> modules;

  @BeforeAll
  static void findModules() throws IOException {
    sources = ProjectSources.find();
    modules =
        sources.files().stream()
            .filter(file -> file.endsWith("src/test/resources/" + SETTINGS))
            .map(file -> file.resolve("../../../..").normalize())
            .toList();
    assertThat(modules).isNotEmpty();
  }

  /** JUnit reads the file from any jar on the class path, so other modules would inherit it. */
  @Test
  void noJarContainsTheSettings() throws IOException {
    assertThat(sources.files()).noneMatch(file -> file.endsWith("src/main/resources/" + SETTINGS));
    for (Path module : modules) {
      String pom = Files.readString(module.resolve("pom.xml"));
      if (pom.contains("<goal>test-jar</goal>")) {
        assertThat(pom.contains("<exclude>" + SETTINGS + "</exclude>"))
            .as("the test jar of %s excludes %s", sources.name(module), SETTINGS)
            .isTrue();
      }
    }
  }

  @Test
  void testsThatChangeGlobalStateAreIsolated() throws IOException {
    List<String> offenders = new ArrayList<>();
    for (Path module : modules) {
      Map<String, String> classes = new HashMap<>();
      for (Path file : sources.java()) {
        if (file.startsWith(module.resolve("src/test"))) {
          String name = file.getFileName().toString().replace(".java", "");
          classes.merge(name, Files.readString(file), String::concat);
        }
      }
      notIsolated(classes).forEach(name -> offenders.add(sources.name(module) + ": " + name));
    }
    assertThat(offenders).as("classes that change JVM-wide state and lack @Isolated").isEmpty();
  }

  @Test
  void aChangeIsFoundThroughOtherClasses() {
    Map<String, String> classes =
        Map.of(
            "Capture", "System.setErr(stream);",
            "Fixture", "new Capture();",
            "DirectTest", "System.setProperty(name, value);",
            "IndirectTest", "new Fixture();",
            "IsolatedTest", "@Isolated\nclass IsolatedTest { Capture capture; }",
            "OtherTest", "properties.setProperty(name, value);");
    assertThat(notIsolated(classes)).containsExactly("DirectTest", "IndirectTest");
  }

  /** Takes the source of each class by its name. */
  private static Set<String> notIsolated(Map<String, String> classes) {
    Set<String> found = new TreeSet<>();
    addMatches(CHANGES_GLOBAL_STATE, classes, found);
    found.removeIf(name -> !name.endsWith("Test"));
    return found;
  }

  private static void addMatches(Pattern use, Map<String, String> classes, Set<String> found) {
    classes.forEach((name, text) -> {
      if (use.matcher(text).find() && !ISOLATED.matcher(text).find() && found.add(name)) {
        addMatches(Pattern.compile("\\b" + name + "\\b"), classes, found);
      }
    });
  }
}
