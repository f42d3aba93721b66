import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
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
  private static final List<MutantName> ACCEPTED = accepted();
  private static final Map<MutationIdentifier, String> rows = new TreeMap<>();
  private static final Set<MutantName> seen = new HashSet<>();

  /** Identifies mutants without a line number. A lambda belongs to the method around it. */
  private record MutantName(String file, String method, String mutator, String code) {
    static MutantName of(MutationDetails mutant) {
      return new MutantName(
          mutant.getFilename().replace(".java", ""),
          mutant.getMethod().replaceAll("^lambda\\$|\\$\\d+$", "").replace("<init>", "new"),
          mutant
              .getMutator()
              .replaceAll(".*\\.|Conditionals|Boolean|Object|Method|Vals|Mutator", ""),
          read(source(mutant)).get(mutant.getLineNumber() - 1).strip());
    }

    boolean covers(MutantName other) {
      return file.equals(other.file)
          && method.equals(other.method)
          && (mutator.equals("*") || mutator.equals(other.mutator))
          && other.code.contains(code);
    }

    @Override
    public String toString() {
      return file + "." + method + " " + mutator + " " + code;
    }
  }

  private final List<String> changes =
      MODE.equals("base") ? read(Path.of(System.getProperty("pit.changes"))) : List.of();
  private final List<String> earlier = MODE.equals("survivors") ? read(RESULTS) : List.of();
  private ClassTree current;

  private static List<MutantName> accepted() {
    List<MutantName> names = new ArrayList<>();
    boolean hasReason = false;
    for (String line : read(Path.of(System.getProperty("pit.accepted")))) {
      if (line.isBlank() || line.startsWith("#")) {
        hasReason = !line.isBlank();
        continue;
      }
      String[] words = line.split(" ", 3);
      String[] place = words[0].split("[.,]");
      if (!hasReason || place.length < 2) {
        throw new IllegalArgumentException("expected CLASS.METHOD below a reason: " + line);
      }
      for (int i = 1; i < place.length; i++) {
        names.add(
            new MutantName(
                place[0],
                place[i],
                words.length > 1 ? words[1] : "*",
                words.length > 2 ? words[2] : ""));
      }
    }
    return names;
  }

  @Override
  public Collection<MutationDetails> intercept(
      Collection<MutationDetails> mutants, Mutater unused) {
    List<MutationDetails> selected = new ArrayList<>();
    for (MutationDetails mutant : mutants) {
      MutantName name = MutantName.of(mutant);
      seen.add(name);
      if (ACCEPTED.stream().anyMatch(entry -> entry.covers(name))) {
        setStatus(mutant, "ACCEPTED");
      } else if (MODE.equals("all") || isInChangedMethod(mutant) || survivedEarlier(name)) {
        setStatus(mutant, "NOT_STARTED");
        selected.add(mutant);
      } else {
        setStatus(mutant, "NOT_SELECTED");
      }
    }
    return selected;
  }

  private boolean isInChangedMethod(MutationDetails mutant) {
    IntSummaryStatistics lines =
        current.method(mutant.getId().getLocation()).orElseThrow().instructions().stream()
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
            row ->
                row.contains(column)
                    && !row.matches("(KILLED|TIMED_OUT|MEMORY_ERROR|NOT_SELECTED)\t.*"));
  }

  private static void setStatus(MutationDetails mutant, String status) {
    String place = mutant.getFilename() + ":" + mutant.getLineNumber();
    rows.put(
        mutant.getId(),
        String.join(
            "\t", status, MutantName.of(mutant).toString(), place, mutant.getDescription()));
  }

  private static Path source(MutationDetails mutant) {
    return Path.of("src/main/java", mutant.getClassName().asInternalName())
        .resolveSibling(mutant.getFilename());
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
    return "Omits accepted and unchanged mutants";
  }

  /** Writes the rows, and one for each accepted mutant that no longer exists. */
  public static final class ResultFile
      implements MutationResultListenerFactory, MutationResultListener {
    @Override
    public void runStart() {}

    @Override
    public void handleMutationResult(ClassMutationResults results) {
      for (var result : results.getMutations()) {
        setStatus(result.getDetails(), result.getStatus().name());
        String tests =
            "\t" + result.getNumberOfTestsRun() + "\t" + result.getKillingTest().orElse("");
        rows.merge(result.getDetails().getId(), tests, String::concat);
      }
      runEnd(); // After an interruption, --survivors continues with the rest.
    }

    @Override
    public void runEnd() {
      List<String> lines = new ArrayList<>(rows.values());
      for (MutantName entry : ACCEPTED) {
        if (!MODE.equals("base")
            && seen.stream().anyMatch(name -> name.file.equals(entry.file))
            && seen.stream().noneMatch(entry::covers)) {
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
