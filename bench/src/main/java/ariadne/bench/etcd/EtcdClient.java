package ariadne.bench.etcd;

import ariadne.bench.peer.PeerClient;
import ariadne.bench.peer.PeerOperation;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A client through jetcd, with the operations that only etcd's API has. */
record EtcdClient(Client client, KV kv) implements PeerClient {
  /** A range of all keys can be larger than the 4 MB that gRPC allows by default. */
  private static final int MAX_RESPONSE_BYTES = 1 << 30;

  private static final GetOption ALL = GetOption.builder().isPrefix(true).build();

  /** The beginning of all keys that the load generator puts. */
  private static final ByteSequence PREFIX = bytes("bench/");

  static EtcdClient open(List<Integer> ports) {
    Client client =
        Client.builder()
            .endpoints(ports.stream().map(EtcdPeer::address).toArray(String[]::new))
            .maxInboundMessageSize(MAX_RESPONSE_BYTES)
            .build();
    return new EtcdClient(client, client.getKVClient());
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void put(byte[] key, byte[] value, ResultCallback callback) {
    complete(kv.put(ByteSequence.from(key), ByteSequence.from(value)), done -> null, callback);
  }

  @Override
  public void get(byte[] key, ResultCallback callback) {
    complete(kv.get(ByteSequence.from(key)), EtcdClient::firstValue, callback);
  }

  private static byte[] firstValue(GetResponse found) {
    List<KeyValue> keyValues = found.getKvs();
    return keyValues.isEmpty() ? null : keyValues.getFirst().getValue().getBytes();
  }

  @Override
  public PeerOperation operation(String name, int keys) throws Exception {
    compact();
    return switch (name) {
      case "txn" -> this::putIfPresent;
      case "fill" -> new BatchedPuts(kv);
      case "put-compacted" -> new CompactedPuts(kv);
      case "range" -> (key, value, callback) -> readAll(keys, callback);
      case "watch" -> WatchedPuts.start(client);
      case "lease" -> LeaseRenewals.start(client.getLeaseClient(), keys);
      default -> PeerClient.super.operation(name, keys);
    };
  }

  /** Otherwise the old versions of all trials would need memory until the end of the run. */
  private void compact() throws Exception {
    ByteSequence key = bytes("compacted"); // A revision can't be compacted twice.
    long revision = kv.put(key, key).get(1, TimeUnit.MINUTES).getHeader().getRevision();
    kv.compact(revision).get(1, TimeUnit.MINUTES);
  }

  /** A transaction of one comparison and one put. */
  private void putIfPresent(byte[] key, byte[] value, ResultCallback callback) {
    ByteSequence name = ByteSequence.from(key);
    complete(
        kv.txn()
            .If(new Cmp(name, Cmp.Op.GREATER, CmpTarget.createRevision(0)))
            .Then(Op.put(name, ByteSequence.from(value), PutOption.DEFAULT))
            .commit(),
        done -> require(done.isSucceeded(), "a key that was put is absent"),
        callback);
  }

  private void readAll(int keys, ResultCallback callback) {
    complete(
        kv.get(PREFIX, ALL),
        found -> require(found.getKvs().size() == keys, "a range lacks some of its keys"),
        callback);
  }

  /** Returns no value, as for an operation that succeeded. Else the operation has failed. */
  static byte[] require(boolean expected, String otherwise) {
    if (!expected) {
      throw new IllegalStateException(otherwise);
    }
    return null;
  }

  static <T> void complete(
      CompletableFuture<T> future, Function<T, byte[]> value, ResultCallback callback) {
    future
        .thenApply(value)
        .whenComplete((done, failure) -> {
          if (failure == null) {
            callback.ok(done);
          } else {
            callback.failed(failure.toString());
          }
        });
  }

  @Override
  public void close() {
    kv.close();
    client.close();
  }
}
