package ariadne.chaos.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KnownTargetsTest {
  @TempDir private Path home;

  /** Nor is a program that its folder lacks. An earlier version of the lab may still run. */
  @Test
  void aDatabaseThatALaterVersionDropsIsNotThere() throws Exception {
    Path source = Files.createDirectories(home.resolve("source/old")).getParent();
    Files.writeString(source.resolve("old/start"), "#!/bin/sh\n");
    Files.writeString(source.resolve("shared"), "text");
    Path before = KnownTargets.copy(source, home);
    assertThat(before.resolve("old/start")).isExecutable();
    Files.delete(before.resolve("shared"));
    assertThat(KnownTargets.copy(source, home)).isEqualTo(before);
    assertThat(before.resolve("shared")).hasContent("text");

    Files.move(source.resolve("old"), source.resolve("new"));
    Path after = KnownTargets.copy(source, home);
    assertThat(after).isDirectoryContaining("glob:**/new").isDirectoryNotContaining("glob:**/old");
    assertThat(before.resolve("old/start")).exists();
  }
}
