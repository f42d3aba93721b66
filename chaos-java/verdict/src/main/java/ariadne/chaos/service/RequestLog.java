package ariadne.chaos.service;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Pairs the entries of a history, so that its operations look like the lab's other requests. */
public final class RequestLog {
  public static final String DELETE = "delete";

  private static final Set<String> READS =
      Set.of(
          "read",
          "count",
          "watch",
          "final-watch",
          "poll",
          "final-poll",
          "echo",
          "revision",
          "receive",
          "final-receive",
          "final-get");

  private final List<String> clientNodes;
  private final Map<Object, RecordedRequest> open = new HashMap<>();

  /** A long history has few keys, and shares their names. */
  private final Map<Object, String> keyNames = new HashMap<>();

  /**
   * @param clientNodes process p is a client of node p mod n, unless its completion names another
   */
  RequestLog(List<String> clientNodes) {
    this.clientNodes = clientNodes;
  }

  /** The completed operations of a history, in the order of their ends. */
  public static List<RecordedRequest> of(List<Op> ops, List<String> clientNodes) {
    RequestLog log = new RequestLog(clientNodes);
    List<RecordedRequest> requests = new ArrayList<>();
    for (Op op : ops) {
      if (op.byClient() && op.type() == OpType.INVOKE) {
        log.begin(op);
      } else if (op.byClient()) {
        requests.add(log.end(op));
      }
    }
    return requests;
  }

  /** Returns the request of an invocation, which has no answer yet. */
  RecordedRequest begin(Op invocation) {
    String node = clientNodes.get((int) ((Long) invocation.process() % clientNodes.size()));
    RecordedRequest request =
        new RecordedRequest(
            RequestPurpose.WORKLOAD,
            kind(invocation),
            keyNames.computeIfAbsent(key(invocation), RequestLog::keyName),
            node,
            node,
            invocation.timeNanos(),
            Long.MAX_VALUE,
            ReplyOutcome.NO_ANSWER,
            "");
    open.put(invocation.process(), request);
    return request;
  }

  RecordedRequest end(Op completion) {
    RecordedRequest sent = open.remove(completion.process());
    String asked = Objects.toString(completion.node(), sent.asked());
    RequestPurpose purpose =
        completion.isLocalRead()
            ? RequestPurpose.COMPARISON
            : completion.isLastRead() ? RequestPurpose.FINAL_READ : RequestPurpose.WORKLOAD;
    return new RecordedRequest(
        purpose,
        sent.kind(),
        sent.key(),
        asked,
        Objects.toString(completion.responder(), asked),
        sent.startNanos(),
        completion.timeNanos(),
        completion.outcome(),
        Objects.toString(completion.error(), ""));
  }

  /** The requests in flight. */
  Collection<RecordedRequest> open() {
    return open.values();
  }

  /** What an invocation asks for, as a noun. */
  public static String kind(Op op) {
    if (op.f().equals("txn")) {
      return isWrite(op) ? "transaction that writes" : "transaction that only reads";
    }
    return op.f().equals("write") && op.value() == null ? DELETE : op.f();
  }

  /** The key of an operation; that of its first step for a transaction. May be null. */
  public static Object key(Op op) {
    return op.f().equals("txn") ? ((List<?>) ((List<?>) op.value()).getFirst()).get(1) : op.key();
  }

  public static String keyName(Object key) {
    return Objects.toString(key, "");
  }

  public static boolean isWrite(Op op) {
    return op.f().equals("txn")
        ? ((List<?>) op.value())
            .stream().anyMatch(step -> !((List<?>) step).getFirst().equals(Keyword.of("r")))
        : !READS.contains(op.f());
  }

  public static boolean isWrite(RecordedRequest request) {
    return !READS.contains(request.kind()) && !request.kind().equals("transaction that only reads");
  }
}
