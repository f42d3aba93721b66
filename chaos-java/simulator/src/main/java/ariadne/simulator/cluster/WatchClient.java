package ariadne.simulator.cluster;

import static ariadne.simulator.Violation.check;

import ariadne.etcd.api.EtcdApi;
import ariadne.etcd.api.EtcdApi.Event;
import ariadne.etcd.api.EtcdApi.WatchCancelRequest;
import ariadne.etcd.api.EtcdApi.WatchCreateRequest;
import ariadne.etcd.api.EtcdApi.WatchCreateRequest.FilterType;
import ariadne.etcd.api.EtcdApi.WatchProgressRequest;
import ariadne.etcd.api.EtcdApi.WatchRequest;
import ariadne.etcd.api.EtcdApi.WatchResponse;
import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.WatchEvent;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import ariadne.simulator.SeededRandom;
import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A client with one stream of etcd's Watch service at a time, and some watchers on it. When a
 * stream ends it opens one at another node, and goes on behind what it was told last.
 */
final class WatchClient implements ApiClients.ApiClient {
  private static final int WATCHERS = 2;
  private static final long MAX_PAUSE_MICROS = SimulationPlan.SECOND;

  /** In a response for all watchers of a stream. */
  private static final long ALL = -1;

  private static final List<KeyRange> RANGES =
      List.of(
          KeyRange.ALL,
          KeyRange.of(key("r0")),
          new KeyRange(key("r0"), key("r3")),
          KeyRange.startingWith(key("lock/")));

  private final SimulatedCluster cluster;
  private final ApiClients all;
  private final SeededRandom random;

  /** How likely it is to go to another node at a time. */
  private final double restlessness;

  private final List<Watched> watchers = new ArrayList<>();
  private ApiCall.RequestStream<WatchRequest, WatchResponse> stream;

  /** The watchers that the node has not confirmed yet, in the order of their requests. */
  private final ArrayDeque<Watched> unconfirmed = new ArrayDeque<>();

  private final Map<Long, Watched> confirmed = new HashMap<>();

  /** Requests for progress. One answer may be for several of them. */
  private int progressRequests;

  private boolean toldProgress;

  /** Of the state when the faults had ended. Other clients go on changing it. */
  private long calmRevision;

  /** One watcher: what it asks for, and what it has got of a response in parts. */
  private final class Watched {
    WatchQuery query;
    final boolean wantsNotices = random.happens(0.5);
    final boolean fragments = random.happens(0.5);
    final List<WatchEvent> parts = new ArrayList<>();
    boolean notified;

    Watched() {
      query =
          new WatchQuery(
              random.pick(RANGES),
              random.happens(0.5) ? 0 : random.between(1, cluster.oracle().revision()),
              random.happens(0.8),
              random.happens(0.8),
              random.happens(0.5),
              0);
    }

    WatchRequest request() {
      WatchCreateRequest.Builder create =
          WatchCreateRequest.newBuilder()
              .setKey(bytes(query.keys().first()))
              .setStartRevision(query.fromRevision())
              .setPrevKv(query.returnsPrevious())
              .setProgressNotify(wantsNotices)
              .setFragment(fragments);
      if (query.keys().end() != null) {
        create.setRangeEnd(bytes(query.keys().end()));
      }
      if (!query.puts()) {
        create.addFilters(FilterType.NOPUT);
      }
      if (!query.deletes()) {
        create.addFilters(FilterType.NODELETE);
      }
      return WatchRequest.newBuilder().setCreateRequest(create).build();
    }

    void onResponse(WatchResponse response) {
      long revision = response.getHeader().getRevision();
      notified = true; // A node need not send notices between events.
      if (response.getEventsCount() == 0) {
        onProgress(revision);
        return;
      }
      response.getEventsList().forEach(event -> parts.add(WatchClient.event(event)));
      if (!response.getFragment()) {
        cluster
            .oracle()
            .onWatched(query, new WatchEvents(List.copyOf(parts), revision + 1, revision, 0));
        cluster.faultCounts().add(SimulatedFault.CHANGE_WATCHED, parts.size());
        parts.clear();
        query = query.from(revision + 1);
      }
    }

    void onProgress(long revision) {
      check(parts.isEmpty(), "progress comes between the parts of a response");
      cluster.oracle().onProgress(query, revision);
      query = query.from(Math.max(query.fromRevision(), revision + 1));
    }
  }

  WatchClient(SimulatedCluster cluster, ApiClients all, int number) {
    this.cluster = cluster;
    this.all = all;
    this.random = new SeededRandom(cluster.seed(), "watch client/" + number);
    this.restlessness = random.pick(List.of(0.02, 0.2));
  }

