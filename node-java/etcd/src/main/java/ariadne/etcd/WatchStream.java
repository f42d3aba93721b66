package ariadne.etcd;

import ariadne.etcd.api.EtcdApi.Event;
import ariadne.etcd.api.EtcdApi.KeyValue;
import ariadne.etcd.api.EtcdApi.WatchCreateRequest;
import ariadne.etcd.api.EtcdApi.WatchCreateRequest.FilterType;
import ariadne.etcd.api.EtcdApi.WatchRequest;
import ariadne.etcd.api.EtcdApi.WatchResponse;
import ariadne.kv.KeyRange;
import ariadne.kv.ResultSize;
import ariadne.kv.WatchEvent;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import ariadne.server.WatchService;
import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * The watchers of one client connection. Each watcher has one query at the node, and asks for more
 * when the client has taken what it got. All of it runs on one thread, in the order in which
 * requests and results came, because etcd's clients match responses by their order.
 */
final class WatchStream implements StreamObserver<WatchRequest> {
  /** In a response that is for no single watcher. */
  private static final long NO_WATCHER = -1;

  private static final ByteString NO_END = ApiMessages.bytes(KeyRange.NO_END);

  private final WatchService watches;
  private final ResponseHeaders headers;
  private final ServerCallStreamObserver<WatchResponse> responses;
  private final Executor executor;
  private final long maxResponseBytes;
  private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
  private final CallMemory memory = CallMemory.current();
  private long nextId;
  private boolean progressWanted;
  private boolean closed;
  private ScheduledFuture<?> progressTimer;

  WatchStream(
      WatchService watches,
      ResponseHeaders headers,
      ServerCallStreamObserver<WatchResponse> responses,
      Executor executor,
      long maxResponseBytes) {
    this.watches = watches;
    this.headers = headers;
    this.responses = responses;
    this.executor = executor;
    this.maxResponseBytes = maxResponseBytes;
  }

  /** Must be called before the first request. */
  void open(ScheduledExecutorService thread, Duration progressInterval) {
    progressTimer =
        thread.scheduleAtFixedRate(
            this::tellIdleWatchers,
            progressInterval.toNanos(),
            progressInterval.toNanos(),
            TimeUnit.NANOSECONDS);
    responses.setOnCancelHandler(() -> executor.execute(this::close));
    responses.setOnReadyHandler(() ->
        executor.execute(() -> {
          watchers.values().forEach(Watcher::askForMore);
          tellProgress();
        }));
  }

  @Override
  public void onNext(WatchRequest request) {
    executor.execute(() -> {
      switch (request.getRequestUnionCase()) {
        case CREATE_REQUEST -> create(request.getCreateRequest());
        case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
        case PROGRESS_REQUEST -> {
          progressWanted = true;
          tellProgress();
        }
        case REQUESTUNION_NOT_SET -> {}
      }
    });
  }

  /** The client asks for nothing more, and still wants the events. */
  @Override
  public void onCompleted() {}

  @Override
  public void onError(Throwable failure) {
    executor.execute(this::close);
  }

  private void close() {
    closed = true;
    progressTimer.cancel(false);
    watchers.values().forEach(Watcher::stop);
    watchers.clear();
  }

  /** The revision is asked for first: "created" says from where on events will come. */
  private void create(WatchCreateRequest request) {
    watches.revision().thenAcceptAsync(revision -> create(request, revision), executor);
  }

  private void create(WatchCreateRequest request, long revision) {
    if (closed) {
      return;
    }
    WatchResponse.Builder created =
        WatchResponse.newBuilder().setHeader(headers.of(revision)).setCreated(true);
    String refusal = refusalReason(request);
    if (!refusal.isEmpty()) {
      responses.onNext(
          created.setWatchId(NO_WATCHER).setCanceled(true).setCancelReason(refusal).build());
      return;
    }
    long id = request.getWatchId();
    if (id == 0) {
      while (watchers.containsKey(nextId)) {
        nextId++;
      }
      id = nextId++;
    }
    Watcher watcher = new Watcher(id, request, revision + 1);
    watchers.put(id, watcher);
    responses.onNext(created.setWatchId(id).build());
    watcher.askForMore();
  }

