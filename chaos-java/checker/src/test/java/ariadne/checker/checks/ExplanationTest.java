package ariadne.checker.checks;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.HandWrittenHistory;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The sentences of counterexamples. */
class ExplanationTest {

  private static Counterexample register(HandWrittenHistory history) {
    Verdict verdict = Zones.check(history.calls(SequentialModel.CAS_REGISTER));
    assertThat(verdict).isInstanceOf(Verdict.Invalid.class);
    return ((Verdict.Invalid) verdict).counterexample();
  }

  private static Counterexample set(HandWrittenHistory history) {
    Verdict verdict = SetOrder.check(history.calls(SequentialModel.SET));
    assertThat(verdict).isInstanceOf(Verdict.Invalid.class);
    return ((Verdict.Invalid) verdict).counterexample();
  }

  private static void says(
      Counterexample example, AnomalyKind kind, int operations, String sentence) {
    assertThat(example.sentence()).isEqualTo(sentence);
    assertThat(example.kind()).isEqualTo(kind);
    assertThat(example.operations()).hasSize(operations);
  }

  @Test
  void stale_read() {
    says(
        register(
            HandWrittenHistory.onKey(7L).write(3, 5L).write(9, 8L).waitMillis(39).read(17, 5L)),
        AnomalyKind.STALE_READ,
        3,
        "Key 7: read by process 17 returned 5; but process 9 had replaced it "
            + "with 8, acknowledged 40 ms before that read began.");
  }

  @Test
  void stale_read_after_a_cas() {
    says(
        register(
            HandWrittenHistory.onKey(7L).write(3, 5L).cas(9, 5L, 8L).waitMillis(39).read(17, 5L)),
        AnomalyKind.STALE_READ,
        2,
        "Key 7: read by process 17 returned 5; but process 9 had replaced it "
            + "with 8, acknowledged 40 ms before that read began.");
  }

  @Test
  void stale_read_after_the_new_value_was_read_while_its_cas_runs() {
    says(
        register(
            HandWrittenHistory.onKey(7L)
                .write(3, 5L)
                .invoke(9, "cas", Arrays.asList(5L, 8L))
                .read(4, 8L)
                .waitMillis(2)
                .read(17, 5L)
                .ok(9, Arrays.asList(5L, 8L))),
        AnomalyKind.STALE_READ,
        3,
        "Key 7: read by process 17 returned 5; but process 9 had replaced it "
            + "with 8, which is known because read of 8 by process 4 returned 3 ms before that "
            + "read began.");
  }

  /** Seed 2373481125526116072: the proof was a cas that may never have taken effect itself. */
  @Test
  void lost_update_proven_by_what_was_observed() {
    HandWrittenHistory history =
        HandWrittenHistory.onKey(null)
            .cas(1, null, 2L)
            .invoke(2, "cas", Arrays.asList(null, 3L))
            .invoke(3, "cas", Arrays.asList(3L, 4L))
            .invoke(4, "cas", Arrays.asList(3L, 5L))
            .read(5, 5L);
    Counterexample example = register(history);
    assertThat(example.kind()).isEqualTo(AnomalyKind.LOST_UPDATE);
    assertThat(example.operations().stream().map(CallFormatter::call))
        .containsExactly(
            "cas nil to 2 by process 1",
            "cas nil to 3 by process 2",
            "cas 3 to 5 by process 4",
            "read of 5 by process 5");
  }

  @Test
  void stale_read_of_an_absent_key() {
    says(
        register(HandWrittenHistory.onKey(null).write(9, 8L).read(17, null)),
        AnomalyKind.STALE_READ,
        2,
        "Read by process 17 returned nil (nothing); but process 9 had written 8, acknowledged "
            + "1 ms before that read began.");
  }

  @Test
  void a_value_that_comes_back_between_two_reads() {
    says(
        register(
            HandWrittenHistory.onKey("k")
                .invoke(1, "write", 1L)
                .invoke(2, "write", 2L)
                .read(3, 1L)
                .read(4, 2L)
                .read(5, 1L)
                .ok(1, 1L)
                .ok(2, 2L)),
        AnomalyKind.STALE_READ,
        3,
        "Key \"k\": read by process 5 returned 1; but process 4 had already "
            + "seen its successor 2, answered 1 ms before that read began (and 1 came first: read "
            + "of 1 by process 3 returned 1 ms before read of 2 by process 4 began).");
  }

