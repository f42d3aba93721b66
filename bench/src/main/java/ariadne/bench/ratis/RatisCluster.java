package ariadne.bench.ratis;

import ariadne.bench.peer.PeerClient;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** A running Ratis cluster. */
record RatisCluster(PeerProcesses processes, List<Integer> ports) implements PeerCluster {
  /** Held, because the JDK forgets the level of a logger that nobody holds. */
  private static final Logger LOG = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

  static {
    LOG.setLevel(Level.WARNING); // It would tell of epoll between the results.
  }

  @Override
  public int leader() throws IOException {
    RaftGroup group = group();
    try (RaftClient client = open(1, 0, RetryPolicies.noRetry())) {
      for (int i = 0; i < ports.size(); i++) {
        if (leads(client, group, i)) {
          return i;
        }
      }
    }
    return -1;
  }

  private static boolean leads(RaftClient client, RaftGroup group, int node) {
    try {
      return client
              .getGroupManagementApi(RaftPeerId.valueOf(RatisNode.id(node)))
              .info(group.getGroupId())
              .getRoleInfoProto()
              .getRole()
          == RaftPeerRole.LEADER;
    } catch (IOException e) {
      return false; // It has not started yet, or it has stopped.
    }
  }

  @Override
  public PeerClient client(int outstanding, int leader, boolean leaderOnly) {
    return new RatisClientAdapter(open(outstanding, leader, RetryPolicies.retryForeverNoSleep()));
  }

  private RaftGroup group() {
    return RatisNode.group(ports.stream().mapToInt(Integer::intValue).toArray());
  }

  private RaftClient open(int outstanding, int leader, RetryPolicy retries) {
    RaftProperties properties = new RaftProperties();
    RaftClientConfigKeys.Async.setOutstandingRequestsMax(properties, 2 * outstanding);
    ClientId id = ClientId.randomId();
    return RaftClient.newBuilder()
        .setProperties(properties)
        .setRaftGroup(group())
        .setClientId(id)
        .setLeaderId(RaftPeerId.valueOf(RatisNode.id(leader)))
        .setRetryPolicy(retries)
        .setClientRpc(new GrpcFactory(new Parameters()).newRaftClientRpc(id, properties))
        .build();
  }

  private record RatisClientAdapter(RaftClient client) implements PeerClient {
    @Override
    public void put(byte[] key, byte[] value, ResultCallback callback) {
      complete(client.async().send(Message.valueOf(RatisMap.put(key, value))), callback);
    }

    @Override
    public void get(byte[] key, ResultCallback callback) {
      complete(client.async().sendReadOnly(Message.valueOf(ByteString.copyFrom(key))), callback);
    }

    private static void complete(
        CompletableFuture<RaftClientReply> future, ResultCallback callback) {
      future.whenComplete((reply, failure) -> {
        if (failure != null) {
          callback.failed(failure.toString());
        } else if (!reply.isSuccess()) {
          callback.failed(String.valueOf(reply.getException()));
        } else {
          byte[] content = reply.getMessage().getContent().toByteArray();
          callback.ok(content.length == 0 ? null : content);
        }
      });
    }

    @Override
    public void close() {
      try {
        client.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
