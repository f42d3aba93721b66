package ariadne.etcd;

import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.command.BadInput;
import ariadne.kv.Learner;
import ariadne.transport.Endpoint;
import ariadne.transport.TlsSettings;
import ariadne.wire.ClientResponse;
import ariadne.wire.FrameCodec;
import ariadne.wire.StatusField;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.util.List;
import java.util.Properties;

/**
 * A cluster that a new member joins, as its members describe it.
 *
 * @param id of the cluster, without its name
 */
record RunningCluster(String id, ClientResponse.MemberList members) {
  /** Asks the members. The question names no cluster, since only they know its id. */
  static RunningCluster ask(List<Endpoint> members, TlsSettings tls) {
    FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
    try (ClientNetwork network = new ClientNetwork(codec, tls);
        AriadneClient client = network.client(ClientSettings.standard("", members))) {
      Outcome<ClientResponse.StatusReport> status = AriadneClient.await(client.status());
      Outcome<ClientResponse.MemberList> list = AriadneClient.await(client.members());
      if (status instanceof Outcome.Ok<ClientResponse.StatusReport> ok
          && list instanceof Outcome.Ok<ClientResponse.MemberList> known) {
        String cluster = ok.value().get(StatusField.CLUSTER);
        return new RunningCluster(cluster.replaceFirst(".*-", ""), known.value());
      }
      throw new BadInput(
          "can't ask the members of --initial-cluster who they are, "
              + members
              + ": "
              + (status instanceof Outcome.Ok ? list : status).why());
    } catch (IOException e) {
      throw new BadInput("can't ask " + members + ": " + e.getMessage());
    }
  }

  /** The settings of a node that was announced for this address. */
  Properties settingsOf(String name, String address) {
    Learner announced = members.current().learnerAt(address);
    if (announced == null) {
      boolean known = addresses().contains(address);
      throw new BadInput(
          (known
                  ? "the member at "
                      + address
                      + " has lost its data: etcdctl member remove it, then "
                  : "no member was added for " + address + ": first ")
              + "etcdctl member add "
              + name
              + " --peer-urls=...");
    }
    Properties settings = new Properties();
    settings.setProperty("id", Integer.toString(announced.id()));
    settings.setProperty("known", String.join(",", addresses()));
    members
        .initial()
        .members()
        .forEach(first -> settings.setProperty("member." + first.name(), first.address()));
    return settings;
  }

  private List<String> addresses() {
    return members.addresses().values().stream()
        .map(address -> Endpoint.parse("", address).address())
        .toList();
  }
}
