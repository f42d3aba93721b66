package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LostWritesTest {
  private final List<Op> ops = new ArrayList<>();

  private void add(long key, long element, boolean acknowledged) {
    Op add = Op.invoke(1, "add", key, element, 0);
    ops.add(add);
    ops.add(acknowledged ? add.ok(1) : add.info("lost", 1));
  }

  private void write(long value, long invokeNanos, long returnNanos, boolean acknowledged) {
    Op write = Op.invoke(1, "write", 7L, value, invokeNanos);
    ops.add(write);
    ops.add(acknowledged ? write.ok(returnNanos) : write.info("lost", returnNanos));
  }

  private void read(long key, Object elements) {
    read(key, elements, 2);
  }

  private void read(long key, Object elements, long invokeNanos) {
    Op read = Op.invoke(2, "read", key, null, invokeNanos);
    ops.add(read);
    ops.add(read.ok(elements, invokeNanos + 1));
  }

  @Test
  void aReadBeforeTheFaultHidesNoLoss() {
    add(8, 5, true);
    write(4, 10, 20, true);
    read(7, 4L, 30);
    read(8, Set.of(5L), 40);
    read(7, null, 100);
    read(8, Set.of(), 110);
    LostWrites lost = LostWrites.of(ops, 100);
    assertThat(lost.lostNanos()).containsExactlyInAnyOrder(1L, 20L);
    assertThat(LostWrites.keysToReread(ops, 100)).containsExactlyInAnyOrder(7L, 8L);
  }

  @Test
  void aStaleReadBeforeTheFinalReadsIsOnlyAReasonToReadAgain() {
    write(4, 10, 20, true);
    read(7, null, 30);
    assertThat(summary(LostWrites.of(ops, 100)))
        .containsExactly("writes", List.of(), 0L, List.of());
    assertThat(LostWrites.keysToReread(ops, 100)).containsExactly(7L);
    read(7, 4L, 100);
    assertThat(LostWrites.keysToReread(ops, 100)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5, 5, 0", "5, 3, 1", "3, 3, 1", "5, 6, 2", " , , 2"})
  void aFailedWriteThatTookEffectIsNoLoss(Long rejected, Long found, int lost) {
    write(3, 1, 2, true);
    write(4, 10, 20, true);
    Op failed = Op.invoke(3, "write", 7L, rejected, 30);
    ops.add(failed);
    ops.add(failed.fail("rejected", 31));
    read(7, found, 100);
    assertThat(LostWrites.of(ops, 100).lostNanos()).hasSize(lost);
  }

  @ParameterizedTest
  @CsvSource({
    "30, true, , ''",
    "30, false, , ''",
    "30, false, 4, ''",
    "30, true, 4, 31",
    "1, true, , 20"
  })
  void aDeleteIsAWriteOfNil(long deleteNanos, boolean acknowledged, Long found, String lost) {
    write(4, 10, 20, true);
    Op delete = Op.invoke(3, "write", 7L, null, deleteNanos);
    ops.add(delete);
    ops.add(acknowledged ? delete.ok(deleteNanos + 1) : delete.info("lost", deleteNanos + 1));
    read(7, found, 100);
    assertThat(LostWrites.of(ops, 100).lostNanos()).hasToString("[" + lost + "]");
  }

  @Test
  void onlyAcknowledgedElementsCanBeLost() {
    add(7, 1, true);
    read(7, Set.of());
    add(7, 2, true);
    add(7, 3, false);
    read(7, Set.of(1L));
    add(8, 4, true); // Never read.
    assertThat(summary(LostWrites.of(ops, 0)))
        .containsExactly("elements", List.of(1L), 2L, List.of(7L));
  }

  @Test
  void whatACounterLacksIsNoElement() {
    add(7, 1, true);
    read(7, 0L);
    assertThat(LostWrites.of(ops, 0).lostNanos()).isEmpty();
  }

  /** Nodes may differ for a while. What one of them has is not lost. */
  @Test
  void anElementThatOneFinalReadHasIsNotLost() {
    add(7, 1, true);
    read(7, Set.of());
    read(7, Set.of(1L));
    assertThat(LostWrites.of(ops, 0).lostNanos()).isEmpty();
  }

  /** Of a register, those are lost that came after the value that was found. */
  @Test
  void aWriteIsNotLostIfAnotherMayHaveReplacedIt() {
    write(1, 10, 20, true);
    write(2, 15, 30, true); // At the same time as the value that is found.
    write(3, 40, 50, true);
    write(4, 60, 70, false);
    read(7, 1L);
    assertThat(summary(LostWrites.of(ops, 0)))
        .containsExactly("writes", List.of(50L), 3L, List.of(7L));
    read(7, 4L); // Nobody knows when it took effect.
    assertThat(LostWrites.of(ops, 0).lostNanos()).isEmpty();
    write(5, 80, 90, true);
    read(7, null);
    assertThat(LostWrites.of(ops, 0).lostNanos()).containsExactly(20L, 30L, 50L, 90L);
  }

  private void call(String f, Object value, Object answer) {
    Op call = Op.invoke(3, f, 7L, value, 4);
    ops.add(call);
    ops.add(answer == null ? call.info("late", 5) : call.ok(answer, 5));
  }

  @ParameterizedTest
  @CsvSource({"true, 9, 0", "true, , 1", "false, 9, 1"})
  void aRejectedDeleteExplainsAnAbsentKeyOnlyIfARejectedWriteWasRead(
      boolean deletes, Long elsewhere, int lost) {
    write(3, 1, 2, true);
    Op update = Op.invoke(3, "write", 7L, deletes ? null : 5L, 30);
    Op other = Op.invoke(3, "write", 8L, 9L, 40);
    ops.addAll(List.of(update, update.fail("rejected", 31), other, other.fail("rejected", 41)));
    read(8, elsewhere, 50);
    read(7, null, 100);
    assertThat(LostWrites.of(ops, 100).lostNanos()).hasSize(lost);
  }

  @Test
  void anElementOfALogIsLostIfNobodyReadsItInTheEnd() {
    call("send", 1L, List.of(0L, 1L));
    call("send", 2L, List.of(1L, 2L));
    call("send", 3L, null);
    call("poll", 0L, List.of(List.of(0L, 1L), List.of(1L, 2L)));
    assertThat(LostWrites.of(ops, 0).lostNanos()).isEmpty(); // Nobody read to the end.
    call("final-poll", 0L, List.of());
    call("final-poll", 0L, List.of(List.of(0L, 1L)));
    assertThat(summary(LostWrites.of(ops, 0)))
        .containsExactly("elements", List.of(5L), 2L, List.of());
  }

  @Test
  void anElementOfAQueueIsLostIfNobodyReceivedItThoughTheQueueIsEmpty() {
    for (long element = 1; element <= 4; element++) {
      call("enqueue", element, element);
    }
    call("dequeue", null, 2L);
    assertThat(LostWrites.of(ops, 0).lostNanos()).isEmpty(); // It may have more.
    Op last = Op.invoke(1, "dequeue", 7L, null, 6);
    ops.addAll(List.of(last, last.ok(null, 7)));
    assertThat(summary(LostWrites.of(ops, 0)))
        .containsExactly("elements", List.of(5L, 5L, 5L), 4L, List.of());
    call("dequeue", null, null); // It may have taken one.
    assertThat(LostWrites.of(ops, 0).lostNanos()).hasSize(2);
  }

  private static List<Object> summary(LostWrites lost) {
    assertThat(lost.sentNanos()).hasSameSizeAs(lost.lostNanos());
    return List.of(lost.what(), lost.lostNanos(), lost.acknowledged(), lost.keys());
  }
}