  /** Why etcd creates no such watcher; empty when it does. */
  private String refusalReason(WatchCreateRequest request) {
    ByteString end = request.getRangeEnd();
    if (request.getStartRevision() < 0) {
      return EtcdError.COMPACTED.text();
    } else if (!end.isEmpty()
        && !end.equals(NO_END)
        && ByteString.unsignedLexicographicalComparator().compare(firstKey(request), end) >= 0) {
      return "mvcc: watcher range is empty";
    }
    return request.getWatchId() != 0 && watchers.containsKey(request.getWatchId())
        ? "mvcc: duplicate watch ID provided on the WatchStream"
        : "";
  }

  /** Here etcd takes an empty key for the lowest one. */
  private static ByteString firstKey(WatchCreateRequest request) {
    return request.getKey().isEmpty() ? NO_END : request.getKey();
  }

  /** The revision is asked for, so that this comes after the creation, which does the same. */
  private void cancel(long id) {
    watches.revision().thenAcceptAsync(revision -> cancel(id, revision), executor);
  }

  private void cancel(long id, long revision) {
    Watcher watcher = watchers.remove(id);
    if (watcher != null) {
      watcher.stop();
      responses.onNext(
          WatchResponse.newBuilder()
              .setHeader(headers.of(revision))
              .setWatchId(id)
              .setCanceled(true)
              .build());
      tellProgress();
    }
  }

  /**
   * Answers a request for progress as soon as every watcher has got all events up to one revision.
   * A revision says so only for the queries that were waiting when it was asked for. As in etcd,
   * there is no answer without a watcher, nor before the first revision that one wants.
   */
  private void tellProgress() {
    if (progressWanted) {
      List<CompletableFuture<WatchEvents>> asked = queries();
      watches.revision().thenAcceptAsync(revision -> tellProgress(revision, asked), executor);
    }
  }

  private void tellProgress(long revision, List<CompletableFuture<WatchEvents>> asked) {
    if (!progressWanted || !watchers.values().stream().allMatch(Watcher::waits)) {
      return; // It is tried again once they all wait.
    } else if (!queries().equals(asked)) {
      tellProgress();
      return;
    }
    progressWanted = false;
    if (!watchers.isEmpty()
        && watchers.values().stream().allMatch(each -> each.hasBegun(revision))) {
      responses.onNext(
          WatchResponse.newBuilder()
              .setHeader(headers.of(revision))
              .setWatchId(NO_WATCHER)
              .build());
    }
  }

  private List<CompletableFuture<WatchEvents>> queries() {
    return watchers.values().stream().map(each -> each.query).toList();
  }

  /** Tells watchers that asked for it, and had no event for a while, how far they have come. */
  private void tellIdleWatchers() {
    watchers.values().stream()
        .filter(each -> each.request.getProgressNotify())
        .forEach(Watcher::tellIfIdle);
  }

  /** One watcher: a range, and the next revision that it has not seen. */
  private final class Watcher {
    private final long id;
    private final WatchCreateRequest request;
    private final KeyRange keys;
    private long nextRevision;
    private CompletableFuture<WatchEvents> query;
    private boolean idle = true;

    Watcher(long id, WatchCreateRequest request, long present) {
      this.id = id;
      this.request = request;
      this.nextRevision = request.getStartRevision() > 0 ? request.getStartRevision() : present;
      this.keys = ApiMessages.range(firstKey(request), request.getRangeEnd());
    }

    /** Clients go on behind a revision that they are told, so an earlier one would be wrong. */
    boolean hasBegun(long revision) {
      return revision >= request.getStartRevision();
    }

    boolean waits() {
      return query != null && !query.isDone();
    }

    void stop() {
      if (query != null) {
        query.cancel(false);
      }
    }

    void askForMore() {
      if (query != null || !responses.isReady()) {
        return;
      }
      query =
          watches.next(
              new WatchQuery(
                  keys,
                  nextRevision,
                  !request.getFiltersList().contains(FilterType.NOPUT),
                  !request.getFiltersList().contains(FilterType.NODELETE),
                  request.getPrevKv(),
                  maxResponseBytes));
      query.thenAcceptAsync(this::onEvents, executor);
    }

