package ariadne.chaos.logs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tells where {@code --log-file} missed lines, or could not assign them to one node. */
public final class LogFileWarnings {
  private LogFileWarnings() {}

  /**
   * One sentence for each problem so far.
   *
   * @param copiers one for each node, all with these names; none if the nodes are remote
   */
  public static List<String> of(List<String> names, List<LogCopier> copiers) {
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      for (String problem : problems(i, copiers)) {
        warnings.add("--log-file " + names.get(i) + ": " + problem);
      }
    }
    return warnings;
  }

  private static Set<String> problems(int index, List<LogCopier> copiers) {
    Set<String> problems = new TreeSet<>();
    Set<Path> files = new HashSet<>();
    for (LogCopier copier : copiers) {
      for (Path file : copier.found(index)) {
        if (!files.add(file)) {
          problems.add(
              "several nodes match the same file, so its lines are attributed to each of them;"
                  + " put $LAB_NODE into the name");
        }
        if (copier.isBeyondLimit(file)) {
          problems.add(
              "only the first "
                  + LogCopier.MAX_FILES
                  + " files of a node were read; narrow the pattern");
        }
        if (copier.isBinary(file)) {
          problems.add("binary files were skipped; narrow the pattern");
        }
      }
    }
    if (files.isEmpty()) {
      problems.add(
          copiers.isEmpty()
              ? "remote files are not followed"
              : "no node wrote such a file; a relative path begins at $LAB_DATA");
    }
    return problems;
  }
}
