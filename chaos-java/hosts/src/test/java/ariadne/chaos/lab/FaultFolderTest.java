package ariadne.chaos.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FaultFolderTest {
  @TempDir Path directory;
  private FaultFolder folder;

  @BeforeEach
  void writePrograms() throws IOException {
    write("database/start", true);
    write("database/faults/reload", true);
    write("database/faults/compact.sh", true);
    write("outside", true);
    folder = new FaultFolder(directory.resolve("database"));
  }

  private void write(String name, boolean executable) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, name.contains("README") ? "words" : "#!/bin/sh\n");
    assertThat(file.toFile().setExecutable(executable)).isTrue();
  }

  @Test
  void allProgramsAreFoundAndOtherFilesLeftOut() throws IOException {
    write("database/faults/README", false);
    write("database/faults/.reload.swp", true);
    write("database/faults/reload~", true);
    assertThat(folder.names()).containsExactly("compact.sh", "reload");
    assertThat(folder.program("reload")).isEqualTo(directory.resolve("database/faults/reload"));
  }

  @Test
  void aScriptThatCannotRunIsTold() throws IOException {
    write("database/faults/reload", false);
    assertRefused("reload", "can't be executed; try: chmod +x ");
    assertThatThrownBy(folder::names).isInstanceOf(BadInput.class).hasMessageContaining("chmod +x");
  }

  @Test
  void onlyFilesOfTheFolderAreRun() throws IOException {
    Files.createSymbolicLink(
        directory.resolve("database/faults/out"), directory.resolve("outside"));
    Files.createSymbolicLink(
        directory.resolve("database/faults/in"), directory.resolve("database/start"));
    Files.createDirectories(directory.resolve("database/faults/sub"));
    assertRefused("out", "is a link out of ");
    assertThat(folder.program("in")).exists();
    for (String name : new String[] {"../start", "..", ".", "", "sub", "/bin/true", "relaod"}) {
      assertRefused(name, "there is no program " + name + " in ");
    }
  }

  private void assertRefused(String name, String why) {
    assertThatThrownBy(() -> folder.program(name))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(why);
  }

  @Test
  void anEmptyFolderHasNoFaults() {
    assertThatThrownBy(new FaultFolder(directory)::names)
        .isInstanceOf(BadInput.class)
        .hasMessage("--nemesis program: there is no program in " + directory.resolve("faults"));
  }
}
