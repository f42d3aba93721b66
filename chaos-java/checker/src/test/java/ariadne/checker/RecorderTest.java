package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RecorderTest {
  private final Recorder recorder = new Recorder();

  private List<Op> entries() {
    return recorder.history().ops();
  }

  @Test
  void the_message_is_the_sentence_of_the_counterexample() {
    recorder.write("x", 1, () -> {});
    recorder.write("x", 2, () -> {});
    assertThat(recorder.read("x", () -> 1)).isEqualTo(1);
    assertThatThrownBy(recorder::assertLinearizable)
        .isInstanceOf(AssertionError.class)
        .hasMessageMatching(
            "Key \"x\": read by process 0 returned 1; but process 0 had replaced it with 2,"
                + " acknowledged .* before that read began\\.");
  }

  /** If an entry had a wrong place, a correct register would seem wrong now and then. */
  @Test
  void correct_structures_are_linearizable() {
    AtomicReference<Integer> register = new AtomicReference<>();
    recorder.inThreads(
        4,
        500,
        i -> {
          Integer before = recorder.read("register", register::get);
          recorder.cas("register", before, i, () -> register.compareAndSet(before, i));
          recorder.write("register", -i, () -> register.set(-i));
        });
    recorder.assertLinearizable();
    Recorder sets = new Recorder();
    Set<Integer> set = ConcurrentHashMap.newKeySet();
    sets.inThreads(4, 100, i -> sets.add("set", i, () -> set.add(i)));
    sets.read("set", () -> set);
    sets.assertLinearizable();
    Recorder queues = new Recorder();
    Queue<Integer> queue = new ConcurrentLinkedQueue<>();
    queues.inThreads(
        4,
        1_000,
        i -> {
          queues.enqueue("queue", i, () -> queue.add(i));
          queues.dequeue("queue", queue::poll);
        });
    queues.assertLinearizable();
    Recorder counters = new Recorder();
    AtomicLong counter = new AtomicLong();
    counters.inThreads(
        4,
        1_000,
        i -> {
          counters.increment("counter", 2, () -> counter.addAndGet(2));
          counters.count("counter", counter::get);
        });
    counters.assertLinearizable();
  }

  @Test
  void an_operation_is_open_while_it_runs() {
    List<History> during = new ArrayList<>();
    recorder.write(
        "x",
        1,
        () -> {
          during.add(recorder.history());
          recorder.inThreads(1, 1, i -> recorder.read("x", () -> null));
        });
    assertThat(during.getFirst().ops()).extracting(Op::type).containsExactly(OpType.INVOKE);
    assertThat(entries())
        .extracting(op -> op.f() + " " + op.type())
        .containsExactly("write INVOKE", "read INVOKE", "read OK", "write OK");
    recorder.assertLinearizable();
  }

  @Test
  void an_exception_means_what_the_caller_says() throws Exception {
    recorder
        .failedIf(e -> e.getMessage().equals("refused"))
        .indeterminateIf(e -> e instanceof TimeoutException);
    recorder.write(
        "x",
        1,
        () -> {
          throw new IOException("refused");
        });
    assertThat(
            recorder.<Integer, TimeoutException>read(
                "x",
                () -> {
                  throw new TimeoutException("late");
                }))
        .isNull();
    assertThatThrownBy(() ->
            recorder.write(
                "x",
                2,
                () -> {
                  throw new IOException("a bug");
                }))
        .hasMessage("a bug");
    assertThat(entries())
        .extracting(Op::type)
        .containsExactly(
            OpType.INVOKE, OpType.FAIL, OpType.INVOKE, OpType.INFO, OpType.INVOKE, OpType.INFO);
    assertThat(entries().get(3).error()).isEqualTo("java.util.concurrent.TimeoutException: late");
    assertThatThrownBy(recorder::assertLinearizable)
        .hasMessage("No recorded operation succeeded, so there is nothing to check.");
    recorder.read("x", () -> 2);
    recorder.assertLinearizable();
    recorder.read("x", () -> 1);
    assertThatThrownBy(recorder::assertLinearizable).hasMessageContaining("returned 1");
  }

  @Test
  void values_are_copies() {
    List<Object> list = new ArrayList<>(Arrays.asList(1, null, (short) 3));
    recorder.write(7, list, () -> {});
    list.clear();
    recorder.read(7L, () -> new int[] {1, 2});
    recorder.read(7L, () -> Optional.of(Set.of((byte) 5)));
    recorder.read(7L, Optional::empty);
    recorder.read(7L, () -> Map.of("a", 1));
    recorder.read(7L, () -> OpType.OK);
    assertThat(entries()).extracting(Op::key).containsOnly(7L);
    assertThat(entries())
        .filteredOn(op -> op.type() == OpType.OK)
        .extracting(Op::value)
        .containsExactly(
            Arrays.asList(1L, null, 3L), List.of(1L, 2L), Set.of(5L), null, Map.of("a", 1L), "OK");
  }

  /** No thread gets through the barrier alone. */
  @Test
  void threads_work_at_the_same_time_and_get_different_numbers() throws Exception {
    CyclicBarrier together = new CyclicBarrier(3);
    Set<Integer> numbers = ConcurrentHashMap.newKeySet();
    for (int run = 0; run < 2; run++) {
      recorder.inThreads(
          3,
          10,
          i -> {
            together.await();
            numbers.add(i);
          });
    }
    assertThat(numbers).hasSize(60).contains(1, 60);
  }

  @Test
  void the_exception_of_a_thread_ends_the_test() {
    AtomicLong calls = new AtomicLong();
    assertThatThrownBy(() ->
            recorder.inThreads(
                2,
                1_000_000_000,
                i -> {
                  if (calls.incrementAndGet() == 1_000) {
                    throw new IOException("thrown by a thread");
                  }
                }))
        .isInstanceOf(IOException.class)
        .hasMessage("thrown by a thread");
  }
}
