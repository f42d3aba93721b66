package ariadne.checker.transactions;

import static ariadne.checker.transactions.DependencyGraph.CONTINUE;
import static ariadne.checker.transactions.DependencyGraph.READ_WRITE;
import static ariadne.checker.transactions.DependencyGraph.REAL_TIME;
import static ariadne.checker.transactions.DependencyGraph.WRITE_READ;
import static ariadne.checker.transactions.DependencyGraph.WRITE_WRITE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds what is on a cycle of dependencies, and a short cycle. */
final class CycleSearch {
  /** Limits the search for a shorter cycle after one was found. About half a second. */
  private static final long MAX_STEPS = 50_000_000;

  private final DependencyGraph graph;

  /** Nodes that may be on a cycle. */
  private final boolean[] suspect;

  /**
   * For each node, the strongly connected component that it belongs to; 0 or less if it is on no
   * cycle.
   */
  private final int[] component;

  private int components;
  private final int[] distance;
  private final int[] previous;
  private long steps;

  /**
   * @param order the nodes that {@link DependencyGraph#order} could put in order
   */
  CycleSearch(DependencyGraph graph, int[] order) {
    this.graph = graph;
    this.suspect = new boolean[graph.nodes()];
    Arrays.fill(suspect, true);
    for (int node : order) {
      suspect[node] = false;
    }
    component = new int[graph.nodes()];
    distance = new int[graph.nodes()];
    previous = new int[graph.nodes()];
    findComponents();
    Arrays.fill(distance, 0);
  }

  /** Returns the nodes of each strongly connected component, without those of a single node. */
  List<int[]> components() {
    List<IntList> members = new ArrayList<>();
    int[] numbers = new int[components + 1];
    for (int node = 0; node < component.length; node++) {
      if (component[node] > 0) {
        if (numbers[component[node]] == 0) {
          members.add(new IntList());
          numbers[component[node]] = members.size();
        }
        members.get(numbers[component[node]] - 1).push(node);
      }
    }
    return members.stream().map(IntList::toArray).toList();
  }

  /** Numbers the strongly connected components. */
  private void findComponents() {
    int[] found = distance; // These two arrays are not in use yet, and they are large.
    int[] low = previous;
    int[] nextEdge = new int[graph.nodes()];
    IntList path = new IntList();
    IntList open = new IntList();
    int count = 0;
    for (int root = 0; root < graph.nodes(); root++) {
      if (!suspect[root] || found[root] != 0) {
        continue;
      }
      path.push(root);
      while (!path.isEmpty()) {
        int node = path.top();
        if (found[node] == 0) {
          found[node] = ++count;
          low[node] = count;
          nextEdge[node] = graph.firstEdge(node);
          open.push(node);
        }
        int child = -1;
        while (child < 0 && nextEdge[node] < graph.endOfEdges(node)) {
          int target = graph.target(nextEdge[node]++);
          if (!suspect[target]) {
            continue;
          }
          if (found[target] == 0) {
            child = target;
          } else if (component[target] == 0) {
            low[node] = Math.min(low[node], found[target]);
          }
        }
        if (child >= 0) {
          path.push(child);
          continue;
        }
        path.pop();
        if (!path.isEmpty()) {
          low[path.top()] = Math.min(low[path.top()], low[node]);
        }
        if (low[node] == found[node]) {
          components++;
          boolean single = open.top() == node;
          int member;
          do {
            member = open.pop();
            component[member] = single ? -1 : components;
          } while (member != node);
        }
      }
    }
  }

  /**
   * Returns two transactions of which the first must come before the second, but began after that
   * had returned; null if there are none. Nearly all anomalies in real histories have such a pair.
   */
  int[] pairInWrongOrder() {
    for (int type : new int[] {READ_WRITE, WRITE_READ, WRITE_WRITE}) {
      steps = 0;
      int[] pair = pairInWrongOrder(type);
      if (pair != null) {
        return pair;
      }
    }
    return null;
  }

