package ariadne.chain;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The node and the cluster that a data directory belongs to. Written once, when the cluster is made
 * or the node joins it.
 *
 * @param cluster id of the cluster: its name and a unique part. All names here consist of letters,
 *     digits and {@code . _ -}
 * @param member id of this node in the cluster, 1 or more, never used twice
 * @param name of this node
 * @param members names of the first members, by id; a node that joined later is not among them
 */
public record Identity(
    String cluster, int member, String name, SortedMap<Integer, String> members) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");
  private static final int NAME_LENGTH = 64;
  private static final int CLUSTER_LENGTH = 128;

  /**
   * Checks and copies.
   *
   * @throws IllegalArgumentException with one clear line
   */
  public Identity {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    checkName("cluster id", cluster, CLUSTER_LENGTH);
    for (Map.Entry<Integer, String> entry : members.entrySet()) {
      checkName("member name", entry.getValue(), NAME_LENGTH);
      if (entry.getKey() < 1) {
        throw new IllegalArgumentException("member id " + entry.getKey() + " is below 1");
      }
    }
    checkName("member name", name, NAME_LENGTH);
    if (member < 1) {
      throw new IllegalArgumentException("member id " + member + " is below 1");
    }
    if (members.containsKey(member) && !members.get(member).equals(name)) {
      throw new IllegalArgumentException(
          "member "
              + member
              + " is called "
              + members.get(member)
              + " in the list of members, not "
              + name);
    }
  }

  /** The identity of one member. */
  public static Identity of(String cluster, int member, Map<Integer, String> members) {
    if (!members.containsKey(member)) {
      throw new IllegalArgumentException("member " + member + " is not among " + members);
    }
    return new Identity(cluster, member, members.get(member), new TreeMap<>(members));
  }

  private static void checkName(String what, String text, int length) {
    if (!NAME.matcher(text).matches() || text.length() > length) {
      throw new IllegalArgumentException(
          what
              + " '"
              + text
              + "' must be 1 to "
              + length
              + " letters, digits, dots, hyphens or underscores");
    }
  }
}
