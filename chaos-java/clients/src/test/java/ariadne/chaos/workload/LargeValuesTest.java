package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LargeValuesTest {
  private static final long SECOND = 1_000_000_000;

  /** Stores what a function makes of each value, and refuses the value if that is null. */
  private static final class LimitedStore extends ScriptedDatabase {
    private final Map<String, String> values = new HashMap<>();
    private final List<Integer> sizes = new ArrayList<>();
    private UnaryOperator<String> storing;
    private long bytes;
    private ReplyStatus refusal = ReplyStatus.FAILED;

    LimitedStore(UnaryOperator<String> storing) {
      this.storing = storing;
    }

    @Override
    public Reply get(String key) {
      bytes += values.getOrDefault(key, "").length();
      return new Reply(ReplyStatus.OK, values.get(key), "");
    }

    @Override
    public Reply put(String key, String value) {
      bytes += value.length();
      sizes.add(value.length());
      String stored = storing.apply(value);
      if (stored == null) {
        return new Reply(refusal, null, "too large");
      }
      values.put(key, stored);
      return new Reply(ReplyStatus.OK, null, "");
    }

    @Override
    public Reply cas(String key, String expected, String value) {
      return new Reply(ReplyStatus.UNSUPPORTED, null, "no cas");
    }
  }

  private static Workload calibrated(String name, LimitedStore store) {
    Workload workload = Workloads.named(name, 10);
    workload.adaptTo(trial -> {
      try {
        return trial.ask(store).status() == ReplyStatus.OK;
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    });
    store.sizes.clear();
    store.bytes = 0;
    return workload;
  }

  private static List<Op> run(Workload workload, Database store, int seconds, int rate)
      throws InterruptedException {
    Random random = new Random(1);
    List<Op> completions = new ArrayList<>();
    for (long now = 0; now < seconds * SECOND; now += SECOND / rate) {
      completions.add(workload.execute(workload.next(0, random, now), store, () -> 0));
    }
    return completions;
  }

  @ParameterizedTest
  @CsvSource({
    "register, 1000000, 256000",
    "register, 65536, 17000",
    "register, 4096, 0",
    "register:large=17, 1000000, 17000",
    "register:large=0, 1000000, 0"
  })
  void valuesAreAsLargeAsTheStoreAndTheUserAllow(String name, int limit, int largest)
      throws InterruptedException {
    List<UnaryOperator<String>> limits =
        List.of(
            it -> it.length() > limit ? null : it,
            it -> it.substring(0, Math.min(limit, it.length())));
    for (UnaryOperator<String> storing : limits) {
      LimitedStore store = new LimitedStore(storing);
      Workload workload = calibrated(name, store);
      List<Op> history = run(workload, store, 60, 200);
      assertThat(workload.largestValueBytes()).isEqualTo(largest);
      assertThat(store.sizes.stream().filter(it -> it > 100).distinct())
          .containsExactlyElementsOf(
              LargeValues.SIZES.stream().filter(it -> it <= largest).toList());
      assertThat(history).noneMatch(it -> it.value() instanceof String);
    }
  }

  @ParameterizedTest
  @CsvSource({"FAILED, false", "INDETERMINATE, true"})
  void onlyACleanRejectionIsASilentLimit(ReplyStatus refusal, boolean warns) {
    LimitedStore store = new LimitedStore(it -> it.length() > 20_000 ? null : it);
    store.refusal = refusal;
    List<Reply> replies = new ArrayList<>();

    new LargeValues()
        .adaptTo(
            trial -> {
              replies.add(assertDoesNotThrow(() -> trial.ask(store)));
              return replies.getLast().status() == ReplyStatus.OK;
            },
            Long.MAX_VALUE);

    assertThat(replies).hasSize(3);
    assertThat(replies.getLast().status()).isEqualTo(ReplyStatus.UNSUPPORTED);
    assertThat(replies.getLast().reason().contains("too large")).isEqualTo(warns);
  }

  @Test
  void theBytesPerSecondAreBoundedAtAnyRate() throws InterruptedException {
    LimitedStore store = new LimitedStore(it -> it);
    var _ = run(calibrated("register", store), store, 20, 5_000);
    assertThat(store.bytes).isBetween(20 * 150_000L, 20 * 250_000L);
  }

  @Test
  void anyDamageToALargeValueIsAValueThatNobodyWrote() throws InterruptedException {
    List<UnaryOperator<String>> damages =
        List.of(
            it -> it.substring(0, 4096),
            it -> it.substring(1),
            it -> it + it,
            it -> it.substring(0, 4100) + (it.charAt(4100) == '1' ? 2 : 1) + it.substring(4101),
            it -> it.substring(0, 12),
            it -> Long.toString(Long.parseLong(it.substring(1, 12))));
    for (UnaryOperator<String> damage : damages) {
      LimitedStore store = new LimitedStore(it -> it);
      Workload workload = calibrated("register", store);
      store.storing = it -> it.length() > 4096 ? damage.apply(it) : it;
      List<Op> history = run(workload, store, 10, 200);
      List<Object> large =
          history.stream()
              .filter(it -> it.f().equals("write") && (Long) it.key() > 1_000_000)
              .map(Op::value)
              .toList();
      assertThat(history)
          .filteredOn(it -> it.f().equals("read") && (Long) it.key() > 1_000_000)
          .filteredOn(it -> it.value() != null)
          .isNotEmpty()
          .noneMatch(it -> large.contains(it.value()))
          .allMatch(it -> it.value().toString().length() < 300);
    }
  }
}
