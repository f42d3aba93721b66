import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.mutationtest.ClassMutationResults;
import org.pitest.mutationtest.ListenerArguments;
import org.pitest.mutationtest.MutationResultListener;
import org.pitest.mutationtest.MutationResultListenerFactory;
import org.pitest.mutationtest.build.InterceptorParameters;
import org.pitest.mutationtest.build.InterceptorType;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationInterceptorFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.MutationIdentifier;
import org.pitest.plugin.Feature;

/** The PIT plugin of .ci/pit. It selects the mutants to run, and writes a row for every mutant. */
public final class MutantSelection implements MutationInterceptorFactory, MutationInterceptor {
  private static final String MODE = System.getProperty("pit.mode");
  private static final Path RESULTS = Path.of(System.getProperty("pit.results"));
  private static final AcceptedMutants ACCEPTED =
      new AcceptedMutants(read(Path.of(System.getProperty("pit.accepted"))));
  private static final String DETECTED = "(KILLED|TIMED_OUT|MEMORY_ERROR|NON_VIABLE)";
  private static final Map<MutationIdentifier, String> rows = new TreeMap<>();
  private static final Map<MutationIdentifier, MutantName> names = new HashMap<>();

  private final List<String> changes =
      MODE.equals("base") ? read(Path.of(System.getProperty("pit.changes"))) : List.of();
  private final List<String> earlier = MODE.equals("survivors") ? read(RESULTS) : List.of();
  private ClassTree current;

  @Override
  public Collection<MutationDetails> intercept(
      Collection<MutationDetails> mutants, Mutater unused) {
    List<MutationDetails> useful = mutants.stream().filter(m -> !removesLoopCondition(m)).toList();
    assignNames(useful);
    List<MutationDetails> selected = new ArrayList<>();
    for (MutationDetails mutant : useful) {
      MutantName name = names.get(mutant.getId());
      boolean accepted = ACCEPTED.covers(name);
      if (ACCEPTED.isEndlessLoop(name) || (accepted && MODE.equals("base"))) {
        setStatus(mutant, "ACCEPTED");
      } else if (accepted
          || MODE.equals("all")
          || isInChangedMethod(mutant)
          || survivedEarlier(name)) {
        setStatus(mutant, "NOT_STARTED");
        selected.add(mutant);
      } else {
        setStatus(mutant, "NOT_SELECTED");
      }
    }
    return selected;
  }

  private static void assignNames(List<MutationDetails> mutants) {
    mutants.stream()
        .sorted(
            Comparator.comparingInt(MutationDetails::getLineNumber)
                .thenComparing(MutationDetails::getMethod)
                .thenComparingInt(MutationDetails::getInstructionIndex))
        .collect(Collectors.groupingBy(MutantSelection::nameOf))
        .forEach(
            (name, alike) -> {
              for (int i = 0; i < alike.size(); i++) {
                names.put(alike.get(i).getId(), alike.size() == 1 ? name : name.numbered(i + 1));
              }
            });
  }

  private static MutantName nameOf(MutationDetails mutant) {
    return new MutantName(
        mutant.getFilename().replace(".java", ""),
        mutant.getMethod().replaceAll("^lambda\\$|\\$\\d+$", "").replace("<init>", "new"),
        mutant
            .getMutator()
            .replaceAll(".*_IF$", "NoJump")
            .replaceAll(".*_ELSE$", "Jump")
            .replaceAll(".*\\.|Conditionals|Boolean|Object|Method|Vals|Mutator", ""),
        read(sourceFile(mutant)).get(mutant.getLineNumber() - 1).strip());
  }

  /** A loop without its only condition throws or runs until the timeout, whatever a test checks. */
  private boolean removesLoopCondition(MutationDetails mutant) {
    List<AbstractInsnNode> code = instructions(mutant);
    int index = mutant.getInstructionIndex();
    if (mutant.getMutator().endsWith("_IF")
        && code.get(index) instanceof JumpInsnNode exit
        && exit.label.getPrevious() instanceof JumpInsnNode repeat
        && code.indexOf(repeat.label) < index
        && index < code.indexOf(repeat)) {
      return code.subList(code.indexOf(repeat.label), code.indexOf(repeat)).stream()
          .filter(node -> node != exit && node.getOpcode() != Opcodes.GOTO)
          .noneMatch(node -> node instanceof JumpInsnNode other && other.label == exit.label);
    }
    return false;
  }

