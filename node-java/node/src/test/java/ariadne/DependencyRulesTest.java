package ariadne;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Which package may use which, as ARCHITECTURE.md says. */
class DependencyRulesTest {
  /** The rooms of a node, lowest first. Each may use those before it. */
  private static final List<String> ROOMS =
      List.of(
          "ariadne.settings",
          "ariadne.port",
          "ariadne.repair",
          "ariadne.audit",
          "ariadne.server",
          "ariadne.process");

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("ariadne");

  /** What records, switches, lambdas and joined strings compile to. */
  private static final List<String> COMPILER_GENERATED =
      List.of("java.lang", "java.lang.annotation", "java.lang.invoke", "java.lang.runtime");

  /** What every room may use besides. */
  private static final List<String> FOR_ALL_ROOMS =
      List.of(
          "ariadne.paxos",
          "ariadne.kv",
          "ariadne.chain",
          "ariadne.wire",
          "ariadne.transport",
          "ariadne.receipt",
          "ariadne.client",
          "ariadne.command",
          "java.util*",
          "java.io",
          "java.net",
          "java.nio*",
          "java.security",
          "javax.crypto*",
          "javax.net.ssl",
          "com.sun.net.httpserver",
          "org.apache.logging.log4j");

  /** For each other package those that it may use. A star includes the packages below. */
  private static final Map<String, List<String>> MAY_IMPORT =
      Map.of(
          "ariadne.paxos",
          List.of("java.util", "java.util.function", "java.util.stream"),
          "ariadne.kv",
          List.of("java.util", "java.util.function", "java.util.stream", "java.nio"),
          "ariadne.chain",
          List.of(
              "ariadne.paxos",
              "ariadne.kv",
              "java.util*",
              "java.io",
              "java.nio*",
              "java.security",
              "com.sun.nio.file"),
          "ariadne.wire",
          List.of("ariadne.paxos", "ariadne.kv", "java.util*", "java.nio", "java.nio.charset"),
          "ariadne.transport",
          List.of(
              "java.util*",
              "java.io",
              "java.net",
              "java.nio*",
              "java.security*",
              "ariadne.pem",
              "javax.naming*",
              "javax.security.auth.x500",
              "javax.net.ssl"),
          "ariadne.receipt",
          List.of("ariadne.kv", "java.util*", "java.nio", "java.nio.charset", "java.security*"),
          "ariadne.client",
          List.of(
              "ariadne.chain",
              "ariadne.paxos",
              "ariadne.receipt",
              "ariadne.wire",
              "ariadne.transport",
              "ariadne.kv",
              "java.util*",
              "java.io",
              "java.net",
              "java.nio*",
              "java.security"),
          "ariadne.backup",
          List.of(
              "ariadne.audit",
              "ariadne.chain",
              "ariadne.command",
              "ariadne.process",
              "java.util*",
              "java.io",
              "java.nio*",
              "java.time*"),
          "ariadne.cli",
          List.of(
              "ariadne.paxos",
              "ariadne.client",
              "ariadne.settings",
              "ariadne.audit",
              "ariadne.backup",
              "ariadne.receipt",
              "ariadne.port",
              "ariadne.server",
              "ariadne.process",
              "ariadne.chain",
              "ariadne.kv",
              "ariadne.wire",
              "ariadne.transport",
              "ariadne.command",
              "ariadne.text",
              "java.util*",
              "java.io",
              "java.net*",
              "java.nio*",
              "java.time",
              "java.math",
              "javax.net.ssl",
              "picocli*",
              "org.jline*",
              "tools.jackson.core*"));

  @TestFactory
  Stream<DynamicTest> eachPackageUsesOnlyWhatItMay() {
    return new TreeMap<>(MAY_IMPORT)
        .entrySet().stream()
            .map(entry ->
                DynamicTest.dynamicTest(
                    entry.getKey(), () -> check(entry.getKey(), entry.getValue())));
  }

