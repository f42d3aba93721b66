package ariadne.chaos.api;

import static ariadne.command.ShellQuotes.quote;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import ariadne.chaos.tested.TestedStore;
import ariadne.command.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the script {@code ariadne} beside the results. It starts the lab on the lab's own class
 * path, and tells it that of the store. The commands that a verdict suggests name this script, so
 * they work without a clone of Ariadne.
 */
final class LabScript {
  /** The lab with its libraries. The artifact {@code ariadne-junit} has it as a resource. */
  private static final String JAR = "ariadne-lab.jar";

  private static final String TEXT =
      """
      #!/bin/sh
      # Runs Ariadne's lab with the classes of this build. ChaosLab rewrites this file.
      export ARIADNE_LAUNCHER="$0" %s=%s
      [ "$(locale charmap 2>/dev/null)" = UTF-8 ] || export LC_ALL=C.UTF-8
      exec %s "-Xmx${ARIADNE_HEAP:-1500m}" %s -XX:TieredStopAtLevel=1 \\
        --enable-native-access=ALL-UNNAMED -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 \\
        -cp %s ariadne.chaos.cli.LabMain "$@"
      """;

  private LabScript() {}

  /** Returns the script. Tests that run at the same time may share the directory. */
  static Path write(Class<?> tested, Path directory) throws IOException {
    Files.createDirectories(directory);
    String text =
        TEXT.formatted(
            TestedStore.CLASS_PATH_VARIABLE,
            quote(ownClassPath(tested)),
            quote(Path.of(System.getProperty("java.home"), "bin", "java").toString()),
            ChildJvm.collectorOption(),
            quote(labClassPath(directory)));
    return replace(directory.resolve("ariadne"), text.getBytes(UTF_8));
  }

  /** Nodes run in other directories. */
  private static String ownClassPath(Class<?> tested) {
    // With a module-info.java, the tests are patched into the module, and no property names them.
    return Stream.of(
            location(tested).toString(),
            System.getProperty("jdk.module.path", ""),
            System.getProperty("java.class.path", ""))
        .flatMap(path -> Stream.of(path.split(File.pathSeparator)))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .distinct()
        .collect(Collectors.joining(File.pathSeparator));
  }

  /**
   * The packed lab, or else the jars that a clone has built. Without either, a build depends on the
   * lab's modules themselves, and has chosen one version of each library.
   */
  private static String labClassPath(Path directory) throws IOException {
    try (InputStream packed = LabScript.class.getResourceAsStream(JAR)) {
      if (packed != null) {
        return replace(directory.resolve(JAR), packed.readAllBytes()).toAbsolutePath().toString();
      }
    }
    Path jar = location(LabScript.class);
    Path libraries = jar.resolveSibling("lib");
    return Files.isRegularFile(jar) && Files.isDirectory(libraries)
        ? jar + File.pathSeparator + libraries.resolve("*")
        : ownClassPath(LabScript.class);
  }

  /** The jar or the directory from which a class was loaded. */
  private static Path location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /** A lab that is running keeps the file that it has opened. */
  private static Path replace(Path file, byte[] content) throws IOException {
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      Path draft = Files.write(Files.createTempFile(file.getParent(), "ariadne", ".part"), content);
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.move(draft, file, ATOMIC_MOVE);
    }
    return file;
  }
}
