package ariadne.chaos.jdbc;

import ariadne.chaos.workload.BadAnswer;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/** Creates the table of a test, and probes the dialect and the isolation levels. */
final class SqlSetup implements SqlSession.SessionSettings {
  private static final String PROBE_KEY = "lab-probe";
  private static final int VALID_SECONDS = 5;

  private final List<SqlIsolation> levels;
  private final boolean isLevelRequired;
  private final boolean isOwnDatabase;
  private final String name;
  private final Set<String> rows = ConcurrentHashMap.newKeySet();

  /** Null until the table is there and the dialect is known. */
  private volatile SqlTable table;

  /** Empty for the driver's default. */
  private volatile Optional<SqlIsolation.LevelSetting> level = Optional.empty();

  /**
   * @param levels the first that the driver has is used
   * @param isLevelRequired whether the user has named the level
   * @param isOwnDatabase whether the lab has started it. In any other, the table gets a name that
   *     nobody else has
   */
  SqlSetup(List<SqlIsolation> levels, boolean isLevelRequired, boolean isOwnDatabase) {
    this.levels = levels;
    this.isLevelRequired = isLevelRequired;
    this.isOwnDatabase = isOwnDatabase;
    this.name =
        "ariadne_"
            + (isOwnDatabase ? "lab" : HexFormat.of().toHexDigits(new SecureRandom().nextLong()));
  }

  String name() {
    return name;
  }

  boolean isOwnDatabase() {
    return isOwnDatabase;
  }

  /** Null until {@link #complete} has succeeded. */
  SqlTable table() {
    return table;
  }

  /** The database is empty again. */
  void reset() {
    rows.clear();
    table = null;
  }

  /** Makes a new connection ready for the transactions of a client. */
  void configure(Connection connection) throws SQLException {
    if (level.isPresent()) {
      level.orElseThrow().configure(connection);
    }
    connection.setAutoCommit(false);
  }

  @Override
  public void restore(Connection connection) throws SQLException {
    connection.setAutoCommit(true);
    if (level.isPresent()) {
      level.orElseThrow().restore(connection);
    }
  }

  /**
   * Whether a transaction must not use this key before its row exists. A read of a missing row is a
   * predicate read, and the weaker levels allow phantoms.
   */
  boolean needsRow(String key) {
    return level.filter(it -> it.level().compareTo(SqlIsolation.REPEATABLE_READ) <= 0).isPresent()
        && !rows.contains(key);
  }

  void rowExists(String key) {
    rows.add(key);
  }

  @Override
  public void begin(Connection connection) throws SQLException {
    if (level.isPresent()) {
      level.orElseThrow().begin(connection);
    }
  }

  /**
   * Does what an earlier try has left undone.
   *
   * @return what was found out, for people
   * @throws BadAnswer if the database lacks something that the workloads need
   */
  String complete(Connection connection) throws SQLException {
    chooseLevel(connection);
    String isolation =
        level.isPresent() ? level.orElseThrow().level().label() : SqlIsolation.of(connection);
    create(connection);
    connection.setAutoCommit(false);
    SqlTable probed = probe(connection);
    connection.setAutoCommit(true);
    DatabaseMetaData about = connection.getMetaData();
    String remark =
        "calibrated: %s %s, table %s, connections at the isolation level %s%s"
            .formatted(
                about.getDatabaseProductName(),
                about.getDatabaseProductVersion().lines().findFirst().orElse(""),
                name,
                isolation,
                level.isPresent() ? "" : " (the driver has no " + levels.getFirst().label() + ")");
    table = probed;
    return remark;
  }

  private void chooseLevel(Connection connection) throws SQLException {
    Optional<SqlIsolation.LevelSetting> found = Optional.empty();
    for (int i = 0; i < levels.size() && found.isEmpty(); i++) {
      found = levels.get(i).probe(connection);
    }
    level = found;
    if (level.isEmpty() && !connection.isValid(VALID_SECONDS)) {
      throw new SQLException("the connection was lost");
    }
    if (level.isEmpty() && isLevelRequired) {
      throw new BadAnswer(
          "--isolation "
              + levels.getFirst().label()
              + ": the driver does not have this level; its connection stays at "
              + SqlIsolation.of(connection));
    }
  }

  private void create(Connection connection) throws SQLException {

    for (int length : SqlTable.LENGTHS) {
      try {
        execute(connection, SqlTable.createTable(name, length));
        break;
      } catch (SQLException e) {
        if (length == SqlTable.LENGTHS.getLast() && !exists(connection)) {
          throw e;
        }
      }
    }
    try {
      execute(connection, SqlTable.createIndex(name));
    } catch (SQLException e) {
      // An earlier try has created it, or there are no secondary indexes: the statements work
      // without.
    }
  }

  /** Whether this connection sees the table. It must be in auto-commit mode. */
  boolean exists(Connection connection) {
    try {
      execute(connection, "SELECT k FROM " + name + " WHERE k = '" + PROBE_KEY + "'");
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  /** An error before a commit counts as a failure, so this also checks that a rollback works. */
  private SqlTable probe(Connection connection) throws SQLException {
    SQLException refusal = null;
    for (String concatenation : SqlTable.CONCATENATIONS) {
      SqlTable candidate = new SqlTable(name, concatenation, new SplittableRandom(0));
      try (PreparedStatements sql = new PreparedStatements(connection)) {
        candidate.insert(sql, PROBE_KEY, "1", 0);
        String appended = null;
        try {
          candidate.append(sql, PROBE_KEY, "2");
          appended = candidate.read(sql, PROBE_KEY);
        } catch (SQLException e) {
          refusal = e;
        }
        connection.rollback();
        boolean isLeft = candidate.read(sql, PROBE_KEY) != null;
        connection.rollback();
        if (isLeft) {
          throw new BadAnswer(
              "a rollback does not undo an insert; the JDBC client needs a database with"
                  + " transactions");
        } else if ("1,2".equals(appended)) {
          return candidate;
        }
      }
    }
    throw new SQLException(
        "neither ||, CONCAT nor + joins two texts"
            + (refusal == null ? "" : ": " + refusal.getMessage()),
        refusal);
  }

  /** Drops the table. Its creation may have failed. */
  void drop(Connection connection) throws SQLException {
    connection.setAutoCommit(true);
    try {
      execute(connection, "DROP TABLE " + name);
    } catch (SQLException e) {
      if (table != null || exists(connection)) {
        throw e;
      }
    }

    table = null;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
