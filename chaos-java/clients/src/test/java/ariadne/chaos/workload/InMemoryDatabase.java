package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.OpId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A linearizable database in memory, in which one bug can be injected. */
final class InMemoryDatabase {
  /** The injected bug, or a behaviour that only some workloads and isolation levels allow. */
  enum Bug {
    NONE,
    STALE_READS,
    LOST_UPDATES,
    LOST_DELETES,
    APPLIED_TWICE,
    PARTIAL_ROLLBACK,
    /** The clock that counts for the leases is too fast. */
    SHORT_LEASES,
    /** Renewals are acknowledged, and do nothing. */
    LOST_RENEWALS,
    ENDLESS_LEASES,
    /** Some watchers and readers of logs continue one place too late. */
    SKIPPED_EVENTS,
    /** Some watchers and readers of logs continue one place too early. */
    REPEATED_EVENTS,
    /** Some elements stay in their queue when somebody gets them, and some ids are given again. */
    REPEATED_ELEMENTS,
    /** Logs lose their last element sometimes, as with a leader that did not have it. */
    LOST_END,
    /** After a dequeue without an answer, its queue delivers nothing for a while. */
    HIDDEN_ELEMENTS,
    /**
     * Snapshot isolation: a transaction reads the state at its start, and the first writer wins.
     */
    SNAPSHOT_READS,
    /** Read committed: other transactions commit between the reads of a transaction. */
    COMMITTED_READS
  }

  private static final int BUG_PERCENT = 10;
  private static final int FAILED_PERCENT = 3;
  private static final int INDETERMINATE_PERCENT = 4;
  private static final long LEASE_SECONDS = 2;
  private static final long HIDDEN_NANOS = 1_500_000_000;

  private final Bug bug;
  private final Random random;
  private final SeededScheduler scheduler;
  private final LongSupplier clockNanos;
  private final Map<String, String> values = new HashMap<>();

  /** When each lease ends. */
  private final Map<String, Long> leases = new HashMap<>();

  /** All writes of single values, with their revisions. */
  private final List<List<Object>> events = new ArrayList<>();

  private final Map<String, Queue<String>> queues = new HashMap<>();
  private final Map<String, Long> hiddenUntilNanos = new HashMap<>();
  private final Map<String, List<Object>> logs = new HashMap<>();
  private final Map<String, String> previous = new HashMap<>();
  private final Queue<Runnable> delayed = new ArrayDeque<>();
  private boolean isFaulty;
  private boolean isHealed;
  private long height;
  private long sequence;
  private long ids;

  InMemoryDatabase(Bug bug, long seed, SeededScheduler scheduler, LongSupplier clockNanos) {
    this.bug = bug;
    this.random = new Random(seed);
    this.scheduler = scheduler;
    this.clockNanos = clockNanos;
  }

  Database client(String node) {
    return new Client(node);
  }

  /** From now on operations fail, and the bug shows. */
  void beginFaults() {
    isFaulty = true;
  }

  /**
   * From now on an empty queue always answers. The drain polls it for 30 s, and each lost answer
   * could explain one lost element.
   */
  void beginFinalReads() {
    isHealed = true;
  }

  private boolean chance(int percent) {
    return isFaulty && random.nextInt(100) < percent;
  }

  private final class Client implements Database {
    private final String node;

    /** The next revision of each watch of its stream. */
    private int[] watches;

    private Client(String node) {
      this.node = node;
    }

    @Override
    public Reply get(String key) {
      scheduler.yieldTurn();
      if (chance(FAILED_PERCENT)) {
        return new Reply(ReplyStatus.INDETERMINATE, null, null, null, "timed out");
      }
      String value =
          bug == Bug.STALE_READS && previous.containsKey(key) && chance(BUG_PERCENT)
              ? previous.get(key)
              : values.get(key);
      Reply reply = new Reply(ReplyStatus.OK, value, ChainPosition.read(height), null, "");
      scheduler.yieldTurn();
      return reply;
    }

