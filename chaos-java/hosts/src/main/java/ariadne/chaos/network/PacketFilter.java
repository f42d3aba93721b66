package ariadne.chaos.network;

import ariadne.chaos.lab.FaultCapability;
import ariadne.chaos.lab.SystemTool;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Rules of iptables by which one network namespace drops incoming packets at random. */
public final class PacketFilter {
  private static final String UNUSED_SOURCE = "iptables -s 192.0.2.1";

  private final String namespace;
  private final Map<String, Double> probabilities = new HashMap<>();
  private FaultCapability capability;

  PacketFilter(String namespace) {
    this.namespace = namespace;
  }

  /** Whether iptables can do this here. The first call tries it, for an address that nobody has. */
  synchronized FaultCapability capability() {
    if (capability == null) {
      SystemTool.ToolResult result = SystemTool.attempt(command("-A", UNUSED_SOURCE, 0.5));
      if (result.exitCode() == 0) {
        SystemTool.run(command("-D", UNUSED_SOURCE, 0.5));
        capability =
            new FaultCapability.Available(
                "iptables' statistic match in the receiver's"
                    + " network namespace: the kernel drops each packet by chance");
      } else {
        capability =
            new FaultCapability.Unavailable(
                "iptables does not work here ("
                    + result.output().strip().replaceAll("\\s*\\R\\s*", " ")
                    + ")");
      }
    }
    return capability;
  }

  /** Drops packets from the address with this probability; 0 ends it. */
  void setLoss(String address, double probability) {
    drop("iptables -s " + address, probability);
  }

  /** Drops packets that {@link SharedLocalhost} has marked with their sender. */
  void setLossByMark(int mark, boolean includesIpv6, double probability) {
    drop("iptables -m mark --mark " + mark, probability);
    if (includesIpv6) {
      drop("ip6tables -m mark --mark " + mark, probability);
    }
  }

  /** The selector is a program with the options that match the sender. */
  private synchronized void drop(String selector, double probability) {
    double current = probabilities.getOrDefault(selector, 0.0);
    if (current == probability) {
      return;
    }
    if (probability > 0) {
      SystemTool.run(command("-A", selector, probability));
    }
    if (current > 0) { // After the new rule, so that there is always one.
      SystemTool.run(command("-D", selector, current));
    }
    probabilities.put(selector, probability);
  }

  private List<String> command(String action, String selector, double probability) {
    String rule = action + " INPUT " + randomMatch(probability) + " -j DROP";
    return List.of(("ip netns exec " + namespace + " " + selector + " -w " + rule).split(" "));
  }

  /** Matches each packet with this probability. */
  public static String randomMatch(double probability) {
    return String.format(Locale.ROOT, "-m statistic --mode random --probability %.4f", probability);
  }
}
