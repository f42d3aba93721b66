package ariadne.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sources of all modules, and nothing else that lies about.
 *
 * @param root the directory with the launcher
 */
record ProjectSources(Path root, List<Path> files) {
  static ProjectSources find() throws IOException {
    Path root = Path.of("").toAbsolutePath();
    while (!Files.isRegularFile(root.resolve("ariadne"))) {
      root = root.getParent(); // This module is below it.
    }
    List<Path> files = new ArrayList<>();
    collect(root, files);
    collect(root.resolve("common"), files); // These two folders have no POM.
    collect(root.resolve("common/testing"), files);
    return new ProjectSources(root, files);
  }

  private static void collect(Path module, List<Path> files) throws IOException {
    try (Stream<Path> sources = Files.walk(module.resolve("src"))) {
      sources.filter(Files::isRegularFile).sorted().forEach(files::add);
    } catch (NoSuchFileException e) {
      // It is there for other modules.
    }
    try (Stream<Path> content = Files.list(module)) {
      for (Path path : content.sorted().toList()) {
        if (Files.isRegularFile(path.resolve("pom.xml"))) {
          collect(path, files);
        }
      }
    }
  }

  List<Path> java() {
    return files.stream().filter(file -> file.toString().endsWith(".java")).toList();
  }

  /** The path from the root. */
  String name(Path file) {
    return root.relativize(file).toString();
  }
}