  private static Bytes key(String text) {
    return Bytes.of(ByteString.copyFromUtf8(text).toByteArray());
  }

  private static ByteString bytes(Bytes key) {
    return ByteString.copyFrom(key.array());
  }

  @Override
  public void start() {
    cluster
        .eventQueue()
        .after(
            random.between(1, MAX_PAUSE_MICROS),
            () -> {
              act();
              start();
            });
  }

  private void act() {
    if (stream == null) {
      open();
    } else if (!all.isCalm() && random.happens(restlessness)) {
      stream.call.cancel(() -> {}, () -> {});
      stream = null;
    } else if (!all.isCalm() && random.happens(0.1) && !confirmed.isEmpty()) {
      replaceWatcher();
    } else if (random.happens(0.5) && unconfirmed.isEmpty()) {
      progressRequests++;
      stream.send(
          WatchRequest.newBuilder()
              .setProgressRequest(WatchProgressRequest.getDefaultInstance())
              .build());
    }
  }

  private void open() {
    SimulatedFrontEnd frontEnd = all.anyFrontEnd(random);
    if (frontEnd == null) {
      return;
    }
    while (watchers.size() < WATCHERS) {
      watchers.add(new Watched());
    }
    unconfirmed.clear();
    confirmed.clear();
    progressRequests = 0;
    stream =
        new ApiCall.RequestStream<>(
            frontEnd,
            frontEnd.services.watch::watch,
            ApiClients.once(this::onResponse, failure -> stream = null));
    watchers.forEach(this::create);
  }

  private void create(Watched watcher) {
    watcher.parts.clear();
    unconfirmed.add(watcher);
    stream.send(watcher.request());
  }

  /** Ends one watcher of the stream, and begins with another range. */
  private void replaceWatcher() {
    long id = random.pick(confirmed.keySet().stream().sorted().toList());
    stream.send(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
            .build());
  }

  private void onResponse(WatchResponse response) {
    long id = response.getWatchId();
    if (response.getCreated()) {
      check(!response.getCanceled(), "a watcher was refused: %s", response.getCancelReason());
      Watched watcher = unconfirmed.remove();
      confirmed.put(id, watcher);
      if (watcher.query.fromRevision() == 0) {
        watcher.query = watcher.query.from(response.getHeader().getRevision() + 1);
      }
    } else if (id == ALL) {
      check(progressRequests-- > 0, "progress that nobody asked for");
      toldProgress = true;
      confirmed.values().forEach(each -> each.onProgress(response.getHeader().getRevision()));
    } else if (response.getCanceled()) {
      onCancelled(confirmed.remove(id), response);
    } else {
      check(confirmed.containsKey(id), "a response for watcher %d, which has ended", id);
      confirmed.get(id).onResponse(response);
    }
  }

  private void onCancelled(Watched watcher, WatchResponse response) {
    long compacted = response.getCompactRevision();
    if (compacted > 0) {
      cluster
          .oracle()
          .onWatched(watcher.query, new WatchEvents(List.of(), compacted, compacted, compacted));
      watcher.query = watcher.query.from(compacted);
      create(watcher);
      return;
    }
    watchers.remove(watcher);
    Watched next = new Watched();
    watchers.add(next);
    create(next);
  }

  private static WatchEvent event(Event event) {
    return new WatchEvent(
        keyValue(event.getKv()),
        event.getType() == Event.EventType.DELETE,
        event.hasPrevKv() ? keyValue(event.getPrevKv()) : null);
  }

  private static KeyValue keyValue(EtcdApi.KeyValue message) {
    return new KeyValue(
        Bytes.of(message.getKey().toByteArray()),
        Bytes.of(message.getValue().toByteArray()),
        message.getCreateRevision(),
        message.getModRevision(),
        message.getVersion(),
        message.getLease());
  }

  @Override
  public void onCalm() {
    calmRevision = cluster.oracle().revision();
    toldProgress = false;
    watchers.forEach(watcher -> watcher.notified = false);
  }

  @Override
  public String missing() {
    if (stream == null || !unconfirmed.isEmpty()) {
      return "a watcher is not confirmed";
    } else if (!toldProgress) {
      return "a request for progress has no answer";
    }
    return watchers.stream()
        .flatMap(each ->
            !cluster.oracle().hasSeen(each.query, calmRevision)
                ? Stream.of("a watcher has not seen all changes")
                : each.wantsNotices && !each.notified
                    ? Stream.of("a watcher gets no notices of progress")
                    : Stream.empty())
        .findFirst()
        .orElse("");
  }
}
