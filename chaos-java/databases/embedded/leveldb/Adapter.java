// org.iq80.leveldb:leveldb:0.12
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.iq80.leveldb.impl.Iq80DBFactory;

final class Adapter implements Store {
  private final DB db;
  private final WriteOptions writing = new WriteOptions().sync(!DEFAULTS);
  private final Map<String, String> batch = new HashMap<>();

  Adapter(Path folder) throws IOException {
    db =
        Iq80DBFactory.factory.open(
            folder.resolve("data").toFile(),
            new Options().createIfMissing(true).paranoidChecks(true).writeBufferSize(1 << 20));
  }

  @Override
  public String get(String key) {
    if (batch.containsKey(key)) {
      return batch.get(key);
    }
    byte[] value = db.get(key.getBytes(UTF_8));
    return value == null ? null : new String(value, UTF_8);
  }

  @Override
  public void put(String key, String value) {
    batch.put(key, value);
  }

  @Override
  public void delete(String key) {
    batch.put(key, null);
  }

  @Override
  public void commit() throws IOException {
    if (!batch.isEmpty()) {
      try (WriteBatch writes = db.createWriteBatch()) {
        batch.forEach(
            (key, value) -> {
              if (value == null) {
                writes.delete(key.getBytes(UTF_8));
              } else {
                writes.put(key.getBytes(UTF_8), value.getBytes(UTF_8));
              }
            });
        db.write(writes, writing);
      }
      batch.clear();
    }
  }

  @Override
  public void rollback() {
    batch.clear();
  }

  @Override
  public void close() throws IOException {
    db.close();
  }
}
