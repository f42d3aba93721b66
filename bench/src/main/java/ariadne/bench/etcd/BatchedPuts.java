package ariadne.bench.etcd;

import ariadne.bench.peer.PeerClient.ResultCallback;
import ariadne.bench.peer.PeerOperation;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Puts that share transactions. A million single ones would take minutes. */
final class BatchedPuts implements PeerOperation {
  /** etcd allows 128. */
  private static final int MAX_PUTS = 100;

  /** etcd allows 1.5 MiB. */
  private static final int MAX_BYTES = 512 << 10;

  private static final long MAX_DELAY_MILLIS = 5;

  private static final class Batch {
    final List<Op> puts = new ArrayList<>();
    final List<ResultCallback> callbacks = new ArrayList<>();
    long bytes;
  }

  private final KV kv;
  private Batch open = new Batch();

  BatchedPuts(KV kv) {
    this.kv = kv;
  }

  @Override
  public synchronized void start(byte[] key, byte[] value, ResultCallback callback) {
    Batch batch = open;
    batch.puts.add(Op.put(ByteSequence.from(key), ByteSequence.from(value), PutOption.DEFAULT));
    batch.callbacks.add(callback);
    batch.bytes += value.length;
    if (batch.puts.size() == MAX_PUTS || batch.bytes >= MAX_BYTES) {
      send(batch);
    } else if (batch.puts.size() == 1) {
      CompletableFuture.delayedExecutor(MAX_DELAY_MILLIS, TimeUnit.MILLISECONDS)
          .execute(() -> send(batch));
    }
  }

  private synchronized void send(Batch batch) {
    if (batch != open) {
      return; // It was full before its time.
    }
    open = new Batch();
    kv.txn()
        .Then(batch.puts.toArray(Op[]::new))
        .commit()
        .whenComplete((done, failure) ->
            batch.callbacks.forEach(callback -> {
              if (failure == null) {
                callback.ok(null);
              } else {
                callback.failed(failure.toString());
              }
            }));
  }
}
