package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.report.FileLink;
import ariadne.chaos.report.FindingCard;
import ariadne.chaos.report.FindingCard.CardEvidence;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.report.VerdictKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class VerdictPrinterTest {
  private static RunResult failure(String directory) {
    return TestFixture.resultOf(TestFixture.stale().result(Path.of(directory)));
  }

  @Test
  void anyNotesFitOneScreenAndWarningsAreAlwaysShown() {
    Random random = new Random(1);
    RunResult failure = failure("store/" + "long/".repeat(20));
    for (int round = 0; round < 200; round++) {
      List<RunNote> notes = new ArrayList<>();
      for (int i = random.nextInt(40); i > 0; i--) {
        NoteKind kind = NoteKind.values()[random.nextInt(NoteKind.values().length)];
        String text =
            "note" + i + ";" + (" " + "x".repeat(1 + random.nextInt(90))).repeat(random.nextInt(4));
        notes.add(
            kind == NoteKind.WARNING
                ? kind.note("note" + i + ";")
                : kind.note(text).with(NotePriority.values()[1 + random.nextInt(3)]));
      }
      String screen = TestFixture.printed(failure.withNotes(notes), false);
      assertThat(
              screen
                  .lines()
                  .filter(it -> !it.startsWith("warning"))
                  .mapToInt(it -> Math.max(1, Math.ceilDiv(it.length(), 80)))
                  .sum())
          .as(screen)
          .isLessThanOrEqualTo(24);
      assertThat(RunNotes.texts(notes, NoteKind.WARNING)).allMatch(screen::contains);
      String all = TestFixture.printed(failure.withNotes(notes), true).replaceAll("\\s+", " ");
      assertThat(notes).allMatch(it -> all.contains(it.text()));
    }
  }

  @Test
  void aLogIsShownWholeOrNotAtAllAndYieldsToHigherPriorities() {
    List<RunNote> notes = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      notes.add(NoteKind.EVIDENCE.note("log n1", "line " + i).with(NotePriority.LOW));
    }
    assertThat(TestFixture.printed(failure("store").withNotes(notes), false))
        .contains("line 0", "line 7");
    notes.add(NoteKind.HINT.note("word ".repeat(110)));
    assertThat(TestFixture.printed(failure("store").withNotes(notes), false))
        .contains("hint")
        .doesNotContain("log n1");
  }

  private static List<String> hunt(List<FindingCard> cards, List<RunNote> notes) {
    ReportVerdict verdict = new ReportVerdict(VerdictKind.INVALID, "1 cause in kv", "2 rounds.");
    RunResult result =
        RunResult.of(
            "hunt",
            Path.of("hunt"),
            verdict.withNotes(notes),
            "",
            List.of(),
            Map.of("Causes", cards));
    return TestFixture.printed(result, true).lines().toList();
  }

  @Test
  void theLinesOfAScheduleWrapButPathsDoNot() {
    String fault = "1.5 s: " + "partition n1 from n2 and n3, ".repeat(3) + "for 2 s";
    String call = "write " + "a ".repeat(40) + "to data/log";
    CardEvidence evidence =
        new CardEvidence("faults", List.of(fault, fault, call), List.of(), List.of());
    FindingCard card =
        new FindingCard("proved", "", "", "", evidence, "", List.of(new FileLink("a", "first")));
    assertThat(hunt(List.of(card), List.of()))
        .startsWith("", "1 cause in kv.", "2 rounds.", "", "Causes:")
        .containsSequence(
            "  faults     1.5 s: partition n1 from n2 and n3, partition n1 from n2 and n3,",
            "             partition n1 from n2 and n3, for 2 s",
            "             1.5 s: partition n1 from n2 and n3, partition n1 from n2 and n3,",
            "             partition n1 from n2 and n3, for 2 s",
            "             " + call);
  }

  @Test
  void eachWarningIsFollowedByItsOwnFiles() {
    List<RunNote> notes =
        List.of(
            NoteKind.WARNING.note("slow").with(new FileLink("a", "Files")),
            NoteKind.WARNING.note("hung").with(new FileLink("b", "Files")));
    assertThat(hunt(List.of(), notes))
        .doesNotContain("Causes:")
        .endsWith(
            "warning      slow",
            "             hunt/a",
            "warning      hung",
            "             hunt/b",
            "report       hunt/index.html");
  }
}
