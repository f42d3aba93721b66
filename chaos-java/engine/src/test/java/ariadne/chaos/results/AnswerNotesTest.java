package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.SeenAnswer;
import ariadne.chaos.workload.SeenAnswer.AnswerEvidence;
import ariadne.chaos.workload.SeenAnswer.AnswerMeaning;
import ariadne.checker.history.Op;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AnswerNotesTest {
  private static List<String> warnings(String shape, int updates, int stored) {
    List<SeenAnswer> rows = new ArrayList<>();
    List<Op> ops = new ArrayList<>();
    for (int i = 0; i < updates; i++) {
      AnswerEvidence evidence = i < stored ? AnswerEvidence.READ_BACK : AnswerEvidence.NONE;
      rows.add(new SeenAnswer("write", shape, "", AnswerMeaning.UNFAMILIAR, evidence, "a\033b"));
      Op done = Op.invoke(i, "write", 1L, i, 0).info("", 1).withAnswerRow(i);
      ops.add(i < stored ? done.withOutcome(ReplyOutcome.DONE) : done);
    }
    return new AnswerNotes(ops, new AnswerRules(rows))
        .notes().stream().filter(it -> it.kind() == NoteKind.WARNING).map(RunNote::text).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP 200, 0, none of them; if such updates have no effect",
    "HTTP 200, 2, 2 of them; if it is an error",
    "HTTP 200, 9, 9 of them; if it always means success",
    "RESP x, 9, reply +OK"
  })
  void aFrequentUnfamiliarAnswerGetsTheAdviceThatFitsItsEffect(
      String shape, int stored, String advice) {
    assertThat(warnings(shape, 10, stored))
        .singleElement()
        .asString()
        .contains("10 updates", "\"a b\"", advice);
  }

  @Test
  void aRareOneGetsNoWarning() {
    assertThat(warnings("HTTP 200", 4, 4)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DONE, 1", "REJECTED, 0"})
  void aRefusalWithAnUnclearTextGetsAWarningIfItTookEffect(ReplyOutcome outcome, int warnings) {
    SeenAnswer row =
        new SeenAnswer(
            "write", "", "", AnswerMeaning.UNCLEAR_REFUSAL, AnswerEvidence.NONE, "HTTP 400");
    Op done = Op.invoke(0, "write", 1L, 5L, 0).info("", 1).withAnswerRow(0).withOutcome(outcome);
    assertThat(new AnswerNotes(List.of(done), new AnswerRules(List.of(row))).notes())
        .filteredOn(it -> it.text().contains("--refusal"))
        .hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource({"429, 20, 1", "429, 19, 0", "503, 500, 0"})
  void aStoreThatThrottlesTheClientsGetsAWarning(int status, int rejected, int warnings) {
    List<Op> ops = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      Op write = Op.invoke(i, "write", 1L, i, 0);
      ops.add(write);
      ops.add(i < rejected ? write.fail("", 1).withRawAnswer("HTTP " + status) : write.ok(1));
    }
    assertThat(new AnswerNotes(ops, new AnswerRules(List.of())).notes())
        .hasSize(warnings)
        .allMatch(it -> it.text().startsWith("20 requests got \"HTTP 429\". All clients"));
  }
}
