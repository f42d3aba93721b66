package ariadne.checker.checks;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A store with a change feed, and random concurrent clients. Changes fail, time out and take effect
 * late; revisions have gaps; watches lag behind compactions. The store is correct except for one
 * bug, which it shows at most once, and only where the clients can prove it.
 */
final class ReferenceFeed {
  enum FeedBug {
    SKIPS_WRITE(AnomalyKind.MISSED_WRITE),
    SKIPS_DELETE(AnomalyKind.MISSED_DELETE),
    STALLS(AnomalyKind.MISSED_WRITE),
    REPEATS(AnomalyKind.DUPLICATE),
    STARTS_EARLY(AnomalyKind.EARLY_EVENT),
    OVERSTATES_PROGRESS(AnomalyKind.EARLY_PROGRESS),
    CANCELS_NEEDLESSLY(AnomalyKind.WRONG_REFUSAL),
    GARBLES(AnomalyKind.VALUE_FROM_NOWHERE),
    REPORTS_OLD_REVISION(AnomalyKind.REVISION_REGRESSION),
    REUSES_REVISION(AnomalyKind.REVISION_REGRESSION),
    LOSES_CHANGE(AnomalyKind.STALE_READ);

    final AnomalyKind anomaly;

    FeedBug(AnomalyKind anomaly) {
      this.anomaly = anomaly;
    }
  }

  private static final int KEYS = 2;

  private final FeedBug bug;
  private final SplittableRandom random;
  private final boolean isBuggy;
  private final List<Op> ops = new ArrayList<>();
  private final List<Runnable> pending = new ArrayList<>();
  private final TreeMap<Long, StoredChange> log = new TreeMap<>();
  private long revision = 1;
  private long oldest = 1;
  private long acknowledged;
  private boolean showedBug;

  ReferenceFeed(FeedBug bug, long seed) {
    this.bug = bug;
    random = new SplittableRandom(seed);
    isBuggy = random.nextInt(4) > 0;
  }

  boolean showedBug() {
    return showedBug;
  }

  History run() {
    for (int step = 0; step < 80; step++) {
      switch (random.nextInt(16)) {
        case 0, 1, 2 -> new StoredChange().send();
        case 3 -> pending.add(new OpenWatch(random.nextLong(1, revision + 3))::receive);
        case 4 -> oldest = random.nextLong(oldest, (oldest + revision) / 2 + 1);
        case 5 -> {
          boolean isOld = acknowledged > 0 && shows(FeedBug.REPORTS_OLD_REVISION);
          complete(invoke("revision", "nil"), "" + (isOld ? acknowledged - 1 : revision));
        }
        default -> runOne();
      }
    }
    while (!pending.isEmpty()) {
      runOne();
    }
    if (random.nextBoolean()) {
      new OpenWatch(oldest).receiveAll();
    }
    for (int key = 0; key < KEYS; key++) {
      complete(invoke("final-get", "{:key " + key + "}"), pair(key, finalValue(key)));
    }
    return History.of(ops);
  }

  private void runOne() {
    if (!pending.isEmpty()) {
      pending.remove(random.nextInt(pending.size())).run();
    }
  }

  private boolean shows(FeedBug candidate) {
    boolean isNow = isBuggy && candidate == bug && !showedBug && random.nextInt(4) > 0;
    showedBug |= isNow;
    return isNow;
  }

  private String finalValue(int key) {
    List<StoredChange> all = log.values().stream().filter(it -> it.key == key).toList().reversed();
    // Any timed-out delete could explain an absent key.
    boolean isProvable =
        all.size() > 1 && all.get(0).isKnown && all.get(1).isKnown && !all.get(1).isDelete();
    return all.isEmpty() ? "nil" : all.get(isProvable && shows(FeedBug.LOSES_CHANGE) ? 1 : 0).value;
  }

  private static String pair(int key, String value) {
    return "{:key " + key + " :value " + value + "}";
  }

