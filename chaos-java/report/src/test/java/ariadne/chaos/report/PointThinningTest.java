package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PointThinningTest {
  private static final long END = 60_000_000_000L;
  private static final int BUDGET = PageData.POINT_BUDGET;

  private final SplittableRandom random = new SplittableRandom(7);

  @Test
  void fewPointsAreAllKept() {
    List<OperationSpan> few = clustered(500);
    assertThat(PointThinning.points(few, END, BUDGET))
        .hasSize(500)
        .allMatch(p -> p.represents() == 1);
  }

  @Test
  void manyPointsAreThinnedToTheBudgetAndOutliersAreKept() {
    List<OperationSpan> operations = new ArrayList<>(clustered(Scale.rounds(40_000)));
    List<OperationSpan> outliers = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      long at = (long) (i * 1.4e9);
      outliers.add(operation(OperationOutcome.OK, at, 900_000_000L + i * 7_000_000L));
      outliers.add(operation(OperationOutcome.INFO, at, 5_000_000_000L));
      outliers.add(operation(OperationOutcome.FAIL, at, 40_000L));
    }
    operations.addAll(outliers);
    List<PointThinning.Point> points = PointThinning.points(operations, END, BUDGET);
    assertThat(points).hasSizeLessThanOrEqualTo(BUDGET).hasSizeGreaterThan(1000);
    assertThat(points).extracting(PointThinning.Point::operation).containsAll(outliers);
  }

  @Test
  void eachDroppedPointHasAKeptOneNearby() {
    List<OperationSpan> operations = clustered(60_000);
    List<PointThinning.Point> points =
        PointThinning.points(operations, END, PointThinning.MIN_BUDGET);
    PointThinning.Grid coarsest = PointThinning.GRIDS.getLast();
    Set<OperationSpan> kept =
        points.stream().map(PointThinning.Point::operation).collect(Collectors.toSet());
    double column = END / (double) coarsest.columns();
    double row = Math.pow(10, 1.0 / coarsest.rowsPerDecade());
    for (int i = 0; i < operations.size(); i += 50) {
      OperationSpan o = operations.get(i);
      assertThat(kept)
          .anyMatch(k ->
              k.outcome() == o.outcome()
                  && Math.abs(k.invokeNanos() - o.invokeNanos()) <= column
                  && ratio(k.latencyNanos(), o.latencyNanos()) <= row);
    }
  }

  @Test
  void pointsAllOverTheChartFitTheBudget() {
    List<OperationSpan> noise = new ArrayList<>();
    for (int i = 0; i < Scale.rounds(60_000); i++) {
      OperationOutcome outcome = OperationOutcome.values()[random.nextInt(3)];
      long latency = (long) Math.pow(10, 3 + 9 * random.nextDouble());
      noise.add(operation(outcome, random.nextLong(END), latency));
    }
    assertThat(PointThinning.points(noise, END, PointThinning.MIN_BUDGET))
        .hasSizeLessThanOrEqualTo(PointThinning.MIN_BUDGET);
  }

  @Test
  void theSlowestPointIsKept() {
    List<OperationSpan> operations = clustered(Scale.rounds(40_000));
    long slowest = operations.stream().mapToLong(OperationSpan::latencyNanos).max().orElseThrow();
    assertThat(PointThinning.points(operations, END, PointThinning.MIN_BUDGET))
        .anyMatch(p -> p.operation().latencyNanos() == slowest);
  }

  @Test
  void operationsThatNeverReturnedAreLeftOut() {
    OperationSpan lost =
        new OperationSpan(
            1, "read", OperationOutcome.INFO, 5, OperationSpan.NEVER, "k", "", "n1", "", "");
    assertThat(PointThinning.points(List.of(lost), END, BUDGET)).isEmpty();
  }

  @Test
  void aTooSmallBudgetIsAnError() {
    assertThatThrownBy(() -> PointThinning.points(List.of(), END, PointThinning.MIN_BUDGET - 1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static double ratio(long a, long b) {
    return Math.max(a, b) / (double) Math.max(1, Math.min(a, b));
  }

  private List<OperationSpan> clustered(int size) {
    List<OperationSpan> operations = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      long latency = (long) (2e6 * Math.exp(0.4 * random.nextGaussian()));
      operations.add(operation(OperationOutcome.OK, random.nextLong(END), latency));
    }
    return operations;
  }

  private static OperationSpan operation(OperationOutcome outcome, long invoke, long latency) {
    return new OperationSpan(
        1, "read", outcome, invoke, invoke + latency, "k", "1", "n1", "1.0", "");
  }
}
