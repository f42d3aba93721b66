package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.lab.ExternalLab;
import ariadne.chaos.lab.FaultCapability;
import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.lab.ProxyBypass;
import ariadne.chaos.local.LocalLabChoice;
import ariadne.chaos.maelstrom.MaelstromProgram;
import ariadne.chaos.network.NetworkNamespaces;
import ariadne.chaos.plan.Target;
import ariadne.chaos.plan.Target.ExternalTarget;
import ariadne.chaos.plan.Target.ImageTarget;
import ariadne.chaos.plan.Target.MaelstromTarget;
import ariadne.chaos.plan.Target.TieredTarget;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.results.VerdictPrinter;
import ariadne.chaos.runner.WholeTest;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.targets.TargetNodes;
import ariadne.chaos.terminal.TestOutput;
import ariadne.command.ChildJvm;
import ariadne.command.Main;
import ariadne.disk.DiskProcess;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.steps.FailoverFaults;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;

/**
 * Starts the work of every command: fetches the target, chooses the lab, enters namespaces, and
 * creates child JVMs. The methods that return an exit code block until the work has ended.
 */
final class LabLauncher {
  private static final long MIN_CHILD_HEAP_BYTES = 1L << 30;

  private LabLauncher() {}

  /** Works with nodes, and returns an exit code. */
  interface LabWork {
    int run(LabFactory labs) throws IOException, InterruptedException;
  }

  static int fetch(TestSpec test) throws IOException, InterruptedException {
    fetch(test.target(), test.hosts().isRemote());
    fetchUpgrade(test);
    return Main.DONE;
  }

  private static void fetchUpgrade(TestSpec test) throws IOException, InterruptedException {
    if (test.faultKinds().contains(FaultKind.UPGRADE)) {
      fetch(test.target().upgraded().orElseThrow(), test.hosts().isRemote());
    }
  }

  /** Does nothing inside namespaces: they have no route out, and the parent has fetched. */
  static void fetch(Target target, boolean isRemote) throws IOException, InterruptedException {
    if (!NetworkNamespaces.isInside()) {
      new TargetNodes(target).fetch(isRemote);
    }
  }

  /**
   * Runs a test on this terminal.
   *
   * @param warnings that were printed about its options; the result repeats them
   * @param listener gets its directory, in the process that ran it
   */
  static int run(TestSpec test, boolean isVerbose, List<String> warnings, IOConsumer<Path> listener)
      throws Exception {
    LabWork work = labs -> runIn(labs, test, isVerbose, warnings, listener);
    if (test.target() instanceof MaelstromTarget maelstrom) {
      return work.run(new MaelstromProgram(maelstrom).lab(test.workload(), test.seed()));
    } else if (test.hosts().isRemote()) {
      fetch(test);
      return work.run(TargetNodes.remoteLab(test));
    }
    Set<FaultKind> kinds = neededKinds(test);
    fetchUpgrade(test);
    // The failover pace's own delays are no reason for proxies.
    boolean isPaced =
        test.isReactive()
            && test.choices().stream()
                .allMatch(it -> it.kind() != FaultKind.DELAY || FailoverFaults.times(it));
    Set<FaultKind> deciding = needsNamespaces(test.target()) || isPaced ? Set.of() : kinds;
    List<String> arguments = new ArrayList<>(arguments(test));
    arguments.addAll(1, isVerbose ? List.of(VerboseOption.NAME) : List.of());
    return runLocally(
        test.target(),
        () -> LocalLabChoice.of(test.hosts().lab(), deciding),
        disks(test),
        arguments,
        work);
  }

  private static boolean needsNamespaces(Target target) {
    return target instanceof ImageTarget
        || target instanceof TieredTarget
        || !target.program().io().ports().isEmpty();
  }

  /** The faults that the lab must be fit for. Only disks that can lose power see files replaced. */
  private static Set<FaultKind> neededKinds(TestSpec test) {
    Set<FaultKind> kinds = new HashSet<>(test.faultKinds());
    if (!test.schedule().isEmpty() && test.readSchedule().watchesFiles()) {
      kinds.add(FaultKind.POWER);
    }
    return kinds;
  }

  static DataDisks disks(TestSpec test) {
    Set<FaultKind> kinds = neededKinds(test);
    // The failover pace only slows fsyncs, which works with gathered writes.
    return test.pacesFailovers() && kinds.contains(FaultKind.DISK)
        ? DataDisks.FAILING
        : DataDisks.of(kinds, !test.schedule().isEmpty() && test.readSchedule().waitsForAWrite());
  }

  private static int runIn(
      LabFactory labs,
      TestSpec test,
      boolean isVerbose,
      List<String> warnings,
      IOConsumer<Path> listener)
      throws IOException, InterruptedException {
    TestOutput output = TestOutput.ofSystem();
    LoggedWarnings logged = new LoggedWarnings(output);
    try (output;
        logged) {
      Stream.concat(warnings.stream(), new TargetNodes(test.target()).warnings().stream())
          .forEach(it -> output.keep(NoteKind.WARNING.note(it)));
      WholeTest whole =
          new WholeTest(test, new VerdictPrinter(output, isVerbose), TestProcess::tell);
      Validity validity = whole.run(labs, new TargetNodes(test.target()).connector());
      listener.accept(whole.directory());
      return validity.exitCode();
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) { // "No space left on device" does not say on which.
      throw new IOException(
          "the test in " + test.store().toAbsolutePath() + " can't go on: " + e.getMessage(), e);
    } finally {
      JvmExit.blockIfBegun();
    }
  }