  @Test
  void writes_that_do_not_overlap_need_no_fourth_operation() {
    says(
        register(HandWrittenHistory.onKey("k").write(1, 1L).write(2, 2L).read(3, 1L).read(4, 2L)),
        AnomalyKind.STALE_READ,
        3,
        "Key \"k\": read by process 3 returned 1; but process 2 had replaced it with 2,"
            + " acknowledged 1 ms before that read began.");
  }

  @Test
  void failed_cas_that_saw_an_old_value() {
    says(
        register(
            HandWrittenHistory.onKey(7L)
                .write(3, 5L)
                .write(9, 8L)
                .invoke(4, "cas", Arrays.asList(1L, 2L))
                .failedCas(4, 5L)),
        AnomalyKind.STALE_READ,
        3,
        "Key 7: failed cas by process 4 saw 5; but process 9 had replaced it "
            + "with 8, acknowledged 1 ms before that failed cas began.");
  }

  @Test
  void failed_cas_that_saw_what_it_expected() {
    says(
        register(
            HandWrittenHistory.onKey(7L)
                .write(3, 5L)
                .invoke(4, "cas", Arrays.asList(5L, 2L))
                .failedCas(4, 5L)),
        AnomalyKind.WRONG_REFUSAL,
        1,
        "Key 7: cas of 5 by process 4 failed, although it saw 5, the value that it expected.");
  }

  @Test
  void lost_update() {
    says(
        register(HandWrittenHistory.onKey(7L).write(3, 5L).cas(4, 5L, 6L).cas(9, 5L, 8L)),
        AnomalyKind.LOST_UPDATE,
        2,
        "Key 7: cas 5 to 6 by process 4 and cas 5 to 8 by process 9 both succeeded; but that "
            + "value was written once and only one can have replaced it: an update is lost.");
  }

  @Test
  void value_that_nobody_wrote() {
    says(
        register(HandWrittenHistory.onKey(7L).write(3, 5L).read(4, 6L)),
        AnomalyKind.VALUE_FROM_NOWHERE,
        1,
        "Key 7: read by process 4 returned 6; but nobody ever wrote 6.");
    says(
        register(HandWrittenHistory.onKey(7L).cas(4, 6L, 7L)),
        AnomalyKind.VALUE_FROM_NOWHERE,
        1,
        "Key 7: cas by process 4 succeeded on 6; but nobody ever wrote 6.");
  }

  @Test
  void value_of_a_failed_write() {
    says(
        register(HandWrittenHistory.onKey(7L).invoke(3, "write", 6L).fail(3).read(4, 6L)),
        AnomalyKind.VALUE_FROM_NOWHERE,
        2,
        "Key 7: read by process 4 returned 6; but the write of 6 by process 3 failed, and there "
            + "is no other.");
  }

  @Test
  void read_before_its_write() {
    says(
        register(HandWrittenHistory.onKey(7L).read(4, 5L).waitMillis(2).write(3, 5L)),
        AnomalyKind.READ_BEFORE_WRITE,
        2,
        "Key 7: read by process 4 returned 5; but that was 3 ms before the write of 5 by "
            + "process 3 began.");
  }

  @Test
  void cycle_of_cas() {
    says(
        register(
            HandWrittenHistory.onKey(7L)
                .invoke(1, "cas", Arrays.asList(1L, 2L))
                .invoke(2, "cas", Arrays.asList(2L, 1L))
                .ok(1, Arrays.asList(1L, 2L))
                .ok(2, Arrays.asList(2L, 1L))),
        AnomalyKind.CYCLE,
        2,
        "Key 7: cas 1 to 2 by process 1, cas 2 to 1 by process 2 all took effect; "
            + "but each needs the value that another of them wrote, so none can have been first.");
  }

