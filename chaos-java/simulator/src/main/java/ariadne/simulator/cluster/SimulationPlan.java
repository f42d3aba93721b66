package ariadne.simulator.cluster;

import ariadne.kv.SessionLimits;
import ariadne.settings.Environment;
import ariadne.settings.NodeLimits;
import ariadne.simulator.SeededRandom;
import ariadne.transport.TransportLimits;
import ariadne.wire.WireLimits;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The plan of one run: the size of the cluster, its limits, and which faults happen how often.
 * Every seed draws its own; each fault can also be absent. A schedule file names all these values.
 * An older file, which lacks a value, gets its default.
 */
public record SimulationPlan(
    int nodes,
    @Default("2") int clients,
    @Default("0") double loss, // probability that a frame between nodes is lost
    @Default("0") double repeat, // probability that it arrives twice
    @Default("0") double stray, // probability that it arrives out of order
    @Default("300") long leastMicros, // shortest delay of a frame
    @Default("2000") long jitterMicros, // greatest random addition to it
    @Default("0") long strayMicros, // greatest addition for a frame out of order
    @Default("0") long bandwidth, // bytes a second of a link in one direction; 0 for no limit
    // Most bytes that a kernel takes before the process must wait. A client that has not read four
    // times as many is not read either.
    @Default("262144") long kernelBytes,
    @Default("0") double drift, // greatest error of a clock's rate at the start, as a fraction
    @Default("200") long forceMicros, // shortest time of a force
    @Default("3000") long forceJitterMicros, // greatest random addition to it
    @Default("0") double slowForce, // probability that a force is slow
    @Default("0") long slowForceMicros, // greatest addition for a slow force
    @Default("16") int windowBlocks, // most undecided blocks at a time
    @Default("4096") int blockTransactions, // this and the next two are the node's limits, too
    @Default("1048576") long blockBytes,
    @Default("2097152") long messageBytes,
    @Default("1048576") long segmentBytes, // size of a segment
    @Default("65536") int sessions, // most sessions at a time
    @Default("2048") int answers, // most results that a session keeps
    @Default("512") int keptBlocks, // most decided blocks that a node keeps in memory
    @Default("524288") long keptBytes, // most bytes of them
    @Default("6") int catchUpBlocks, // lead of another node at which a node fetches its blocks
    @Default("1000") int waiting, // most requests that wait at a node, or transactions for a block
    @Default("true") boolean retries, // whether clients repeat failed requests
    @Default("false") boolean pinned, // whether each client reads from one node only
    @Default("5000") long clientMillis, // timeout of an operation, in clients and nodes
    @Default("8") int outstanding, // most open operations of one client
    @Default("false") boolean brief, // whether a client that waits for nothing gives way to another
    @Default("4") int keys, // number of keys that clients use
    @Default("0") int valueBytes, // length of the longest value; 0 for short ones only
    @Default("10000000") long safetyMicros, // length of the safety phase, in which faults happen
    @Default("true") boolean allHeal, // whether all nodes return at last, or just a majority
    @Default("false") boolean damage, // on disks of a minority, beyond what a crash does
    @Default("false") boolean damageEverywhere, // at once, but each block is whole on one disk
    @Default("10000") int snapshotBlocks, // blocks between two snapshots
    @Default("0") int spares, // machines that are no first members and may join
    @Default("1073741824") long quotaBytes, // most heap bytes that the state of a node may take
    @Default("false") boolean fills, // whether clients reach that quota
    @Default("false") boolean floods, // whether there is a hostile client
    @Default("false") boolean quiet, // whether there are no faults; then no operation may fail
    @Default("false") boolean leases, // whether a client holds leases
    @Default("0") int watchers, // clients that watch keys
    @Default("false") boolean upgrade, // whether the first members begin as the first release
    // Whether clients use etcd's API.
    @Default("false") boolean frontEnds,
    // Whether the log is limited in bytes, and the run ends with a StoragePhase.
    @Default("false") boolean storage) {
  /** What a value is if a plan does not name it: no random faults, and no small limits. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Default {
    String value();
  }

  static final long SECOND = 1_000_000;
  static final long MILLI = 1_000;

  /** The one-way delays to allow for a request: a greeting, and a write through a follower. */
  static final int DELAYS_PER_REQUEST = 12;

  private static final Pattern HOST = Pattern.compile("\\bn(\\d+)\\b");
  private static final Pattern CLIENT = Pattern.compile("\\bc(\\d+)\\b");

  private static final WireLimits SMALL_WIRE_LIMITS =
      new WireLimits(64 << 10, 64, 256, 1, 1024, 64);
  private static final RecordComponent[] COMPONENTS = SimulationPlan.class.getRecordComponents();
  private static final Constructor<?> CONSTRUCTOR =
      SimulationPlan.class.getDeclaredConstructors()[0];

  /** No random faults; for tests that write their own steps. */
  static SimulationPlan withoutFaults(int nodes) {
    return of(Map.of("nodes", "" + nodes));
  }

  /** The values that a seed draws, by their names. Each group has random numbers of its own. */
  private static final class PlanValues {
    private final Map<String, String> values = new LinkedHashMap<>();

    PlanValues put(String name, Object value) {
      values.put(name, value.toString());
      return this;
    }
  }

  static SimulationPlan draw(long seed) {
    PlanValues values = new PlanValues();
    SeededRandom random = new SeededRandom(seed, "plan");
    values
        .put("nodes", random.pick(List.of(3, 3, 3, 4, 4, 5, 5, 5, 6, 2, 7, 1)))
        .put("drift", random.pick(List.of(0.0, 0.01, 0.1, 0.3)))
        .put("safetyMicros", random.between(5, 15) * SECOND)
        .put("allHeal", random.happens(0.5));
    int spares = new SeededRandom(seed, "plan/members").pick(List.of(0, 0, 1, 2));
    // The set of disks that may be damaged is fixed, so the members must stay the same.
    values
        .put("spares", spares)
        .put("damage", spares == 0 && new SeededRandom(seed, "plan/damage").happens(0.5))
        .put("watchers", new SeededRandom(seed, "plan/watchers").pick(List.of(0, 1, 3)))
        .put("upgrade", spares == 0 && new SeededRandom(seed, "plan/upgrade").happens(0.15));
    drawNetwork(seed, values);
    SeededRandom disk = new SeededRandom(seed, "plan/disk");
    values
        .put("forceMicros", disk.between(20, 1000))
        .put("forceJitterMicros", disk.pick(List.of(0L, MILLI, 4 * MILLI, 20 * MILLI)))
        .put("slowForce", disk.happens(0.6) ? 0 : disk.unit() * 0.05)
        .put("slowForceMicros", disk.between(10, 800) * MILLI);
    boolean largeBlocks = drawLimits(seed, values);
    drawLoad(seed, values, largeBlocks);
    SimulationPlan plan = of(values.values);
    String leases = "leases " + new SeededRandom(seed, "plan/leases").happens(0.5);
    if (spares == 0
        && !plan.damage
        && new SeededRandom(seed, "plan/damage everywhere").happens(0.4)) {
      return plan.withDamageEverywhere().with(leases);
    }
    plan = new SeededRandom(seed, "plan/quiet").happens(0.05) ? plan.asQuietRun() : plan;
    if (!plan.quiet && new SeededRandom(seed, "plan/quota").happens(0.1)) {
      return plan.withFullMemory();
    }
    if (new SeededRandom(seed, "plan/floods").happens(plan.quiet ? 0.5 : 0.05)) {
      return plan.withHostileClient();
    }
    plan = plan.with(leases);
    return new SeededRandom(seed, "plan/front ends").happens(0.08) ? plan.withFrontEnds() : plan;
  }

  private static void drawNetwork(long seed, PlanValues values) {
    SeededRandom net = new SeededRandom(seed, "plan/network");
    values
        .put("loss", net.happens(0.5) ? 0 : net.unit() * 0.3)
        .put("repeat", net.happens(0.5) ? 0 : net.unit() * 0.5)
        .put("stray", net.happens(0.5) ? 0 : net.unit() * 0.2)
        .put("leastMicros", net.pick(List.of(50L, 300L, MILLI, 5 * MILLI)))
        .put("jitterMicros", net.pick(List.of(0L, MILLI, 5 * MILLI, 40 * MILLI)))
        .put("strayMicros", net.between(1, 30) * 100 * MILLI);
    SeededRandom distance = new SeededRandom(seed, "plan/distance");
    if (distance.happens(0.15)) {
      values.put("leastMicros", distance.pick(List.of(0L, 20 * MILLI, 60 * MILLI, 150 * MILLI)));
    }
    values.put("bandwidth", distance.pick(List.of(0L, 0L, 10_000_000L, 100_000_000L)));
    SeededRandom kernel = new SeededRandom(seed, "plan/kernel");
    // On long links a small buffer would hold up all messages.
    if (kernel.happens(0.15) && Long.parseLong(values.values.get("leastMicros")) <= 5 * MILLI) {
      values.put("kernelBytes", kernel.pick(List.of(500L, 4000L, 30_000L)));
    }
  }

  /** Draws the limits. Returns whether blocks are as large as those of a real server. */
  private static boolean drawLimits(long seed, PlanValues values) {
    SeededRandom limit = new SeededRandom(seed, "plan/limits");
    boolean largeBlocks = limit.happens(0.4);
    if (!largeBlocks) {
      values
          .put("windowBlocks", limit.pick(List.of(1, 2, 8)))
          .put("blockTransactions", limit.pick(List.of(1, 4, 64)))
          .put("blockBytes", limit.pick(List.of(320L, 1000L, 5000L)))
          .put("messageBytes", limit.pick(List.of(320L, 1000L, 10_000L)));
    }
    values.put("segmentBytes", limit.pick(List.of(16_384L, 65_536L, 1L << 20)));
    SeededRandom kept = new SeededRandom(seed, "plan/kept");
    values
        .put(
            "snapshotBlocks",
            new SeededRandom(seed, "plan/snapshots").pick(List.of(10_000, 60, 30, 15, 3, 5)))
        .put("catchUpBlocks", kept.pick(List.of(2, 6, 6, 50)))
        .put("keptBlocks", kept.pick(List.of(0, 4, 30, 512)))
        .put("keptBytes", kept.pick(List.of(0L, 600L, 512L << 10)));
    return largeBlocks;
  }

  private static void drawLoad(long seed, PlanValues values, boolean largeBlocks) {
    SeededRandom load = new SeededRandom(seed, "plan/load");
    // Nodes use this timeout, too. A follower's read takes up to six one-way delays, and a fast
    // clock shortens the timeout: with less, a correct node could refuse every read.
    long minTimeoutMillis =
        DELAYS_PER_REQUEST * Long.parseLong(values.values.get("leastMicros")) / MILLI;
    values
        .put("clients", load.pick(List.of(1, 2, 3, 5)))
        .put("retries", load.happens(0.7))
        .put("pinned", load.happens(0.3))
        .put("clientMillis", Math.max(minTimeoutMillis, load.pick(List.of(1000L, 3000L, 5000L))))
        .put("outstanding", load.pick(List.of(1, 4, 16)))
        .put("keys", load.pick(List.of(1, 3, 3, 8, 8, 60)))
        .put("brief", new SeededRandom(seed, "plan/brief").happens(0.2));
    SeededRandom few = new SeededRandom(seed, "plan/few");
    if (few.happens(0.25)) {
      values.put("sessions", few.pick(List.of(1, 2, 4)));
    }
    if (few.happens(0.2)) {
      values.put("answers", few.pick(List.of(1, 3, 10)));
    }
    if (few.happens(0.1)) {
      values.put("waiting", few.pick(List.of(1, 5)));
    }
    SeededRandom large = new SeededRandom(seed, "plan/large");
    boolean many = large.happens(0.03);
    if (many) {
      values.put("keys", 5000);
    }
    if (large.happens(0.3)) {
      boolean longest =
          large.happens(0.1)
              && !many; // All disks are in memory, which has no room for many long values.
      values.put(
          "valueBytes",
          !largeBlocks
              ? SMALL_WIRE_LIMITS.valueBytes()
              : longest ? WireLimits.STANDARD.valueBytes() / 3 : 9000);
    }
  }

  /** The same plan without faults, and without limits that this load could reach. */
  SimulationPlan asQuietRun() {
    return withDefault("loss", "repeat", "stray", "drift", "slowForce", "damage", "sessions")
        .withDefault("answers", "waiting", "retries", "pinned", "clientMillis", "brief")
        .withDefault("spares", "upgrade")
        .with("outstanding 1, quiet true");
  }

  /**
   * The same plan with less memory than the keys of its clients need. The sessions leave some of it
   * free, so writes must go on once the keys are deleted.
   */
  SimulationPlan withFullMemory() {
    return with("fills true, keys 40, sessions 8, answers 4, leastMicros 300, quiet false")
        .with("valueBytes 0") // No longer one would ever fit.
        .with("quotaBytes " + (sessionBytes(8, 4) + 1000));
  }

  /** Greatest number of heap bytes that sessions take, with as many ended ones. */
  private static long sessionBytes(int sessions, int answers) {
    return sessions * (640L + 96L + 120L * answers);
  }

  /**
   * Greatest number of heap bytes that a state takes. It may exceed the quota, since deletes are
   * executed and answered even then.
   */
  long mostStateBytes() {
    return quotaBytes + sessionBytes(sessions, answers);
  }

  /**
   * Greatest number of bytes that the blocks in a node's memory take after a turn: decided ones, a
   * window of undecided ones, and as many from promises.
   */
  long mostHeldBytes() {
    long blockMostBytes = Math.max(blockBytes, limits().wire().transactionBytes());
    return 2 * (keptBytes + windowBlocks * blockMostBytes);
  }

  /**
   * The same plan with a hostile client. All clients together have enough room, and the log is fast
   * enough for all that it writes. So any failed operation of another client is the fault of the
   * hostile one.
   */
  SimulationPlan withHostileClient() {
    return withDefault("windowBlocks", "blockTransactions", "blockBytes", "messageBytes", "waiting")
        .with("floods true, sessions 64, answers 10");
  }

  /** The same plan with damage on the disks of a minority. */
  SimulationPlan withDamage() {
    return with("damage true, damageEverywhere false");
  }

  /** The same plan with damage on all disks at once. Each block stays whole on one of them. */
  SimulationPlan withDamageEverywhere() {
    return with("damage false, damageEverywhere true, upgrade false, spares 0, quiet false")
        .with("allHeal true, nodes " + Math.max(3, nodes));
  }

  /**
   * The same plan with clients of etcd's API. Members stay, since a removed one ends its front end.
   * And the limits that all clients of a front end share are those of a real cluster: with one
   * session for all front ends, none would ever write.
   */
  SimulationPlan withFrontEnds() {
    return withDefault("sessions", "answers", "waiting", "spares", "upgrade")
        .with("frontEnds true");
  }

  /** The same plan for a cluster that begins with the first release, and is upgraded. */
  SimulationPlan withUpgrade() {
    return with("upgrade true, spares 0, damageEverywhere false, quiet false");
  }

  /** The same plan with so many spare machines. */
  SimulationPlan withSpares(int machines) {
    return with("damageEverywhere false, upgrade false, spares " + machines);
  }

  /** Whether nodes archive their old log instead of dropping it. */
  boolean keepsHistory() {
    return snapshotBlocks % 2 == 0;
  }

  /** The same plan with a snapshot after each so many blocks, and small segments. */
  SimulationPlan withSnapshotBlocks(int blocks) {
    return with("segmentBytes 16384, snapshotBlocks " + blocks);
  }

  /** The same plan with so few snapshots that no block is removed within a run. */
  SimulationPlan withoutSnapshots() {
    return with("snapshotBlocks 10000");
  }

  /** The same plan without random faults. */
  SimulationPlan withoutRandomFaults() {
    return withDefault("loss", "repeat", "stray", "jitterMicros", "slowForce")
        .withDefault("forceMicros", "forceJitterMicros");
  }

  /**
   * The same plan with one long delay for all frames. So a step that is removed moves no later
   * event, and concurrent operations stay concurrent.
   */
  SimulationPlan withFixedDelays() {
    return with("loss 0, repeat 0, stray 0, leastMicros 20000, jitterMicros 0, drift 0")
        .with("forceMicros 200, forceJitterMicros 0, slowForce 0");
  }

  /** The same plan with another length of the safety phase. */
  SimulationPlan withSafetyMicros(long micros) {
    return with("safetyMicros " + micros);
  }

  /** The same plan with other values, as in "loss 0, keys 40". */
  SimulationPlan with(String changes) {
    Map<String, String> values = values();
    for (String change : changes.split(", ")) {
      String[] pair = change.split(" ");
      values.put(pair[0], pair[1]);
    }
    return of(values);
  }

  private SimulationPlan withDefault(String... names) {
    Map<String, String> values = values();
    values.keySet().removeAll(List.of(names));
    return of(values);
  }

  /** All values by their names, in their order. */
  Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    for (RecordComponent part : COMPONENTS) {
      try {
        values.put(part.getName(), String.valueOf(part.getAccessor().invoke(this)));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("the plan's values can't be read", e);
      }
    }
    return values;
  }

  /**
   * A plan from its values.
   *
   * @throws IllegalArgumentException with one clear line when one is missing or unknown
   */
  static SimulationPlan of(Map<String, String> values) {
    Map<String, String> left = new LinkedHashMap<>(values);
    Object[] arguments = new Object[COMPONENTS.length];
    for (int i = 0; i < COMPONENTS.length; i++) {
      RecordComponent part = COMPONENTS[i];
      Default usual = part.getAnnotation(Default.class);
      String text = left.remove(part.getName());
      if (text == null && usual == null) {
        throw new IllegalArgumentException("the plan lacks " + part.getName());
      }
      arguments[i] = parse(text == null ? usual.value() : text, part.getType());
    }
    if (!left.isEmpty()) {
      throw new IllegalArgumentException("a plan has no " + left.keySet());
    }
    try {
      return (SimulationPlan) CONSTRUCTOR.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the plan can't be made", e);
    }
  }

  private static Object parse(String text, Class<?> type) {
    return switch (type.getName()) {
      case "int" -> Integer.valueOf(text);
      case "long" -> Long.valueOf(text);
      case "double" -> Double.valueOf(text);
      default -> Boolean.valueOf(text);
    };
  }

  /** The text with the names of clients, c1 and so on, for hosts that are no nodes. */
  String withHostNames(String line) {
    return HOST.matcher(line)
        .replaceAll(host -> {
          int id = Integer.parseInt(host.group(1));
          return id > machines() ? "c" + (id - machines()) : host.group();
        });
  }

  /** Undoes {@link #withHostNames}. */
  String withHostIds(String line) {
    return CLIENT
        .matcher(line)
        .replaceAll(client -> "n" + (Integer.parseInt(client.group(1)) + machines()));
  }

  /** Number of machines with a node, members or not. */
  int machines() {
    return nodes + spares;
  }

  /** Id of the host of the hostile client. It is the last one, after the operator's. */
  int hostileClientId() {
    return machines() + clients + 2;
  }

  /**
   * Bytes that each node reserves for the time when its disk is full. The last quarter holds a new
   * segment and what is written ahead of the log. Where blocks are large, all that a leader may
   * write at once fits into the reserve. Else a node would wait within that write.
   */
  long reserveBytes() {
    return segmentBytes + (64 << 10) + (largeBlocks() ? 2L * windowBlocks * blockBytes : 0);
  }

  /** Whether blocks are as large as those of a real cluster. */
  private boolean largeBlocks() {
    return blockBytes >= 1 << 20;
  }

  /** The limits for the connections of the nodes. */
  TransportLimits transportLimits() {
    TransportLimits real = Environment.transportLimits(limits());
    return new TransportLimits(
        real.frameBytes(),
        real.queueBytes(),
        real.backlogConnections(),
        real.allClientsBytes(),
        real.clientBytes(),
        4 * kernelBytes);
  }

  /** The limits of the nodes. */
  NodeLimits limits() {
    WireLimits wire =
        largeBlocks()
            ? WireLimits.STANDARD
            : new WireLimits(
                SMALL_WIRE_LIMITS.frameBytes(),
                SMALL_WIRE_LIMITS.keyBytes(),
                SMALL_WIRE_LIMITS.valueBytes(),
                blockTransactions,
                SMALL_WIRE_LIMITS.textBytes(),
                SMALL_WIRE_LIMITS.statusEntries());
    int queue = largeBlocks() ? 16 << 20 : 1 << 20;
    SessionLimits limits =
        floods
            ? new SessionLimits(answers, sessions, answers * sessions / 2, 4)
            : new SessionLimits(answers, sessions);
    return new NodeLimits(
        wire,
        blockBytes,
        windowBlocks,
        messageBytes,
        waiting,
        waiting,
        1000,
        queue,
        queue,
        queue,
        catchUpBlocks,
        clientMillis,
        limits,
        keptBlocks,
        keptBytes,
        snapshotBlocks % 4 < 2 ? 1 << 20 : 1 << 10, // Most runs have large snapshots.
        segmentBytes,
        storage ? segmentBytes : NodeLimits.STANDARD.logBytes());
  }
}
