package ariadne.chaos.maelstrom;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/** A service that nodes can use, as Maelstrom has them: three stores and a source of times. */
interface MessageService {
  /** All services. */
  Set<String> NAMES = Set.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

  /** Error codes of Maelstrom. */
  int NOT_SUPPORTED = 10;

  int NO_SUCH_KEY = 20;
  int OTHER_VALUE = 22;

  /**
   * Answers a request.
   *
   * @param src who asks
   * @return the body of the answer
   */
  Map<String, Object> answer(String src, Map<String, Object> request);

  static MessageService create(String name, RandomGenerator random) {
    return switch (name) {
      case "lin-kv" -> new LinearizableStore();
      case "seq-kv" -> new SequentialStore(random);
      case "lww-kv" -> new MergingStore(random);
      case "lin-tso" -> new TimeSource();
      default -> throw new IllegalArgumentException(name);
    };
  }

  static Map<String, Object> error(int code, String text) {
    return Map.of("type", "error", "code", (long) code, "text", text);
  }

  /**
   * Answers a request to a store from a state, which it only reads.
   *
   * @param changes gets the key and its new value, if the request changes it
   */
  private static Map<String, Object> execute(
      Map<Object, Object> state, Map<String, Object> request, BiConsumer<Object, Object> changes) {
    Object key = request.get("key");
    String type = String.valueOf(request.get("type"));
    boolean exists = state.containsKey(key);
    Object now = state.get(key);
    if (!Set.of("read", "write", "cas").contains(type)) {
      return error(NOT_SUPPORTED, "a store has read, write and cas, not " + type);
    }
    boolean creates =
        type.equals("write") || Boolean.TRUE.equals(request.get("create_if_not_exists"));
    if (!exists && !creates) {
      return error(NO_SUCH_KEY, "key does not exist");
    } else if (type.equals("read")) {
      Map<String, Object> answer = new LinkedHashMap<>();
      answer.put("type", "read_ok");
      answer.put("value", now); // It may be null.
      return answer;
    } else if (type.equals("cas") && exists && !Objects.equals(now, request.get("from"))) {
      return error(OTHER_VALUE, "current value " + now + " is not " + request.get("from"));
    }
    Object next = request.get(type.equals("cas") ? "to" : "value");
    if (!exists || !Objects.equals(now, next)) {
      changes.accept(key, next);
    }
    return Map.of("type", type + "_ok");
  }

  /** Each request sees all that were answered before it. */
  final class LinearizableStore implements MessageService {
    private final Map<Object, Object> state = new HashMap<>();

    @Override
    public synchronized Map<String, Object> answer(String src, Map<String, Object> request) {
      return execute(state, request, state::put);
    }
  }

  /**
   * All see the same order, but maybe late: a request that changes nothing is answered from one of
   * the last states, never from an older one than its sender has seen.
   */
  final class SequentialStore implements MessageService {
    private static final int STATES = 32;

    private final RandomGenerator random;
    private final List<Map<Object, Object>> states = new ArrayList<>(List.of(new HashMap<>()));

    /** The number of the newest state. */
    private long newest;

    private final Map<String, Long> seen = new HashMap<>();

    SequentialStore(RandomGenerator random) {
      this.random = random;
    }

    @Override
    public synchronized Map<String, Object> answer(String src, Map<String, Object> request) {
      long oldest = Math.max(seen.getOrDefault(src, 0L), newest - states.size() + 1);
      long chosen = oldest + random.nextLong(newest - oldest + 1);
      Map<Object, Object> state = states.reversed().get((int) (newest - chosen));
      Map<Object, Object> changes = new HashMap<>();
      Map<String, Object> answer = execute(state, request, changes::put);
      if (!changes.isEmpty()) { // Only the newest state may change.
        answer = execute(states.getLast(), request, this::addState);
        chosen = newest;
      }
      seen.put(src, chosen);
      return answer;
    }

    private void addState(Object key, Object value) {
      states.add(new HashMap<>(states.getLast()));
      states.getLast().put(key, value);
      newest++;
      if (states.size() > STATES) {
        states.removeFirst();
      }
    }
  }

  /** Two copies. Each request asks one of them, and now and then they take the later writes. */
  final class MergingStore implements MessageService {
    private record Copy(Map<Object, Object> values, Map<Object, Long> times) {
      private void put(Object key, Object value, long time) {
        values.put(key, value);
        times.put(key, time);
      }

      private void takeFrom(Copy other) {
        other.times.forEach((key, time) -> {
          if (time > times.getOrDefault(key, 0L)) {
            put(key, other.values.get(key), time);
          }
        });
      }
    }

    private final RandomGenerator random;
    private final List<Copy> copies =
        List.of(
            new Copy(new HashMap<>(), new HashMap<>()), new Copy(new HashMap<>(), new HashMap<>()));

    private long time;

    MergingStore(RandomGenerator random) {
      this.random = random;
    }

    @Override
    public synchronized Map<String, Object> answer(String src, Map<String, Object> request) {
      int chosen = random.nextInt(copies.size());
      Copy copy = copies.get(chosen);
      if (random.nextBoolean()) {
        copy.takeFrom(copies.get(1 - chosen));
      }
      return execute(copy.values(), request, (key, value) -> copy.put(key, value, ++time));
    }
  }

  /** Numbers that only grow. */
  final class TimeSource implements MessageService {
    private long next;

    @Override
    public synchronized Map<String, Object> answer(String src, Map<String, Object> request) {
      return "ts".equals(request.get("type"))
          ? Map.of("type", "ts_ok", "ts", next++)
          : error(NOT_SUPPORTED, "lin-tso has ts, not " + request.get("type"));
    }
  }
}
