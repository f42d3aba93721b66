package ariadne.chaos.ssh;

import ariadne.chaos.lab.FaultCapability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Delays what one machine sends. Each slow link has its own netem queue. A prio queue above them
 * sorts packets by destination.
 */
final class TrafficControl {
  private static final String ROOT_HANDLE = "a41:";
  private static final int FIRST_BAND = 2;

  private final SshMachine machine;
  private final Map<String, String> addresses;
  private final List<String> nodes;
  private final Map<String, Long> delays = new LinkedHashMap<>();

  /**
   * @param addresses the IPv4 addresses of all nodes by name
   */
  TrafficControl(SshMachine machine, Map<String, String> addresses) {
    this.machine = machine;
    this.addresses = addresses;
    nodes = new ArrayList<>(addresses.keySet());
  }

  /** Tries a queue with a delay of zero, because many kernels have no netem. */
  FaultCapability capability(String mechanism) {
    String peer =
        nodes.stream().filter(node -> !node.equals(machine.name())).findFirst().orElse(null);
    if (peer == null) {
      return new FaultCapability.Unavailable("a single node has no links");
    }
    for (String node : nodes) {
      // The kernel's default queues have the handle 0, and return when the lab deletes its own.
      String queue =
          node.equals(machine.name())
              ? ""
              : machine.attempt(onLink(node, "tc qdisc show dev $dev root")).output();
      if (queue.lines().anyMatch(line -> line.matches("qdisc \\S+ (?!0:)\\S+ root.*"))) {
        return new FaultCapability.Unavailable(
            machine.host() + " has a root qdisc of its own, which a delay would replace");
      }
    }
    RootShell.CommandResult result = machine.attempt(root(peer) + " && " + queue(peer, 0));
    remove();
    return result.exitCode() == 0
        ? new FaultCapability.Available(mechanism)
        : new FaultCapability.Unavailable(
            machine.host() + ": tc netem: " + SshMachine.oneLine(result.output()));
  }

  /** Delays everything that is sent to the node; 0 ends it. */
  synchronized void setDelay(String to, long millis) {
    if (delays.getOrDefault(to, 0L) == millis) {
      return;
    }
    if (millis == 0 && delays.size() == 1) {
      remove();
      return;
    }
    if (millis == 0) {
      machine.run(
          onLink(
              to,
              "tc filter del dev $dev parent {root} prio {prio}"
                  + " && tc qdisc del dev $dev parent {band}"));
      delays.remove(to);
      return;
    }
    machine.run(root(to) + " && " + queue(to, millis));
    delays.put(to, millis);
  }

  // Packets that match no filter go to the first band, which has no delay. Each device of the
  // machine needs one such queue. Where it has that already, the queues below it stay.
  private String root(String peer) {
    String bands = "bands " + (FIRST_BAND + nodes.size()) + " priomap" + " 0".repeat(16);
    return onLink(peer, "tc qdisc replace dev $dev root handle {root} prio " + bands);
  }

  private String queue(String to, long millis) {
    return onLink(
        to,
        "tc qdisc replace dev $dev parent {band} netem limit 100000 delay %sms".formatted(millis)
            + " && tc filter replace dev $dev parent {root} protocol ip prio {prio}"
            + " u32 match ip dst {address}/32 flowid {band}");
  }

  /** Each peer has its own filter, whose number is decimal, and band, which is hexadecimal. */
  private String onLink(String peer, String template) {
    int number = FIRST_BAND + nodes.indexOf(peer);
    return ("dev=$(ip -o route get {address} | sed 's/.* dev \\([^ ]*\\).*/\\1/') && " + template)
        .replace("{address}", addresses.get(peer))
        .replace("{root}", ROOT_HANDLE)
        .replace("{prio}", Integer.toString(number))
        .replace("{band}", ROOT_HANDLE + Integer.toHexString(number));
  }

  /** Removes all queues of the lab, also those of a lab that was killed. */
  synchronized void remove() {
    machine.run(
        """
        for dev in $(ls /sys/class/net); do
          if tc qdisc show dev $dev 2>/dev/null | grep -q ' %s root'; then
            tc qdisc del dev $dev root
          fi
        done\
        """
            .formatted(ROOT_HANDLE));
    delays.clear();
  }
}
