// org.jetbrains.xodus:xodus-environment:2.0.1
import java.nio.file.Path;
import jetbrains.exodus.ByteIterable;
import jetbrains.exodus.bindings.StringBinding;
import jetbrains.exodus.env.Environment;
import jetbrains.exodus.env.EnvironmentConfig;
import jetbrains.exodus.env.Environments;
import jetbrains.exodus.env.StoreConfig;
import jetbrains.exodus.env.Transaction;

final class Adapter implements Store {
  private final Environment environment;
  private final jetbrains.exodus.env.Store pairs;
  private Transaction transaction;

  Adapter(Path folder) {
    EnvironmentConfig config =
        new EnvironmentConfig().setLogFileSize(1024).setLogDurableWrite(!DEFAULTS);
    environment = Environments.newInstance(folder.resolve("data").toFile(), config);
    pairs =
        environment.computeInTransaction(
            t -> environment.openStore("pairs", StoreConfig.WITHOUT_DUPLICATES, t));
    transaction = environment.beginTransaction();
  }

  @Override
  public String get(String key) {
    ByteIterable value = pairs.get(transaction, StringBinding.stringToEntry(key));
    return value == null ? null : StringBinding.entryToString(value);
  }

  @Override
  public void put(String key, String value) {
    pairs.put(transaction, StringBinding.stringToEntry(key), StringBinding.stringToEntry(value));
  }

  @Override
  public void delete(String key) {
    pairs.delete(transaction, StringBinding.stringToEntry(key));
  }

  @Override
  public void commit() {
    if (!transaction.commit()) {
      throw new IllegalStateException("a conflict, though there is one transaction at a time");
    }
    transaction = environment.beginTransaction();
  }

  @Override
  public void rollback() {
    transaction.abort();
    transaction = environment.beginTransaction();
  }

  @Override
  public void close() {
    transaction.abort();
    environment.close();
  }
}