    @Override
    public Reply put(String key, String value) {
      return write(() -> {
        set(key, value);
        if (value.equals(values.get(key))) {
          events.add(List.of(events.size() + 1L, Edn.parse(value)));
        }
        return new Reply(ReplyStatus.OK, null, new ChainPosition(++height, 0), id(), "");
      });
    }

    @Override
    public Reply append(String key, String value) {
      return write(() -> {
        set(key, values.getOrDefault(key, "") + value);
        return new Reply(ReplyStatus.OK, null, "");
      });
    }

    @Override
    public Reply delete(String key) {
      return write(() -> {
        if (bug != Bug.LOST_DELETES) {
          values.remove(key);
        }
        return new Reply(ReplyStatus.OK, null, new ChainPosition(++height, 0), id(), "");
      });
    }

    @Override
    public Reply cas(String key, String expected, String value) {
      return write(() -> {
        String seen = values.get(key);
        boolean matches = Objects.equals(seen, expected);
        if (matches) {
          set(key, value);
        }
        return new Reply(
            matches ? ReplyStatus.OK : ReplyStatus.MISMATCH,
            matches ? null : seen,
            new ChainPosition(++height, 0),
            id(),
            "");
      });
    }

    @Override
    public Reply transaction(List<?> steps) {
      Map<String, String> early = earlyReads(steps);
      return write(() -> {
        if (bug == Bug.SNAPSHOT_READS && hasWriteConflict(steps, early)) {
          return new Reply(ReplyStatus.FAILED, null, "write conflict");
        }
        boolean isStale = bug == Bug.STALE_READS && chance(BUG_PERCENT);
        Map<String, String> unwritten = new HashMap<>(early);
        List<Object> reads = new ArrayList<>();
        for (Object step : steps) {
          List<?> parts = (List<?>) step;
          String key = key(step);
          if (!TransactionWorkload.isRead(step)) {
            unwritten.remove(key);
          }
          Map<String, String> visible = unwritten.containsKey(key) ? unwritten : values;
          switch (((Keyword) parts.getFirst()).name()) {
            case "r" -> reads.add(value(isStale ? previous : visible, key));
            case "w" -> set(key, Edn.print(parts.get(2)));
            default -> {
              List<Object> list = new ArrayList<>();
              if (value(values, key) instanceof List<?> old) {
                list.addAll(old);
              }
              list.add(parts.get(2));
              set(key, Edn.print(list));
            }
          }
        }
        return new Reply(ReplyStatus.OK, Edn.print(reads), "");
      });
    }

    /** The values that a transaction sees before it commits; none if it is serializable. */
    private Map<String, String> earlyReads(List<?> steps) {
      Map<String, String> early = new HashMap<>();
      for (Object step : steps) {
        if (bug == Bug.SNAPSHOT_READS || bug == Bug.COMMITTED_READS) {
          early.put(key(step), values.get(key(step)));
        }
        if (bug == Bug.COMMITTED_READS) {
          scheduler.yieldTurn();
        }
      }
      return early;
    }

    private boolean hasWriteConflict(List<?> steps, Map<String, String> snapshot) {
      return steps.stream()
          .filter(step -> !TransactionWorkload.isRead(step))
          .map(Client::key)
          .anyMatch(key -> !Objects.equals(snapshot.get(key), values.get(key)));
    }

    private static String key(Object step) {
      return ((List<?>) step).get(1).toString();
    }

    private static Object value(Map<String, String> texts, String key) {
      return texts.get(key) == null ? null : Edn.parse(texts.get(key));
    }

    @Override
    public Reply transfer(long from, long to, long amount) {
      return write(() -> {
        long left = (Long) value(values, from + "") - amount;
        if (left < 0) {
          return new Reply(ReplyStatus.FAILED, null, "too little");
        }
        set(from + "", left + "");
        set(to + "", (Long) value(values, to + "") + amount + "");
        return new Reply(ReplyStatus.OK, null, "");
      });
    }

