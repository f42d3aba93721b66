// org.hsqldb:hsqldb:2.7.4
import java.nio.file.Path;
import java.sql.SQLException;

final class Adapter extends SqlStore {
  Adapter(Path folder) throws SQLException {
    super(
        "jdbc:hsqldb:file:"
            + folder.resolve("data")
            + ";hsqldb.default_table_type=cached"
            + ";hsqldb.lock_file=false", // Else each start after a crash waits for 10 s.
        "SET FILES LOG SIZE 1",
        "SET FILES WRITE DELAY " + (DEFAULTS ? "500 MILLIS" : "FALSE"));
  }

  @Override
  public void close() throws SQLException {
    execute("SHUTDOWN");
    super.close();
  }

  @Override
  public void compact() throws SQLException {
    executeAlone("CHECKPOINT DEFRAG");
  }
}
