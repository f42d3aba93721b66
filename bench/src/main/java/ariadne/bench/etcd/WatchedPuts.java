package ariadne.bench.etcd;

import ariadne.bench.peer.PeerClient.ResultCallback;
import ariadne.bench.peer.PeerOperation;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Puts a key that many clients watch. A put is done when each of them has its event. */
final class WatchedPuts implements PeerOperation {
  private static final int WATCHERS = 1000;
  private static final ByteSequence KEY = EtcdClient.bytes("watched");
  private static final int START_SECONDS = 60;

  /** A put on its way to the watchers. */
  private static final class PendingEvent {
    /** The watchers, and the response to the put itself. */
    private final AtomicInteger missing = new AtomicInteger(WATCHERS + 1);

    /** Set before that response counts. */
    private volatile ResultCallback callback;
  }

  private final KV kv;
  private final Watch watch;
  private final Map<Long, PendingEvent> byRevision = new ConcurrentHashMap<>();
  private final CountDownLatch created = new CountDownLatch(WATCHERS);
  private final List<Watch.Watcher> watchers = new ArrayList<>();

  private WatchedPuts(Client client) {
    this.kv = client.getKVClient();
    this.watch = client.getWatchClient();
  }

  /** Starts the watchers and waits until all of them are ready. */
  static WatchedPuts start(Client client) throws Exception {
    WatchedPuts puts = new WatchedPuts(client);
    WatchOption option = WatchOption.builder().withCreateNotify(true).build();
    for (int i = 0; i < WATCHERS; i++) {
      puts.watchers.add(puts.watch.watch(KEY, option, puts::onResponse));
    }
    if (!puts.created.await(START_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException(
          puts.created.getCount() + " watchers did not start within " + START_SECONDS + " s");
    }
    return puts;
  }

  private void onResponse(WatchResponse response) {
    if (response.isCreatedNotify()) {
      created.countDown();
    }
    response.getEvents().forEach(event -> deliver(event.getKeyValue().getModRevision()));
  }

  private PendingEvent pending(long revision) {
    return byRevision.computeIfAbsent(revision, each -> new PendingEvent());
  }

  private void deliver(long revision) {
    PendingEvent pending = pending(revision);
    if (pending.missing.decrementAndGet() == 0) {
      byRevision.remove(revision);
      pending.callback.ok(null);
    }
  }

  @Override
  public void start(byte[] key, byte[] value, ResultCallback callback) {
    kv.put(KEY, ByteSequence.from(value))
        .whenComplete((done, failure) -> {
          if (failure != null) {
            callback.failed(failure.toString());
          } else {
            long revision = done.getHeader().getRevision();
            pending(revision).callback = callback;
            deliver(revision);
          }
        });
  }

  @Override
  public void close() {
    watchers.forEach(Watch.Watcher::close);
  }
}
