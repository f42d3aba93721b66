package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SessionResultsTest {
  private final SessionResults results = new SessionResults();
  private final TreeMap<Long, ExecutedRequest> model = new TreeMap<>();
  private long height;

  @Test
  void behavesLikeASortedMap() {
    long seed = new Random().nextLong();
    System.out.println("SessionResultsTest: seed " + seed);
    Random random = new Random(seed);
    long firstUnacknowledged = 1;
    long next = 1;
    for (int i = 0; i < 20_000; i++) {
      switch (random.nextInt(8)) {
        case 0 -> put(firstUnacknowledged + random.nextInt(40));
        case 1 -> put(random.nextInt(20) == 0 ? Long.MAX_VALUE : next + 100);
        case 2, 3, 4 -> put(next++);
        case 5, 6 -> forgetBelow(firstUnacknowledged++);
        default -> {
          firstUnacknowledged =
              random.nextInt(100) == 0 ? next : firstUnacknowledged + random.nextInt(3);
          forgetBelow(firstUnacknowledged);
        }
      }
      next = Math.max(next, firstUnacknowledged);
      same(random.nextInt(2) == 0 ? Long.MAX_VALUE : firstUnacknowledged + random.nextInt(80));
      if (i % 50 == 0) {
        allSame();
      }
    }
  }

  @Test
  void theGreatestSequenceIsAllowed() {
    put(Long.MAX_VALUE);
    put(1);
    forgetBelow(Long.MAX_VALUE);
    same(Long.MAX_VALUE);
    allSame();
    assertThat(results.size()).isEqualTo(1);
  }

  private void put(long sequence) {
    ExecutedRequest executed =
        new ExecutedRequest(new Result.Done(), new Position(++height, 0), true);
    results.put(sequence, executed);
    model.put(sequence, executed);
  }

  private void forgetBelow(long sequence) {
    List<ExecutedRequest> forgotten = new ArrayList<>();
    results.forgetBelow(
        sequence,
        (executed, of) -> {
          assertThat(executed).isSameAs(model.get(of));
          forgotten.add(executed);
        });
    assertThat(forgotten).isEqualTo(List.copyOf(model.headMap(sequence).values()));
    model.headMap(sequence).clear();
  }

  private void same(long sequence) {
    assertThat(results.size()).isEqualTo(model.size());
    assertThat(results.get(sequence)).isSameAs(model.get(sequence));
    assertThat(results.countFrom(sequence)).isEqualTo(model.tailMap(sequence).size());
  }

  private void allSame() {
    List<ExecutedRequest> all = new ArrayList<>();
    results.forEach((executed, of) -> {
      assertThat(executed).isSameAs(model.get(of));
      all.add(executed);
    });
    assertThat(all).hasSize(model.size());
  }
}
