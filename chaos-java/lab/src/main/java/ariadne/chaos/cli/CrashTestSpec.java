package ariadne.chaos.cli;

import ariadne.chaos.cluster.AnyCluster;
import ariadne.chaos.cluster.DefaultDatabase;
import ariadne.chaos.crash.CrashPlan;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.local.LocalLabChoice;
import ariadne.chaos.plan.Target;
import ariadne.chaos.plan.Target.OwnTarget;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.targets.TargetNodes;
import ariadne.chaos.verdict.Contract;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The immutable description of a crash test. {@link CrashPlan} explains its limits.
 *
 * @param otherOptions the arguments from which another process resolves the same program, contract
 *     and files
 */
public record CrashTestSpec(
    CrashTarget tested,
    Contract contract,
    int seconds,
    boolean runsOn,
    OptionalInt maxStates,
    OptionalInt writes,
    int startSeconds,
    MachinePart part,
    double minCoveragePercent,
    Path store,
    List<String> otherOptions) {
  static final int DEFAULT_SECONDS = 120;
  static final int MAX_SECONDS = 86_400;

  /** The options that {@link #arguments} derives from components. */
  static final Set<String> OWN_OPTIONS =
      Set.of("--time-limit --max-states --writes --part --min-coverage --store".split(" "));

  /** A recovery may hold up the first request, and all cores are busy. */
  private static final long LEAST_ANSWER_MILLIS = 5000;

  /** The program under test. */
  sealed interface CrashTarget {
    String name();

    /** Blocks while a database is fetched. */
    CrashPlan.CrashProgram program(int startSeconds) throws IOException, InterruptedException;
  }

  record TestedCommands(CrashPlan.FileCommands program) implements CrashTarget {
    @Override
    public CrashPlan.FileCommands program(int startSeconds) {
      return program;
    }

    @Override
    public String name() {
      return "commands";
    }
  }

  record TestedNodes(Target target, int nodes, String repair) implements CrashTarget {
    @Override
    public String name() {
      if (target instanceof OwnTarget own) {
        return own.mutant().isEmpty() ? "ariadne" : own.mutant();
      }
      return target.program().name();
    }

    @Override
    public CrashPlan.DatabaseProgram program(int startSeconds)
        throws IOException, InterruptedException {
      LabLauncher.fetch(target, false);
      LocalLabChoice labs = LocalLabChoice.of("namespaces");
      if (target instanceof OwnTarget ours) {
        DefaultDatabase own = DefaultDatabase.find();
        return new CrashPlan.DatabaseProgram(
            TestedProgram.DEFAULT,
            labs.factory(own.programForCopies(ours.mutant()), DataDisks.RECORDED),
            own::connectToCopies,
            nodes,
            /* reopens= */ true,
            /* allowsFastClock= */ true,
            "",
            List.of());
      }
      TestedProgram program = target.program();
      TestedProgram patient =
          program.withAnswerMillis(Math.max(program.answerMillis(), LEAST_ANSWER_MILLIS));
      return new CrashPlan.DatabaseProgram(
          patient,
          labs.factory(new TargetNodes(target).program(), DataDisks.RECORDED),
          lab -> new AnyCluster(lab, patient, 0, event -> {}).startingWithin(startSeconds),
          nodes,
          target.folder().reopens(),
          /* allowsFastClock= */ false,
          repair,
          target.folder().maintenance().stream()
              .map(task -> target.folder().program("maintain") + " " + ShellQuotes.quote(task))
              .toList());
    }
  }

  Optional<Target> database() {
    return tested instanceof TestedNodes nodes ? Optional.of(nodes.target) : Optional.empty();
  }

  CrashPlan plan() throws IOException, InterruptedException {
    return new CrashPlan(
        tested.name(),
        tested.program(startSeconds),
        contract,
        seconds,
        runsOn,
        maxStates,
        writes,
        startSeconds,
        new CrashPlan.WorkShare(part.number() - 1L, part.count()),
        minCoveragePercent);
  }

  /** The form in which it crosses to another process. */
  List<String> arguments() {
    List<String> words =
        new ArrayList<>(
            List.of(
                "crash-test",
                "--part=" + part.number() + "/" + part.count(),
                "--min-coverage=" + minCoveragePercent,
                "--store=" + store));
    if (!runsOn) {
      words.add("--time-limit=" + seconds);
    }
    maxStates.ifPresent(it -> words.add("--max-states=" + it));
    writes.ifPresent(it -> words.add("--writes=" + it));
    words.addAll(otherOptions);
    return words;
  }

  ProcessBuilder workerCommand(Path directory, int number, long endMillis) {
    List<String> words = new ArrayList<>(arguments());
    words.addAll(List.of("--worker", directory.toString(), "" + number, "" + endMillis));
    return LabLauncher.childInNamespaces(database().orElse(null), words)
        .redirectInput(Path.of("/dev/null").toFile());
  }
}
