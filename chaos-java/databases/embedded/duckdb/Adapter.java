// org.duckdb:duckdb_jdbc:2.0.0.1
import java.nio.file.Path;
import java.sql.SQLException;

final class Adapter extends SqlStore {
  Adapter(Path folder) throws SQLException {
    super("jdbc:duckdb:" + folder.resolve("data"), "SET threads = 1", "SET memory_limit = '200MB'");
  }

  @Override
  public void compact() throws SQLException {
    executeAlone("CHECKPOINT");
  }
}
