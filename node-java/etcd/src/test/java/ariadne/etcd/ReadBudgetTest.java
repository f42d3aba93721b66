package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadBudgetTest {
  private final List<Runnable> timeouts = new ArrayList<>();
  private final ReadBudget budget = new ReadBudget(100, timeouts::add);

  @Test
  void aReadWaitsUntilItFitsAndSmallerOnesPass() {
    assertThat(budget.reserve(60, true)).isCompleted();
    CompletableFuture<Void> large = budget.reserve(60, true);
    assertThat(budget.reserve(40, true)).isCompleted();
    budget.release(40);
    assertThat(large).isNotDone();
    budget.release(60);
    assertThat(large).isCompleted();
    assertThat(budget.reserve(41, true)).isNotDone();
  }

  @Test
  void aReadIsRefusedIfItIsTooLargeOrTooLateOrOneTooMany() {
    assertThat(budget.reserve(101, true).exceptionNow()).hasMessageContaining("fewer keys");
    budget.charge(100);
    List<CompletableFuture<Void>> reads =
        Stream.generate(() -> budget.reserve(1, true)).limit(ReadBudget.MAX_WAITING).toList();
    assertThat(budget.reserve(1, true).exceptionNow()).hasMessageContaining("try again");
    CompletableFuture<Void> patient = budget.reserve(100, false);
    assertThat(reads).noneMatch(CompletableFuture::isDone);
    timeouts.forEach(Runnable::run);
    assertThat(reads).allMatch(CompletableFuture::isCompletedExceptionally);
    budget.release(100);
    assertThat(patient).isCompleted();
  }

  @Test
  void aCancelledCallStopsWaitingButKeepsWhatItsBuilderUses() {
    CallMemory call = new CallMemory(budget, ResponseEncoding.GRPC);
    call.reserve(60, true);
    CompletableFuture<Void> waiting = call.reserve(60, false);
    call.onEnded();
    assertThat(waiting).isCompletedExceptionally();
    CompletableFuture<Void> other = budget.reserve(100, true);
    assertThat(other).isNotDone();
    call.releaseAll();
    assertThat(other).isCompleted();
  }
}
