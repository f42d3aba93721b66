package ariadne.chaos.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reviewers read the assembly, and the lab runs the committed bytes. They must be the same. */
final class MachineCodeTest {
  private static final Path SOURCES = Path.of("src/main/resources/ariadne/chaos/clock");
  private static final String AS = "/usr/bin/x86_64-linux-gnu-as";
  private static final String OBJCOPY = "/usr/bin/x86_64-linux-gnu-objcopy";

  @TempDir private Path directory;

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(SOURCES)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches(".*[.](s|hex)"))
          .map(name -> name.replaceFirst("[.](s|hex)$", ""))
          .distinct()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("names")
  void theBytesAreWhatTheSourceAssemblesTo(String name) throws Exception {
    assumeTrue(Files.isExecutable(Path.of(AS)), "needs Debian's binutils-x86-64-linux-gnu");
    run(AS, SOURCES.resolve(name + ".s").toAbsolutePath().toString(), "-o", "code.o");
    run(OBJCOPY, "-O", "binary", "-j", ".text", "code.o", "code.bin");
    assertThat(MachineCode.read(name).bytes().array())
        .as("%s.hex; the head of %s.s says how to write it", name, name)
        .isEqualTo(Files.readAllBytes(directory.resolve("code.bin")));
  }

  private void run(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    assertThat(builder.inheritIO().start().waitFor()).isZero();
  }
}
