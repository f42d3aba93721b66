package ariadne.chaos.jdbc;

import ariadne.chaos.workload.BadAnswer;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.command.BadInput;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The isolation level of a connection, from the weakest to the strongest. */
enum SqlIsolation {
  READ_UNCOMMITTED(Connection.TRANSACTION_READ_UNCOMMITTED),
  READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),
  REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),
  /** JDBC has no number for it. These are those of H2 and of SQL Server. */
  SNAPSHOT(6, 4096),
  SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE);

  /**
   * How a level is set. Behind a pool such as PgBouncer, each transaction may run in another
   * session, which other applications share. JDBC's own call would set the level of that session.
   */
  enum LevelScope {
    SESSION,
    CURRENT_TRANSACTION,
    NEXT_TRANSACTION;

    static LevelScope of(Connection connection) throws SQLException {
      String product = connection.getMetaData().getDatabaseProductName();
      return product.matches("(?is).*(postgres|enterprisedb|redshift).*")
          ? CURRENT_TRANSACTION
          : product.matches("(?i)mysql|mariadb") ? NEXT_TRANSACTION : SESSION;
    }
  }

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<Integer> numbers;

  SqlIsolation(Integer... numbers) {
    this.numbers = List.of(numbers);
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static SqlIsolation named(String label) {
    return Arrays.stream(values())
        .filter(level -> level.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            BadInput.unknown(
                "--isolation", label, Arrays.stream(values()).map(SqlIsolation::label).toList()));
  }

  /**
   * The levels that should give what the checker asks for, the closest first. Where there is no
   * SNAPSHOT, REPEATABLE READ is its usual name.
   */
  static List<SqlIsolation> forChecking(String level) {
    if (level == null) {
      return List.of(SERIALIZABLE);
    } else if (level.equals(REPEATABLE_READ.label())) { // For the checker it equals serializable.
      return List.of(REPEATABLE_READ, SERIALIZABLE);
    }
    return switch (IsolationLevel.named(level)) {
      case READ_UNCOMMITTED -> List.of(values());
      case READ_COMMITTED -> List.of(READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE);
      case CURSOR_STABILITY, MONOTONIC_VIEW -> List.of(REPEATABLE_READ, SERIALIZABLE);
      case MONOTONIC_SNAPSHOT_READ,
          CONSISTENT_VIEW,
          SNAPSHOT_ISOLATION,
          STRONG_SESSION_SNAPSHOT_ISOLATION ->
          List.of(SNAPSHOT, REPEATABLE_READ, SERIALIZABLE);
      default -> List.of(SERIALIZABLE);
    };
  }

  /**
   * Tries this level, and leaves the connection as it was. Some drivers ignore the request.
   *
   * @return how to set it on other connections
   */
  Optional<LevelSetting> probe(Connection connection) throws SQLException {
    LevelScope scope = LevelScope.of(connection);
    boolean isPerTransaction = scope != LevelScope.SESSION;
    int original = connection.getTransactionIsolation();
    for (int number : numbers) {
      LevelSetting setting = new LevelSetting(this, number, scope, original);
      connection.setAutoCommit(!isPerTransaction);
      try {
        setting.configure(connection);
        setting.begin(connection);
        // MySQL reports only the level of the session.
        if (scope == LevelScope.NEXT_TRANSACTION
            || connection.getTransactionIsolation() == number) {
          return Optional.of(setting);
        }
      } catch (SQLException | IllegalArgumentException e) {
        if (isPerTransaction
            && e instanceof SQLException sql
            && "25001".equals(sql.getSQLState())) {
          throw new BadAnswer(
              "can't set the isolation level after a savepoint; use autosave=never");
        } // Else it has no such level.
      } finally {
        if (isPerTransaction) {
          connection.rollback();
        }
        setting.restore(connection);
      }
    }
    return Optional.empty();
  }

  /** Applies a level either to a session or to each of its transactions. */
  record LevelSetting(SqlIsolation level, int number, LevelScope scope, int original) {
    void configure(Connection connection) throws SQLException {
      if (scope == LevelScope.SESSION) {
        connection.setTransactionIsolation(number);
      }
    }

    /** Must be called between transactions. */
    void restore(Connection connection) throws SQLException {
      connection.setAutoCommit(true);
      if (scope == LevelScope.SESSION && connection.getTransactionIsolation() != original) {
        connection.setTransactionIsolation(original);
      }
    }

    void begin(Connection connection) throws SQLException {
      if (scope != LevelScope.SESSION) {
        try (Statement statement = connection.createStatement()) {
          statement.execute("SET TRANSACTION ISOLATION LEVEL " + level.name().replace('_', ' '));
          if (scope == LevelScope.NEXT_TRANSACTION) {
            statement.execute("START TRANSACTION");
          }
        }
      }
    }
  }

  /** The level that a connection has, for people. */
  static String of(Connection connection) throws SQLException {
    int number = connection.getTransactionIsolation();
    return Arrays.stream(values())
        .filter(level -> level.numbers.contains(number))
        .map(SqlIsolation::label)
        .findFirst()
        .orElse("number " + number);
  }
}
