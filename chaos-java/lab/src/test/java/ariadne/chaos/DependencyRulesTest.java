package ariadne.chaos;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.secrets.SecretFiles;
import ariadne.chaos.secrets.SecretSyntax;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.shell.ShellText;
import ariadne.command.BadInput;
import ariadne.command.CLibrary;
import ariadne.command.ChildJvm;
import ariadne.command.FileTrees;
import ariadne.command.FreePorts;
import ariadne.command.Launcher;
import ariadne.command.ProcessSignal;
import ariadne.command.ProcessTrees;
import ariadne.command.ShellQuotes;
import ariadne.command.TextFile;
import ariadne.faults.schedule.FaultPace;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import com.tngtech.archunit.library.Architectures;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Which package of the lab may use which. None uses a class of a database. */
final class DependencyRulesTest {
  private static final String CHECKER = "ariadne.checker..";

  private static final String EDN = "ariadne.checker.edn";
  private static final String HISTORY = "ariadne.checker.history";
  private static final String DISK = "ariadne.disk";
  private static final String JSON = "tools.jackson.core..";
  private static final String IO = "org.apache.commons.io..";
  private static final String FAULTS = "ariadne.faults..";
  private static final String LOG = "org.apache.logging.log4j..";

  /** What every package may use. */
  private static final Set<String> FOR_ALL =
      Set.of(
          BadInput.class.getName(),
          ChildJvm.class.getName(),
          CLibrary.class.getName(),
          ProcessSignal.class.getName(),
          FileTrees.class.getName(),
          FreePorts.class.getName(),
          Launcher.class.getName(),
          ProcessTrees.class.getName(),
          SecretFiles.class.getName(),
          Secrets.class.getName(),
          SecretSyntax.class.getName(),
          ShellText.class.getName(),
          ShellQuotes.class.getName(),
          TextFile.class.getName());

  /** A package, and what it may import besides itself, the JDK and those. */
  private static final Map<String, List<String>> ALLOWED =
      Map.ofEntries(
          entry("report", List.of()),
          entry("page", uses("report", CHECKER, "org.teavm.jso")),
          entry("clock", uses("lab", IO)),
          entry("json", List.of(JSON, "tools.jackson.jr..")),
          entry("tested", List.of()),
          entry("shell", List.of()),
          entry("secrets", uses("shell")),
          entry("evidence", List.of(EDN, HISTORY, FAULTS, DISK, "ariadne.command")),
          entry("service", uses("evidence report", HISTORY, EDN, FAULTS)),
          entry("verdict", uses("evidence service", CHECKER, FAULTS, DISK)),
          entry("logs", uses("report", IO)),
          entry("incident", uses("evidence logs page report service verdict", CHECKER, FAULTS)),
          entry("terminal", uses("evidence report", "org.jline.terminal..")),
          entry(
              "replay",
              uses("evidence plan report results shell verdict", FAULTS, IO, "ariadne.text")),
          entry("lab", uses("evidence logs", FAULTS, DISK)),
          entry("process", uses("evidence lab logs", LOG, IO, "org.jline.utils..")),
          entry("network", uses("lab process", FAULTS, LOG, IO)),
          entry("local", uses("clock evidence lab logs network process", FAULTS, DISK, LOG, IO)),
          entry("image", uses("lab logs json", "org.apache.commons..", "com.github.luben.zstd")),
          entry("ssh", uses("evidence lab logs network process", FAULTS, "com.jcraft.jsch..", LOG)),
          entry("nemesis", uses("lab logs", FAULTS, LOG)),
          entry("api", uses("tested")),
          entry("workload", uses("json tested", CHECKER, LOG)),
          entry("clients", uses("tested workload")),
          entry(
              "http",
              uses(
                  "clients json workload",
                  HISTORY,
                  "picocli..",
                  "javax.net..",
                  "ariadne.pem",
                  "org.apache.hc.core5..")),
          entry("jdbc", uses("clients workload", CHECKER, "picocli..")),
          entry("plan", uses("clients evidence lab service verdict workload", CHECKER, FAULTS)),
          entry(
              "targets",
              uses(
                  "clients cluster http image jdbc lab maelstrom network plan ssh tested verdict"
                      + " workload",
                  FAULTS,
                  "picocli..")),
          entry(
              "cluster",
              uses(
                  "clients evidence lab logs page plan report service terminal verdict workload",
                  CHECKER,
                  FAULTS,
                  LOG)),
          entry(
              "analysis",
              uses(
                  "cluster evidence incident lab logs nemesis plan report service verdict workload",
                  CHECKER,
                  FAULTS)),
          entry(
              "results",
              uses(
                  "analysis evidence incident json lab logs page plan report service terminal"
                      + " verdict workload",
                  IO,
                  "ariadne.command",
                  CHECKER,
                  FAULTS,
                  DISK)),
          entry(
              "runner",
              uses(
                  "analysis cluster evidence lab logs nemesis plan process report results targets"
                      + " service terminal verdict workload",
                  CHECKER,
                  FAULTS,
                  DISK,
                  IO,
                  LOG)),
          entry(
              "maelstrom",
              uses(
                  "cluster evidence json lab logs plan process report workload",
                  CHECKER,
                  FAULTS,
                  JSON)),
          entry(
              "crash",
              uses(
                  "cluster evidence lab logs network plan process report results terminal verdict"
                      + " workload",
                  EDN,
                  DISK,
                  "com.sun.management")),
          entry(
              "hunt",
              uses(
                  "analysis evidence lab plan process replay report results terminal"
                      + " verdict workload",
                  CHECKER,
                  FAULTS,
                  "com.sun.management")),
          entry(
              "cli",
              uses(
                  "analysis clients cluster crash evidence hunt lab local maelstrom"
                      + " network page plan process replay report results runner ssh"
                      + " targets terminal verdict workload",
                  CHECKER,
                  FAULTS,
                  "picocli..",
                  IO,
                  LOG,
                  "javax.tools",
                  "com.sun.management",
                  "com.sun.net.httpserver",
                  "javax.xml.stream",
                  "ariadne.disk",
                  "ariadne.command")));

