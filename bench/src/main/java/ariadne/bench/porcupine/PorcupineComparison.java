package ariadne.bench.porcupine;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.generate.HistoryGenerator;
import ariadne.checker.history.FamiliarForms;
import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.Op;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks the histories of Porcupine's tests, and large generated ones, in turns with Porcupine. The
 * argument is a clone of its repository, and the working directory is Ariadne's. Go builds
 * Porcupine's tests together with {@code take_turns_test.go}, which is not written into the clone.
 */
public final class PorcupineComparison {
  private static final long WARM_UP_NANOS = 1_000_000_000;
  private static final int ROUNDS = 5;
  private static final String TEXT_MODEL =
      "bench/src/main/java/ariadne/bench/porcupine/TextModel.java";

  /** One history, as a file for each checker. */
  private record Contest(Path theirs, Path ours, History history, Model model) {
    Verdict check() {
      return Checker.check(history, model, CheckBudget.ofSeconds(60)).verdict();
    }
  }

  private final Path program;
  private final Path folder;

  private PorcupineComparison(Path program, Path folder) {
    this.program = program;
    this.folder = folder;
  }

  /** Compares the checkers and prints a table. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (arguments.length != 1 || !Files.isDirectory(Path.of(arguments[0], "test_data/jepsen"))) {
      System.err.println("give one argument: the directory of a clone of Porcupine");
      System.exit(254);
    }
    Path clone = Path.of(arguments[0]).toAbsolutePath();
    Path folder = Files.createTempDirectory("porcupine");
    try {
      PorcupineComparison comparison = new PorcupineComparison(build(clone, folder), folder);
      System.out.printf("%-34s %-29s %s%n", "", "check (ms)", "process (ms)");
      System.out.printf("%-34s Ariadne Porcupine  ratio     Ariadne Porcupine  ratio%n", "");
      comparison.compareRecorded(clone.resolve("test_data"));
      comparison.compareGenerated();
    } finally {
      for (Path file : files(folder)) {
        Files.delete(file);
      }
      Files.delete(folder);
    }
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  private void compareRecorded(Path data) throws IOException, InterruptedException {
    List<Contest> logs = new ArrayList<>();
    for (Path log : files(data.resolve("jepsen"))) {
      if (Files.size(log) > 0) { // One of the files is empty.
        logs.add(ofLog(log));
      }
    }
    compare("etcd, " + logs.size() + " histories", logs);
    for (Path file : files(data.resolve("kv"))) {
      Contest contest = new Contest(file, file, HistoryReader.read(file), new TextModel());
      compare("kv, " + file.getFileName(), List.of(contest));
    }
  }

  private void compareGenerated() throws IOException, InterruptedException {
    List<Op> ops = HistoryGenerator.of(100, 20, 200_000).ops();
    compareKeys("200,000 on 100 keys", ops);
    compareKeys("the same with a stale read", HistoryGenerator.staleRead(ops, 300_000).ops());
    compareKeys("200,000 on 2,000 keys", HistoryGenerator.of(2_000, 20, 200_000).ops());
    compareKey("20,000 on one key", HistoryGenerator.of(1, 10, 20_000));
    compareKey("the same with five values", HistoryGenerator.of(1, 10, 20_000).withValues(5));
  }

  private void compareKeys(String name, List<Op> ops) throws IOException, InterruptedException {
    Path file = PorcupineFiles.writeGetsAndPuts(folder.resolve("keys.txt"), ops);
    History history = FamiliarForms.of(HistoryReader.read(file));
    compare(name, List.of(new Contest(file, file, history, SequentialModel.REGISTER)));
  }

  private void compareKey(String name, HistoryGenerator generator)
      throws IOException, InterruptedException {
    Path log = PorcupineFiles.writeLog(folder.resolve("key.log"), generator.ops());
    compare(name, List.of(ofLog(log)));
  }

  private Contest ofLog(Path log) throws IOException {
    Path edn = PorcupineFiles.toEdn(log, folder);
    return new Contest(log, edn, HistoryReader.read(edn), SequentialModel.CAS_REGISTER);
  }

  /** Prints the sum of the median times of some histories, and one process for the first. */
  private void compare(String name, List<Contest> contests)
      throws IOException, InterruptedException {
    System.gc(); // Earlier histories are garbage, and Porcupine gets a new process too.
    for (long begin = System.nanoTime(); System.nanoTime() - begin < WARM_UP_NANOS; ) {
      contests.forEach(Contest::check);
    }
    long oursNanos = 0;
    long theirNanos = 0;
    Process porcupine = porcupine("TestTakeTurns").start();
    try (Writer questions = porcupine.outputWriter();
        BufferedReader answers = porcupine.inputReader()) {
      for (Contest contest : contests) {
        long[][] nanos = new long[3][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
          questions.write(contest.theirs() + "\n");
          questions.flush();
          String[] answer = answers.readLine().split(" ", -1);
          nanos[1][round] = Long.parseLong(answer[1]);
          nanos[2][round] = Long.parseLong(answer[2]);
          long begin = System.nanoTime();
          Verdict verdict = contest.check();
          nanos[0][round] = System.nanoTime() - begin;
          if (verdict instanceof Verdict.Unknown
              || verdict instanceof Verdict.Valid != Boolean.parseBoolean(answer[0])) {
            throw new IllegalStateException(
                contest.theirs() + ": Porcupine says " + answer[0] + ", Ariadne " + verdict);
          }
        }
        oursNanos += median(nanos[0]);
        theirNanos += Math.min(median(nanos[1]), median(nanos[2]));
      }
    }
    porcupine.waitFor();
    System.out.printf(
        "%-32s %s   %s%n", name, cells(oursNanos, theirNanos), processes(contests.getFirst()));
  }

