package ariadne.chaos.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DatabaseCacheTest {
  private static final String FETCH =
      "javac -d \"$LAB_CACHE\"/classes \"$(dirname \"$0\")/N.java\"";

  @TempDir private Path home;
  private Path shared;
  private DatabaseCache cache;

  @BeforeEach
  void create() throws IOException {
    shared = Files.createDirectory(home.resolve("cache"));
    cache = new DatabaseCache(shared);
  }

  private Path folder(String name, String fetch) throws IOException {
    Path folder = Files.createDirectories(home.resolve(name));
    Files.writeString(folder.resolve("fetch"), fetch);
    return folder;
  }

  @Test
  void twoFoldersOfUsersDoNotMeet() throws IOException {
    Path one = cache.of(folder("Aa/store", FETCH), "");
    Path other = cache.of(folder("BB/store", FETCH), "");
    assertThat(one)
        .isNotEqualTo(other)
        .isDirectory()
        .isEqualTo(cache.of(home.resolve("Aa/store"), ""));
    assertThat(other.getParent().getParent()).isEqualTo(shared);
    Path commands = Files.createDirectory(home.resolve("commands"));
    assertThat(cache.of(commands, "java -cp $LAB_CACHE/classes N")).isNotIn(one, other, shared);
  }

  @Test
  void theDatabasesOfTheLabShareOnePlace() throws IOException {
    assertThat(cache.of(folder("cache/programs/redis", FETCH), "")).isEqualTo(shared);
    assertThat(cache.of(Files.createDirectory(home.resolve("silent")), "./node")).isEqualTo(shared);
  }

  @Test
  void aCopyThatNamesThePlaceOfItsOriginalFetchesNothing() throws IOException {
    Path original = folder("my store", FETCH);
    Path copy = folder("copy", FETCH);
    Files.writeString(copy.resolve(DatabaseCache.NAME_FILE), DatabaseCache.name(original) + "\n");
    assertThat(cache.of(copy, "")).isEqualTo(cache.of(original, ""));
    Files.writeString(copy.resolve(DatabaseCache.NAME_FILE), "../../x");
    assertThat(cache.of(copy, "").getParent()).isEqualTo(shared.resolve("folders"));
  }

  @Test
  void testsThatBeginAtATimeFetchOnce() throws Exception {
    List<Process> tests = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      tests.add(
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Xmx64m",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Fetch.class.getName(),
                  shared.toString())
              .inheritIO()
              .start());
    }
    for (Process test : tests) {
      assertThat(test.waitFor()).isZero();
    }
    assertThat(shared.resolve("fetched")).hasContent("fetched");
  }

  /** One of several tests. */
  static final class Fetch {
    public static void main(String[] shared) throws Exception {
      String fetch = "[ -e fetched ] || { sleep 0.5; echo fetched >>draft; cp draft fetched; }";
      ProcessBuilder program = new ProcessBuilder("/bin/sh", "-c", fetch);
      Path folder = Path.of(shared[0]);
      System.exit(new DatabaseCache(folder).fetch("redis", program.directory(folder.toFile())));
    }
  }
}
