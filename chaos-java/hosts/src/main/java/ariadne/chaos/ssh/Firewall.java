package ariadne.chaos.ssh;

import static ariadne.chaos.network.PacketFilter.randomMatch;

import ariadne.chaos.lab.FaultCapability;
import ariadne.command.ShellQuotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Drops packets of other nodes on one machine, by rules in the lab's own iptables chain. The
 * receiver drops them. So a cut has one direction, and the sender gets no error.
 */
final class Firewall {
  private static final String CHAIN = "ARIADNE-LAB";
  // Another program may hold the lock of the tables for a moment.
  private static final String IPTABLES = "iptables -w 10 ";

  private final SshMachine machine;
  private final Map<String, String> addresses;
  private final Set<String> cuts = new TreeSet<>();
  private final Map<String, Double> lossProbabilities = new TreeMap<>();

  /**
   * @param addresses the IPv4 addresses of all nodes by name
   */
  Firewall(SshMachine machine, Map<String, String> addresses) {
    this.machine = machine;
    this.addresses = addresses;
  }

  /** Tries such a rule, for an address that nobody has. */
  FaultCapability capability(String rule, String mechanism) {
    String probe = " -s 192.0.2.1 " + rule + " -j DROP";
    RootShell.CommandResult result =
        machine.attempt(
            createChain() + "\n" + iptables("-A") + probe + " && " + iptables("-D") + probe);
    return result.exitCode() == 0
        ? new FaultCapability.Available(mechanism)
        : new FaultCapability.Unavailable(
            machine.host() + ": iptables: " + SshMachine.oneLine(result.output()));
  }

  /** The command that applies an action to the lab's chain. */
  private static String iptables(String action) {
    return IPTABLES + action + " " + CHAIN;
  }

  private static String createChain() {
    return "%s 2>/dev/null; %s 2>/dev/null || %s"
        .formatted(iptables("-N"), iptables("-C INPUT -j"), iptables("-I INPUT 1 -j"));
  }

  /** Removes the chain with all its rules. */
  synchronized void remove() {
    cuts.clear();
    lossProbabilities.clear();
    machine.attempt(String.join("; ", iptables("-D INPUT -j"), iptables("-F"), iptables("-X")));
    machine.run("! " + iptables("-S") + " 2>/dev/null");
  }

  /** Creates the chain if needed, and empties it. */
  synchronized void clear() {
    cuts.clear();
    lossProbabilities.clear();
    machine.run(createChain() + "\n" + iptables("-F"));
  }

  /** Drops everything that the node sends. */
  synchronized void cut(String from) {
    if (cuts.add(from)) {
      apply();
    }
  }

  /** Ends {@link #cut}. */
  synchronized void heal(String from) {
    if (cuts.remove(from)) {
      apply();
    }
  }

  /** Whether the rule of a cut is still there. Another firewall may have removed it. */
  boolean isCut(String from) {
    String rule = iptables("-C") + " -s " + addresses.get(from) + " -j DROP";
    return machine.attempt(iptables("-C INPUT -j") + " && " + rule).exitCode() == 0;
  }

  /** Drops each packet of the node with this probability; 0 ends it. */
  synchronized void setLoss(String from, double probability) {
    Double previous =
        probability == 0
            ? lossProbabilities.remove(from)
            : lossProbabilities.put(from, probability);
    if (previous == null ? probability != 0 : previous != probability) {
      apply();
    }
  }

  // Replaces all rules in one step, so that no packet passes in between.
  private void apply() {
    machine.run(
        "printf '%s\\n'"
            + ShellQuotes.words(rules(addresses, cuts, lossProbabilities))
            + " | iptables-restore -w 10 --noflush");
  }

  /** The input of iptables-restore. */
  static List<String> rules(
      Map<String, String> addresses, Set<String> cuts, Map<String, Double> lossProbabilities) {
    List<String> lines = new ArrayList<>(List.of("*filter", "-F " + CHAIN));
    String drop = "-A " + CHAIN + " -s %s -j DROP";
    cuts.forEach(node -> lines.add(drop.formatted(addresses.get(node))));
    lossProbabilities.forEach(
        (node, share) -> lines.add(drop.formatted(addresses.get(node) + " " + randomMatch(share))));
    lines.add("COMMIT");
    return lines;
  }
}
