package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Half of the clients write and delete keys. Each of the others reads one stream of watches after
 * another. Watches start at the edges of the history, or where a stream on any node has stopped.
 * Long streams live through faults, short ones request progress, and some are read too slowly.
 */
final class FeedWorkload implements Workload {
  private static final Keyword KEY = Keyword.of("key");
  private static final Keyword VALUE = Keyword.of("value");
  private static final Keyword REVISION = Keyword.of("revision");
  private static final Keyword STREAM = Keyword.of("stream");
  private static final Keyword FROM = Keyword.of("from");
  private static final String PREFIX = "f";
  private static final String TRIAL_PREFIX = "lab-feed";
  private static final int KEYS = 8;
  private static final int BATCH = 300;
  private static final int SLOW_BATCH = 20;
  private static final int MAX_SLOW_WATCHES = 60;
  private static final int MAX_FUTURE_REVISIONS = 100_000;
  private static final long SECOND = 1_000_000_000L;

  private static final List<TrialOperation> TRIALS =
      List.of(
          RegisterWorkload.WRITE,
          RegisterWorkload.READ,
          TrialOperation.call("change", TRIAL_PREFIX + 0, "1")
              .returning("a revision", TrialOperation.POSITIVE),
          TrialOperation.call("revision", TRIAL_PREFIX, null)
              .returning("a revision", TrialOperation.POSITIVE),
          TrialOperation.call("subscribe", TRIAL_PREFIX, "1"));

  private final int clients;
  private final FinalReader finalReader;
  private final AtomicLong serial = new AtomicLong();
  private final Map<Long, FeedStream> streams = new ConcurrentHashMap<>();

  /** The revision of the first change, or of the last compaction that a watch has reported. */
  private final AtomicLong oldest = new AtomicLong();

  /** The highest revision of an acknowledged change. */
  private final AtomicLong newest = new AtomicLong();

  /** Where the last stream stopped. */
  private volatile long resumeRevision;

  /** Only the thread of its client uses it. */
  private final class FeedStream {
    final long id = serial.incrementAndGet();
    final List<Long> starts;
    long endNanos;
    long slowUntilNanos;
    boolean requestsProgress;
    int reads;
    int compacted;
    boolean isBroken;
    long nextRevision;

    /** The newest revision when a slow stream was last read slowly. */
    long backlogRevision = Long.MAX_VALUE;

    FeedStream(List<Long> starts) {
      this.starts = starts;
    }

    /** A slow stream is drained, since a compaction may have cancelled only some of its watches. */
    boolean isOver(long nanos) {
      return isBroken
          || nanos > endNanos
          || nanos > slowUntilNanos && nextRevision > backlogRevision
          || compacted >= (slowUntilNanos > 0 ? starts.size() : 1);
    }
  }

  FeedWorkload(int clients, Runnable pause) {
    this.clients = clients;
    this.finalReader = new FinalReader(pause);
  }

