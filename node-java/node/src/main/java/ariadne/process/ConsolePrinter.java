package ariadne.process;

import ariadne.chain.ChainException;
import ariadne.command.BadInput;
import ariadne.kv.Item;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.server.Node;
import ariadne.server.RecentResults;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The pages of the console: chain, store, queue, links and status. */
final class ConsolePrinter {
  private static final int MAX_KEYS = 1000;
  private static final int MAX_VALUE_BYTES = 100;

  private final Node node;
  private final BlockFormatter formatter;

  ConsolePrinter(Node node) {
    this.node = node;
    this.formatter =
        new BlockFormatter(
            node.environment.limits().wire(), RecentResults.TRANSACTIONS_OF_BLOCK, MAX_VALUE_BYTES);
  }

  String print(List<String> path) {
    return switch (path.size() == 2 ? path.get(1) : "") {
      case "blockchain" -> blockchain();
      case "depth" -> "depth " + node.stateMachine.applied() + "\n";
      case "queue" -> queue();
      case "links" -> node.linkStates() + "\n";
      case "status" -> status();
      default -> throw new BadInput("print blockchain, kvstore, depth, queue, links or status");
    };
  }

  String status() {
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, String> entry : node.status().entrySet()) {
      text.append(String.format("%-12s %s%n", entry.getKey(), entry.getValue()));
    }
    return text.toString();
  }

  private String blockchain() {
    long tip = node.stateMachine.applied();
    long first = Math.max(node.stateMachine.replica.firstHeight(), tip - RecentResults.BLOCKS + 1);
    StringBuilder text = new StringBuilder();
    if (first > 1) {
      text.append("... ")
          .append(first - 1)
          .append(" older blocks: ./ariadne verify --print ")
          .append(node.config.data())
          .append(" shows those that this node has\n");
    }
    for (long height = first; height <= tip; height++) {
      try {
        text.append(formatter.format(node.block(height), node.recentResults)).append('\n');
      } catch (ChainException e) {
        text.append(String.format("%6d (unreadable: restart this node to repair it)%n", height));
      }
    }
    return text.isEmpty() ? "the chain is empty\n" : text.toString();
  }

  /** Runs on a console thread, because millions of keys would block the node's thread. */
  String kvstore(KeyTable entries) {
    StringBuilder text = new StringBuilder();
    Supplier<Item> items = entries.items(KeyRange.ALL, entries.revision());
    for (int i = 0; i < Math.min(MAX_KEYS, entries.size()); i++) {
      Item item = items.get();
      text.append(
          String.format(
              "%s = %s   (at %s)%n",
              formatter.formatValue(item.key()),
              formatter.formatValue(item.entry().value()),
              item.entry().written()));
    }
    if (entries.size() > MAX_KEYS) {
      text.append("... ")
          .append(entries.size() - MAX_KEYS)
          .append(" more keys: ")
          .append(node.config.remedies().showKey())
          .append('\n');
    }
    return text.isEmpty() ? "the store is empty\n" : text.toString();
  }

  private String queue() {
    return String.format(
        "%d transactions wait for a block, %d are in undecided blocks, %d requests wait for a"
            + " response%n",
        node.stateMachine.proposals.size(),
        node.stateMachine.proposals.inFlight(),
        node.pendingRequests());
  }
}
