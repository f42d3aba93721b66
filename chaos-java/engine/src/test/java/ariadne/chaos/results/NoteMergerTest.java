package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NoteMergerTest {
  @Test
  void gapsAndProofsSayForHowManyTestsTheyHold() {
    NoteMerger merger = new NoteMerger("round");
    RunNote cas = NoteKind.NOT_TESTED.note("cas");
    merger.add(
        List.of(cas, NoteKind.NOT_TESTED.note("kills"), NoteKind.WARNING.note("n1 took 3.5 s")));
    merger.add(
        List.of(
            cas,
            NoteKind.PROOF.note("serializable"),
            NoteKind.WARNING.note("n1 took 12 s"),
            NoteKind.WARNING.note("n2 took 4 s"),
            NoteKind.STATISTIC.note("7 faults")));
    assertThat(merger.notes())
        .extracting(RunNote::text)
        .containsExactly(
            "n1 took 3.5 s",
            "n2 took 4 s",
            "serializable (in 1 of 2 rounds)",
            "cas",
            "kills (in 1 of 2 rounds)");
  }

  @Test
  void manyNotesOfOneKindDisplaceNoOtherKind() {
    NoteMerger merger = new NoteMerger("round");
    for (int i = 1; i < 300; i++) {
      merger.add(List.of(NoteKind.HINT.note("x".repeat(i))));
    }
    merger.add(List.of(NoteKind.WARNING.note("late")));
    assertThat(merger.notes())
        .extracting(RunNote::text)
        .hasSize(102)
        .contains("late", "the results of each round have more");
  }
}
