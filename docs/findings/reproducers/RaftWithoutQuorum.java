// org.jgroups:jgroups-raft
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;
import org.jgroups.util.Util;

/** A read makes a partitioned leader acknowledge a write. All members run in this JVM. */
class RaftWithoutQuorum {
  static final List<String> NAMES = List.of("A", "B", "C");

  public static void main(String[] args) {
    try {
      partitionTheLeader();
      System.exit(0); // The threads of JGroups would keep the JVM alive.
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
  }

  static void partitionTheLeader() throws Exception {
    List<ReplicatedStateMachine<String, String>> members = new ArrayList<>();
    for (String name : NAMES) {
      members.add(join(name));
    }
    var leader = awaitLeader(members);
    leader.put("x", "old");

    leader.channel().getProtocolStack().<DISCARD>findProtocol(DISCARD.class).discardAll(true);
    FutureTask<String> put = new FutureTask<>(() -> leader.put("x", "new"));
    new Thread(put).start();
    Thread.sleep(2000);
    System.out.println("control, before any read: put " + (put.isDone() ? "returned" : "waits"));
    System.out.println("partitioned leader: x = " + leader.get("x")); // Should time out.
    put.get();
    System.out.println("put was acknowledged");

    // Install the view that a failure detector would install on the majority's side.
    members.remove(leader);
    JChannel first = members.get(0).channel();
    JChannel second = members.get(1).channel();
    View view = View.create(first.getAddress(), 100, first.getAddress(), second.getAddress());
    for (JChannel channel : List.of(second, first)) {
      channel.getProtocolStack().<GMS>findProtocol(GMS.class).installView(view);
    }
    var successor = awaitLeader(members);
    successor.put("y", "commits all earlier entries");
    System.out.println("new leader: x = " + successor.get("x"));
  }

  static ReplicatedStateMachine<String, String> join(String name) throws Exception {
    JChannel channel =
        new JChannel(
            new SHARED_LOOPBACK().setBindAddress(InetAddress.getLoopbackAddress()),
            new DISCARD(),
            new SHARED_LOOPBACK_PING(),
            new NAKACK2(),
            new UNICAST3(),
            new STABLE(),
            new GMS().printLocalAddress(false),
            new ELECTION(),
            new RAFT().members(NAMES).raftId(name).logClass(InMemoryLog.class.getName()),
            new REDIRECT());
    channel.getProtocolStack().getTransport().getDiagnosticsHandler().setEnabled(false);
    var map = new ReplicatedStateMachine<String, String>(channel).timeout(6000);
    channel.name(name).connect("test");
    return map;
  }

  static ReplicatedStateMachine<String, String> awaitLeader(
      List<ReplicatedStateMachine<String, String>> members) throws Exception {
    Util.waitUntil(20_000, 100, () -> members.stream().anyMatch(RaftWithoutQuorum::leads));
    return members.stream().filter(RaftWithoutQuorum::leads).findAny().orElseThrow();
  }

  static boolean leads(ReplicatedStateMachine<String, String> member) {
    return member.channel().getProtocolStack().<RAFT>findProtocol(RAFT.class).isLeader();
  }
}