    private void onEvents(WatchEvents events) {
      if (watchers.get(id) != this) {
        return;
      }
      if (events.compactedRevision() > 0) {
        end(
            response(events.revision())
                .setCompactRevision(events.compactedRevision())
                .setCancelReason(EtcdError.COMPACTED.text()));
      } else if (isSmall(events.events())) {
        send(messages(events), events.nextRevision());
      } else {
        sendLarge(events);
      }
    }

    /**
     * The finished query stays in place meanwhile, so no progress is reported ahead of the events.
     */
    private void sendLarge(WatchEvents events) {
      memory
          .compute(() -> memory.bytesToBuild(ResultSize.sum(events.events(), ResultSize::of)))
          .thenCompose(bytes ->
              memory.reserve(bytes, false).thenCompose(granted -> sendReserved(events, bytes)))
          .whenCompleteAsync(
              (sent, failure) -> {
                if (failure != null && watchers.get(id) == this && !responses.isCancelled()) {
                  end(
                      response(nextRevision - 1)
                          .setCancelReason(String.valueOf(Responses.cause(failure).getMessage())));
                }
              },
              executor);
    }

    private CompletableFuture<Void> sendReserved(WatchEvents events, long bytes) {
      return memory
          .compute(() -> messages(events))
          .thenAcceptAsync(messages -> send(messages, events.nextRevision()), executor)
          .whenComplete((sent, failure) -> memory.release(bytes));
    }

    private void send(List<WatchResponse> messages, long next) {
      if (watchers.get(id) != this) {
        return;
      }
      query = null;
      idle = false;
      nextRevision = next;
      messages.forEach(responses::onNext);
      askForMore();
      tellProgress();
    }

    private void end(WatchResponse.Builder reason) {
      query = null;
      watchers.remove(id);
      responses.onNext(reason.setCanceled(true).build());
      tellProgress();
    }

    private WatchResponse.Builder response(long revision) {
      return WatchResponse.newBuilder().setHeader(headers.of(revision)).setWatchId(id);
    }

    /** The header says how far this watcher has come, also when more has happened since. */
    private List<WatchResponse> messages(WatchEvents events) {
      List<WatchResponse> messages = new ArrayList<>();
      WatchResponse.Builder response = response(events.nextRevision() - 1);
      long bytes = 0;
      for (WatchEvent event : events.events()) {
        Event message = event(event);
        if (request.getFragment()
            && bytes > 0
            && bytes + message.getSerializedSize() > maxResponseBytes) {
          messages.add(response.setFragment(true).build());
          response = response(events.nextRevision() - 1);
          bytes = 0;
        }
        bytes += message.getSerializedSize();
        response.addEvents(message);
      }
      if (response.getEventsCount() > 0) {
        messages.add(response.build());
      }
      return messages;
    }

    /** To be called at regular intervals. */
    void tellIfIdle() {
      CompletableFuture<WatchEvents> asked = query;
      if (idle && waits()) {
        watches
            .revision()
            .thenAcceptAsync(
                revision -> {
                  if (query == asked
                      && waits()
                      && hasBegun(revision)) { // So it has seen all changes up to there.
                    responses.onNext(response(revision).build());
                  }
                },
                executor);
      }
      idle = true;
    }
  }

  private boolean isSmall(List<WatchEvent> events) {
    long bytes = 0;
    for (WatchEvent event : events) {
      bytes += memory.bytesToBuild(ResultSize.of(event));
      if (bytes > CallMemory.SMALL_BYTES) {
        return false;
      }
    }
    return true;
  }

  private static Event event(WatchEvent event) {
    Event.Builder message = Event.newBuilder();
    if (event.deleted()) {
      message
          .setType(Event.EventType.DELETE)
          .setKv(
              KeyValue.newBuilder()
                  .setKey(ApiMessages.bytes(event.keyValue().key()))
                  .setModRevision(event.keyValue().modRevision()));
    } else {
      message.setKv(ApiMessages.keyValue(event.keyValue()));
    }
    if (event.previous() != null) {
      message.setPrevKv(ApiMessages.keyValue(event.previous()));
    }
    return message.build();
  }
}
