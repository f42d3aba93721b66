// org.xerial:sqlite-jdbc:3.55.0.0
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;

/** JOURNAL=wal: the other way of its journal. */
final class Adapter extends SqlStore {
  Adapter(Path folder) throws SQLException {
    super(
        "jdbc:sqlite:" + folder.resolve("data"),
        "PRAGMA journal_mode = " + System.getenv().getOrDefault("JOURNAL", "delete"),
        "PRAGMA synchronous = " + (DEFAULTS ? "FULL" : "EXTRA"));
  }

  @Override
  public void compact() throws SQLException {
    // On the main connection it fails with "SQL statements in progress".
    try (var own = DriverManager.getConnection(connection.getMetaData().getURL());
        var statement = own.createStatement()) {
      statement.executeUpdate("PRAGMA synchronous = EXTRA");
      statement.executeUpdate("VACUUM");
    }
  }
}
