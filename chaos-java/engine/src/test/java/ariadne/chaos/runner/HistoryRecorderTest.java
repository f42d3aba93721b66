package ariadne.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class HistoryRecorderTest {
  private final HistoryRecorder recorder = new HistoryRecorder(new AtomicLong()::incrementAndGet);
  private final Op read = Op.invoke(1, "read", 1L, null, 0);

  @Test
  void timesAndIndexesHaveOneOrderWhateverTheClientsMeasured() {
    try (var clients = Executors.newFixedThreadPool(8)) {
      for (int client = 0; client < 8; client++) {
        clients.execute(() -> LongStream.range(0, 5_000).forEach(i -> recorder.add(read.ok(-i))));
      }
    }

    assertThat(recorder.ops())
        .extracting(Op::index)
        .isEqualTo(LongStream.range(0, 40_000).boxed().toList());
    assertThat(recorder.ops()).extracting(Op::timeNanos).isSorted();
    assertThat(recorder.okCount()).isEqualTo(40_000);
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
    HistoryRecorder small = new HistoryRecorder(() -> 0, 2 * HistoryRecorder.ENTRY_BYTES);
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
    HistoryRecorder recorder = new HistoryRecorder(() -> 0, 10 * HistoryRecorder.ENTRY_BYTES);
    recorder.add(small);
    assertThat(recorder.isFull()).isFalse();
    recorder.add(large);
    assertThat(recorder.isFull()).isTrue();
  }
}