  @Override
  public SequentialModel model() {
    return SequentialModel.FEED;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String proven() {
    return "Each watch delivered every change from its start on, once and in order.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    long client = process % clients;
    if (client % 2 == 1 && oldest.get() > 0) {
      FeedStream last = streams.get(process);
      boolean isOver = last == null || last.isOver(timeNanos);
      return receive(
          process, "receive", isOver ? draw(client, last, random, timeNanos) : last, timeNanos);
    } else if (random.nextBoolean()) {
      return Op.invoke(process, "revision", null, null, timeNanos);
    }
    Long value = random.nextInt(5) < 2 ? null : serial.incrementAndGet();
    return Op.invoke(
        process,
        "change",
        null,
        with(Map.of(KEY, (long) random.nextInt(KEYS)), VALUE, value),
        timeNanos);
  }

  private FeedStream draw(long client, FeedStream last, Random random, long nanos) {
    long now = newest.get();
    long resumed = Math.max(oldest.get(), resumeRevision);
    resumeRevision = last == null ? 0 : last.nextRevision;
    FeedStream stream;
    if (client % 4 == 1) {
      stream =
          new FeedStream(
              List.of(now + random.nextInt(2), now + 2 + random.nextInt(MAX_FUTURE_REVISIONS)));
      stream.endNanos = Long.MAX_VALUE;
    } else if (client == 3) {
      stream =
          new FeedStream(
              Collections.nCopies(random.nextInt(MAX_SLOW_WATCHES / 2, MAX_SLOW_WATCHES), now));
      stream.slowUntilNanos = nanos + random.nextLong(2 * SECOND, 6 * SECOND);
      stream.endNanos = stream.slowUntilNanos + 10 * SECOND;
    } else {
      List<Long> edges =
          List.of(oldest.get(), oldest.get(), resumed, now, now + random.nextInt(1, 30));
      stream =
          new FeedStream(
              List.of(
                  edges.get(
                      last != null && last.compacted > 0 ? 0 : random.nextInt(edges.size()))));
      stream.requestsProgress = random.nextInt(3) == 0;
      stream.endNanos = nanos + random.nextLong(SECOND / 2, 2 * SECOND);
    }
    return stream;
  }

  private Op receive(long process, String function, FeedStream stream, long timeNanos) {
    streams.put(process, stream);
    return Op.invoke(
        process, function, null, with(Map.of(STREAM, stream.id), FROM, stream.starts), timeNanos);
  }

  private static Map<Object, Object> with(Object map, Keyword key, Object value) {
    Map<Object, Object> copy = new LinkedHashMap<>((Map<?, ?>) map);
    copy.put(key, value);
    return copy;
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    Op done =
        switch (op.f()) {
          case "revision" ->
              database.call("revision", PREFIX, null).completion(op, false, clock.getAsLong());
          case "change", "final-get" -> access(op, database, clock);
          case "receive" -> {
            List<Object> messages = new ArrayList<>();
            Reply reply = read(streams.get(op.process()), database, messages, op.timeNanos());
            yield reply.status() == ReplyStatus.OK
                ? op.ok(messages, clock.getAsLong())
                : op.fail(reply.reason(), clock.getAsLong());
          }
          default -> readToEnd(op, database, clock);
        };
    return done.withNode(database.node());
  }

  private Op access(Op op, Database database, LongSupplier clock) throws InterruptedException {
    Map<?, ?> request = (Map<?, ?>) op.value();
    String key = PREFIX + request.get(KEY);
    boolean isChange = op.f().equals("change");
    Reply reply =
        isChange
            ? database.call("change", key, Objects.toString(request.get(VALUE), null))
            : database.get(key);
    if (reply.status() != ReplyStatus.OK) {
      return reply.completion(op, isChange, clock.getAsLong());
    }
    Object answer = StoredValues.answered(reply.value());
    if (isChange && answer instanceof Long revision) {
      newest.accumulateAndGet(revision, Math::max);
      oldest.compareAndSet(0, revision);
    }
    return op.ok(with(request, isChange ? REVISION : VALUE, answer), clock.getAsLong());
  }

  /** Opens the stream if it is new, and adds its next messages. */
  private Reply read(FeedStream stream, Database database, List<Object> messages, long nanos)
      throws InterruptedException {
    Reply reply =
        new Reply(
            stream.isBroken ? ReplyStatus.FAILED : ReplyStatus.OK, null, "the stream has ended");
    if (nanos < stream.slowUntilNanos) {
      stream.backlogRevision = newest.get();
    }
    if (stream.reads == 0) {
      reply =
          database.call(
              "subscribe",
              PREFIX,
              stream.starts.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }
    if (stream.reads++ % 4 == 0 && stream.requestsProgress) {
      database.call("progress", PREFIX, null); // Optional. If the stream broke, the read fails too.
    }
    if (reply.status() == ReplyStatus.OK) {
      reply =
          database.call(
              "receive",
              PREFIX,
              Integer.toString(nanos < stream.slowUntilNanos ? SLOW_BATCH : BATCH));
    }
    stream.isBroken = reply.status() != ReplyStatus.OK;
    if (!stream.isBroken) {
      if (!(StoredValues.answered(reply.value()) instanceof List<?> received)) {
        throw malformed(reply.value());
      }
      received.forEach(message -> messages.add(note(stream, message)));
    }
    return reply;
  }

  /** Returns the message as the history has it. */
  private List<Object> note(FeedStream stream, Object message) {
    if (!(message instanceof List<?> parts
        && parts.size() >= 3
        && parts.get(0) instanceof Long watch
        && watch >= 0
        && watch < stream.starts.size()
        && parts.get(2) instanceof Long revision)) {
      throw malformed(Edn.print(message));
    }
    String type = Edn.print(parts.get(1));
    if (type.equals("event") && parts.size() == 5) {
      stream.nextRevision = revision + 1;
    } else if (type.equals("compacted") && parts.size() == 3) {
      stream.compacted++;
      oldest.accumulateAndGet(revision, Math::max);
    } else if (!type.equals("progress") || parts.size() != 3) {
      throw malformed(Edn.print(message));
    }
    List<Object> noted = new ArrayList<>(parts);
    noted.set(1, Keyword.of(type));
    return noted;
  }

  private static BadAnswer malformed(String answer) {
    return new BadAnswer(
        "the client received "
            + answer
            + "; expected a list of messages such as [0,\"event\",41,\"3\",\"7\"]");
  }

  private Op readToEnd(Op op, Database database, LongSupplier clock) throws InterruptedException {
    FeedStream stream = streams.get(op.process());
    List<Object> messages = new ArrayList<>();
    FinalReader.Source source =
        new FinalReader.Source() {
          @Override
          public boolean isComplete() {
            return stream.isBroken
                || stream.compacted > 0
                || Math.max(stream.starts.getFirst(), stream.nextRevision) > newest.get();
          }

          @Override
          public Reply next() throws InterruptedException {
            return read(stream, database, messages, 0);
          }

          @Override
          public Reply probe() throws InterruptedException {
            return database.call("revision", PREFIX, null);
          }
        };
    Op done = finalReader.read(op, database.node(), messages, source, clock);
    return stream.isBroken ? op.fail("the stream has ended", clock.getAsLong()) : done;
  }

  /** All retained changes, and all keys. */
  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    List<Op> reads = new ArrayList<>(List.of(fromOldest(process, timeNanos)));
    for (long key = 0; key < KEYS; key++) {
      reads.add(Op.invoke(process, "final-get", null, Map.of(KEY, key), timeNanos));
    }
    return reads;
  }

  @Override
  public List<Op> furtherReads(long process, long timeNanos) {
    FeedStream last = streams.get(process);
    return last != null && last.starts.getFirst() < oldest.get()
        ? List.of(fromOldest(process, timeNanos))
        : List.of();
  }

  private Op fromOldest(long process, long timeNanos) {
    return receive(
        process, "final-receive", new FeedStream(List.of(Math.max(1, oldest.get()))), timeNanos);
  }
}
