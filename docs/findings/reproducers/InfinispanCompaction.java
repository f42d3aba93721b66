// org.infinispan:infinispan-core
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.infinispan.Cache;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.manager.DefaultCacheManager;

/**
 * Synced entries are lost in a power cut after a compaction. A copy of a mounted ext4 image has
 * what a power cut would leave. Run it as root on Linux, in an empty directory.
 */
class InfinispanCompaction {
  interface CacheTask {
    void run(Cache<String, String> cache) throws Exception;
  }

  public static void main(String[] args) throws Exception {
    shell("mkdir mnt && truncate -s 128M disk && mkfs.ext4 -q -b 4096 disk");
    withCache("disk", InfinispanCompaction::compactAndCopy);
    withCache("synced", cache -> report("control, copied after sync", cache));
    withCache("cut", cache -> report("power cut", cache));
  }

  static void compactAndCopy(Cache<String, String> cache) throws Exception {
    for (int i = 0; i < 100; i++) {
      cache.put("old" + i, "v");
    }
    for (int i = 0; i < 200; i++) {
      cache.put("hot", "x".repeat(100_000)); // Fills the first file with obsolete entries.
    }
    Thread.sleep(3000); // The compactor rewrites that file.
    cache.put("last", "v");
    shell("cp disk cut && sync -f mnt && cp disk synced");
  }

  static void report(String label, Cache<String, String> cache) {
    long left = IntStream.range(0, 100).filter(i -> cache.get("old" + i) != null).count();
    System.out.println(label + ": " + left + " of 100 old entries, last = " + cache.get("last"));
  }

  static void withCache(String image, CacheTask task) throws Exception {
    ConfigurationBuilder settings = new ConfigurationBuilder();
    settings
        .persistence()
        .addSoftIndexFileStore()
        .dataLocation(Path.of("mnt/data").toAbsolutePath().toString())
        .indexLocation(Path.of("mnt/index").toAbsolutePath().toString())
        .syncWrites(true);
    var global = new GlobalConfigurationBuilder().nonClusteredDefault().build();
    shell("mount -o loop " + image + " mnt");
    try (var manager = new DefaultCacheManager(global)) {
      task.run(manager.createCache("test", settings.build()));
    } finally {
      shell("umount --lazy mnt");
    }
  }

  static void shell(String command) throws Exception {
    if (new ProcessBuilder("sh", "-c", command).inheritIO().start().waitFor() != 0) {
      throw new IllegalStateException("failed: " + command);
    }
  }
}