  private int[] pairInWrongOrder(int type) {
    IntList reached = new IntList();
    for (int node = 0; node < graph.nodes() && steps < MAX_STEPS; node++) {
      if (component[node] <= 0 || !graph.isTransaction(node)) {
        continue;
      }
      for (int edge = graph.firstEdge(node); edge < graph.endOfEdges(node); edge++) {
        if (graph.type(edge) == type) {
          reached.push(graph.target(edge));
        }
      }
      while (!reached.isEmpty()) {
        int target = reached.pop();
        steps++;
        if (!graph.isTransaction(target)) {
          for (int edge = graph.firstEdge(target); edge < graph.endOfEdges(target); edge++) {
            reached.push(graph.target(edge));
          }
        } else if (graph.transaction(target).end() < graph.transaction(node).start()) {
          return new int[] {node, target};
        }
      }
    }
    return null;
  }

  /**
   * Returns the nodes from which the dependencies of a short cycle come.
   *
   * <p>Each cycle leads back in time somewhere: to a transaction that began earlier. There are few
   * such dependencies, so only their cycles are searched.
   */
  int[] shortest() {
    steps = 0;
    int[] best = null;
    for (int node = 0; node < graph.nodes() && steps < MAX_STEPS; node++) {
      if (component[node] <= 0) {
        continue;
      }
      for (int edge = graph.firstEdge(node); edge < graph.endOfEdges(node); edge++) {
        steps++;
        int target = graph.target(edge);
        if (component[target] == component[node] && leadsBack(node, edge)) {
          int limit = best == null ? Integer.MAX_VALUE : best.length - 1;
          if (walk(target, node, limit)) {
            best = cycle(node, target);
            if (best.length == 2) {
              return best;
            }
          }
        }
      }
    }
    return best;
  }

  private boolean leadsBack(int node, int edge) {
    int type = graph.type(edge);
    int target = graph.target(edge);
    return type != CONTINUE
        && type != REAL_TIME
        && (graph.number(target) < 0 || graph.number(target) < graph.number(node));
  }

  /**
   * Looks for the path of fewest dependencies between two nodes. An edge of type {@link
   * DependencyGraph#CONTINUE} is none.
   *
   * @param limit how many dependencies the cycle may have, with the one that leads to {@code begin}
   */
  private boolean walk(int begin, int end, int limit) {
    IntList touched = new IntList();
    IntList now = new IntList();
    IntList later = new IntList();
    distance[begin] = 1;
    previous[begin] = -1;
    touched.push(begin);
    now.push(begin);
    boolean found = false;
    for (int length = 1; length <= limit && !now.isEmpty() && !found; length++) {
      while (!now.isEmpty() && !found) {
        int node = now.pop();
        found = node == end;
        if (distance[node] != length || found) {
          continue;
        }
        for (int edge = graph.firstEdge(node); edge < graph.endOfEdges(node); edge++) {
          steps++;
          boolean leadsOn = graph.type(edge) == CONTINUE;
          int target = graph.target(edge);
          int reached = leadsOn ? length : length + 1;
          if (component[target] == component[node]
              && (distance[target] == 0 || distance[target] > reached)) {
            touched.push(target);
            distance[target] = reached;
            previous[target] = leadsOn ? -2 - node : node;
            (leadsOn ? now : later).push(target);
          }
        }
      }
      IntList empty = now;
      now = later;
      later = empty;
    }
    while (!touched.isEmpty()) {
      distance[touched.pop()] = 0;
    }
    return found;
  }

  /** Returns the cycle that {@link #walk} found, without the nodes that only lead on. */
  private int[] cycle(int node, int target) {
    IntList sources = new IntList();
    int at = node;
    while (at != target) {
      boolean ledOn = previous[at] < -1;
      at = ledOn ? -2 - previous[at] : previous[at];
      if (!ledOn) {
        sources.push(at);
      }
    }
    sources.push(node);
    return sources.toArray();
  }
}
