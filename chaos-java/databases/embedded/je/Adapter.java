// com.sleepycat:je:18.3.12
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sleepycat.je.Database;
import com.sleepycat.je.DatabaseConfig;
import com.sleepycat.je.DatabaseEntry;
import com.sleepycat.je.Durability;
import com.sleepycat.je.Environment;
import com.sleepycat.je.EnvironmentConfig;
import com.sleepycat.je.OperationStatus;
import com.sleepycat.je.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

final class Adapter implements Store {
  private final Environment environment;
  private final Database pairs;
  private Transaction transaction;

  Adapter(Path folder) throws IOException {
    EnvironmentConfig config = new EnvironmentConfig().setAllowCreate(true).setTransactional(true);
    config.setDurability(Durability.COMMIT_SYNC);
    config.setConfigParam(EnvironmentConfig.LOG_FILE_MAX, "1000000");
    environment = new Environment(Files.createDirectories(folder.resolve("data")).toFile(), config);
    DatabaseConfig ofPairs = new DatabaseConfig().setAllowCreate(true).setTransactional(true);
    pairs = environment.openDatabase(null, "pairs", ofPairs);
    transaction = environment.beginTransaction(null, null);
  }

  private static DatabaseEntry entry(String text) {
    return new DatabaseEntry(text.getBytes(UTF_8));
  }

  @Override
  public String get(String key) {
    DatabaseEntry value = new DatabaseEntry();
    return pairs.get(transaction, entry(key), value, null) == OperationStatus.SUCCESS
        ? new String(value.getData(), UTF_8)
        : null;
  }

  @Override
  public void put(String key, String value) {
    pairs.put(transaction, entry(key), entry(value));
  }

  @Override
  public void delete(String key) {
    pairs.delete(transaction, entry(key));
  }

  @Override
  public void commit() {
    transaction.commit();
    transaction = environment.beginTransaction(null, null);
  }

  @Override
  public void rollback() {
    transaction.abort();
    transaction = environment.beginTransaction(null, null);
  }

  @Override
  public void close() {
    transaction.abort();
    pairs.close();
    environment.close();
  }
}
