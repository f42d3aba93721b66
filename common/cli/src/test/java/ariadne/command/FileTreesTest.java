package ariadne.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileTreesTest {
  @Test
  void aLinkIsDeletedButNotFollowed(@TempDir Path place) throws IOException {
    Path kept = Files.createDirectories(place.resolve("kept/inner"));
    Path tree = Files.createDirectories(place.resolve("tree/inner")).getParent();
    Files.createSymbolicLink(tree.resolve("inner/link"), kept.getParent());
    FileTrees.delete(tree);
    FileTrees.delete(tree);
    assertThat(tree).doesNotExist();
    assertThat(kept).exists();
  }
}
