package ariadne.chaos.jdbc;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.StoredValues;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/** A client of an SQL database. Each operation is one transaction. */
final class JdbcDatabase implements Database {
  private static final long CLOSE_MILLIS = 1_000;
  private static final Reply DONE = new Reply(ReplyStatus.OK, null, "");
  private static final Keyword READ = Keyword.of("r");
  private static final Keyword APPEND = Keyword.of("append");

  private final JdbcClients clients;
  private final ClientSite site;
  private SqlSession session;
  private String responder;
  private volatile String connectedNode;

  /** The statements of an operation. */
  private interface TableWork {
    Reply run(SqlTable table, SqlTable.Statements sql) throws SQLException;
  }

  /** The statements of an update that has no condition and no result. */
  private interface TableUpdate {
    void run(SqlTable table, SqlTable.Statements sql) throws SQLException;
  }

  JdbcDatabase(JdbcClients clients, ClientSite site) {
    this.clients = clients;
    this.site = site;
  }

  private Reply execute(TableWork work) throws InterruptedException {
    SqlTable table;
    try {
      table = clients.table(site);
    } catch (SQLException e) {
      return new Reply(ReplyStatus.FAILED, null, SqlSession.reason(e));
    }
    if (session == null || session.isClosed()) {
      session = clients.session(site, node -> connectedNode = node);
    }
    long seed = ThreadLocalRandom.current().nextLong();
    Reply reply = session.execute(sql -> work.run(table.withSeed(seed), sql), site.answerMillis());
    boolean isAnswer =
        reply.status() != ReplyStatus.FAILED && reply.status() != ReplyStatus.INDETERMINATE;
    responder = isAnswer ? connectedNode : null;
    return reply;
  }

  private Reply update(TableUpdate update) throws InterruptedException {
    return execute((table, sql) -> {
      update.run(table, sql);
      return DONE;
    });
  }

  private static Reply returning(String value) {
    return new Reply(ReplyStatus.OK, value, "");
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    return execute((table, sql) -> {
      String value = table.read(sql, key);
      return returning(StoredValues.trimmed(value));
    });
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return update((table, sql) -> table.write(sql, key, value));
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    // Without a row it is a read, which may be stale and makes nothing durable.
    return execute((table, sql) ->
        table.delete(sql, key) ? DONE : new Reply(ReplyStatus.FAILED, null, "no such row"));
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    return execute((table, sql) -> {
      if (expected == null) {
        table.insert(sql, key, value, 0);
      } else if (!table.replace(sql, key, expected, value)) {
        return new Reply(ReplyStatus.MISMATCH_VALUE_LOST, null, "");
      }
      return DONE;
    });
  }

  @Override
  public Reply call(String function, String key, String value) throws InterruptedException {
    return switch (function) {
      case "add" -> update((table, sql) -> table.append(sql, key, value));
      case "members" ->
          execute(
              (table, sql) -> returning("[" + Objects.toString(table.read(sql, key), "") + "]"));
      case "increment" ->
          update((table, sql) -> table.increment(sql, key, Integer.parseInt(value)));
      case "count" -> execute((table, sql) -> returning(table.count(sql, key)));
      default -> Database.super.call(function, key, value);
    };
  }

  @Override
  public Reply transaction(List<?> steps) throws InterruptedException {
    for (Object step : steps) {
      String key = ((List<?>) step).get(1).toString();
      if (clients.setup().needsRow(key)) {
        Reply reserved = update((table, sql) -> table.reserve(sql, key));
        if (reserved.status() != ReplyStatus.OK) {
          return new Reply(ReplyStatus.FAILED, null, reserved.reason());
        }
        clients.setup().rowExists(key);
      }
    }
    return execute((table, sql) -> {
      List<Object> reads = new ArrayList<>();
      for (Object each : steps) {
        List<?> step = (List<?>) each;
        String key = step.get(1).toString();
        if (step.getFirst().equals(READ)) {
          reads.add(parsed(table.read(sql, key)));
        } else if (step.getFirst().equals(APPEND)) {
          table.append(sql, key, Edn.print(step.get(2)));
        } else {
          table.write(sql, key, Edn.print(step.get(2)));
        }
      }
      return returning(Edn.print(reads));
    });
  }

  /** A number or a list. Anything else stays a text, which the checker reports. */
  private static Object parsed(String text) {
    try {
      return text == null || text.isEmpty()
          ? null
          : Edn.parse(text.startsWith(",") ? "[" + text + "]" : text);
    } catch (EdnException e) {
      return text;
    }
  }

  /** As many applications do it: it reads both balances, and writes new ones. */
  @Override
  public Reply transfer(long from, long to, long amount) throws InterruptedException {
    return execute((table, sql) -> {
      if (!(parsed(table.read(sql, "" + from)) instanceof Long source
          && parsed(table.read(sql, "" + to)) instanceof Long target)) {
        return new Reply(ReplyStatus.FAILED, null, "an account has no balance");
      } else if (source < amount) {
        return new Reply(ReplyStatus.FAILED, null, "too little");
      }
      table.write(sql, "" + from, "" + (source - amount));
      table.write(sql, "" + to, "" + (target + amount));
      return DONE;
    });
  }

  @Override
  public String node() {
    return site.node();
  }

  @Override
  public String responder() {
    return responder;
  }

  @Override
  public void close() {
    if (session != null) {
      session.close(CLOSE_MILLIS);
    }
  }
}
