package ariadne.bench;

import ariadne.bench.aeron.AeronPeer;
import ariadne.bench.bare.BarePeer;
import ariadne.bench.etcd.EtcdPeer;
import ariadne.bench.jraft.JRaftPeer;
import ariadne.bench.ours.AriadnePeer;
import ariadne.bench.peer.Peer;
import ariadne.bench.ratis.RatisPeer;
import ariadne.bench.zookeeper.ZooKeeperPeer;
import ariadne.command.BadInput;
import java.util.ArrayList;
import java.util.List;

/**
 * The peers that can be compared with each other.
 *
 * @param ours Ariadne. It is in every run, since all ratios compare with it.
 * @param others in the order of the table
 * @param onlyNamed run only when named
 */
record BenchPeers(Peer ours, List<Peer> others, List<Peer> onlyNamed) {
  /** Each by its own client. Without forces, {@code bare} is an upper bound and not a peer. */
  static final BenchPeers NATIVE =
      new BenchPeers(
          new AriadnePeer(),
          List.of(
              new BarePeer(true),
              EtcdPeer.installed(),
              new ZooKeeperPeer(),
              new RatisPeer(),
              new JRaftPeer(),
              new AeronPeer()),
          List.of(new BarePeer(false)));

  /** Those that speak etcd's API, by the same client. */
  static final BenchPeers ETCD_API =
      new BenchPeers(EtcdPeer.ariadne(), List.of(EtcdPeer.installed()), List.of());

  /** Ours, and all others that are installed. Says which are left out. */
  List<Peer> installed() {
    List<Peer> chosen = new ArrayList<>(List.of(ours));
    for (Peer peer : others) {
      peer.whyUnavailable()
          .ifPresentOrElse(why -> System.out.println("left out: " + why), () -> chosen.add(peer));
    }
    return chosen;
  }

  /** The peers with these names, Ariadne first. */
  List<Peer> named(List<String> names) {
    List<Peer> chosen = new ArrayList<>(List.of(ours));
    List<Peer> known = new ArrayList<>(others);
    known.addAll(onlyNamed);
    for (String name : names) {
      Peer peer =
          known.stream()
              .filter(each -> each.name().equals(name))
              .findFirst()
              .orElse(name.equals(ours.name()) ? ours : null);
      if (peer == null) {
        throw new BadInput(
            "unknown peer "
                + name
                + "; there are: "
                + String.join(", ", known.stream().map(Peer::name).toList()));
      }
      peer.whyUnavailable()
          .ifPresent(why -> {
            throw new BadInput("--peers " + name + ": " + why);
          });
      if (!chosen.contains(peer)) {
        chosen.add(peer);
      }
    }
    return chosen;
  }
}
