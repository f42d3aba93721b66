package ariadne.process;

import ariadne.server.Node;
import java.util.List;

/** The console without its HTTP server, for the simulator. */
public final class ConsolePages {
  private ConsolePages() {}

  /** Renders every page. Call it on the node's thread. */
  public static void printAll(Node node) {
    ConsolePrinter printer = new ConsolePrinter(node);
    for (String page : List.of("blockchain", "depth", "queue", "links", "status")) {
      printer.print(List.of("print", page));
    }
    printer.kvstore(node.stateMachine.store.entries());
  }
}