  private Op invoke(String function, String value) {
    ops.add(Op.invoke(ops.size(), function, null, Edn.parse(value), ops.size()));
    return ops.getLast();
  }

  private void complete(Op invocation, String value) {
    ops.add(invocation.ok(Edn.parse(value), ops.size()));
  }

  private final class StoredChange {
    final int key = random.nextInt(KEYS);
    final String value = random.nextInt(3) == 0 ? "nil" : "" + ops.size();
    final OpType outcome =
        List.of(OpType.OK, OpType.OK, OpType.OK, OpType.INFO, OpType.INFO, OpType.FAIL)
            .get(random.nextInt(6));

    /** Whether the history tells its revision. */
    boolean isKnown = outcome == OpType.OK;

    long at;

    boolean isDelete() {
      return value.equals("nil");
    }

    void send() {
      Op op = invoke("change", pair(key, value));
      if (outcome == OpType.FAIL) {
        ops.add(op.fail("rejected", ops.size()));
      } else if (outcome == OpType.OK || random.nextInt(4) > 0) {
        pending.add(() -> apply(op));
      }
      if (outcome == OpType.INFO && random.nextBoolean()) { // The others never complete.
        pending.add(() -> ops.add(op.info("timeout", ops.size())));
      }
    }

    void apply(Op op) {
      revision += 1 + random.nextInt(2);
      at = revision;
      log.put(at, this);
      if (outcome == OpType.OK) {
        pending.add(() -> {
          boolean reuses = acknowledged > 0 && shows(FeedBug.REUSES_REVISION);
          complete(op, "{:revision " + (reuses ? acknowledged : at) + "}");
          acknowledged = Math.max(acknowledged, at);
        });
      }
    }

    String event() {
      isKnown = true;
      return "[0 :event " + at + " " + key + " " + (shows(FeedBug.GARBLES) ? "-1" : value) + "]";
    }
  }

  private final class OpenWatch {
    final long from;
    final String request;
    long next;
    boolean isCancelled;

    OpenWatch(long from) {
      this.from = from;
      request = "{:stream " + random.nextLong() + " :from [" + from + "]}";
      next = from;
    }

    void receive() {
      Op op = invoke("receive", request);
      String messages = message() + message();
      pending.add(() -> {
        complete(op, "[" + messages + "]");
        if (random.nextInt(3) > 0) {
          pending.add(this::receive);
        }
      });
    }

    void receiveAll() {
      StringBuilder messages = new StringBuilder();
      for (StoredChange change : log.tailMap(from).values()) {
        if (change.outcome == OpType.OK && !change.isDelete() && shows(FeedBug.STALLS)) {
          break;
        }
        messages.append(change.event());
      }
      complete(invoke("final-receive", request), "[" + messages + "]");
    }

    String message() {
      if (isCancelled) {
        return "";
      } else if (next < oldest || shows(FeedBug.CANCELS_NEEDLESSLY)) {
        isCancelled = true;
        return "[0 :compacted " + oldest + "]";
      }
      Long earlier = log.lowerKey(next);
      if (earlier != null && shows(earlier < from ? FeedBug.STARTS_EARLY : FeedBug.REPEATS)) {
        return log.get(earlier).event();
      } else if (log.ceilingKey(next) == null) {
        return "[0 :progress " + revision + "]";
      }
      StoredChange due = log.ceilingEntry(next).getValue();
      if (random.nextInt(3) == 0) {
        boolean isEarly = due.isKnown && shows(FeedBug.OVERSTATES_PROGRESS);
        return "[0 :progress " + (isEarly ? due.at : due.at - 1) + "]";
      } else if (due.isKnown
          && due.at < log.lastKey()
          && shows(due.isDelete() ? FeedBug.SKIPS_DELETE : FeedBug.SKIPS_WRITE)) {
        due = log.higherEntry(due.at).getValue();
      }
      next = due.at + 1;
      return due.event();
    }
  }
}
