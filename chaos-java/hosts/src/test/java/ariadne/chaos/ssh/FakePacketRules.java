package ariadne.chaos.ssh;

import ariadne.chaos.nemesis.OverlapCheck.LinkState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Understands the commands of {@code iptables} and {@code tc} that the lab sends, and knows what
 * happens to packets then. A command that the real programs refuse fails here, too.
 */
final class FakePacketRules {
  private static final String CHAIN = "ARIADNE-LAB";
  private static final Pattern OPERATOR = Pattern.compile(" && | \\|\\| |; |\n");
  private static final Pattern DEVICE = Pattern.compile("dev=\\$\\(ip -o route get (\\S+) .*");
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|(\\S+)");
  private static final Pattern CUT = Pattern.compile("-s (\\S+) -j DROP");
  private static final Pattern LOSS =
      Pattern.compile("-s (\\S+) -m statistic --mode random --probability (\\S+) -j DROP");
  private static final Pattern ROOT =
      Pattern.compile(
          "qdisc replace dev (\\S+) root handle a41: prio bands (\\d+) priomap( 0){16}");
  private static final Pattern QUEUE =
      Pattern.compile("qdisc replace dev (\\S+) parent a41:(\\w) netem limit \\d+ delay (\\d+)ms");
  private static final Pattern FILTER =
      Pattern.compile(
          "filter replace dev (\\S+) parent a41: protocol ip prio (\\d+) u32 match ip dst (\\S+)/32"
              + " flowid a41:(\\w)");
  private static final Pattern NO_QUEUE = Pattern.compile("qdisc del dev (\\S+) parent a41:(\\w)");
  private static final Pattern NO_FILTER =
      Pattern.compile("filter del dev (\\S+) parent a41: prio (\\d+)");

  /** The rules of the lab's chain; null if there is none. */
  private List<String> chain;

  private boolean isChainUsed;
  private final Map<String, SortedPackets> devices = new HashMap<>();
  private String device = "";

  /** The queues of one device. */
  private static final class SortedPackets {
    final Map<Integer, Long> delayMillis = new HashMap<>();

    /** By priority: an address, and the number of its queue. */
    final Map<Integer, Map.Entry<String, Integer>> filters = new TreeMap<>();
  }

  /**
   * Executes a list of commands.
   *
   * @return the exit code of the last one
   */
  int execute(String commands) {
    if (commands.startsWith("for dev in $(ls /sys/class/net); do")) {
      devices.clear();
      return 0;
    }
    Matcher operator = OPERATOR.matcher(commands);
    String before = "";
    int exitCode = 0;
    for (int start = 0; start <= commands.length(); ) {
      boolean found = operator.find();
      int end = found ? operator.start() : commands.length();
      if (before.equals(" && ") ? exitCode == 0 : !before.equals(" || ") || exitCode != 0) {
        exitCode = executeOne(commands.substring(start, end).replace(" 2>/dev/null", "").strip());
      }
      before = found ? operator.group() : "";
      start = found ? operator.end() : commands.length() + 1;
    }
    return exitCode;
  }

  private int executeOne(String command) {
    Matcher route = DEVICE.matcher(command);
    if (route.matches()) {
      device = deviceTo(route.group(1));
      return 0;
    } else if (command.startsWith("! ")) {
      return executeOne(command.substring(2)) == 0 ? 1 : 0;
    } else if (command.startsWith("iptables -w 10 ")) {
      return iptables(command.substring("iptables -w 10 ".length())) ? 0 : 1;
    } else if (command.startsWith("printf ")) {
      return restore(command) ? 0 : 1;
    } else if (command.startsWith("tc ")) {
      return tc(command.substring(3).replace("$dev", device)) ? 0 : 2;
    }
    throw new IllegalArgumentException("what does this do? " + command);
  }

  /** A machine may reach its peers by different networks. */
  private static String deviceTo(String address) {
    return "eth" + address.charAt(address.length() - 1) % 2;
  }

