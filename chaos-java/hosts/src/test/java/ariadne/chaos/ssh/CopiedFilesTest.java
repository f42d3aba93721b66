package ariadne.chaos.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopiedFilesTest {
  @TempDir Path directory;

  private void create(String... files) throws IOException {
    for (String file : files) {
      Files.createDirectories(directory.resolve(file).getParent());
      Files.writeString(directory.resolve(file), "0123456789");
    }
  }

  private List<String> namedBy(String command) {
    return CopiedFiles.namedBy(command, directory).entries().stream().map(Path::toString).toList();
  }

  @Test
  void aCommandBringsWhatItNamesAndNothingElse() throws IOException {
    create("mykv", "conf/kv.toml", "lib/a.jar", "kv.jar", "store/results.edn", "private.key");
    assertThat(namedBy("./mykv --config='conf/kv.toml' --mode store --data $LAB_DATA/x"))
        .containsExactly("mykv", "conf/kv.toml");
    assertThat(namedBy("java -cp kv.jar:lib/* Main >./missing")).containsExactly("kv.jar", "lib");
    assertThat(namedBy("/bin/sh ./ . .. ../" + directory.getFileName() + " lib/../.. /")).isEmpty();
  }

  @Test
  void aFolderLeavesItsResultsAndItsRepositoryBehind() throws IOException {
    create("start", "bin/server", ".git/HEAD", "results/test/history.edn");
    assertThat(CopiedFiles.of(directory, directory.resolve("results")).entries())
        .containsExactly(Path.of("bin"), Path.of("start"));
  }

  @Test
  void tooMuchIsRefusedByName() throws IOException {
    create("a", "b");
    CopiedFiles files = CopiedFiles.of(directory, Path.of("store"));
    files.requireAtMost(20);
    assertThatThrownBy(() -> files.requireAtMost(19))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("with b there is more");
  }
}
