import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A database with a driver for JDBC. */
class SqlStore implements Store {
  final Connection connection;
  private final PreparedStatement select;
  private final PreparedStatement update;
  private final PreparedStatement insert;

  /**
   * @param settings statements that come before the first transaction
   */
  SqlStore(String url, String... settings) throws SQLException {
    connection = DriverManager.getConnection(url);
    for (String setting : settings) {
      execute(setting);
    }
    try (ResultSet table = connection.getMetaData().getTables(null, null, "PAIRS", null)) {
      if (!table.next()) {
        execute("CREATE TABLE PAIRS (K VARCHAR(100) PRIMARY KEY, V VARCHAR(32000))");
      }
    }
    connection.setAutoCommit(false);
    select = connection.prepareStatement("SELECT V FROM PAIRS WHERE K = ?");
    update = connection.prepareStatement("UPDATE PAIRS SET V = ? WHERE K = ?");
    insert = connection.prepareStatement("INSERT INTO PAIRS (V, K) VALUES (?, ?)");
  }

  final void execute(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public String get(String key) throws SQLException {
    select.setString(1, key);
    try (ResultSet found = select.executeQuery()) {
      return found.next() ? found.getString(1) : null;
    }
  }

  @Override
  public void put(String key, String value) throws SQLException {
    if (change(update, key, value) == 0) {
      change(insert, key, value);
    }
  }

  @Override
  public void delete(String key) throws SQLException {
    try (PreparedStatement delete = connection.prepareStatement("DELETE FROM PAIRS WHERE K = ?")) {
      delete.setString(1, key);
      delete.executeUpdate();
    }
  }

  /** Executes a statement that is not allowed in a transaction. */
  final void executeAlone(String sql) throws SQLException {
    connection.setAutoCommit(true);
    try {
      execute(sql);
    } finally {
      connection.setAutoCommit(false);
    }
  }

  private static int change(PreparedStatement change, String key, String value)
      throws SQLException {
    change.setString(1, value);
    change.setString(2, key);
    return change.executeUpdate();
  }

  @Override
  public void commit() throws SQLException {
    connection.commit();
  }

  @Override
  public void rollback() throws SQLException {
    connection.rollback();
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
