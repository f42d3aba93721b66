package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class OperationTimelineTest {
  @Test
  void theCounterexampleComesFirstAndHasOnlyItsKey() {
    ReportData run = SampleReports.run(VerdictKind.INVALID);
    OperationTimeline drawing = timelines(run).getFirst();
    assertThat(drawing.label()).isEqualTo("counterexample");
    assertThat(drawing.operations()).allMatch(o -> o.key().equals("7"));
    assertThat(drawing.operations()).extracting(OperationSpan::process).contains(3L, 28L, 1L);
  }

  /** A counterexample that lasts long has more operations on its key than the page can hold. */
  @Tag("slow")
  @Test
  void theWrongReadIsIncludedEvenAfterManyOperations() {
    ReportData sample = SampleReports.run(VerdictKind.INVALID);
    CounterexampleDrawing.DrawnOperation wrong =
        sample.counterexample().orElseThrow().operations().getLast();
    List<OperationSpan> history = new ArrayList<>(sample.operations());
    for (long at = wrong.invokeNanos() % 20_000_000; at < sample.endNanos(); at += 20_000_000) {
      history.add(
          new OperationSpan(
              19, "read", OperationOutcome.OK, at + 1, at + 2, "7", "5", "n1", "", ""));
    }
    CounterexampleDrawing drawing = sample.counterexample().orElseThrow();
    List<CounterexampleDrawing.DrawnOperation> operations = new ArrayList<>(drawing.operations());
    operations.set(
        0,
        new CounterexampleDrawing.DrawnOperation(
            3, "n3", "write 5", OperationOutcome.OK, 1, 2, false, false));
    ReportData invalid =
        SampleReports.with(
            sample,
            sample.verdict().headline(),
            new CounterexampleDrawing(drawing.sentence(), "7", operations, List.of(), 1));
    ReportData run = ReportPageTest.with(invalid, invalid.title(), history);
    OperationTimeline timeline = timelines(run).getFirst();
    assertThat(timeline.operations())
        .hasSizeBetween(100, OperationTimeline.MAX_OPERATIONS)
        .hasSize(timeline.all())
        .anyMatch(o -> o.process() == wrong.process() && o.invokeNanos() == wrong.invokeNanos());
  }

  @Test
  void aTimelineCountsAllActiveOperations() {
    ReportData run = SampleReports.run(VerdictKind.VALID);
    List<OperationTimeline> timelines = timelines(run);
    assertThat(timelines).hasSizeBetween(10, OperationTimeline.MAX_TIMELINES);
    for (OperationTimeline timeline : timelines) {
      long active =
          run.operations().stream()
              .filter(o ->
                  o.invokeNanos() <= timeline.endNanos()
                      && o.returnNanos() >= timeline.startNanos())
              .count();
      assertThat(timeline.all()).isEqualTo((int) active);
      assertThat(timeline.operations()).hasSizeLessThanOrEqualTo(OperationTimeline.MAX_OPERATIONS);
    }
  }

  @Test
  void theTimeIsThatOfTheEventNotOfTheWindow() {
    ReportData run = SampleReports.run(VerdictKind.INVALID);
    FaultRecord first = run.test().faults().getFirst();
    assertThat(timelines(run))
        .filteredOn(m -> m.label().equals("P1 partition starts"))
        .singleElement()
        .satisfies(timeline -> {
          assertThat(timeline.atNanos()).isEqualTo(first.startNanos());
          assertThat(timeline.startNanos()).isLessThan(first.startNanos());
        });
    assertThat(timelines(run).getFirst().atNanos())
        .as("the time of the wrong read")
        .isEqualTo(run.counterexample().orElseThrow().operations().getLast().invokeNanos());
  }

  @Test
  void ofManyClientsOnlyTheSlowestAreShown() {
    ReportData run = manyClients();
    for (OperationTimeline timeline : timelines(run)) {
      assertThat(timeline.clients()).isEqualTo(OperationTimeline.MAX_CLIENTS);
      assertThat(timeline.operations())
          .isNotEmpty()
          .hasSizeLessThanOrEqualTo(OperationTimeline.MAX_OPERATIONS)
          .extracting(o -> o.process() % 1_000)
          .contains(7L);
      assertThat(timeline.operations().stream().map(o -> o.process() % 1_000).distinct())
          .hasSizeLessThanOrEqualTo(OperationTimeline.MAX_CLIENTS);
      assertThat(timeline.all()).isGreaterThan(timeline.operations().size());
    }
  }

  @Test
  void timelinesCoverTheWholeRunEvenWithManyFaults() {
    ReportData run = SampleReports.run(VerdictKind.VALID);
    List<FaultRecord> many = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      many.add(
          new FaultRecord(
              "kill",
              "",
              "n1",
              List.of("n1"),
              "SIGKILL",
              i * 300_000_000L,
              i * 300_000_000L + 100_000_000,
              "",
              SampleReports.look("kill"),
              "",
              List.of("n1")));
    }
    List<OperationTimeline> timelines =
        OperationTimeline.of(run, FaultBand.of(many, run.endNanos()), run.endNanos());
    assertThat(timelines).hasSize(OperationTimeline.MAX_TIMELINES);
    assertThat(timelines.getLast().startNanos()).isGreaterThan(50_000_000_000L);
  }

  /** A thousand clients without pauses. The operations of client 7 take three times as long. */
  private static ReportData manyClients() {
    List<OperationSpan> operations = new ArrayList<>();
    for (int client = 0; client < 1_000; client++) {
      long nanos = client == 7 ? 900_000_000L : 300_000_000L;
      for (long now = client * 100_000L; now < 60_000_000_000L; now += nanos + 1) {
        operations.add(
            new OperationSpan(
                client, "read", OperationOutcome.OK, now, now + nanos, "1", "2", "n1", "", ""));
      }
    }
    return ReportPageTest.with(
        SampleReports.run(VerdictKind.VALID),
        new TestTitle("register", "register", 1_000, OptionalLong.of(1), "0.1.0"),
        operations);
  }

  private static List<OperationTimeline> timelines(ReportData run) {
    return OperationTimeline.of(
        run, FaultBand.of(run.test().faults(), run.endNanos()), run.endNanos());
  }
}
