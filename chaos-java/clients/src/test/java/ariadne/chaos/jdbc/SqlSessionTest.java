package ariadne.chaos.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "Failed" must be true, whatever goes wrong and when. */
@Timeout(60)
class SqlSessionTest {
  private static final Reply DONE = new Reply(ReplyStatus.OK, null, "");

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Map<String, Callable<Object>> behaviour = new HashMap<>();
  private final SqlSession session = new SqlSession(this::connect, connection -> {});

  private Connection connect() {
    calls.add("connect");
    return (Connection)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              calls.add(method.getName());
              return behaviour.getOrDefault(method.getName(), () -> null).call();
            });
  }

  private static <T> T fail(String state) throws SQLException {
    throw new SQLException("no", state);
  }

  @ParameterizedTest
  @CsvSource({
    "40001, FAILED",
    "40P01, FAILED",
    "23505, FAILED",
    "40003, INDETERMINATE",
    "08006, INDETERMINATE",
    ", INDETERMINATE"
  })
  void atTheCommitOnlyARollbackIsAFailure(String state, ReplyStatus status) throws Exception {
    assertThat(session.execute(sql -> fail(state), 20_000).status()).isEqualTo(ReplyStatus.FAILED);
    assertThat(calls).doesNotContain("commit");
    behaviour.put("commit", () -> fail(state));
    assertThat(session.execute(sql -> DONE, 20_000).status()).isEqualTo(status);
    session.close(20_000);
    assertThat(calls).containsSubsequence("commit", "close");
  }

  @Test
  void aRejectedTransactionIsRetriedOnceOnItsConnection() throws Exception {
    Iterator<Boolean> isRejected = List.of(true, false).iterator();
    assertThat(session.execute(sql -> isRejected.next() ? fail("40001") : DONE, 20_000))
        .isEqualTo(DONE);
    assertThat(calls).containsExactly("connect", "rollback", "commit");
  }

  @Test
  void aConnectionWhoseRollbackFailsIsNotUsedAgain() throws Exception {
    behaviour.put("rollback", () -> fail("08006"));
    session.execute(sql -> fail("42000"), 20_000);
    session.execute(sql -> DONE, 20_000);
    assertThat(calls).containsSubsequence("connect", "abort", "close", "connect", "commit");
  }

  @Test
  void aTransactionThatTimesOutNeverCommits() throws Exception {
    Semaphore answer = new Semaphore(0);
    Reply reply =
        session.execute(
            sql -> {
              answer.acquireUninterruptibly();
              return DONE;
            },
            100);
    assertThat(reply.status()).isEqualTo(ReplyStatus.FAILED);
    answer.release();
    session.close(20_000);
    assertThat(calls).contains("close").doesNotContain("commit");
  }

  @Test
  void aCommitThatIsGivenUpIsIndeterminate() throws Exception {
    FutureTask<Reply> abandon = new FutureTask<>(() -> session.abandon("no answer"));
    behaviour.put("commit", Executors.callable(abandon));
    session.execute(sql -> DONE, 20_000);
    assertThat(abandon.get().status()).isEqualTo(ReplyStatus.INDETERMINATE);
  }

  @Test
  void aPooledSessionGetsItsSettingsBack() throws Exception {
    try (Connection shared = DriverManager.getConnection("jdbc:h2:mem:")) {
      Connection borrowed =
          (Connection)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {Connection.class},
                  (proxy, method, arguments) ->
                      method.getName().equals("close") ? null : method.invoke(shared, arguments));
      SqlSetup setup = new SqlSetup(List.of(SqlIsolation.SERIALIZABLE), true, false);
      setup.complete(shared);
      assertThat(SqlIsolation.of(shared)).isEqualTo("read-committed");
      setup.configure(shared);
      SqlSession pooled = new SqlSession(() -> borrowed, setup);
      assertThat(pooled.execute(sql -> DONE, 20_000)).isEqualTo(DONE);
      assertThat(SqlIsolation.of(shared)).isEqualTo("serializable");
      pooled.close(20_000);
      assertThat(SqlIsolation.of(shared)).isEqualTo("read-committed");
      assertThat(shared.getAutoCommit()).isTrue();
    }
  }
}
