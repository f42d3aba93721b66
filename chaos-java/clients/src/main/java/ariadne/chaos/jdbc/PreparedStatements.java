package ariadne.chaos.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * The statements of a connection. They stay prepared, as in most applications: a database may cache
 * results with them, which is one more place for a bug.
 */
final class PreparedStatements implements SqlTable.Statements, AutoCloseable {
  /** Before each statement. Without it, the transactions of an embedded database rarely overlap. */
  private static final long MAX_PAUSE_NANOS = 2_000_000;

  private final Connection connection;
  private final Map<String, PreparedStatement> prepared = new HashMap<>();

  PreparedStatements(Connection connection) {
    this.connection = connection;
  }

  @Override
  public PreparedStatement prepare(String sql, Object... parameters) throws SQLException {
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MAX_PAUSE_NANOS));
    PreparedStatement statement = prepared.get(sql);
    if (statement == null || statement.isClosed()) { // Some drivers close one that has failed.
      statement = connection.prepareStatement(sql);
      prepared.put(sql, statement);
    }
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
    return statement;
  }

  @Override
  public void close() throws SQLException {
    for (PreparedStatement statement : prepared.values()) {
      statement.close();
    }
  }
}