    @Override
    public Reply call(String function, String key, String value) {
      return switch (function) {
        case "reject" -> reject(key, value);
        case "change" -> write(() -> change(key, value));
        case "subscribe" -> subscribe(value);
        case "progress" -> new Reply(ReplyStatus.UNSUPPORTED, null, "");
        case "receive" -> receive(Integer.parseInt(value));
        case "enqueue" -> write(() -> enqueue(key, value));
        case "dequeue" ->
            isHealed && queue(key).isEmpty() ? dequeue(key) : write(() -> dequeue(key));
        case "send" -> write(() -> send(log(key), value));
        case "poll" -> read(log(key), Integer.parseInt(value));
        case "generate", "lock" -> write(this::generate); // Each lock is lost to the next holder.
        case "unlock" -> write(() -> new Reply(ReplyStatus.OK, null, ""));
        case "increment" -> write(() -> increment(key, Long.parseLong(value)));
        case "count" -> write(() -> new Reply(ReplyStatus.OK, values.get(key), ""));
        case "broadcast" -> write(() -> broadcast(log(key), value));
        case "messages" -> write(() -> new Reply(ReplyStatus.OK, Edn.print(log(key)), ""));
        case "echo" -> write(() -> new Reply(ReplyStatus.OK, value, ""));
        case "acquire" -> write(() -> acquire(key, value));
        case "renew" -> write(() -> renew(value));
        case "release" -> write(() -> release(value));
        case "revision" -> new Reply(ReplyStatus.OK, Integer.toString(events.size()), "");
        default -> read(events, Integer.parseInt(value) - 1);
      };
    }

    private Reply reject(String key, String value) {
      if (bug == Bug.PARTIAL_ROLLBACK) {
        set(key, value);
      }
      return new Reply(ReplyStatus.FAILED, null, "rejected");
    }

    private Reply change(String key, String value) {
      set(key, value);
      events.add(List.of(key.substring(1), Objects.toString(value, "nil")));
      return new Reply(ReplyStatus.OK, Integer.toString(events.size()), "");
    }

    private Reply subscribe(String revisions) {
      watches = Stream.of(revisions.split(" ")).mapToInt(Integer::parseInt).toArray();
      return new Reply(ReplyStatus.OK, null, "");
    }

    private Reply receive(int most) {
      List<String> messages = new ArrayList<>();
      for (int i = 0; i < watches.length; i++) {
        watches[i] += bug == Bug.SKIPPED_EVENTS && chance(BUG_PERCENT) ? 1 : 0;
        for (; watches[i] <= events.size() && messages.size() < most; watches[i]++) {
          List<Object> event = events.get(watches[i] - 1);
          messages.add(
              "[" + i + " event " + watches[i] + " " + event.get(0) + " " + event.get(1) + "]");
        }
      }
      return new Reply(ReplyStatus.OK, messages.toString(), "");
    }

    private Queue<String> queue(String key) {
      return queues.computeIfAbsent(key, k -> new ArrayDeque<>());
    }

    private Reply enqueue(String key, String value) {
      if (bug != Bug.LOST_UPDATES || !chance(BUG_PERCENT)) {
        queue(key).add(value);
      }
      return new Reply(ReplyStatus.OK, null, "");
    }

    private Reply dequeue(String key) {
      if (bug == Bug.HIDDEN_ELEMENTS) {
        long nowNanos = clockNanos.getAsLong();
        if (nowNanos < hiddenUntilNanos.getOrDefault(key, 0L)) {
          return new Reply(ReplyStatus.OK, null, "");
        } else if (!queue(key).isEmpty() && chance(BUG_PERCENT)) {
          hiddenUntilNanos.put(key, nowNanos + HIDDEN_NANOS);
          return new Reply(ReplyStatus.INDETERMINATE, null, "timed out");
        }
      }
      String element = queue(key).poll();
      if (bug == Bug.REPEATED_ELEMENTS && element != null && chance(BUG_PERCENT)) {
        queue(key).add(element);
      }
      return new Reply(ReplyStatus.OK, element, "");
    }

    private Reply generate() {
      ids += bug == Bug.REPEATED_ELEMENTS && chance(BUG_PERCENT) ? 0 : 1;
      return new Reply(ReplyStatus.OK, Long.toString(ids), "");
    }

