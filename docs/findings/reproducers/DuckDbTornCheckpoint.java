// org.duckdb:duckdb_jdbc
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Builds the files that a power cut leaves when only some pages of a checkpoint have reached the
 * disk, and opens them. Run it in an empty directory.
 */
class DuckDbTornCheckpoint {
  static final int PAGE_BYTES = 4096;
  static final int FIRST_BLOCK = 3 * PAGE_BYTES; // After the three headers.

  public static void main(String[] args) throws Exception {
    byte[] before;
    byte[] wal;
    byte[] after;
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:test.db")) {
      Statement sql = connection.createStatement();
      sql.execute("CREATE TABLE t AS SELECT range AS k FROM range(1000)");
      sql.execute("CHECKPOINT");
      sql.execute("INSERT INTO t VALUES (-1)");
      before = Files.readAllBytes(Path.of("test.db"));
      wal = Files.readAllBytes(Path.of("test.db.wal"));
      sql.execute("CHECKPOINT");
      after = Files.readAllBytes(Path.of("test.db"));
    }
    for (int pages : new int[] {0, 1, 64}) { // None and all are the controls.
      byte[] torn = before.clone();
      System.arraycopy(after, FIRST_BLOCK, torn, FIRST_BLOCK, pages * PAGE_BYTES);
      String file = "copy" + pages + ".db";
      Files.write(Path.of(file), torn);
      Files.write(Path.of(file + ".wal"), wal);
      System.out.println(pages + " of 64 pages written: " + open(file));
    }
  }

  static String open(String file) {
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:" + file)) {
      ResultSet count = connection.createStatement().executeQuery("SELECT count(*) FROM t");
      count.next();
      return count.getInt(1) + " rows";
    } catch (SQLException e) {
      return e.getMessage();
    }
  }
}
