// org.duckdb:duckdb_jdbc
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Two transactions update different columns of one row. Run it in an empty directory. */
class DuckDbLostUpdate {
  public static void main(String[] args) throws SQLException {
    System.out.println("control, without an index: " + updateBoth("jdbc:duckdb:control.db", false));
    System.out.println("with an index on a: " + updateBoth("jdbc:duckdb:test.db", true));
  }

  static String updateBoth(String url, boolean indexed) throws SQLException {
    try (Connection first = DriverManager.getConnection(url);
        Connection second = DriverManager.getConnection(url)) {
      first.createStatement().execute("CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT)");
      first.createStatement().execute("INSERT INTO t VALUES (1, 0, 0)");
      if (indexed) {
        first.createStatement().execute("CREATE INDEX t_a ON t (a)");
      }
      first.setAutoCommit(false);
      second.setAutoCommit(false);
      first.createStatement().execute("UPDATE t SET b = b + 100 WHERE id = 1");
      second.createStatement().execute("UPDATE t SET a = 5 WHERE id = 1");
      first.commit();
      second.commit();
      ResultSet row = first.createStatement().executeQuery("SELECT a, b FROM t");
      row.next();
      return "both committed, a = " + row.getInt(1) + ", b = " + row.getInt(2);
    }
  }
}