  @TestFactory
  Stream<DynamicTest> noRoomNeedsOneAboveIt() {
    return ROOMS.stream()
        .map(room -> {
          List<String> mayImport = new ArrayList<>(FOR_ALL_ROOMS);
          mayImport.addAll(ROOMS.subList(0, ROOMS.indexOf(room)));
          return DynamicTest.dynamicTest(room, () -> check(room, mayImport));
        });
  }

  private static void check(String home, List<String> mayImport) {
    List<String> allowed = new ArrayList<>(mayImport);
    allowed.add(home);
    allowed.addAll(COMPILER_GENERATED);
    classes()
        .that()
        .resideInAPackage(home)
        .should()
        .onlyDependOnClassesThat(
            new DescribedPredicate<>("are in " + allowed) {
              @Override
              public boolean test(JavaClass type) {
                JavaClass base = type.getBaseComponentType();
                return base.isPrimitive()
                    || allowed.stream().anyMatch(name -> covers(name, base.getPackageName()));
              }
            })
        .check(CLASSES);
  }

  private static boolean covers(String allowed, String name) {
    if (!allowed.endsWith("*")) {
      return name.equals(allowed);
    }
    String prefix = allowed.substring(0, allowed.length() - 1);
    return name.equals(prefix) || name.startsWith(prefix + ".");
  }

  /**
   * So each class can be read after those that it uses. Two packages are exempt: a network and its
   * connections need each other, and so do a log and its readers.
   */
  @Test
  void noTwoClassesNeedEachOther() {
    slices()
        .assignedFrom(
            new SliceAssignment() {
              @Override
              public SliceIdentifier getIdentifierOf(JavaClass type) {
                JavaClass outermost = type;
                while (outermost.getEnclosingClass().isPresent()) {
                  outermost = outermost.getEnclosingClass().get();
                }
                return SliceIdentifier.of(outermost.getName());
              }

              @Override
              public String getDescription() {
                return "classes with those in them";
              }
            })
        .should()
        .beFreeOfCycles()
        .check(
            CLASSES.that(
                JavaClass.Predicates.resideOutsideOfPackages(
                    "ariadne.transport", "ariadne.chain")));
  }

  @Test
  void theRulesCoverEveryPackage() {
    List<String> ruled = new ArrayList<>(MAY_IMPORT.keySet());
    ruled.addAll(ROOMS);
    ruled.addAll(List.of("ariadne.command", "ariadne.pem", "ariadne.text"));
    assertThat(CLASSES.stream().map(JavaClass::getPackageName).distinct())
        .containsExactlyInAnyOrderElementsOf(ruled);
  }

  /** They use no clock, threads, standard streams or random numbers of the JDK. */
  @Test
  void protocolAndStateMachineUseNothingOutside() {
    List<String> outside =
        List.of(
            "java.lang.Thread",
            "java.lang.ThreadLocal",
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.lang.Runtime",
            "java.util.Random",
            "java.util.Timer",
            "java.util.UUID",
            "java.util.Date");
    for (JavaClass type : CLASSES) {
      if (type.getPackageName().equals("ariadne.paxos")
          || type.getPackageName().equals("ariadne.kv")) {
        type.getDirectDependenciesFromSelf()
            .forEach(dependency ->
                assertThat(outside)
                    .as(dependency.getDescription())
                    .doesNotContain(dependency.getTargetClass().getName()));
        type.getAccessesFromSelf().stream()
            .filter(access -> access.getTargetOwner().isEquivalentTo(System.class))
            .forEach(access ->
                assertThat(access.getName()).as(access.getDescription()).isEqualTo("arraycopy"));
      }
    }
  }

  /** So that a test can change what time a node sees. */
  @Test
  void onlyNodeClockReadsTheTime() {
    for (JavaClass type : CLASSES) {
      if (ROOMS.contains(type.getPackageName()) && !type.getSimpleName().equals("NodeClock")) {
        type.getMethodCallsFromSelf()
            .forEach(call ->
                assertThat(call.getTargetOwner().getName() + "." + call.getName())
                    .as(call.getDescription())
                    .isNotIn("java.lang.System.nanoTime", "java.lang.System.currentTimeMillis"));
      }
    }
  }
}
