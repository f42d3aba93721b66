package ariadne.chaos.cluster;

import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.plan.TestSpec;
import ariadne.command.BadInput;
import java.io.IOException;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/** The database that a test uses if the user names no other. It may be on the class path. */
public interface DefaultDatabase {
  /**
   * What a node runs.
   *
   * @param mutant name of an injected bug, empty for the unmodified node
   * @throws BadInput if there is no such mutant
   */
  NodeProgram program(String mutant) throws IOException, InterruptedException;

  /** The same for a crash test, whose nodes start on copies of their data, in any lab. */
  NodeProgram programForCopies(String mutant) throws IOException, InterruptedException;

  /** As {@link ClusterUnderTest.Connector}. */
  ClusterUnderTest connect(Lab lab, TestSpec plan, Consumer<String> eventListener)
      throws IOException;

  /** The same for a crash test. Its clients have the operations {@code close} and {@code open}. */
  ClusterUnderTest connectToCopies(Lab lab) throws IOException;

  /**
   * The one on the class path.
   *
   * @throws BadInput if there is none
   */
  static DefaultDatabase find() {
    return ServiceLoader.load(DefaultDatabase.class)
        .findFirst()
        .orElseThrow(() ->
            new BadInput(
                "which database? --start COMMAND names the program of one node, --target DIR a"
                    + " folder of programs"));
  }
}
