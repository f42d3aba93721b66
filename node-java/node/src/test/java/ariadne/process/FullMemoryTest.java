package ariadne.process;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.wire.ClientResponse;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real nodes with the heap of {@code ./ariadne up}, filled to their quota. They stay full under
 * load for {@code -Dariadne.full.seconds=N} (3). {@code -Dariadne.value.bytes=N} sets the length of
 * the values (16384).
 */
@Tag("slow")
class FullMemoryTest {
  private static final String HEAP = "256m";
  private static final int WRITERS = 4;

  /** Bytes of the values that each writer sends at one time. */
  private static final int BATCH_BYTES = 1 << 20;

  private static final int MOST_IN_BATCH = 512;

  private final long seed = Long.getLong("ariadne.seed", System.nanoTime());
  private final long fullNanos = Long.getLong("ariadne.full.seconds", 3) * 1_000_000_000;
  private final int valueBytes = Integer.getInteger("ariadne.value.bytes", 16_384);
  private final int batch = Math.min(MOST_IN_BATCH, BATCH_BYTES / valueBytes);

  @TempDir private Path dir;

  /** One client, which remembers its puts. */
  private final class Writer {
    private final AriadneClient client;
    private final String name;
    private final Random random;
    private final ArrayDeque<String> held = new ArrayDeque<>();

    /** Keys of indeterminate puts: the leader was lost meanwhile. */
    private final ArrayDeque<String> indeterminate = new ArrayDeque<>();

    private int next;
    private long puts;
    private long refused;
    private long gets;
    private long deletes;

    Writer(AriadneClient client, int number) {
      this.client = client;
      this.name = "w" + number + "-";
      this.random = new Random(seed + number);
    }

    /** Puts new keys. Returns whether one was refused because the node is full. */
    private boolean put(int count) {
      List<String> keys = IntStream.range(0, count).mapToObj(i -> name + next++).toList();
      List<CompletableFuture<Outcome<ExecutedRequest>>> all =
          keys.stream().map(key -> client.put(bytes(key), value(key))).toList();
      boolean full = false;
      for (int i = 0; i < count; i++) {
        Outcome<ExecutedRequest> outcome = AriadneClient.await(all.get(i));
        if (outcome instanceof Outcome.Failed<?> no) {
          assertThat(no.reason()).as(no.why()).isEqualTo(Outcome.FailureReason.FULL);
          assertThat(no.why()).contains("delete keys, or raise quota.bytes");
          refused++;
          full = true;
        } else if (outcome instanceof Outcome.Indeterminate<?>) {
          indeterminate.add(keys.get(i));
        } else {
          assertThat(outcome).isInstanceOf(Outcome.Ok.class);
          held.add(keys.get(i));
          puts++;
        }
      }
      return full;
    }

    private void get(int count) {
      List<String> keys = held.stream().skip(random.nextInt(held.size())).limit(count).toList();
      List<CompletableFuture<Outcome<ClientResponse.ReadResult>>> all =
          keys.stream().map(key -> client.get(bytes(key))).toList();
      for (int i = 0; i < keys.size(); i++) {
        assertThat(ok(all.get(i)).entry().value()).isEqualTo(value(keys.get(i)));
        gets++;
      }
    }

    private void delete(int count) {
      List<CompletableFuture<Outcome<ExecutedRequest>>> all = new ArrayList<>();
      while (all.size() < count && !held.isEmpty()) {
        all.add(client.delete(bytes(held.remove())));
      }
      all.forEach(FullMemoryTest::ok);
      deletes += all.size();
    }

    /** Puts until the nodes are full. */
    Void fill() {
      while (!put(batch)) {
        assertThat(next).as("keys that had room").isLessThan(1_000_000);
      }
      return null;
    }

    /** Reads, deletes, and puts more than fits. */
    Void overload(long endNanos) {
      while (System.nanoTime() < endNanos) {
        get(batch);
        delete(batch / 4);
        put(batch);
      }
      return null;
    }

    Void empty() {
      held.addAll(indeterminate);
      while (!held.isEmpty()) {
        delete(batch);
      }
      return null;
    }
  }

  private Bytes value(String key) {
    return Bytes.of(Arrays.copyOf(bytes(key).array(), valueBytes));
  }

  private interface WriterAction {
    Void does(Writer writer);
  }

  private static void all(List<Writer> writers, WriterAction work) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
      List<Future<Void>> ends = new ArrayList<>();
      writers.forEach(writer -> ends.add(threads.submit(() -> work.does(writer))));
      for (Future<Void> end : ends) {
        end.get();
      }
    }
  }

  private static long sum(List<Writer> writers, ToLongFunction<Writer> count) {
    return writers.stream().mapToLong(count).sum();
  }

  /** Waits until all nodes have the same state. Returns the status of each. */
  private List<Map<String, String>> settled(ProcessCluster cluster) throws Exception {
    List<AriadneClient> each =
        IntStream.range(0, cluster.size())
            .mapToObj(node -> {
              assertThat(cluster.runs(node)).as("seed %d: n%d runs", seed, node + 1).isTrue();
              return cluster.clientOf(node);
            })
            .toList();
    List<Map<String, String>> states =
        ProcessCluster.await(
            () -> each.stream().map(client -> ok(client.status()).entries()).toList(),
            all -> all.stream().map(state -> state.get("state-hash")).distinct().count() == 1);
    each.forEach(AriadneClient::close);
    assertThat(states)
        .extracting(state -> state.get("memory"))
        .as("seed %d: %s", seed, states)
        .containsOnly(states.getFirst().get("memory"));
    return states;
  }

  /** The third node starts when the others are full, and must catch up. */
  @Test
  void readsAndDeletesWorkInAFullClusterAndWritesWorkAgainLater() throws Exception {
    System.out.println("seed " + seed);
    try (ProcessCluster cluster =
        new ProcessCluster(dir, 3, List.of("snapshot.blocks=500", "log=drop"))) {
      cluster.heap = HEAP;
      cluster.start(0);
      cluster.start(1);
      List<Writer> writers =
          IntStream.range(0, WRITERS).mapToObj(i -> new Writer(cluster.client(i % 2), i)).toList();
      long began = System.nanoTime();
      all(writers, Writer::fill);
      System.out.printf(
          "full after %d s, with %d keys%n",
          (System.nanoTime() - began) / 1_000_000_000, sum(writers, w -> w.held.size()));
      cluster.start(2);
      long end = System.nanoTime() + fullNanos;
      all(writers, writer -> writer.overload(end));
      List<Map<String, String>> full = settled(cluster);
      assertThat(full)
          .allSatisfy(state -> assertThat(state.get("warning")).contains("delete keys"));
      System.out.printf(
          "%s: %d puts done, %d refused, %d indeterminate; %d reads, %d deletes," + " all done%n",
          full.getFirst().get("memory"),
          sum(writers, w -> w.puts),
          sum(writers, w -> w.refused),
          sum(writers, w -> w.indeterminate.size()),
          sum(writers, w -> w.gets),
          sum(writers, w -> w.deletes));
      all(writers, Writer::empty);
      assertThat(writers).noneMatch(writer -> writer.put(batch));
      assertThat(settled(cluster)).allSatisfy(state -> assertThat(state.get("warning")).isEmpty());
    }
  }

  private static <T> T ok(CompletableFuture<Outcome<T>> future) {
    Outcome<T> outcome = AriadneClient.await(future);
    assertThat(outcome).isInstanceOf(Outcome.Ok.class);
    return ((Outcome.Ok<T>) outcome).value();
  }
}