  /** Some packages of the lab, with spaces between them, and others by their full names. */
  private static List<String> uses(String own, String... others) {
    return Stream.concat(
            Stream.of(own.split(" ")).map(name -> "ariadne.chaos." + name), Stream.of(others))
        .toList();
  }

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new DoNotIncludeTests())
          .importPackages("ariadne.chaos");

  static final List<String> packages = ALLOWED.keySet().stream().sorted().toList();

  @ParameterizedTest
  @FieldSource("packages")
  void aPackageImportsWhatItMay(String name) {
    List<String> allowed = new ArrayList<>(ALLOWED.get(name));
    allowed.addAll(List.of("java..", "ariadne.chaos." + name));
    DescribedPredicate<JavaClass> onItsList =
        resideInAnyPackage(allowed.toArray(String[]::new))
            .or(
                DescribedPredicate.describe(
                    "are " + FOR_ALL,
                    imported ->
                        imported.getBaseComponentType().isPrimitive()
                            || FOR_ALL.contains(imported.getBaseComponentType().getName())));
    classes()
        .that()
        .resideInAPackage("ariadne.chaos." + name)
        .should()
        .onlyDependOnClassesThat(onItsList)
        .check(CLASSES);
  }

  /** The jar of {@code ariadne-junit} has only these classes. */
  @Test
  void theClassesOfAUsersBuildNeedNoOthers() {
    DescribedPredicate<JavaClass> packed =
        resideInAnyPackage("ariadne.chaos.api", "ariadne.chaos.tested")
            .or(JavaClass.Predicates.belongToAnyOf(ChildJvm.class, ShellQuotes.class));
    classes()
        .that(packed)
        .should()
        .onlyDependOnClassesThat(resideOutsideOfPackage("ariadne..").or(packed))
        .check(
            new ClassFileImporter()
                .withImportOption(new DoNotIncludeTests())
                .importPackages("ariadne.chaos.api", "ariadne.chaos.tested", "ariadne.command"));
  }

  /** The packages that judge and describe a test ask the model of service instead. */
  @Test
  void onlyTheModelOfServiceReadsAvailabilityFromOutcomes() {
    noClasses()
        .that()
        .resideOutsideOfPackages("..service", "..evidence", "..cluster", "..runner", "..analysis")
        .should()
        .callMethod(RecordedRequest.class, "isAnswered")
        .orShould()
        .callMethod(RecordedRequest.class, "isAnsweredBy", List.class)
        .check(CLASSES);
    classes()
        .that()
        .resideInAPackage("..analysis")
        .and()
        .doNotHaveSimpleName("Absences")
        .should(
            ArchConditions.never(ArchConditions.callMethod(RecordedRequest.class, "isAnswered")))
        .check(CLASSES);
  }

  @Test
  void eachPackageOfFaultsUsesOnlyThoseBeforeIt() {
    Architectures.layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("kinds")
        .definedBy("..kinds")
        .layer("schedule")
        .definedBy("..schedule")
        .layer("steps")
        .definedBy("..steps")
        .whereLayer("kinds")
        .mayNotAccessAnyLayer()
        .whereLayer("schedule")
        .mayOnlyAccessLayers("kinds")
        .check(
            new ClassFileImporter()
                .withImportOption(new DoNotIncludeTests())
                .importPackages("ariadne.faults"));
  }

  /** The others ask the plan for a property. Options and stored files still name their pace. */
  @Test
  void onlyThePlanAndTheSchedulerOfHuntsNameAPace() {
    noClasses()
        .that()
        .resideOutsideOfPackage("..plan")
        .and()
        .haveNameNotMatching(
            ".*[.](HuntScheduler|HuntRecord|HuntCommand|TestOptions|StoredSettings)")
        .should()
        .accessFieldWhere(
            DescribedPredicate.describe(
                "is a pace", it -> it.getTargetOwner().isEquivalentTo(FaultPace.class)))
        .check(CLASSES);
  }

  @Test
  void everyPackageHasItsLaw() {
    TreeSet<String> found = new TreeSet<>();
    CLASSES.forEach(c -> found.add(c.getPackageName().substring("ariadne.chaos.".length())));
    assertThat(found).containsExactlyElementsOf(packages);
  }

  @Test
  void nothingGoesInCircles() {
    SlicesRuleDefinition.slices()
        .matching("ariadne.chaos.(*)..")
        .should()
        .beFreeOfCycles()
        .check(CLASSES);
  }
}
