// org.infinispan:infinispan-core:16.3.3
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.infinispan.Cache;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.manager.DefaultCacheManager;

/** A local cache with its file store, which writes each key alone. */
final class Adapter implements Store {
  private final Cache<String, String> pairs;
  private final Map<String, String> batch = new LinkedHashMap<>();

  Adapter(Path folder) {
    GlobalConfigurationBuilder global = new GlobalConfigurationBuilder().nonClusteredDefault();
    ConfigurationBuilder cache = new ConfigurationBuilder();
    cache
        .persistence()
        .addSoftIndexFileStore()
        .dataLocation(folder.resolve("data").toString())
        .indexLocation(folder.resolve("index").toString())
        .syncWrites(!DEFAULTS);
    pairs = new DefaultCacheManager(global.build()).createCache("pairs", cache.build());
  }

  @Override
  public boolean isAtomic() {
    return false;
  }

  @Override
  public String get(String key) {
    return batch.containsKey(key) ? batch.get(key) : pairs.get(key);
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
  public void commit() {
    batch.forEach(
        (key, value) -> {
          if (value == null) {
            pairs.remove(key);
          } else {
            pairs.put(key, value);
          }
        });
    batch.clear();
  }

  @Override
  public void rollback() {
    batch.clear();
  }

  @Override
  public void close() {
    pairs.getCacheManager().stop();
  }
}
