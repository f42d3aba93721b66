package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.backup.BackupDirectory;
import ariadne.chain.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataPermissionsTest {
  @TempDir private Path dir;

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private Path directory(String name, String mode) throws IOException {
    return Files.setPosixFilePermissions(
        Files.createDirectories(dir.resolve(name)), PosixFilePermissions.fromString(mode));
  }

  private void format(Path data) throws IOException {
    String settings = "cluster=c\nnode=n1\nmember.n1=127.0.0.1:1\ndata=" + data;
    ServerProcess.format(Files.writeString(dir.resolve("n1.properties"), settings));
  }

  @Test
  void newDirectoriesArePrivateButNotTheirParents() throws IOException {
    format(dir.resolve("parent/data"));
    assertThat(mode(dir.resolve("parent/data"))).isEqualTo("rwx------");
    assertThat(mode(dir.resolve("parent")))
        .isEqualTo(mode(Files.createDirectory(dir.resolve("x"))));
    new BackupDirectory(dir.resolve("backups"), 0L).close();
    assertThat(mode(dir.resolve("backups"))).isEqualTo("rwx------");
  }

  @ParameterizedTest
  @CsvSource({
    "rwxr-xr-x, rwx------",
    "rwxr-x---, rwxr-x---",
    "rwxrwx---, rwxrwx---",
    "rwx--x--x, rwx--x--x",
    "rwx---r-x, rwx---r-x"
  })
  void onlyTheDefaultModeIsTightened(String before, String after) throws IOException {
    format(directory("data", before));
    assertThat(mode(dir.resolve("data"))).as("by format").isEqualTo(after);
    Path data = directory("data", before);
    Path old = directory("data.lost-1", before);
    Path archive = directory("other-disk", "rwxr-xr-x");
    Files.createSymbolicLink(data.resolve("archive"), archive);
    DataPermissions.tightenAll(data);
    assertThat(mode(data)).isEqualTo(mode(old)).isEqualTo(mode(archive)).isEqualTo(after);
  }

  @ParameterizedTest
  @CsvSource({"2775, rwx------", "775, rwxr-xr-x"})
  void anInheritedSetgidBitIsNoChoice(String parentMode, String after) throws IOException {
    Path parent = Files.createDirectory(dir.resolve("shared"));
    Path data = Files.createDirectory(parent.resolve("data"));
    Files.setAttribute(parent, "unix:mode", Integer.parseInt(parentMode, 8));
    Files.setAttribute(data, "unix:mode", 02755);
    DataPermissions.tightenAll(data);
    assertThat(mode(data)).isEqualTo(after);
  }

  @Test
  void aLogIsPrivateAndKeepsItsContent() throws IOException {
    Path log = Files.writeString(PrivateFiles.createFile(dir.resolve("log")), "put a b");
    assertThat(mode(log)).isEqualTo("rw-------");
    Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(PrivateFiles.createFile(log)).hasContent("put a b");
    assertThat(mode(log)).isEqualTo("rw-------");
  }
}
