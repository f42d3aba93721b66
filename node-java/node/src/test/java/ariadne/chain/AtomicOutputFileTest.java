package ariadne.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicOutputFileTest {
  @TempDir Path dir;

  private Callable<Optional<Path>> writer(char content) throws Exception {
    AtomicOutputFile file = new AtomicOutputFile(dir.resolve("r"));
    return () -> {
      try (file) {
        file.stream().write(content);
        return file.commitKeepingExisting();
      }
    };
  }

  @Test
  void existingFilesAreNumberedUnlessTheyAreEmpty() throws Exception {
    Files.createFile(dir.resolve("r"));
    assertThat(writer('a').call()).isEmpty();
    assertThat(writer('b').call().orElseThrow()).hasFileName("r.1").hasContent("a");
    assertThat(writer('c').call().orElseThrow()).hasFileName("r.2").hasContent("b");
    assertThat(dir.resolve("r")).hasContent("c");
  }

  @Test
  void concurrentWritersLoseNothing() throws Exception {
    List<Callable<Optional<Path>>> writers = new ArrayList<>();
    for (char content = 'a'; content <= 'z'; content++) {
      writers.add(writer(content));
    }
    try (var threads = Executors.newFixedThreadPool(8)) {
      for (var result : threads.invokeAll(writers)) {
        result.get();
      }
    }
    try (var files = Files.list(dir)) {
      assertThat(files.toList())
          .extracting(file -> Files.readString(file))
          .hasSize(26)
          .doesNotHaveDuplicates();
    }
  }
}
