package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three nodes of a log or of keys with watchers, one of which has a fault from the tenth element
 * on. All elements are acknowledged before anybody reads.
 */
final class FinalReaderTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int KNOWN = 10;

  /** What the faulty node does. */
  private enum Fault {
    /** It says that there is nothing new. */
    DEAF,
    /** It refuses to tell what is new, and answers everything else. */
    REFUSES,
    /** It answers nothing. */
    SILENT
  }

  private final AtomicLong time = new AtomicLong();
  private final List<Object> elements = new ArrayList<>();
  private Fault fault = Fault.DEAF;
  private String faultyNode = "";

  /** When the fault ends. */
  private long faultUntil = Long.MAX_VALUE;

  /** How often the faulty node answers before its fault. */
  private int healthyAnswers;

  /** How many elements one answer has. */
  private int mostTold = Integer.MAX_VALUE;

  private Database client(String node) {
    return new ScriptedDatabase() {
      @Override
      public Reply put(String key, String value) {
        return call("send", key, value);
      }

      @Override
      public Reply call(String function, String key, String value) {
        time.addAndGet(SECOND / 1_000);
        boolean isFaulty =
            node.equals(faultyNode) && healthyAnswers-- <= 0 && time.get() < faultUntil;
        if (isFaulty && fault == Fault.SILENT) {
          time.addAndGet(SECOND);
          return new Reply(ReplyStatus.FAILED, null, "no answer");
        }
        return switch (function) {
          case "send" -> {
            elements.add(List.of(elements.size() + 1L, Edn.parse(value)));
            yield new Reply(ReplyStatus.OK, elements.size() + "", "");
          }
          case "revision" -> new Reply(ReplyStatus.OK, elements.size() + "", "");
          case "poll" ->
              key.equals("g1")
                  ? tell(Math.max(0, Integer.parseInt(value) - 1), isFaulty)
                  : new Reply(ReplyStatus.OK, "[]", "");
          default -> tell(Math.max(0, Integer.parseInt(value) - 1), isFaulty);
        };
      }

      @Override
      public String node() {
        return node;
      }
    };
  }

  private Reply tell(int from, boolean isFaulty) {
    if (isFaulty && from >= KNOWN && fault == Fault.REFUSES) {
      return new Reply(ReplyStatus.FAILED, null, "it does not want to");
    }
    int end = isFaulty ? KNOWN : elements.size();
    int begin = Math.min(from, end);
    return new Reply(
        ReplyStatus.OK,
        Edn.print(elements.subList(begin, begin + Math.min(mostTold, end - begin))),
        "");
  }

  /** Everybody writes twenty elements, and then each node in turn is read to the end. */
  private Verdict verdict(String name) throws Exception {
    Workload workload = Workloads.named(name, 4, () -> time.addAndGet(SECOND / 20));
    List<Op> ops = new ArrayList<>();
    for (long value = 1; value <= 20; value++) {
      boolean isLog = name.equals("log");
      Op write = Op.invoke(0, isLog ? "send" : "write", isLog ? 1L : null, value, time.get());
      ops.add(write);
      ops.add(workload.execute(write, client("n2"), time::get));
    }
    for (long node = 1; node <= 3; node++) {
      for (Op read : workload.finalReads(node, time.get())) {
        ops.add(Op.invoke(node, read.f(), read.key(), read.value(), time.get()));
        ops.add(workload.execute(ops.getLast(), client("n" + node), time::get));
      }
    }
    return Checker.check(History.of(ops), workload.model(), CheckBudget.ofSeconds(5)).verdict();
  }

  @ParameterizedTest
  @CsvSource({
    "watch, DEAF, n1",
    "watch, DEAF, n2",
    "watch, DEAF, n3",
    "watch, REFUSES, n1",
    "watch, REFUSES, n2",
    "watch, REFUSES, n3",
    "log, DEAF, n1",
    "log, DEAF, n2",
    "log, DEAF, n3",
    "log, REFUSES, n1",
    "log, REFUSES, n2",
    "log, REFUSES, n3"
  })
  void aNodeThatTellsNothingMoreIsFoundAnywhere(String workload, Fault which, String node)
      throws Exception {
    faultyNode = node;
    fault = which;
    assertThat(verdict(workload)).isInstanceOf(Verdict.Invalid.class);
  }

  /** Whoever does not answer has told nothing wrong, also when it comes back at last. */
  @ParameterizedTest
  @ValueSource(strings = {"watch", "log"})
  void aNodeThatIsSilentForSomeTimeIsNotAccused(String workload) throws Exception {
    fault = Fault.SILENT;
    for (String node : List.of("n1", "n3")) {
      for (int seconds = 0; seconds < 80; seconds++) {
        faultyNode = "";
        elements.clear();
        time.set(0);
        faultyNode = node;
        faultUntil = seconds * SECOND;
        assertThat(verdict(workload))
            .as("%s is silent for %d s", node, seconds)
            .isInstanceOf(Verdict.Valid.class);
      }
    }
  }

  /** What it had told before counts, as the watcher goes on behind it at the next node. */
  @ParameterizedTest
  @ValueSource(strings = {"watch", "log"})
  void aNodeThatFallsSilentInTheMiddleIsNotAccused(String workload) throws Exception {
    fault = Fault.SILENT;
    mostTold = 3;
    for (String node : List.of("n1", "n3")) {
      for (int answers = 0; answers < 40; answers++) {
        faultyNode = "";
        elements.clear();
        time.set(0);
        faultyNode = node;
        healthyAnswers = answers;
        assertThat(verdict(workload))
            .as("%s is silent after %d answers", node, answers)
            .isInstanceOf(Verdict.Valid.class);
      }
    }
  }

  /** A follower may need some time for the last elements. */
  @Test
  void aNodeThatIsBehindGetsTime() throws Exception {
    faultyNode = "n1";
    faultUntil = 10 * SECOND;
    assertThat(verdict("watch")).isInstanceOf(Verdict.Valid.class);
    elements.clear();
    time.set(0);
    assertThat(verdict("log")).isInstanceOf(Verdict.Valid.class);
  }
}
