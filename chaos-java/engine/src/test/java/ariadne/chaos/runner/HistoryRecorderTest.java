package ariadne.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.TimeSpan;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class HistoryRecorderTest {
  private final HistoryRecorder recorder = new HistoryRecorder();
  private final Op read = Op.invoke(1, "read", 1L, null, 0);

  @Test
  void unavailabilityCountsFromTheStart() {
    recorder.add(read.ok(80));
    recorder.add(read.ok(90));
    recorder.end(100);
    assertThat(recorder.unavailable()).isEqualTo(new TimeSpan(0, 80));
  }

  @Test
  void onlyASuccessfulOperationEndsIt() {
    recorder.add(read.ok(10));
    recorder.add(read.fail("no leader", 20));
    recorder.add(read.info("timed out", 30));
    recorder.add(Op.nemesis("start-kill", "n1", 35));
    recorder.add(read.ok(50));
    recorder.end(60);
    assertThat(recorder.unavailable()).isEqualTo(new TimeSpan(10, 50));
    assertThat(recorder.okCount()).isEqualTo(2);
  }

  @Test
  void itLastsUntilTheEndIfNoOperationSucceeds() {
    recorder.add(read.ok(10));
    recorder.add(read.info("timed out", 60));
    recorder.end(100);
    assertThat(recorder.unavailable()).isEqualTo(new TimeSpan(10, 100));
  }

  @Test
  void laterOperationsDoNotCount() {
    recorder.add(read.ok(90));
    recorder.add(read.ok(105));
    recorder.end(100);
    recorder.add(read.ok(9_000));
    assertThat(recorder.unavailable()).isEqualTo(new TimeSpan(0, 90));
    assertThat(recorder.okCount()).isEqualTo(3);
    assertThat(recorder.ops()).hasSize(3);
  }

  @Test
  void timesOutOfOrderDoNotLengthenIt() {
    recorder.add(read.ok(40));
    recorder.add(read.ok(30));
    recorder.add(read.ok(60));
    recorder.end(70);
    assertThat(recorder.unavailable()).isEqualTo(new TimeSpan(0, 40));
  }

  @Test
  void operationsAreNumberedAsTheyCome() {
    recorder.add(read);
    recorder.add(Op.nemesis("start-kill", "n1", 5));
    recorder.add(read.ok(10));
    assertThat(recorder.ops()).extracting(Op::index).containsExactly(0L, 1L, 2L);
  }

  @Test
  void aFullRecorderStillRecordsCompletions() {
    HistoryRecorder small = new HistoryRecorder(2 * HistoryRecorder.ENTRY_BYTES);
    small.add(read);
    assertThat(small.isFull()).isFalse();
    small.add(Op.invoke(2, "read", 1L, null, 1));
    assertThat(small.isFull()).isTrue();
    small.add(read.ok(10));
    assertThat(small.ops()).hasSize(3);
  }

  @Test
  void largeSetsAndLongListsCountAsMore() {
    assertCountsAsMore(
        read.ok(Set.of(1L, 2L), 10),
        read.ok(LongStream.range(0, 100).boxed().collect(Collectors.toSet()), 10));
    assertCountsAsMore(
        read.ok(List.of(1L, 2L), 10), read.ok(LongStream.range(0, 200).boxed().toList(), 10));
    Op transaction = Op.invoke(1, "txn", null, Edn.parse("[[:r 3 nil] [:append 4 1]]"), 0);
    Object answer = Edn.parse("[[:r 3 [" + "7 ".repeat(200) + "]] [:append 4 1]]");
    assertCountsAsMore(transaction, transaction.ok(answer, 10));
  }

  private static void assertCountsAsMore(Op small, Op large) {
    HistoryRecorder recorder = new HistoryRecorder(10 * HistoryRecorder.ENTRY_BYTES);
    recorder.add(small);
    assertThat(recorder.isFull()).isFalse();
    recorder.add(large);
    assertThat(recorder.isFull()).isTrue();
  }
}
