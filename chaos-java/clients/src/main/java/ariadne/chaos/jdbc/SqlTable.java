package ariadne.chaos.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The statements of the workloads, in SQL that nearly every database takes. A row has its key in
 * the primary key {@code k} and in the indexed column {@code i}, a text {@code v} and a count
 * {@code n}. Statements choose between the columns at random, as each path has its own locking.
 *
 * @param concatenation the dialect's expression that appends a parameter to {@code v}
 * @param choices of one transaction
 */
record SqlTable(String name, String concatenation, SplittableRandom choices) {
  /** For MySQL the first means OR, so a probe has to check the result. */
  static final List<String> CONCATENATIONS =
      List.of("v || CAST(? AS VARCHAR(2000))", "CONCAT(v, ?)", "v + ?");

  /** Prepares a statement in a transaction, and sets its parameters. */
  interface Statements {
    PreparedStatement prepare(String sql, Object... parameters) throws SQLException;
  }

  /** The characters of a text, as far as the database allows. Only a crash test needs many. */
  static final List<Integer> LENGTHS = List.of(32_000, 2_000);

  static String createTable(String name, int length) {
    return ("CREATE TABLE %s (k VARCHAR(64) NOT NULL PRIMARY KEY, i VARCHAR(64),"
            + " v VARCHAR(%d), n INTEGER)")
        .formatted(name, length);
  }

  static String createIndex(String name) {
    return "CREATE INDEX " + name + "_i ON " + name + " (i)";
  }

  /** For one try of a transaction. Another try with the same seed has the same statements. */
  SqlTable withSeed(long seed) {
    return new SqlTable(name, concatenation, new SplittableRandom(seed));
  }

  private String where() {
    return choices.nextBoolean() ? " WHERE k = ?" : " WHERE i = ?";
  }

  /** The text of a key; null if it has no row. */
  String read(Statements sql, String key) throws SQLException {
    return select(sql, "v", key);
  }

  String count(Statements sql, String key) throws SQLException {
    String count = select(sql, "n", key);
    return count == null ? "0" : count;
  }

  /** A second row with the key makes a value that nobody wrote, which the checker reports. */
  private String select(Statements sql, String column, String key) throws SQLException {
    try (ResultSet rows =
        sql.prepare("SELECT " + column + " FROM " + name + where(), key).executeQuery()) {
      String value = rows.next() ? rows.getString(1) : null;
      return value != null && rows.next() ? value + " :second-row " + rows.getString(1) : value;
    }
  }

  /** Gives a key a row with an empty text, unless it has one. */
  void reserve(Statements sql, String key) throws SQLException {
    if (select(sql, "k", key) == null) {
      insert(sql, key, "", 0);
    }
  }

  void write(Statements sql, String key, String value) throws SQLException {
    if (!update(sql, "v = ?", value, key)) {
      insert(sql, key, value, 0);
    }
  }

  /**
   * One statement: a read and then an update would hide that read from the history. Each element
   * follows a comma, so that a list of one differs from a number.
   */
  void append(Statements sql, String key, String element) throws SQLException {
    if (!update(sql, "v = " + concatenation, "," + element, key)) {
      insert(sql, key, "," + element, 0);
    }
  }

  /** Whether the key had a row. */
  boolean delete(Statements sql, String key) throws SQLException {
    return sql.prepare("DELETE FROM " + name + where(), key).executeUpdate() > 0;
  }

  void increment(Statements sql, String key, int amount) throws SQLException {
    if (!update(sql, "n = n + ?", amount, key)) {
      insert(sql, key, "0", amount);
    }
  }

  /** Whether the key had the expected value. */
  boolean replace(Statements sql, String key, String expected, String value) throws SQLException {
    return sql.prepare("UPDATE " + name + " SET v = ? WHERE k = ? AND v = ?", value, key, expected)
            .executeUpdate()
        > 0;
  }

  /** Fails if another transaction was first, so no dialect's upsert is needed. */
  void insert(Statements sql, String key, String value, int count) throws SQLException {
    sql.prepare("INSERT INTO " + name + " VALUES (?, ?, ?, ?)", key, key, value, count)
        .executeUpdate();
  }

  /** Some databases execute an update of an indexed column as a delete and an insert. */
  private boolean update(Statements sql, String assignment, Object value, String key)
      throws SQLException {
    String update = "UPDATE " + name + " SET " + assignment;
    boolean setsIndex = choices.nextInt(4) == 0;
    return (setsIndex
                ? sql.prepare(update + ", i = ?" + where(), value, key, key)
                : sql.prepare(update + where(), value, key))
            .executeUpdate()
        > 0;
  }
}
