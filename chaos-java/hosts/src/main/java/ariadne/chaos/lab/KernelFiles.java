package ariadne.chaos.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads files in /proc and /sys, which vanish with their process and which some systems lack. */
public final class KernelFiles {
  private KernelFiles() {}

  /** Returns the content, or an empty string if the file can't be read. */
  public static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns the entries of a directory, or none if it can't be read. */
  private static Stream<Path> list(Path directory) {
    return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of).map(directory::resolve);
  }

  /** Returns the content of the file of this name for each thread of a process. */
  public static List<String> ofThreads(long pid, String name) {
    return list(Path.of("/proc/" + pid + "/task")).map(it -> read(it.resolve(name))).toList();
  }
}
