package ariadne.chaos.cli;

import ariadne.chaos.analysis.TestAnalyzer;
import ariadne.chaos.page.CheckFile;
import ariadne.chaos.results.StoredTests;
import ariadne.checker.CheckOptions;
import ariadne.checker.CheckSettings;
import ariadne.checker.CheckerReport;
import ariadne.checker.ResultText;
import ariadne.checker.ResultsFormatter;
import ariadne.checker.certificate.Certificate;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.LogMapping;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.checker.verdict.Verdict;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.command.QuickCommand;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Checks the history of a test of ours or of Jepsen. Also uses the chains of the nodes if they are
 * in the same directory.
 */
@Command(
    name = "check",
    description = "Check a history for linearizability, or against another consistency model.")
public final class CheckCommand implements QuickCommand {
  private static final Path STANDARD_INPUT = Path.of("-");
  private static final String JAVA = ".java";

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "A history from Ariadne or Jepsen in EDN, JSON or CSV, optionally compressed with gzip;"
              + " the directory of a test, or a zip of it; or - for standard input.")
  private Path file;

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description =
          "register, cas-register, set, queue, queue-twice, log, lock, counter, list-append,"
              + " rw-register, bank, lease, watch, broadcast, unique-ids, echo, feed or"
              + " registers-and-sets (default: inferred"
              + " from the operations); or a file with your own model, such as MyModel.java.")
  private String model;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description =
          "Initial value of each register (default: nil; or 0 or the empty string, if the reads"
              + " show that).")
  private String initial;

  @Option(
      names = "--nil-unknown",
      description =
          "Treat a read of nil as an unknown value, as Knossos does (default: nil means that the"
              + " key was absent).")
  private boolean nilUnknown;

  @Option(
      names = "--columns",
      paramLabel = "NAME=ROLE",
      description =
          "The roles of the columns of a log, such as path=key,Output.Err=error. A role is type,"
              + " process, f, key, value, expected, new, result, time, start, end, duration,"
              + " status, error, index or ignore (default: inferred from the names, and printed).")
  private List<String> columns = List.of();

  @Option(
      names = "--statuses",
      paramLabel = "STATUS=OUTCOME",
      description =
          "The meaning of the statuses and errors in a log, such as stored=ok,409=fail. An outcome"
              + " is ok, fail, unknown or absent.")
  private List<String> statuses = List.of();

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      description = "Time limit of the search (default: ${DEFAULT-VALUE}).")
  private long seconds = 60;

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description =
          "Write a certificate of the verdict, which can be verified with checker/verify.py.")
  private Path certificate;

  @Option(
      names = "--page",
      paramLabel = "FILE",
      description =
          "Write an offline HTML page that checks histories in a browser. If a history is given,"
              + " the page includes it.")
  private Path page;

  @Mixin private LevelOption level = new LevelOption();

  @Option(names = "--edn", description = "Print the full result as EDN.")
  private boolean edn;

  @Override
  public String name() {
    return "check";
  }

  @Override
  public void setOperand(String operand) {
    file = Path.of(operand);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (seconds < 1) {
      throw new BadInput("--time-limit " + seconds + ": at least 1");
    }
    if (file == null) {
      if (page == null) {
        throw new MissingParameterException(
            spec.commandLine(),
            spec.positionalParameters().getFirst(),
            "Missing required parameter: 'FILE'");
      }
      return writePage(null);
    }
    TestAnalyzer.Analysis analysis;
    Model checked;
    try {
      Path found = file.equals(STANDARD_INPUT) ? null : HistoryReader.find(file);
      History history = settings().asTold(read(found));
      checked = model(history);
      analysis = analyze(history, found, checked);
      if (analysis.report().failures().size() > 1) {
        analysis = analysis.startingWith(reportedKey(found));
      }
      settings().requireOneReading(history, checked, analysis.report().linearizability());
      if (certificate != null) {
        writeCertificate(history, checked, analysis.report());
      }
      if (page != null) {
        writePage(found);
      }
    } catch (BadHistoryException e) {
      throw new BadInput(e.getMessage());
    } catch (OutOfMemoryError e) {
      Path read = file.equals(STANDARD_INPUT) ? null : HistoryReader.find(file);
      System.out.println(
          ":valid? :unknown\nThe history needs more memory. " + HeapAdvice.here().forHistory(read));
      return Main.UNKNOWN;
    }
    if (edn) {
      Map<Keyword, Object> results = new LinkedHashMap<>(ResultsFormatter.map(analysis.report()));
      results.put(Keyword.of("valid?"), ResultsFormatter.valid(analysis.verdict()));
      analysis.history().source().ifPresent(source -> results.put(Keyword.of("source"), source));
      results.put(Keyword.of("oddities"), analysis.anomalies());
      System.out.println(Edn.pretty(results));
    } else {
      print(analysis, checked);
    }
    return exitCode(analysis.verdict());
  }

  /** The history of a stored test is explained by the key that its report names. */
  private static String reportedKey(Path history) {
    return history == null ? "" : StoredTests.reportedKey(history.toAbsolutePath().getParent());
  }

  /** Reads standard input if there is no file. */
  private History read(Path found) throws IOException, InterruptedException {
    LogMapping mapping = settings().mapping();
    if (found == null) {
      return HeapWatch.run(() -> HistoryReader.read(System.in, "standard input", mapping), () -> 0);
    } else if (!Files.isRegularFile(found) || !Files.isReadable(found)) {
      return HeapWatch.run(() -> HistoryReader.read(found, mapping), () -> 0);
    }
    try (FileChannel channel = FileChannel.open(found)) {
      return HeapWatch.run(
          () -> HistoryReader.read(Channels.newInputStream(channel), found.toString(), mapping),
          () -> shareRead(channel));
    } catch (IOException e) {
      throw new BadInput("cannot read " + found + ": " + e.getMessage());
    }
  }

  private static double shareRead(FileChannel channel) {
    try {
      return channel.position() / (channel.size() + 1.0);
    } catch (IOException e) {
      return 0; // It has been read, and closed.
    }
  }

  private TestAnalyzer.Analysis analyze(History history, Path found, Model checked)
      throws IOException {
    CheckOptions options = settings().options(history, CheckOptions.standard());
    try (FileSystem zip = history.zipEntry().isPresent() ? folderOf(found) : null) {
      Path beside = history.zipEntry().isEmpty() ? found : null;
      if (zip != null && Files.exists(zip.getPath(history.zipEntry().get()))) {
        beside = zip.getPath(history.zipEntry().get());
      }
      return TestAnalyzer.analyze(history, beside, checked, seconds, options, level.parse(checked));
    } catch (BadHistoryException e) {
      throw e;
    } catch (RuntimeException e) {
      if (checked instanceof SequentialModel) {
        throw e;
      }
      throw ModelFile.failed(Path.of(model), e);
    }
  }

  /** Opens a zip for the chains in it. Returns null for a pipe, or names such as {@code ./a}. */
  private static FileSystem folderOf(Path zip) {
    try {
      return zip == null || !Files.isRegularFile(zip) ? null : FileSystems.newFileSystem(zip);
    } catch (IOException | ProviderNotFoundException e) {
      return null;
    }
  }

  private CheckSettings settings() {
    return new CheckSettings(
        model,
        initial,
        nilUnknown,
        level.name(),
        String.join(",", columns),
        String.join(",", statuses));
  }

  private Model model(History history) throws IOException {
    if (model != null && model.endsWith(JAVA)) {
      return ModelFile.load(Path.of(model));
    }
    try {
      return settings().model(history);
    } catch (IllegalArgumentException e) {
      throw new BadInput(e.getMessage());
    }
  }

  /** Writes the page, with this history inside if it is not null. */
  private int writePage(Path history) throws IOException {
    if (file != null && history == null) {
      throw new BadInput("--page: give the history as a file, not as standard input");
    }
    if (model != null && model.endsWith(JAVA)) {
      throw new BadInput("--page: the page runs no Java, so it can't use the model " + model);
    }
    if (!CheckFile.isPossible()) {
      throw new BadInput("--page: this build has no page; ./ariadne check --page builds it");
    }
    if (Files.exists(page) && !CheckFile.isOne(page)) {
      throw new BadInput(
          "--page: " + page + " exists and is not a checker page; name another file");
    }
    try {
      CheckFile.write(page, history, settings(), reportedKey(history));
    } catch (IOException e) {
      throw new BadInput("--page " + page + ": cannot write this file; does its folder exist?");
    }
    System.err.println("wrote " + page + ": open it in a browser");
    return Main.DONE;
  }

  /** Writes the proof of the verdict, or says that it has none. */
  private void writeCertificate(History history, Model checked, CheckerReport report) {
    Optional<String> text =
        checked instanceof SequentialModel known
            ? Certificate.of(history, known, report)
            : Optional.empty();
    if (text.isEmpty()) {
      System.err.println("This verdict has no certificate: nothing was written.");
      return;
    }
    try {
      Files.writeString(certificate, text.get() + "\n");
    } catch (IOException e) {
      throw new BadInput(
          "--certificate " + certificate + ": cannot write this file; does its folder exist?");
    }
  }

  private void print(TestAnalyzer.Analysis analysis, Model checked) {
    Verdict verdict = analysis.verdict();
    System.out.println(":valid? " + Edn.print(ResultsFormatter.valid(verdict)));
    ResultText.of(verdict, analysis.report(), analysis.history(), checked, model == null)
        .lines()
        .forEach(line ->
            System.out.println(
                line.equals(ResultText.MORE_MEMORY) ? HeapAdvice.here().forSearch() : line));
    if (verdict instanceof Verdict.Invalid
        && level.name() == null
        && checked instanceof SequentialModel known
        && known.isTransactional()) {
      System.out.println(
          "Without --level, " + IsolationLevel.STRICT_SERIALIZABLE.label() + " is asked for.");
    }
  }

  static int exitCode(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid valid -> Main.DONE;
      case Verdict.Invalid invalid -> Main.NOT_DONE;
      case Verdict.Unknown unknown -> Main.UNKNOWN;
    };
  }
}