  @Test
  void cas_on_a_value_that_was_replaced_before() {
    Counterexample example =
        register(HandWrittenHistory.onKey(7L).write(3, 5L).write(9, 8L).cas(4, 5L, 6L));
    says(
        example,
        AnomalyKind.ORDER,
        3,
        "Key 7: write of 5 by process 3 returned 1 ms before write of 8 by process 9 began, and "
            + "write of 8 by process 9 returned 1 ms before cas 5 to 6 by process 4 began; so "
            + "neither 5 to 6 nor 8 can have come first.");
  }

  @Test
  void element_that_was_lost() {
    says(
        set(
            HandWrittenHistory.onKey(null)
                .addElement(1, 5L)
                .addElement(2, 6L)
                .waitMillis(39)
                .readSet(3, 5L)),
        AnomalyKind.LOST_ELEMENT,
        2,
        "Read by process 3 lacks element 6; but process 2 had added it, "
            + "acknowledged 40 ms before that read began; no read ever has it.");
    says(
        set(HandWrittenHistory.onKey(null).addElement(1, 5L).readSet(3).readSet(4, 5L)),
        AnomalyKind.LOST_ELEMENT,
        2,
        "Read by process 3 lacks element 5; but process 1 had added it, "
            + "acknowledged 1 ms before that read began; a later read has it again.");
  }

  @Test
  void element_lost_though_a_newer_one_is_there() {
    says(
        set(
            HandWrittenHistory.onKey(null)
                .invoke(3, "read", null)
                .addElement(1, 5L)
                .addElement(2, 6L)
                .ok(3, java.util.Set.of(6L))),
        AnomalyKind.LOST_ELEMENT,
        3,
        "Read by process 3 has element 6 but not 5; but the add of 5 by "
            + "process 1 was acknowledged 1 ms before the add of 6 by process 2 began; no read "
            + "ever has it.");
  }

  @Test
  void element_that_vanished() {
    says(
        set(
            HandWrittenHistory.onKey(null)
                .invoke(1, "add", 5L)
                .info(1)
                .readSet(2, 5L)
                .waitMillis(39)
                .readSet(3)),
        AnomalyKind.VANISHED_ELEMENT,
        3,
        "Read by process 2 has element 5; but the read by process 3, "
            + "begun 40 ms after that one had returned, lacks it: the element vanished.");
  }

  @Test
  void element_that_was_never_added_or_not_yet() {
    says(
        set(HandWrittenHistory.onKey(1L).readSet(2, 5L)),
        AnomalyKind.VALUE_FROM_NOWHERE,
        1,
        "Key 1: read by process 2 has element 5; but nobody ever added it.");
    says(
        set(HandWrittenHistory.onKey(1L).readSet(2, 5L).addElement(1, 5L)),
        AnomalyKind.READ_BEFORE_WRITE,
        2,
        "Key 1: read by process 2 has element 5; but it had returned 1 ms before the add of 5 by "
            + "process 1 began.");
  }

  @Test
  void reads_of_a_set_that_do_not_contain_one_another() {
    says(
        set(
            HandWrittenHistory.onKey(null)
                .invoke(1, "add", 5L)
                .invoke(2, "add", 6L)
                .invoke(3, "read", null)
                .invoke(4, "read", null)
                .ok(3, java.util.Set.of(5L))
                .ok(4, java.util.Set.of(6L))),
        AnomalyKind.ORDER,
        4,
        "Read by process 3 has element 5 but not 6, and read by process 4 has "
            + "element 6 but not 5; a set that only grows cannot have had both states.");
  }

  @Test
  void a_failed_add_of_nil_explains_only_a_read_of_nil() {
    HandWrittenHistory failed = HandWrittenHistory.onKey(7L).invoke(3, "add", null).fail(3);
    assertThat(set(failed.readSet(4, 5L)).sentence()).endsWith("nobody ever added it.");

    failed = HandWrittenHistory.onKey(7L).invoke(3, "add", null).fail(3);
    assertThat(set(failed.read(4, Arrays.asList((Object) null))).sentence())
        .endsWith("failed, and there is no other.");
  }

  @Test
  void nil_can_be_the_repeated_element() {
    HandWrittenHistory history = HandWrittenHistory.onKey(7L).addElement(3, null);
    assertThat(set(history.read(4, Arrays.asList(null, null))).sentence())
        .endsWith("has element nil twice, but it was added only once.");
  }
}
