// org.lmdbjava:lmdbjava:0.9.3
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import org.lmdbjava.ByteArrayProxy;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;
import org.lmdbjava.Txn;

final class Adapter implements Store {
  private final Env<byte[]> environment;
  private final Dbi<byte[]> pairs;
  private Txn<byte[]> transaction;

  Adapter(Path folder) {
    environment =
        Env.create(ByteArrayProxy.PROXY_BA)
            .setMapSize(1 << 30)
            .open(folder.resolve("data").toFile(), EnvFlags.MDB_NOSUBDIR);
    pairs = environment.openDbi((String) null, DbiFlags.MDB_CREATE);
  }

  /** LMDB binds a transaction to its thread, so it begins with the first request. */
  private Txn<byte[]> transaction() {
    if (transaction == null) {
      transaction = environment.txnWrite();
    }
    return transaction;
  }

  @Override
  public String get(String key) {
    byte[] value = pairs.get(transaction(), key.getBytes(UTF_8));
    return value == null ? null : new String(value, UTF_8);
  }

  @Override
  public void put(String key, String value) {
    pairs.put(transaction(), key.getBytes(UTF_8), value.getBytes(UTF_8));
  }

  @Override
  public void delete(String key) {
    pairs.delete(transaction(), key.getBytes(UTF_8));
  }

  @Override
  public void commit() {
    transaction().commit();
    rollback();
  }

  @Override
  public void rollback() {
    if (transaction != null) {
      transaction.close();
      transaction = null;
    }
  }

  @Override
  public void close() {
    rollback();
    environment.close();
  }
}