    private Reply increment(String key, long by) {
      set(key, Long.toString(Long.parseLong(values.getOrDefault(key, "0")) + by));
      return new Reply(ReplyStatus.OK, null, "");
    }

    private Reply acquire(String key, String lease) {
      String holder = values.get(key);
      if (holder != null && isLeased(holder)) {
        return new Reply(ReplyStatus.MISMATCH, holder, "");
      }
      values.put(key, lease);
      return extend(lease);
    }

    private boolean isLeased(String lease) {
      return leases.getOrDefault(lease, 0L) > clockNanos.getAsLong();
    }

    private Reply renew(String lease) {
      return !isLeased(lease)
          ? new Reply(ReplyStatus.MISMATCH, null, "")
          : bug == Bug.LOST_RENEWALS
              ? new Reply(ReplyStatus.OK, "" + LEASE_SECONDS, "")
              : extend(lease);
    }

    private Reply extend(String lease) {
      long nanos = LEASE_SECONDS * (bug == Bug.SHORT_LEASES ? 800_000_000L : 1_000_000_000L);
      leases.put(
          lease, bug == Bug.ENDLESS_LEASES ? Long.MAX_VALUE : clockNanos.getAsLong() + nanos);
      return new Reply(ReplyStatus.OK, "" + LEASE_SECONDS, "");
    }

    private Reply release(String lease) {
      leases.remove(lease);
      return new Reply(ReplyStatus.OK, null, "");
    }

    /** Everything from a place on; a place is a revision less one, or an offset. */
    private Reply read(List<?> all, int from) {
      scheduler.yieldTurn();
      int first = from;
      if (bug == Bug.SKIPPED_EVENTS && chance(BUG_PERCENT)) {
        first++;
      } else if (bug == Bug.REPEATED_EVENTS && first > 0 && chance(BUG_PERCENT)) {
        first--;
      }
      return chance(FAILED_PERCENT)
          ? new Reply(ReplyStatus.FAILED, null, "the read ended")
          : new Reply(
              ReplyStatus.OK, Edn.print(all.subList(Math.min(first, all.size()), all.size())), "");
    }

    private List<Object> log(String key) {
      return logs.computeIfAbsent(key, k -> new ArrayList<>());
    }

    private Reply send(List<Object> log, String value) {
      if (bug == Bug.LOST_END && !log.isEmpty() && chance(BUG_PERCENT)) {
        log.removeLast();
      }
      if (bug != Bug.LOST_UPDATES || !chance(BUG_PERCENT)) {
        log.add(List.of((long) log.size(), Edn.parse(value)));
      }
      return new Reply(ReplyStatus.OK, log.size() - 1 + "", "");
    }

    private Reply broadcast(List<Object> messages, String value) {
      if (bug != Bug.LOST_UPDATES || !chance(BUG_PERCENT)) {
        messages.add(Edn.parse(value));
      }
      return new Reply(ReplyStatus.OK, null, "");
    }

    private Reply write(Supplier<Reply> execution) {
      scheduler.yieldTurn();
      if (chance(FAILED_PERCENT)) {
        return new Reply(ReplyStatus.FAILED, null, null, id(), "no leader");
      }
      if (chance(INDETERMINATE_PERCENT)) {
        delayed.add(() -> {
          Reply ignored = execution.get();
        });
        return new Reply(ReplyStatus.INDETERMINATE, null, null, id(), "timed out");
      }
      while (!delayed.isEmpty() && chance(50)) {
        delayed.remove().run();
      }
      Reply reply = execution.get();
      if (bug == Bug.APPLIED_TWICE && chance(BUG_PERCENT)) {
        scheduler.yieldTurn();
        reply = execution.get();
      }
      scheduler.yieldTurn();
      return reply;
    }

    private void set(String key, String value) {
      if (bug == Bug.LOST_UPDATES && chance(BUG_PERCENT)) {
        return;
      }
      previous.put(key, values.get(key));
      values.put(key, value);
    }

    private OpId id() {
      return new OpId("s", ++sequence);
    }

    @Override
    public String node() {
      return node;
    }

    @Override
    public void close() {}
  }
}
