// org.rocksdb:rocksdbjni:11.8.1
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;

final class Adapter implements Store {
  static {
    RocksDB.loadLibrary();
  }

  private final RocksDB db;
  private final WriteOptions writing = new WriteOptions().setSync(!DEFAULTS);
  private final ReadOptions reading = new ReadOptions();
  private final WriteBatchWithIndex batch = new WriteBatchWithIndex(true);

  Adapter(Path folder) throws RocksDBException {
    Options options = new Options().setCreateIfMissing(true).setWriteBufferSize(1 << 20);
    db = RocksDB.open(options, folder.resolve("data").toString());
  }

  @Override
  public String get(String key) throws RocksDBException {
    byte[] value = batch.getFromBatchAndDB(db, reading, key.getBytes(UTF_8));
    return value == null ? null : new String(value, UTF_8);
  }

  @Override
  public void put(String key, String value) throws RocksDBException {
    batch.put(key.getBytes(UTF_8), value.getBytes(UTF_8));
  }

  @Override
  public void delete(String key) throws RocksDBException {
    batch.delete(key.getBytes(UTF_8));
  }

  @Override
  public void compact() throws RocksDBException {
    db.compactRange();
  }

  @Override
  public void commit() throws RocksDBException {
    if (batch.count() > 0) {
      db.write(writing, batch);
      batch.clear();
    }
  }

  @Override
  public void rollback() {
    batch.clear();
  }

  @Override
  public void close() {
    db.close();
    batch.close();
  }
}
