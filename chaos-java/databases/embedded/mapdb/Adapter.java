// org.mapdb:mapdb:3.1.0
import java.nio.file.Path;
import java.util.Map;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;

final class Adapter implements Store {
  private final DB db;
  private final Map<String, String> pairs;

  Adapter(Path folder) {
    db = DBMaker.fileDB(folder.resolve("data").toFile()).transactionEnable().make();
    pairs = db.treeMap("pairs", Serializer.STRING, Serializer.STRING).createOrOpen();
    db.commit();
  }

  @Override
  public String get(String key) {
    return pairs.get(key);
  }

  @Override
  public void put(String key, String value) {
    pairs.put(key, value);
  }

  @Override
  public void delete(String key) {
    pairs.remove(key);
  }

  @Override
  public void commit() {
    db.commit();
  }

  @Override
  public void rollback() {
    db.rollback();
  }

  @Override
  public void close() {
    db.close();
  }
}