  private boolean iptables(String arguments) {
    String rule = arguments.replaceFirst("-\\w " + CHAIN + " ?", "");
    switch (arguments.replace(CHAIN, "it").replaceFirst(" -s .*", "")) {
      case "-N it" -> {
        boolean isNew = chain == null;
        chain = isNew ? new ArrayList<>() : chain;
        return isNew;
      }
      case "-C INPUT -j it" -> {
        return isChainUsed;
      }
      case "-I INPUT 1 -j it" -> {
        isChainUsed = chain != null;
        return isChainUsed;
      }
      case "-D INPUT -j it" -> {
        boolean wasUsed = isChainUsed;
        isChainUsed = false;
        return wasUsed;
      }
      case "-X it" -> {
        boolean canGo = chain != null && chain.isEmpty() && !isChainUsed;
        chain = canGo ? null : chain;
        return canGo;
      }
      case "-S it" -> {
        return chain != null;
      }
      case "-F it" -> {
        if (chain != null) {
          chain.clear();
        }
        return chain != null;
      }
      case "-A it" -> {
        return chain != null && chain.add(rule);
      }
      case "-C it" -> {
        return chain != null && chain.contains(rule);
      }
      case "-D it" -> {
        return chain != null && chain.remove(rule);
      }
      default -> throw new IllegalArgumentException("what does this do? iptables " + arguments);
    }
  }

  private boolean restore(String command) {
    if (!command.endsWith(" | iptables-restore -w 10 --noflush")) {
      throw new IllegalArgumentException("what does this do? " + command);
    }
    List<String> lines =
        QUOTED
            .matcher(command.substring(0, command.indexOf(" | ")))
            .results()
            .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
            .toList();
    return lines.subList(0, 3).equals(List.of("printf", "%s\\n", "*filter"))
        && lines.getLast().equals("COMMIT")
        && lines.subList(3, lines.size() - 1).stream().allMatch(this::iptables);
  }

  private boolean tc(String arguments) {
    Matcher root = ROOT.matcher(arguments);
    Matcher queue = QUEUE.matcher(arguments);
    Matcher filter = FILTER.matcher(arguments);
    Matcher noQueue = NO_QUEUE.matcher(arguments);
    Matcher noFilter = NO_FILTER.matcher(arguments);
    if (root.matches()) {
      devices.computeIfAbsent(root.group(1), name -> new SortedPackets());
      return Integer.parseInt(root.group(2)) <= 16;
    }
    SortedPackets packets = devices.get(device);
    if (packets == null) {
      return false;
    } else if (queue.matches()) {
      packets.delayMillis.put(Integer.parseInt(queue.group(2), 16), Long.parseLong(queue.group(3)));
      return true;
    } else if (filter.matches()) {
      packets.filters.put(
          Integer.parseInt(filter.group(2)),
          Map.entry(filter.group(3), Integer.parseInt(filter.group(4), 16)));
      return true;
    } else if (noQueue.matches()) {
      return packets.delayMillis.remove(Integer.parseInt(noQueue.group(2), 16)) != null;
    }
    return noFilter.matches()
        && packets.filters.remove(Integer.parseInt(noFilter.group(2))) != null;
  }

  /** How long packets to this address wait. */
  long delayMillisTo(String address) {
    SortedPackets packets = devices.getOrDefault(deviceTo(address), new SortedPackets());
    return packets.filters.values().stream()
        .filter(filter -> filter.getKey().equals(address))
        .findFirst()
        .map(filter -> packets.delayMillis.get(filter.getValue()))
        .orElse(0L);
  }

  /** What packets from this address meet when they arrive. */
  LinkState stateFrom(String address, long delayMillis) {
    boolean cut = false;
    int lossPercent = 0;
    for (String rule : isChainUsed ? chain : List.<String>of()) {
      Matcher loss = LOSS.matcher(rule);
      Matcher drop = CUT.matcher(rule);
      if (loss.matches()) {
        lossPercent +=
            loss.group(1).equals(address)
                ? (int) Math.round(100 * Double.parseDouble(loss.group(2)))
                : 0;
      } else {
        cut |= drop.matches() && drop.group(1).equals(address);
      }
    }
    return new LinkState(cut, delayMillis, lossPercent);
  }
}
