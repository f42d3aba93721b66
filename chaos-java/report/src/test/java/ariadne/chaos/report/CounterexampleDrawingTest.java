package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.report.CounterexampleDrawing.Arrow;
import ariadne.chaos.report.CounterexampleDrawing.DrawnOperation;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CounterexampleDrawingTest {
  @Test
  void theArrowStartsAtTheLastReturnBeforeTheLastInvocation() {
    assertThat(
            of(List.of(), operation(0, 30), operation(38, 66), operation(104, 126)).drawnArrows())
        .containsExactly(new Arrow(1, 2));
  }

  @Test
  void givenArrowsAreKept() {
    Arrow arrow = new Arrow(0, 1);
    assertThat(
            of(List.of(arrow), operation(0, 30), operation(38, 66), operation(104, 126))
                .drawnArrows())
        .containsExactly(arrow);
  }

  @Test
  void theArrowEndsAtTheWrongOperationEvenIfOthersAreLater() {
    CounterexampleDrawing drawing =
        of(List.of(), operation(0, 30), operation(38, 66), wrong(104, 126), operation(130, 140));
    assertThat(drawing.markedOperation()).isEqualTo(2);
    assertThat(drawing.drawnArrows()).containsExactly(new Arrow(1, 2));
  }

  @Test
  void withoutAWrongOperationTheEndOfTheArrowIsMarked() {
    assertThat(of(List.of(), operation(0, 30), operation(38, 66)).markedOperation()).isEqualTo(1);
    assertThat(of(List.of(), operation(0, 30), operation(10, 40)).markedOperation()).isEqualTo(-1);
    assertThat(of(List.of(), wrong(0, 30), operation(40, 50)).drawnArrows())
        .as("no operation returned before it")
        .containsExactly(new Arrow(0, 1));
  }

  @Test
  void concurrentOperationsHaveNoArrow() {
    assertThat(of(List.of(), operation(0, 30), operation(10, 40)).drawnArrows()).isEmpty();
    assertThat(of(List.of(), operation(0, OperationSpan.NEVER), operation(10, 40)).drawnArrows())
        .isEmpty();
    assertThat(of(List.of()).drawnArrows()).isEmpty();
  }

  @Test
  void anArrowToAMissingOperationIsAnError() {
    assertThatThrownBy(() -> of(List.of(new Arrow(0, 1)), operation(0, 30)))
        .isInstanceOf(IndexOutOfBoundsException.class);
  }

  private static CounterexampleDrawing of(List<Arrow> arrows, DrawnOperation... operations) {
    return new CounterexampleDrawing("sentence", "7", List.of(operations), arrows, 100);
  }

  private static DrawnOperation operation(long invoke, long back) {
    return new DrawnOperation(1, "n1", "read 5", OperationOutcome.OK, invoke, back, false, false);
  }

  private static DrawnOperation wrong(long invoke, long back) {
    return new DrawnOperation(1, "n1", "read 5", OperationOutcome.OK, invoke, back, true, false);
  }
}