  private List<AbstractInsnNode> instructions(MutationDetails mutant) {
    return current.method(mutant.getId().getLocation()).orElseThrow().instructions();
  }

  private boolean isInChangedMethod(MutationDetails mutant) {
    IntSummaryStatistics lines =
        instructions(mutant).stream()
            .filter(LineNumberNode.class::isInstance)
            .mapToInt(node -> ((LineNumberNode) node).line)
            .summaryStatistics();
    String file = source(mutant).toString();
    return changes.stream()
        .map(hunk -> hunk.split(" "))
        .anyMatch(
            hunk ->
                hunk[0].endsWith(file)
                    && Integer.parseInt(hunk[1]) <= lines.getMax()
                    && Integer.parseInt(hunk[2]) >= lines.getMin());
  }

  private boolean survivedEarlier(MutantName name) {
    String column = "\t" + name + "\t";
    return earlier.stream()
        .anyMatch(
            row -> row.contains(column) && !row.matches("(" + DETECTED + "|NOT_SELECTED)\t.*"));
  }

  private static void setStatus(MutationDetails mutant, String status) {
    String place = mutant.getFilename() + ":" + mutant.getLineNumber();
    rows.put(
        mutant.getId(),
        String.join(
            "\t", status, names.get(mutant.getId()).toString(), place, mutant.getDescription()));
  }

  private static Path source(MutationDetails mutant) {
    return Path.of("src/main/java", mutant.getClassName().asInternalName())
        .resolveSibling(mutant.getFilename());
  }

  /** The class may be in a module beside that of the tests. */
  private static Path sourceFile(MutationDetails mutant) {
    return Arrays.stream(Path.of("..").toFile().listFiles())
        .map(module -> module.toPath().resolve(source(mutant)))
        .filter(Files::exists)
        .findFirst()
        .orElseThrow();
  }

  private static List<String> read(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The last phase, so that PIT's own filters have removed logging and generated code. */
  @Override
  public InterceptorType type() {
    return InterceptorType.REPORT;
  }

  @Override
  public void begin(ClassTree tree) {
    current = tree;
  }

  @Override
  public void end() {}

  @Override
  public MutationInterceptor createInterceptor(InterceptorParameters parameters) {
    return this;
  }

  @Override
  public Feature provides() {
    return Feature.named("selection").withOnByDefault(true).withDescription(description());
  }

  @Override
  public String description() {
    return "Selects the mutants to run";
  }

  /** Writes the rows, and one for each accepted mutant that no longer exists. */
  public static final class ResultFile
      implements MutationResultListenerFactory, MutationResultListener {
    @Override
    public void runStart() {}

    @Override
    public void handleMutationResult(ClassMutationResults results) {
      for (var result : results.getMutations()) {
        String status = result.getStatus().name();
        if (ACCEPTED.covers(names.get(result.getDetails().getId()))) {
          status =
              status
                  .replaceAll("SURVIVED|NO_COVERAGE", "ACCEPTED")
                  .replaceAll(DETECTED, "ACCEPTED_BUT_$1");
        }
        setStatus(result.getDetails(), status);
        String tests =
            "\t" + result.getNumberOfTestsRun() + "\t" + result.getKillingTest().orElse("");
        rows.merge(result.getDetails().getId(), tests, String::concat);
      }
      runEnd(); // After an interruption, --survivors continues with the rest.
    }

    @Override
    public void runEnd() {
      List<String> lines = new ArrayList<>(rows.values());
      for (MutantName entry : ACCEPTED.entries()) {
        if (!MODE.equals("base")
            && names.values().stream().anyMatch(name -> name.file().equals(entry.file()))
            && names.values().stream().noneMatch(entry::covers)) {
          lines.add("STALE\t" + entry + "\t.ci/mutation/accepted\tno such mutant; remove it");
        }
      }
      try {
        Files.write(RESULTS, lines);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public MutationResultListener getListener(Properties properties, ListenerArguments arguments) {
      return this;
    }

    @Override
    public String name() {
      return "selection";
    }

    @Override
    public String description() {
      return "Writes a row for every mutant";
    }
  }
}
