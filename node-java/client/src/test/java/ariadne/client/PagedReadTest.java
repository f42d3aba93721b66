package ariadne.client;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.OperationResult.TxnResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.TxnOperation.RangeRead;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class PagedReadTest {
  private final List<String> asked = new ArrayList<>();

  private static KeyValue keyValue(String key) {
    Bytes bytes = Bytes.of(key.getBytes(StandardCharsets.UTF_8));
    return new KeyValue(bytes, bytes, 1, 1, 1, 0);
  }

  private static CompletableFuture<Outcome<ExecutedRequest>> answer(Result result) {
    return CompletableFuture.completedFuture(
        new Outcome.Ok<>(new ExecutedRequest(result, new Position(7, 0), false), "n1", null));
  }

  private static Result found(String key, boolean more) {
    return new Result.Committed(
        true,
        false,
        461,
        new TxnResult(true, List.of(new RangeReadResult(List.of(keyValue(key)), more, 2))));
  }

  /** Another node answered the first part, and this one has not heard of its revision yet. */
  @Test
  void aNodeThatIsBehindIsAskedAgainForALaterPart() {
    Outcome<ExecutedRequest> outcome =
        new PagedRead(
                new RangeRead(KeyRange.ALL),
                (part, isCurrent) -> {
                  asked.add(part.revision() + (isCurrent ? " current" : ""));
                  return answer(
                      part.revision() == 0
                          ? found("a", true)
                          : isCurrent
                              ? found("b", false)
                              : new Result.Aborted(Result.AbortReason.FUTURE_REVISION));
                })
            .next()
            .join();
    assertThat(asked).containsExactly("0", "461", "461 current");
    assertThat(outcome)
        .isInstanceOfSatisfying(
            Outcome.Ok.class,
            ok ->
                assertThat(((ExecutedRequest) ok.value()).result())
                    .isInstanceOfSatisfying(
                        Result.Committed.class,
                        done ->
                            assertThat(
                                    ((RangeReadResult) done.result().results().getFirst())
                                        .keyValues())
                                .hasSize(2)));
  }
}
