package ariadne.chaos.ssh;

import ariadne.chaos.lab.ShellProgram;
import java.io.IOException;
import java.util.Map;

/**
 * A database that is not installed on the machines, and the files that they need to run it.
 *
 * @param program as it would run on this machine
 * @param start the command of a node, in the directory with {@code own}
 * @param own the folder of the target, or the files that the command names
 * @param cache what {@code fetch} brought; it becomes {@code LAB_CACHE}
 * @param shared the programs that targets share; they are added to {@code PATH}
 * @param variables those of {@code --env}
 */
public record CopiedDatabase(
    ShellProgram program,
    String start,
    CopiedFiles own,
    CopiedFiles cache,
    CopiedFiles shared,
    Map<String, String> variables) {

  /**
   * @throws BadInput if there is too much to copy
   */
  void requireSmallEnough() throws IOException {
    own.requireAtMost(CopiedFiles.MAX_BYTES);
    cache.requireAtMost(CopiedFiles.MAX_BYTES);
  }
}
