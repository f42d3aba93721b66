package ariadne.checker.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.FamiliarForms;
import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.RandomHistory;
import ariadne.checker.testing.RandomTransactions;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.Verdict;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Certificates are verified by {@code verify.py}, which shares no code with the checker. */
class CertificateTest {
  private static final Keyword ORDERS = Keyword.of("orders");
  private static final Keyword PROOF = Keyword.of("proof");
  private static final int HISTORIES = 100;

  @TempDir private Path dir;

  /** A history and a certificate each. */
  private final List<String> pairs = new ArrayList<>();

  private final List<String> expectedAnswers = new ArrayList<>();
  private int sound;
  private int damaged;
  private int invalid;
  private int withoutProof;

  @Tag("slow")
  @Test
  void soundCertificatesAreAcceptedAndDamagedOnesAreRefused() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no Python");
    long seed = TestSeeds.next("certificates");
    for (SequentialModel model : List.of(SequentialModel.CAS_REGISTER, SequentialModel.SET)) {
      write(model, seed, i -> RandomHistory.of(model, true, 9, i).history());
      write(model, seed + HISTORIES, i -> named(RandomHistory.of(model, true, 9, i).history()));
    }
    write(SequentialModel.LIST_APPEND, seed, i -> RandomTransactions.of(true, 8, i));
    write(SequentialModel.RW_REGISTER, seed, i -> RandomTransactions.of(false, 8, i));
    verifyAll();
    System.out.printf(
        "%d sound certificates, %d of them of invalid histories; %d damaged ones; %d without%n",
        sound, invalid, damaged, withoutProof);
    assertThat(damaged).isGreaterThan(1000);
    assertThat(invalid).isGreaterThan(30);
  }

  @Test
  void whatIsEqualButForRoundingIsFollowed() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no Python");
    String text =
        """
        {:type :invoke, :process 0, :f :write, :key "x", :value 0.30000000000000004}
        {:type :ok, :process 0, :f :write, :key "x", :value nil}
        {:type :invoke, :process 0, :f :read, :key "x", :value nil}
        {:type :ok, :process 0, :f :read, :key "x", :value 0.3}
        """;
    assertThat(verified(text)).endsWith(": right");
    assertThat(verified(text.replace("0.3}", "0.31}"))).endsWith(": right");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "type,process,f,value/invoke,0,write,1/ok,0,write,1 | must be a map of EDN",
        "{\"f\":\"write\", \"value\":1, \"start\":1, \"end\":2} | must be a map of EDN",
        "[{:type :invoke, :process 0, :f :write, :value 1}/] | must be a map of EDN",
        "{:type :invoke, :process 0, :f :put, :value 1} | it has operations of other names",
        "{:type :invoke, :process 0, :f :write, :value 1, :time 5}"
            + "/{:type :invoke, :process 1, :f :write, :value 2, :time 3}"
            + " | its lines are not in the order of :time",
      })
  void whatVerifyCannotReadIsSaid(String lines, String why) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no Python");
    assertThat(verified(lines.replace('/', '\n')))
        .contains("not verified, since this program can't read it")
        .contains(why);
  }

  /** What {@code verify.py} says of the certificate of a file. */
  private String verified(String text) throws Exception {
    Path file = Files.writeString(dir.resolve("history"), text);
    History history = FamiliarForms.of(HistoryReader.read(file));
    SequentialModel model = SequentialModel.REGISTER;
    CheckerReport report = Checker.check(history, model, CheckBudget.ofSeconds(10));
    Path proof = dir.resolve("proof");
    Files.writeString(proof, Certificate.of(history, model, report).orElseThrow());
    Process process =
        new ProcessBuilder("python3", "verify.py", file.toString(), proof.toString())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  /** The same history of processes that have names. */
  private static History named(History history) {
    String text = history.ops().stream().map(HistoryWriter::line).collect(Collectors.joining("\n"));
    return HistoryReader.read(
        new StringReader(text.replaceAll(":process (\\d+)", ":process \"client $1\"")), "named");
  }

  @Test
  void aQueueHasNone() {
    Op enqueue = Op.invoke(1, "enqueue", 7L, 5L, 0);
    History history = History.of(List.of(enqueue, enqueue.ok(1)));
    SequentialModel model = SequentialModel.QUEUE;
    CheckerReport report = Checker.check(history, model, CheckBudget.ofSeconds(1));
    assertThat(Certificate.of(history, model, report)).isEmpty();
  }

  /** Writes a certificate of each history, and damaged ones. */
  private void write(SequentialModel model, long seed, LongFunction<History> histories)
      throws IOException {
    for (long i = seed; i < seed + HISTORIES; i++) {
      History history = histories.apply(i);
      CheckerReport report = Checker.check(history, model, CheckBudget.ofSeconds(10));
      Optional<String> certificate = Certificate.of(history, model, report);
      if (certificate.isEmpty()) {
        withoutProof++;
        continue;
      }
      sound++;
      invalid += report.verdict() instanceof Verdict.Invalid ? 1 : 0;
      Path file = dir.resolve(model.label() + i + ".edn");
      HistoryWriter.write(history, file);
      write(file, certificate.get(), "right");
      for (String wrong : damaged(certificate.get(), acknowledged(history))) {
        damaged++;
        write(file, wrong, "WRONG");
      }
    }
  }

  private void write(Path history, String certificate, String expected) throws IOException {
    Path file = dir.resolve("certificate-" + expectedAnswers.size());
    Files.writeString(file, certificate);
    pairs.add(history + " " + file);
    expectedAnswers.add(expected);
  }

  /** Verifies all of them in one process, since to start one for each would take minutes. */
  private void verifyAll() throws Exception {
    Path input = Files.write(dir.resolve("pairs"), pairs);
    Path output = dir.resolve("answers");
    Process process =
        new ProcessBuilder(
                "python3",
                "-c",
                "import sys, verify\nfor line in sys.stdin: verify.main(*line.split())")
            .redirectInput(input.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    process.waitFor();
    List<String> answers = Files.readAllLines(output);
    assertThat(answers).as(() -> String.join("\n", answers)).hasSameSizeAs(pairs);
    for (int i = 0; i < answers.size(); i++) {
      if (!answers.get(i).endsWith(": " + expectedAnswers.get(i))) {
        String[] files = pairs.get(i).split(" ");
        throw new AssertionError(
            answers.get(i)
                + "\n"
                + Files.readString(Path.of(files[1]))
                + "\n"
                + Files.readString(Path.of(files[0])));
      }
    }
  }

  /** The indices of the operations that took effect. */
  private static Set<Object> acknowledged(History history) {
    Map<Object, Long> running = new HashMap<>();
    Set<Object> acknowledged = new HashSet<>();
    for (Op op : history.ops()) {
      if (op.type() == OpType.INVOKE) {
        running.put(op.process(), op.index());
      } else if (op.type() == OpType.OK) {
        acknowledged.add(running.get(op.process()));
      }
    }
    return acknowledged;
  }

  /** Certificates that lack something, have something twice, or claim the opposite. */
  private static List<String> damaged(String certificate, Set<Object> acknowledged) {
    Map<?, ?> sound = (Map<?, ?>) Edn.parse(certificate);
    List<String> damaged = new ArrayList<>();
    if (sound.get(ORDERS) instanceof List<?> orders) {
      List<Object> order = new ArrayList<>((List<?>) orders.getFirst());
      for (int i = 0; i < order.size(); i++) {
        List<Object> twice = new ArrayList<>(order);
        twice.add(order.get(i));
        damaged.add(with(sound, ORDERS, List.of(twice)));
        List<Object> shorter = new ArrayList<>(order);
        if (acknowledged.contains(shorter.remove(i))) {
          damaged.add(with(sound, ORDERS, List.of(shorter)));
        }
      }
      order.add(1_000_000L);
      damaged.add(with(sound, ORDERS, List.of(order)));
      return damaged;
    }
    List<?> proof = (List<?>) sound.get(PROOF);
    for (int i = 0; i < proof.size(); i++) {
      List<Object> shorter = new ArrayList<>(proof);
      shorter.remove(i);
      damaged.add(with(sound, PROOF, shorter));
      List<Object> step = new ArrayList<>((List<?>) proof.get(i));
      if (!step.get(0).equals(step.get(1))) {
        List<Object> changed = new ArrayList<>(proof);
        Collections.swap(step, 0, 1);
        changed.set(i, step);
        damaged.add(with(sound, PROOF, changed));
      }
    }
    return damaged;
  }

  private static String with(Map<?, ?> certificate, Keyword name, Object value) {
    Map<Object, Object> changed = new LinkedHashMap<>(certificate);
    changed.put(name, value);
    return Edn.print(changed);
  }
}
