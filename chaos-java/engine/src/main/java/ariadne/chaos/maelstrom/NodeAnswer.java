package ariadne.chaos.maelstrom;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.ReplyOutcome;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * What a node answered to a request.
 *
 * @param request its type
 * @param body null if no answer came
 */
record NodeAnswer(String request, Map<String, Object> body) {
  /** With these codes an operation surely did nothing; with all others it may have happened. */
  private static final Set<Long> DEFINITE = Set.of(1L, 10L, 11L, 12L, 14L, 20L, 21L, 22L, 30L);

  private static final Set<String> READS =
      Set.of("read", "echo", "generate", "poll", "list_committed_offsets", "commit_offsets");

  boolean isOk() {
    return body != null && !"error".equals(body.get("type"));
  }

  boolean hasCode(long code) {
    return body != null && !isOk() && Long.valueOf(code).equals(body.get("code"));
  }

  String reason() {
    return body == null
        ? "no answer to " + request
        : "error " + body.get("code") + ": " + body.get("text");
  }

  /** The reply, whose value is taken from the body if the request succeeded. */
  Reply reply(Function<Map<String, Object>, String> value) {
    return isOk() ? new Reply(ReplyStatus.OK, value.apply(body), "") : failed();
  }

  /** The reply to a request that did not succeed. */
  Reply failed() {
    boolean isDefinite = READS.contains(request) || DEFINITE.stream().anyMatch(this::hasCode);
    return Reply.unanswered(
        isDefinite ? ReplyStatus.FAILED : ReplyStatus.INDETERMINATE,
        reason(),
        body == null ? ReplyOutcome.NO_ANSWER : ReplyOutcome.REJECTED);
  }
}