  private String processes(Contest contest) throws IOException, InterruptedException {
    ProcessBuilder ours = new ProcessBuilder("./ariadne", "check", contest.ours().toString());
    if (contest.model() instanceof TextModel) {
      ours.command().addAll(List.of("--model", TEXT_MODEL));
    }
    ProcessBuilder theirs = porcupine("TestOneFile");
    theirs.environment().put("HISTORY", contest.theirs().toString());
    return cells(nanosOf(ours), nanosOf(theirs));
  }

  private ProcessBuilder porcupine(String test) {
    return new ProcessBuilder(program.toString(), "-test.run=" + test)
        .redirectError(Redirect.INHERIT);
  }

  private static long nanosOf(ProcessBuilder command) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    int exit =
        command.redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT).start().waitFor();
    if (exit > 1) {
      throw new IOException(command.command() + " gave no verdict: exit code " + exit);
    }
    return System.nanoTime() - begin;
  }

  private static String cells(long oursNanos, long theirNanos) {
    return "%,9.2f %,9.2f %6.2f"
        .formatted(oursNanos / 1e6, theirNanos / 1e6, (double) theirNanos / oursNanos);
  }

  private static Path build(Path clone, Path folder) throws IOException, InterruptedException {
    Path program = folder.resolve("porcupine.test");
    Path test = folder.resolve("take_turns.go");
    try (InputStream source = PorcupineComparison.class.getResourceAsStream("take_turns_test.go")) {
      Files.copy(source, test);
    }
    Path overlay =
        Files.writeString(
            folder.resolve("overlay.json"),
            "{\"Replace\": {\"%s\": \"%s\"}}".formatted(clone.resolve("take_turns_test.go"), test));
    ProcessBuilder go =
        new ProcessBuilder("go", "test", "-c", "-vet=off", "-overlay=" + overlay, "-o=" + program);
    if (go.directory(clone.toFile()).inheritIO().start().waitFor() != 0) {
      throw new IOException("go could not build the tests in " + clone);
    }
    return program;
  }

  private static long median(long[] nanos) {
    return Arrays.stream(nanos).sorted().toArray()[nanos.length / 2];
  }
}
