package ariadne.chaos.lab;

import java.util.List;

/**
 * The expectations of a node's program about its sockets, its standard input and its logs.
 *
 * @param keepsStdin whether standard input stays open, instead of being at its end
 * @param allowsUdp whether clients may use UDP, so that the node need not accept TCP connections
 * @param logFiles the patterns of the logs that it writes itself
 */
public record NodeIo(
    LocalhostPorts ports, boolean keepsStdin, boolean allowsUdp, List<String> logFiles) {
  public static final NodeIo DEFAULT = new NodeIo(LocalhostPorts.NONE, false, false, List.of());

  /** The advice for a node that may have reached the end of its standard input. */
  public static final String STDIN_ADVICE =
      "standard input is closed; if the node reads a console there, add --keep-stdin";
}
