package ariadne.checker.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.ResultText;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operation that is noted as failed after a time-out may have happened. */
class UnclearErrorTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "timeout",
        "Read timed out",
        "java.net.SocketTimeoutException",
        "request time-out",
        "context deadline exceeded",
        "context canceled",
        "read: connection reset by peer",
        "ECONNRESET",
        "write: broken pipe",
        "rpc error: code = Unavailable desc = transport is closing",
        "UNAVAILABLE",
        "HTTP 503",
        "socket hang up",
        "unexpected EOF",
        "server closed the connection unexpectedly",
        "Lost connection to MySQL server during query",
        "Connection to node 3 was lost",
        "transaction result is unknown",
        "leadership lost while committing log",
        "n1 lost its leadership",
        "etcdserver: mvcc: database space exceeded",
        "etcdserver: request timed out, possibly due to previous leader failure",
      })
  void nobodyKnows(String error) {
    assertThat(UnclearError.isOf(error)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "connection refused",
        "unavailable: connect: connection refused",
        "connect timed out",
        "Lock wait timeout exceeded; try restarting transaction",
        "could not serialize access due to concurrent update",
        "no leader",
        "unknown command",
        "key 503 not found",
        "too little",
      })
  void itSurelyFailed(String error) {
    assertThat(UnclearError.isOf(error)).isFalse();
  }

  private static List<String> lines(SequentialModel model, Op... ops) {
    History history = History.of(new ArrayList<>(List.of(ops)));
    CheckerReport report =
        Checker.check(history, model, CheckBudget.ofSeconds(5), CheckOptions.standard());
    return ResultText.of(report.verdict(), report, history, model, false).lines();
  }

  @Test
  void theSentenceSaysWhatTheTypeIs() {
    Op write = Op.invoke(0, "write", null, 5L, -1);
    Op add = Op.invoke(0, "add", null, 5L, -1);
    Op read = Op.invoke(1, "read", null, null, -1);
    Keyword timeout = Keyword.of("timeout");
    String remark = "failed (by :timeout: after that nobody knows whether it happened, so its type";
    assertThat(
            lines(SequentialModel.REGISTER, write, write.fail(timeout, -1), read, read.ok(5L, -1)))
        .first()
        .asString()
        .contains(remark);
    assertThat(
            lines(SequentialModel.SET, add, add.fail(timeout, -1), read, read.ok(List.of(5L), -1)))
        .first()
        .asString()
        .contains(remark);
    List<Object> step = List.of("w", 3L, 5L);
    Op txn = Op.invoke(0, "txn", null, List.of(step), -1);
    Op reads = Op.invoke(1, "txn", null, List.of(List.of("r", 3L)), -1);
    assertThat(
            lines(
                SequentialModel.RW_REGISTER,
                txn,
                txn.fail(timeout, -1),
                reads,
                reads.ok(List.of(List.of("r", 3L, 5L)), -1)))
        .first()
        .asString()
        .contains(remark);
  }

  @Test
  void otherModelsHaveANote() {
    Op enqueue = Op.invoke(0, "enqueue", null, 5L, -1);
    Op dequeue = Op.invoke(1, "dequeue", null, null, -1);
    assertThat(
            lines(
                SequentialModel.QUEUE,
                enqueue,
                enqueue.fail("timeout", -1),
                dequeue,
                dequeue.ok(5L, -1)))
        .anyMatch(line -> line.startsWith("Operation 1, :enqueue, is noted as :fail by"));
    assertThat(
            lines(
                SequentialModel.QUEUE,
                enqueue,
                enqueue.fail("queue is full", -1),
                dequeue,
                dequeue.ok(5L, -1)))
        .noneMatch(line -> line.contains(":info"));
  }
}
