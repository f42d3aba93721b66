package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.checker.edn.EdnException;
import ariadne.disk.DiskImage;
import ariadne.testing.Scale;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CrashWorkloadTest {
  private static final CrashWorkload WORKLOAD = new CrashWorkload(true, true, false);

  /** What a correct database has after these writes. */
  private static Map<String, String> after(int writes) {
    Map<String, String> values = new HashMap<>();
    for (int write = 1; write <= writes; write++) {
      for (String key : WORKLOAD.keys(write)) {
        values.put(key, WORKLOAD.value(write));
      }
    }
    return values;
  }

  private static Optional<SymptomKind> judged(Map<String, String> values, WriteLedger ledger) {
    return WORKLOAD.violation(values, ledger).map(CrashSymptom::kind);
  }

  @Test
  void onlyAWriteInFlightMayBeMissing() {
    for (int earlier : Scale.sample(60, 1)) {
      int writes = earlier + 1;
      WriteLedger before = new WriteLedger(writes - 1, List.of());
      assertThat(judged(after(writes), before.plus(true))).isEmpty();
      assertThat(judged(after(writes), before.plus(false))).isEmpty();
      assertThat(judged(after(writes - 1), before.plus(false))).isEmpty();
      assertThat(judged(after(writes - 1), before.plus(true))).contains(SymptomKind.LOST_WRITES);
      assertThat(judged(after(writes), before)).contains(SymptomKind.FOREIGN_VALUE);
      assertThat(WORKLOAD.explains(CrashWorkload.writes(after(writes - 1)), before.plus(true)))
          .isFalse();
      assertThat(WORKLOAD.explains(CrashWorkload.writes(after(writes)), before)).isFalse();
    }
  }

  @Test
  void aKeyIsAbsentExactlyIfItsLastWriteMayBeADelete() {
    CrashWorkload deleting =
        KeptState.parse(
                """
                {:format 2 :workload {:large-values false :transactions true :deletes true}
                 :ledger {:sent 3 :uncertain [] :output nil} :owners [] :nodes nil}
                """)
            .workload();
    Map<String, String> values = new TreeMap<>();
    for (int write = 1; write <= 200; write++) {
      Map<String, String> before = Map.copyOf(values);
      String value = deleting.isDelete(write) ? null : deleting.value(write);
      deleting.keys(write).forEach(key -> values.compute(key, (it, old) -> value));
      WriteLedger earlier = new WriteLedger(write - 1, List.of());
      assertThat(deleting.violation(values, earlier.plus(true))).isEmpty();
      assertThat(deleting.violation(values, earlier.plus(false))).isEmpty();
      assertThat(deleting.violation(before, earlier.plus(false))).isEmpty();
      assertThat(deleting.violation(before, earlier.plus(true)).isEmpty())
          .isEqualTo(before.equals(values));
      assertThat(deleting.violation(values, earlier).isEmpty()).isEqualTo(before.equals(values));
    }
    // Which writes are deletes, and of which keys, is part of the format.
    assertThat(IntStream.of(3, 7, 119, 131).filter(deleting::isDelete).mapToObj(deleting::keys))
        .containsExactly(
            WORKLOAD.keys(2), WORKLOAD.keys(2), WORKLOAD.keys(114), WORKLOAD.keys(130));
  }

  @Test
  void everyByteOfAValueIsChecked() {
    Map<String, String> values = after(3);
    String value = WORKLOAD.value(3);
    values.put(WORKLOAD.keys(3).getFirst(), value.substring(0, value.length() - 1) + "\0");
    assertThat(judged(values, new WriteLedger(3, List.of(3)))).contains(SymptomKind.FOREIGN_VALUE);
  }

  @Test
  void aTransactionInFlightIsAllOrNothing() {
    Map<String, String> values = after(4);
    values.remove(WORKLOAD.keys(4).getFirst());
    assertThat(judged(values, new WriteLedger(4, List.of(4))))
        .contains(SymptomKind.PARTIAL_TRANSACTION);
  }

  @Test
  void aLongRunHasFewKeysToRead() {
    assertThat(WORKLOAD.keys(new WriteLedger(10_000, List.of()))).hasSizeBetween(100, 150);
  }

  @Test
  void eachItemBelongsToOnePart() {
    for (int item = 0; item < 200; item++) {
      String name = "group " + item;
      long owners =
          IntStream.range(0, 3).filter(part -> new CrashPlan.WorkShare(part, 3).has(name)).count();
      assertThat(owners).isEqualTo(1);
    }
  }

  @Test
  void theFirstFormatOfAKeptStateOpens() {
    KeptState kept =
        KeptState.parse(
            """
            {:format 1 :workload {:large-values true :transactions true}
             :ledger {:sent 41 :uncertain [41]} :owners [{:path "data" :user 999 :group 998}]}
            """);
    assertThat(kept)
        .isEqualTo(
            new KeptState(
                1,
                WORKLOAD,
                new WriteLedger(41, List.of(41)),
                List.of(new DiskImage.FileOwner("data", 999, 998)),
                Optional.empty()));
    // The keys and values of the writes are part of the format: a state has them in its files.
    assertThat(new TreeMap<>(after(300)).toString().hashCode()).isEqualTo(1096962289);
  }

  @Test
  void aDamagedDescriptionIsReadOrRefused() {
    String text =
        new KeptState(1, WORKLOAD, new WriteLedger(41, List.of(7, 41)), List.of(), Optional.of(3))
            .text();
    assertThat(KeptState.parse(text).text()).isEqualTo(text);
    SplittableRandom random = new SplittableRandom(1);
    int refused = 0;
    for (int i = 0; i < 2000; i++) {
      StringBuilder damaged = new StringBuilder(text);
      damaged.setCharAt(random.nextInt(text.length()), "09-{}[]: x\"".charAt(random.nextInt(11)));
      try {
        WriteLedger ledger = KeptState.parse(damaged.toString()).ledger();
        assertThat(ledger.lastAcknowledged()).isBetween(0, ledger.sent());
      } catch (IllegalArgumentException | EdnException e) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(1000);
    assertThatThrownBy(() -> KeptState.parse(text.replace(":format 1", ":format 3")))
        .hasMessageContaining(":format 1");
  }
}
