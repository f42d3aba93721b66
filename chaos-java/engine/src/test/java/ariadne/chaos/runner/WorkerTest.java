package ariadne.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.cluster.ManualClock;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.workload.BadAnswer;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workload;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import ariadne.faults.steps.LoadMix;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever a client does, each invocation in the history has one completion. */
final class WorkerTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int FINAL_READS = 8;

  private final ManualClock clock = new ManualClock();
  private final HistoryRecorder recorder = new HistoryRecorder(clock);
  private final List<String> events = new ArrayList<>();
  private final Deque<String> script = new ArrayDeque<>();

  /** How long the history was when each operation was executed. */
  private final List<Integer> lengths = new ArrayList<>();

  private boolean refusesWrites;
  private boolean openFails;
  private boolean closeFails;
  private boolean isReusable;

  @Test
  void anIndeterminateOperationEndsItsProcess() {
    script.addAll(List.of("ok", "info", "ok", "fail", "info", "ok"));
    worker(2, 6).run();
    assertThat(processes()).containsExactly(2L, 2L, 17L, 17L, 17L, 32L);
    assertThat(events)
        .containsExactly("open 2", "close 2", "open 17", "close 17", "open 32", "close 32");
    assertComplete();
  }

  @Test
  void aReusableClientContinuesAsTheNextProcess() {
    isReusable = true;
    script.addAll(List.of("ok", "info", "ok", "info", "ok"));
    worker(2, 5).run();
    assertThat(processes()).containsExactly(2L, 2L, 17L, 17L, 32L);
    assertThat(events).containsExactly("open 2", "close 2");
    assertComplete();
  }

  @Test
  void everyNodeGetsARequestEvenFromOneSlowClient() {
    TestSpec plan =
        TestFixture.plan(
            "register", 5, 20, 0.01, 1, List.of(), TestSpec.DEFAULT_STORE, Contract.NONE);
    for (int i = 0; i < plan.workers(); i++) {
      new Worker(i, plan, workload(9), Client::new, recorder, new ManualClock(), () -> 20 * SECOND)
          .run();
    }
    assertThat(processes()).contains(0L, 1L, 2L, 3L, 4L);
  }

  @Test
  void noOperationBeginsIfTheTimeLimitPassesWhileItsClientStarts() {
    script.addAll(List.of("info", "ok"));
    LongSupplier endNanos = () -> events.contains("open 17") ? 0 : Long.MAX_VALUE;
    new Worker(2, plan(300), workload(2), Client::new, recorder, clock, endNanos).run();
    assertThat(processes()).containsExactly(2L);
    assertThat(events).endsWith("close 17");
  }

  @ParameterizedTest
  @CsvSource({
    "USUAL, 240, 16, read write cas",
    "READS, 240, 16, read",
    "WRITES, 240, 64, write",
    "WRITES, 150, 10, write"
  })
  void theLoadSelectsTheOperationsAndOnlyTheDefaultRateHasBursts(
      LoadMix load, int rate, int perSecond, String kinds) {
    Workload register = Workloads.named("register", 15);
    new Worker(0, plan(rate), register, Client::new, recorder, clock, () -> 50 * SECOND)
        .withLoad(() -> load, () -> 1)
        .run();

    assertThat(completions()).extracting(Op::f).containsOnly(kinds.split(" "));
    assertThat(completions()).hasSizeBetween(42 * perSecond, 58 * perSecond);
  }

  @Test
  void aNodeThatRefusesGetsNoBurst() {
    refusesWrites = true;
    Workload register = Workloads.named("register", 15);
    new Worker(0, plan(240), register, Client::new, recorder, clock, () -> 50 * SECOND)
        .withLoad(() -> LoadMix.WRITES, () -> 1)
        .run();

    assertThat(completions()).hasSizeBetween(42 * 16, 58 * 16);
  }

  /** Else others could see a write before it began. */
  @Test
  void anInvocationIsRecordedBeforeItIsExecuted() {
    script.addAll(List.of("ok", "info", "fail"));
    worker(0, 3).run();
    assertThat(lengths).containsExactly(1, 3, 5);
  }

  @Test
  void anExceptionMakesAnOperationIndeterminate() {
    script.addAll(List.of("throw", "ok"));
    worker(0, 2).run();
    assertThat(completions()).extracting(Op::type).containsExactly(OpType.INFO, OpType.OK);
    assertThat(completions().getFirst().error())
        .isEqualTo("client failed: java.lang.IllegalStateException: broken");
    assertThat(processes()).containsExactly(0L, 15L);
    assertThat(events).containsExactly("open 0", "close 0", "open 15", "close 15");
    assertComplete();
  }

  /** Else a client that prints a greeting would make half of all operations indeterminate. */
  @Test
  void anAnswerThatCannotBeReadEndsTheTest() {
    script.addAll(List.of("ok", "unreadable", "ok"));
    worker(0, 3).run();
    assertThat(completions()).hasSize(2);
    assertThat(recorder.isOpen()).isFalse();
    assertThatThrownBy(recorder::requireReadableAnswers).hasMessage("answered hello");
    assertComplete();
  }

  @Test
  void aClientThatCannotBeOpenedMakesItsOperationIndeterminate() {
    openFails = true;
    worker(0, 3).run();
    assertThat(processes()).containsExactly(0L, 15L, 30L);
    assertThat(completions()).allMatch(op -> op.type() == OpType.INFO);
    assertComplete();
  }

  @Test
  void aFailedCloseDoesNotEndTheWorker() {
    closeFails = true;
    script.addAll(List.of("info", "ok", "info", "ok"));
    worker(0, 4).run();
    assertThat(processes()).containsExactly(0L, 15L, 15L, 30L);
    assertThat(events)
        .containsExactly("open 0", "close 0", "open 15", "close 15", "open 30", "close 30");
    assertComplete();
  }

  @Test
  void anInterruptedOperationHasACompletion() {
    script.addAll(List.of("ok", "interrupt", "ok"));
    worker(0, 3).run();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(completions()).extracting(Op::type).containsExactly(OpType.OK, OpType.INFO);
    assertThat(events).containsExactly("open 0", "close 0");
    assertComplete();
  }

  @Test
  void anErrorIsThrownAfterTheCompletionIsRecorded() {
    script.add("error");
    assertThatThrownBy(worker(0, 1)::run).isInstanceOf(AssertionError.class);
    assertThat(completions()).singleElement().matches(op -> op.type() == OpType.INFO);
    assertThat(events).containsExactly("open 0", "close 0");
    assertComplete();
  }

  @Test
  void allWorkersTogetherKeepTheRate() {
    TestSpec plan = plan(300);
    for (int i = 0; i < 15; i++) {
      ManualClock own = new ManualClock();
      new Worker(i, plan, workload(1_000_000), Client::new, recorder, own, () -> 20 * SECOND).run();
      assertThat(own.getAsLong()).isLessThanOrEqualTo(20 * SECOND);
    }
    System.out.println("seed " + plan.seed());
    assertThat(recorder.okCount()).isBetween(5_700L, 6_300L);
  }

  @Test
  void aStallIsNotFollowedByABurst() {
    script.add("slow");
    new Worker(0, plan(15), workload(1_000_000), Client::new, recorder, clock, () -> 20 * SECOND)
        .run();
    List<Op> ops = recorder.ops();
    for (int i = 2; i < ops.size(); i += 2) {
      assertThat(ops.get(i).timeNanos()).isGreaterThanOrEqualTo(ops.get(i - 1).timeNanos());
    }
    assertThat(recorder.okCount()).isBetween(4L, 25L);
  }

  @Test
  void slowResponsesDoNotLowerTheRate() {
    script.addAll(Collections.nCopies(3_000, "busy"));
    TestSpec plan = plan(15);
    System.out.println("seed " + plan.seed());
    new Worker(0, plan, workload(1_000_000), Client::new, recorder, clock, () -> 2_000 * SECOND)
        .run();
    assertThat(recorder.okCount()).isBetween(1_900L, 2_100L);
  }

  @Test
  void noOperationStartsWhenTheHistoryIsFull() {
    HistoryRecorder small = new HistoryRecorder(clock, 20 * HistoryRecorder.ENTRY_BYTES);
    new Worker(0, plan(15), workload(1_000_000), Client::new, small, clock, () -> 2_000 * SECOND)
        .run();
    assertThat(small.isFull()).isTrue();
    assertThat(small.okCount()).isEqualTo(10);
    assertThat(small.ops()).hasSize(20);
  }

  @Test
  void finalReadsContinueAfterAnException() throws Exception {
    script.addAll(List.of("ok", "throw", "ok", "ok"));
    worker(7, 0).finalReads();
    assertThat(processes()).containsExactly(7L, 7L, 22L, 22L, 22L, 22L, 22L, 22L);
    assertThat(events).containsExactly("open 7", "close 7", "open 22", "close 22");
    assertComplete();
  }

  /** The client of process p speaks to node p mod n, here of five nodes. */
  @Test
  void finalReadsStayAtTheirNode() throws Exception {
    script.addAll(List.of("throw", "throw", "ok"));
    TestSpec plan =
        TestFixture.plan("queue", 5, 20, 15, 12, List.of(), TestSpec.DEFAULT_STORE, Contract.NONE);
    new Worker(7, plan, workload(0), Client::new, recorder, clock, () -> Long.MAX_VALUE)
        .finalReads();
    assertThat(processes()).startsWith(7L, 67L, 127L);
  }

  @Test
  void aClientStaysWithItsNodeAfterAnIndeterminateOperation() {
    script.addAll(List.of("info", "info", "ok"));
    TestSpec plan =
        TestFixture.plan(
            "register", 3, 20, 15, 20, List.of(), TestSpec.DEFAULT_STORE, Contract.NONE);

    new Worker(7, plan, workload(3), Client::new, recorder, clock, () -> Long.MAX_VALUE).run();

    assertThat(processes()).containsExactly(7L, 67L, 127L);
  }

  @Test
  void aShardThatHangsDoesNotProlongTheFinalReadsWithoutBound() throws Exception {
    script.addAll(List.of("hang", "ok", "hang", "ok", "hang"));

    worker(7, 0).finalReads();

    assertThat(completions()).hasSize(5);
  }

  /** Else a node that never answers would take a minute and more. */
  @Test
  void aNodeThatFailsAllFinalReadsIsAskedNoMore() throws Exception {
    script.addAll(List.of("late", "ok", "late", "late", "late", "late", "late"));
    worker(7, 0).finalReads();
    assertThat(completions()).hasSize(6);
    script.addAll(Collections.nCopies(FINAL_READS, "fail")); // At once, so it costs no time.
    worker(8, 0).finalReads();
    assertThat(completions()).hasSize(6 + FINAL_READS);
  }

  @ParameterizedTest
  @CsvSource({"broadcast, 0, 1", "broadcast, 2, 3", "final-counter, 1, 2", "broadcast, 9, 4"})
  void aFinalReadThatDecidesAloneIsRetriedAFewTimes(String name, int losses, int reads)
      throws Exception {
    script.addAll(Collections.nCopies(losses, "fail"));
    Workload workload = Workloads.named(name, 1);
    new Worker(7, plan(300), workload, Client::new, recorder, clock, () -> 0).finalReads();
    assertThat(completions()).hasSize(reads).allMatch(Op::isFinal);
    assertThat(completions().getLast().type()).isEqualTo(losses < reads ? OpType.OK : OpType.FAIL);
  }

  @Test
  void theLastPassRetriesAFinalRead() throws Exception {
    script.addAll(List.of("info", "fail"));

    worker(7, 0).asLastChance().finalReads();

    assertThat(completions()).hasSize(2 + FINAL_READS).noneMatch(Op::isFinal);
    assertThat(completions()).filteredOn(it -> it.type() == OpType.OK).hasSize(FINAL_READS);
  }

  @Test
  void aFailedReadShowsThatTheHistoryHasKeys() {
    for (String name : List.of("register", "set", "queue", "lock", "counter")) {
      HistoryRecorder all = new HistoryRecorder(clock);
      Op write = Op.invoke(3, name.equals("set") ? "add" : "write", 1L, 8L, 5);
      all.add(write);
      all.add(write.ok(6));
      assertThat(readBack(all).withoutKeys()).isPresent();
      new Worker(7, plan(300), Workloads.named(name, 20), Client::new, all, clock, () -> 0)
          .failedRead("no node runs");
      assertThat(readBack(all).withoutKeys()).isEmpty();
      assertThat(readBack(all).ops())
          .isEqualTo(all.ops())
          .hasSize(4)
          .last()
          .matches(op -> op.process().equals(7L) && op.type() == OpType.FAIL);
    }
    assertThat(events).isEmpty();
  }

  private static History readBack(HistoryRecorder recorder) {
    return HistoryReader.read(
        new StringReader(
            recorder.ops().stream().map(HistoryWriter::line).collect(Collectors.joining("\n"))),
        "run");
  }

  private Worker worker(int number, int operations) {
    return new Worker(
        number,
        plan(300),
        workload(operations),
        Client::new,
        recorder,
        clock,
        () -> Long.MAX_VALUE);
  }

  static TestSpec plan(double rate) {
    return TestFixture.plan(
        "register", 5, 20, rate, 15, List.of(), TestSpec.DEFAULT_STORE, Contract.NONE);
  }

  private List<Op> completions() {
    return recorder.ops().stream().filter(op -> op.type() != OpType.INVOKE).toList();
  }

  private List<Object> processes() {
    return completions().stream().map(Op::process).toList();
  }

  /** Each invocation has one completion, and a process has one operation at a time. */
  private void assertComplete() {
    Map<Object, Op> open = new HashMap<>();
    Set<Object> ended = new HashSet<>();
    for (Op op : recorder.ops()) {
      if (op.type() == OpType.INVOKE) {
        assertThat(ended).doesNotContain(op.process());
        assertThat(open.put(op.process(), op)).isNull();
      } else {
        assertThat(open.remove(op.process())).isNotNull();
        if (op.type() == OpType.INFO) {
          ended.add(op.process());
        }
      }
    }
    assertThat(open).isEmpty();
  }

  private final class Client implements Database {
    private final long process;

    private Client(long process) {
      if (openFails) {
        throw new IllegalStateException("no such node");
      }
      this.process = process;
      events.add("open " + process);
    }

    @Override
    public Reply get(String key) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Reply put(String key, String value) {
      if (refusesWrites) {
        return Reply.declined("no leader");
      }
      throw new UnsupportedOperationException();
    }

    @Override
    public Reply cas(String key, String expected, String value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Reply call(String function, String key, String value) {
      return new Reply(script.poll() == null ? ReplyStatus.OK : ReplyStatus.FAILED, null, "");
    }

    @Override
    public String node() {
      return "n1";
    }

    @Override
    public boolean isReusable() {
      return isReusable;
    }

    @Override
    public void close() {
      events.add("close " + process);
      if (closeFails) {
        throw new IllegalStateException("still busy");
      }
    }
  }

  /** A workload with a limited number of operations. Then it advances the clock to the end. */
  private Workload workload(int operations) {
    return new Workload() {
      private int remaining = operations;

      @Override
      public String name() {
        return "scripted";
      }

      @Override
      public SequentialModel model() {
        return SequentialModel.REGISTER;
      }

      @Override
      public List<TrialOperation> trials() {
        return List.of();
      }

      @Override
      public Op next(long process, Random random, long timeNanos) {
        if (--remaining <= 0) {
          clock.waitUntil(Long.MAX_VALUE);
        }
        return Op.invoke(process, "read", null, null, timeNanos);
      }

      @Override
      public Op execute(Op op, Database database, LongSupplier time) throws InterruptedException {
        lengths.add(recorder.ops().size());
        return completion(op, script.isEmpty() ? "ok" : script.remove(), time.getAsLong());
      }

      @Override
      public List<Op> finalReads(long process, long timeNanos) {
        Op read = Op.invoke(process, "read", null, null, timeNanos);
        return Collections.nCopies(FINAL_READS, read);
      }
    };
  }

  private Op completion(Op op, String outcome, long now) throws InterruptedException {
    switch (outcome) {
      case "unreadable" -> throw new BadAnswer("answered hello");
      case "throw" -> throw new IllegalStateException("broken");
      case "error" -> throw new AssertionError("worse");
      case "interrupt" -> throw new InterruptedException();
      case "slow" -> clock.advanceMillis(15_000);
      case "late" -> clock.advanceMillis(9_000);
      case "hang" -> clock.advanceMillis(25_000);
      case "busy" -> clock.advanceMillis(750);
      default -> {}
    }
    return switch (outcome) {
      case "info" -> op.info("timed out", now);
      case "fail", "late", "hang" -> op.fail("no leader", now);
      default -> op.ok(now);
    };
  }
}