  /** Runs work in a lab on this machine. The arguments repeat the command inside namespaces. */
  static int runLocally(
      Target target,
      Supplier<LocalLabChoice> lab,
      DataDisks disks,
      List<String> arguments,
      LabWork work)
      throws Exception {
    if (target instanceof ExternalTarget) {
      fetch(target, false);
      return work.run(ExternalLab.factory());
    }
    LocalLabChoice choice = lab.get();
    boolean hasNamespaces = choice.lab().equals("namespaces");
    require(
        hasNamespaces || !needsNamespaces(target),
        "%s needs --lab namespaces, but this test uses --lab %s: %s"
            .formatted(
                target instanceof TieredTarget
                    ? "a target with roles"
                    : target instanceof ImageTarget ? "--image" : "--ports",
                choice.lab(),
                choice.reason()));
    fetch(target, false);
    LabFactory labs = choice.factory(new TargetNodes(target).program(), disks);
    return hasNamespaces
        ? runInNamespaces(target, arguments, () -> work.run(labs))
        : work.run(labs);
  }

  /** Runs the work if this process is in namespaces, and else the command again in new ones. */
  static int runInNamespaces(Target target, List<String> arguments, Callable<Integer> work)
      throws Exception {
    if (!NetworkNamespaces.isInside()) {
      return ChildJvm.exitCode(NetworkNamespaces.reexec(childInNamespaces(target, arguments)));
    }
    NetworkNamespaces.endWithParent();
    return work.call();
  }

  /** The kinds of faults that the test's lab supports. Connects to remote machines to ask them. */
  static Predicate<FaultKind> supportedFaults(TestSpec test) throws IOException {
    Map<FaultKind, FaultCapability> all;
    if (test.hosts().isRemote()) {
      LabFactory.LabOpener opener = TargetNodes.remoteLab(test).opener();
      try (Lab lab = opener.open(opener.names(test.nodes()), "probe", test.store(), 0)) {
        all = lab.capabilities();
      }
    } else if (test.target() instanceof MaelstromTarget) {
      all = FaultCapability.ofLab("maelstrom");
    } else {
      all = FaultCapability.ofLab(LocalLabChoice.of(test.hosts().lab()).lab());
    }
    return kind -> all.get(kind) instanceof FaultCapability.Available;
  }

  /** The form in which a test crosses to another process. */
  static List<String> arguments(TestSpec test) {
    List<String> words = new ArrayList<>(List.of("test"));
    words.addAll(test.arguments());
    words.add(
        test.tempo().scalable().stream()
            .sorted()
            .map(Enum::name)
            .collect(Collectors.joining(",", "--scalable=", "")));
    return words;
  }

  /**
   * A JVM with the options of this one, in new namespaces. The target may be null. {@link
   * ChildJvm#exitCode} translates its exit code.
   */
  static ProcessBuilder childInNamespaces(Target target, List<String> arguments) {
    List<String> options =
        new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
    options.add(ChildJvm.DISTINCT_EXIT_OPTION);
    ProcessBuilder child = jvm(options, List.of());
    ProxyBypass.removeProxy(child);
    child.command().addAll(arguments);
    return child.command(
        NetworkNamespaces.command(child.command(), target != null && !target.images().isEmpty()));
  }

  /** A JVM without a terminal. It inherits only the heap, the compiler and the class archive. */
  static ProcessBuilder child(List<String> arguments) {
    List<String> inherited = ManagementFactory.getRuntimeMXBean().getInputArguments();
    String heap =
        inherited.stream()
            .filter(option -> option.startsWith("-Xmx"))
            .reduce((first, last) -> last)
            .filter(option -> Runtime.getRuntime().maxMemory() > MIN_CHILD_HEAP_BYTES)
            .orElse("-Xmx" + MIN_CHILD_HEAP_BYTES);
    List<String> options =
        new ArrayList<>(
            List.of(
                heap,
                ChildJvm.collectorOption(),
                "--enable-native-access=ALL-UNNAMED",
                "-Dariadne.home=" + System.getProperty("ariadne.home", "."),
                "-Dariadne.terminal=false",
                "-Dstdout.encoding=UTF-8")); // The store may have any name.
    inherited.stream().filter(it -> it.matches(DiskProcess.INHERITED)).forEach(options::add);
    return jvm(options, arguments);
  }

  private static ProcessBuilder jvm(List<String> jvmOptions, List<String> arguments) {
    List<String> command = new ArrayList<>(jvmOptions);
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    String heap = System.getenv().getOrDefault("ARIADNE_HEAP", "");
    if (!heap.isEmpty()) {
      command.add("-Xmx" + heap); // The last one counts.
    }
    String classPath = // The child may run in another directory.
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(it -> new File(it).getAbsolutePath())
            .collect(Collectors.joining(File.pathSeparator));
    command.addAll(List.of("-cp", classPath, LabMain.class.getName()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(Secrets.environment());
    return builder;
  }
}
