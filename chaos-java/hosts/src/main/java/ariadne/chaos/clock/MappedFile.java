package ariadne.chaos.clock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Code that is mapped into a process.
 *
 * @param name the path of a file, or a name in brackets
 * @param offset in the file
 * @param identity of this part of the file, the same in all processes
 */
record MappedFile(String name, long start, long end, long offset, String identity) {
  private static final String VDSO = "[vdso]";

  /** Those of a process. A thread of the kernel has none. */
  static List<MappedFile> of(long pid) throws IOException {
    List<MappedFile> found = new ArrayList<>();
    for (String line :
        Files.readAllLines(Path.of("/proc/" + pid + "/maps"), StandardCharsets.ISO_8859_1)) {
      if (!line.contains(" r-x")) {
        continue;
      }
      String[] words = line.split(" +", 6);
      if (words.length == 6 && words[1].startsWith("r-x")) {
        String[] ends = words[0].split("-");
        found.add(
            new MappedFile(
                words[5],
                Long.parseLong(ends[0], 16),
                Long.parseLong(ends[1], 16),
                Long.parseLong(words[2], 16),
                String.join(" ", words[2], words[3], words[4], words[5])));
      }
    }
    return found;
  }

  boolean isVdso() {
    return name.equals(VDSO);
  }

  int length() {
    return Math.toIntExact(end - start);
  }
}
