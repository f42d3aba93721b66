package ariadne.checker.transactions;

import ariadne.checker.model.Call;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Which transaction must come before which. The first nodes are the transactions, by their place in
 * the list. Other nodes only save edges: one that many transactions lead to, and that leads to many
 * others, takes the place of an edge for each pair.
 *
 * <p>Nodes and edges are numbers in arrays, so that millions of them fit in memory.
 */
final class DependencyGraph {
  static final int WRITE_WRITE = 1;
  static final int WRITE_READ = 2;
  static final int READ_WRITE = 4;
  static final int REAL_TIME = 8;

  /** Leads on from a node that is no transaction. The dependency is the one that led there. */
  static final int CONTINUE = 16;

  private static final int TYPE_BITS = 5;

  private final List<Call> transactions;
  private int nodes;
  private int commits;

  /** Until {@link #order}: the source of each edge, and then its target with its type. */
  private IntList added = new IntList();

  /** After {@link #order}: the target and the type of each edge, grouped by source. */
  private int[] edges;

  /** After {@link #order}: where the edges of each node begin in {@link #edges}. */
  private int[] first;

  DependencyGraph(List<Call> transactions) {
    this.transactions = transactions;
    this.nodes = transactions.size();
  }

  Call transaction(int node) {
    return transactions.get(node);
  }

  boolean isTransaction(int node) {
    return node < transactions.size();
  }

  int nodes() {
    return nodes;
  }

  /** Adds a second node for each transaction: its commit. Needs a graph without other nodes. */
  void addCommits() {
    commits = transactions.size();
    for (int transaction = 0; transaction < commits; transaction++) {
      add(transaction, addNode(), CONTINUE);
    }
  }

  /** The number of the transaction that a node belongs to, or -1. */
  int number(int node) {
    return node < transactions.size()
        ? node
        : node < transactions.size() + commits ? node - transactions.size() : -1;
  }

  /** Adds a node that is no transaction. */
  int addNode() {
    return nodes++;
  }

  /** Adds an edge, unless it leads back to the same node. */
  void add(int source, int target, int type) {
    if (source == target) {
      return;
    }
    added.push(source);
    added.push(target << TYPE_BITS | type);
  }

  /**
   * Adds that a transaction must come after all that had returned before it began. Each moment at
   * which transactions returned is a node. It leads to the next such moment, and to the
   * transactions that began in between.
   *
   * @param included whether each transaction took effect
   */
  void addRealTime(boolean[] included) {
    int last = -1;
    for (Call call : transactions) {
      last = Math.max(last, call.certain() ? Math.max(call.start(), call.end()) : call.start());
    }
    int[] starts = new int[last + 1];
    int[] ends = new int[last + 1];
    for (int i = 0; i < included.length; i++) {
      if (included[i]) {
        starts[transactions.get(i).start()] = i + 1;
        if (transactions.get(i).certain()) {
          ends[transactions.get(i).end()] = i + 1;
        }
      }
    }
    int moment = -1;
    boolean begun = true;
    for (int place = 0; place <= last; place++) {
      if (starts[place] != 0) {
        begun = true;
        if (moment >= 0) {
          add(moment, starts[place] - 1, CONTINUE);
        }
      } else if (ends[place] != 0) {
        if (begun) {
          int next = addNode();
          if (moment >= 0) {
            add(moment, next, CONTINUE);
          }
          moment = next;
          begun = false;
        }
        add(ends[place] - 1, moment, REAL_TIME);
      }
    }
  }

  /**
   * Returns the nodes in an order that respects all edges. Those that are on a cycle, or behind
   * one, are missing. No edge can be added afterwards.
   */
  int[] order() {
    sortEdges();
    int[] missing = new int[nodes];
    for (int edge = 0; edge < edges.length; edge++) {
      missing[target(edge)]++;
    }
    int[] order = new int[nodes];
    int size = 0;
    for (int node = 0; node < nodes; node++) {
      if (missing[node] == 0) {
        order[size++] = node;
      }
    }
    for (int i = 0; i < size; i++) {
      for (int edge = firstEdge(order[i]); edge < endOfEdges(order[i]); edge++) {
        if (--missing[target(edge)] == 0) {
          order[size++] = target(edge);
        }
      }
    }
    return size == nodes ? order : Arrays.copyOf(order, size);
  }

  /** Returns the transactions in an order of nodes, without those that are not {@code included}. */
  List<Call> transactions(int[] order, boolean[] included) {
    return IntStream.of(order)
        .filter(node -> isTransaction(node) && included[node])
        .mapToObj(transactions::get)
        .toList();
  }

  /** Groups the edges by their source. */
  private void sortEdges() {
    if (nodes >= 1 << (Integer.SIZE - TYPE_BITS)) {
      throw new OutOfMemoryError("a dependency graph of " + nodes + " nodes");
    }
    first = new int[nodes + 1];
    for (int i = 0; i < added.size(); i += 2) {
      first[added.get(i)]++;
    }
    for (int node = 0; node < nodes; node++) {
      first[node + 1] += first[node];
    }
    edges = new int[first[nodes]];
    // Each entry of first moves from the end of its edges to their start.
    while (!added.isEmpty()) {
      int edge = added.pop();
      edges[--first[added.pop()]] = edge;
    }
    added = null;
  }

  int firstEdge(int node) {
    return first[node];
  }

  int endOfEdges(int node) {
    return first[node + 1];
  }

  int target(int edge) {
    return edges[edge] >>> TYPE_BITS;
  }

  int type(int edge) {
    return edges[edge] & ((1 << TYPE_BITS) - 1);
  }
}
