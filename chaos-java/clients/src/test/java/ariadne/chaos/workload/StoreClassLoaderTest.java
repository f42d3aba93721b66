package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.tested.TestedStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.core.json.JsonFactory;

final class StoreClassLoaderTest {
  @TempDir private Path libraries;

  private static Path locationOf(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  @Test
  void aStoreGetsItsOwnCopyOfALibraryButTheLabsInterface() throws Exception {
    Path copy = Files.copy(locationOf(JsonFactory.class), libraries.resolve("json.jar"));
    try (StoreClassLoader loader =
        new StoreClassLoader(libraries + "/*:" + locationOf(TestedStore.class))) {
      assertThat(locationOf(loader.loadClass(JsonFactory.class.getName()))).isEqualTo(copy);
      assertThat(loader.loadClass(TestedStore.StoreClient.class.getName()))
          .isSameAs(TestedStore.StoreClient.class);
      assertThat(loader.loadClass("java.sql.Driver")).isSameAs(java.sql.Driver.class);
      assertThat(
              Collections.list(
                  loader.getResources("META-INF/services/tools.jackson.core.TokenStreamFactory")))
          .singleElement()
          .asString()
          .contains("json.jar");
    }
  }

  @Test
  void aStoreSeesNoLibraryOfTheLab() throws Exception {
    try (StoreClassLoader loader = new StoreClassLoader(libraries.toString())) {
      assertThatThrownBy(() -> loader.loadClass(CommandLine.class.getName()))
          .isInstanceOf(ClassNotFoundException.class);
      assertThat(loader.getResource("picocli/CommandLine.class")).isNull();
    }
  }
}
