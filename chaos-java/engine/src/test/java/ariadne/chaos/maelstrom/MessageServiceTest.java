package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageServiceTest {
  private static Map<String, Object> read(Object key) {
    return Map.of("type", "read", "key", key);
  }

  private static Map<String, Object> write(Object key, Object value) {
    return Map.of("type", "write", "key", key, "value", value);
  }

  private static Map<String, Object> cas(Object key, Object from, Object to) {
    return Map.of("type", "cas", "key", key, "from", from, "to", to);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lin-kv", "seq-kv"})
  void aStoreAnswersAsMaelstroms(String name) {
    MessageService store = MessageService.create(name, new Random(1));
    assertThat(store.answer("n1", read("a"))).containsEntry("code", 20L);
    assertThat(store.answer("n1", cas("a", 1L, 2L))).containsEntry("code", 20L);
    assertThat(store.answer("n1", write("a", 1L))).containsEntry("type", "write_ok");
    assertThat(store.answer("n1", read("a"))).containsEntry("value", 1L);
    assertThat(store.answer("n1", cas("a", 7L, 2L))).containsEntry("code", 22L);
    assertThat(store.answer("n1", cas("a", 1L, 2L))).containsEntry("type", "cas_ok");
    assertThat(store.answer("n1", read("a"))).containsEntry("value", 2L);
    Map<String, Object> creating = new HashMap<>(cas("b", 1L, 3L));
    creating.put("create_if_not_exists", true);
    assertThat(store.answer("n1", creating)).containsEntry("type", "cas_ok");
    assertThat(store.answer("n1", read("b"))).containsEntry("value", 3L);
    assertThat(store.answer("n1", Map.of("type", "delete"))).containsEntry("code", 10L);
  }

  /** Else a counter by compare-and-set would lose increments, and its author would be accused. */
  @Test
  void aSequentialStoreMayBeLateButLosesNothing() {
    for (long seed = 1; seed <= 20; seed++) {
      MessageService store = MessageService.create("seq-kv", new Random(seed));
      store.answer("n0", write("sum", 0L));
      long late = 0;
      Map<String, Long> seen = new HashMap<>();
      long sum = 0;
      for (int i = 0; i < 500; i++) {
        String node = "n" + i % 3;
        Object now = store.answer(node, read("sum")).get("value");
        if (now == null) {
          continue; // It has not heard of the first write.
        }
        assertThat((Long) now).isBetween(seen.getOrDefault(node, 0L), sum);
        late += now.equals(sum) ? 0 : 1;
        if (store.answer(node, cas("sum", now, (Long) now + 1)).get("type").equals("cas_ok")) {
          sum++;
        }
        seen.put(node, (Long) now);
      }
      assertThat(sum).as("seed %d", seed).isGreaterThan(50);
      assertThat(late).isPositive();
      store.answer("n0", write("end", 1L)); // Whoever writes sees the newest state.
      assertThat(store.answer("n0", read("sum"))).containsEntry("value", sum);
    }
  }

  @Test
  void timesOnlyGrow() {
    MessageService source = MessageService.create("lin-tso", new Random(1));
    List<Object> times = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      times.add(source.answer("n1", Map.of("type", "ts")).get("ts"));
    }
    assertThat(times).containsExactly(0L, 1L, 2L);
  }
}
