package ariadne.chaos.maelstrom;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
   * What a request to a store does.
   *
   * @param writes whether it changes the key
   * @param value the new one
   */
  record StoreOutcome(Map<String, Object> answer, boolean writes, Object value) {
    private static StoreOutcome of(Map<String, Object> answer) {
      return new StoreOutcome(answer, false, null);
    }

    private static StoreOutcome written(
        Map<Object, Object> state, Object key, String type, Object to) {
      boolean changes = !state.containsKey(key) || !Objects.equals(state.get(key), to);
      return new StoreOutcome(Map.of("type", type), changes, to);
    }

    /** In a state, which stays as it is. */
    static StoreOutcome of(Map<Object, Object> state, Map<String, Object> request) {
      Object key = request.get("key");
      String type = String.valueOf(request.get("type"));
      if (type.equals("write")) {
        return written(state, key, "write_ok", request.get("value"));
      }
      if (!type.equals("read") && !type.equals("cas")) {
        return of(error(NOT_SUPPORTED, "a store has read, write and cas, not " + type));
      }
      boolean creates = Boolean.TRUE.equals(request.get("create_if_not_exists"));
      if (!state.containsKey(key) && !creates) {
        return of(error(NO_SUCH_KEY, "key does not exist"));
      }
      Object now = state.get(key);
      if (type.equals("read")) {
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("type", "read_ok");
        answer.put("value", now); // It may be null.
        return of(answer);
      }
      return state.containsKey(key) && !Objects.equals(now, request.get("from"))
          ? of(error(OTHER_VALUE, "current value " + now + " is not " + request.get("from")))
          : written(state, key, "cas_ok", request.get("to"));
    }
  }

  /** Each request sees all that were answered before it. */
  final class LinearizableStore implements MessageService {
    private final Map<Object, Object> state = new HashMap<>();

    @Override
    public synchronized Map<String, Object> answer(String src, Map<String, Object> request) {
      StoreOutcome outcome = StoreOutcome.of(state, request);
      if (outcome.writes()) {
        state.put(request.get("key"), outcome.value());
      }
      return outcome.answer();
    }
  }

  /**
   * All see the same order, but maybe late: a request that changes nothing is answered from one of
   * the last states, never from an older one than its sender has seen.
   */
  final class SequentialStore implements MessageService {
    private static final int STATES = 32;

    private final RandomGenerator random;
    private final Deque<Map<Object, Object>> states = new ArrayDeque<>(List.of(Map.of()));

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
      StoreOutcome outcome = StoreOutcome.of(state(chosen), request);
      if (outcome.writes()) {
        chosen = newest;
        outcome = StoreOutcome.of(states.getLast(), request);
      }
      if (outcome.writes()) {
        Map<Object, Object> next = new HashMap<>(states.getLast());
        next.put(request.get("key"), outcome.value());
        states.add(next);
        chosen = ++newest;
        if (states.size() > STATES) {
          states.removeFirst();
        }
      }
      seen.put(src, chosen);
      return outcome.answer();
    }

    private Map<Object, Object> state(long number) {
      return states.stream().skip(states.size() - 1 - (newest - number)).findFirst().orElseThrow();
    }
  }

  /** Two copies. Each request asks one of them, and now and then they take the later writes. */
  final class MergingStore implements MessageService {
    private record Copy(Map<Object, Object> values, Map<Object, Long> times) {
      private void takeFrom(Copy other) {
        other.times.forEach(
            (key, time) -> {
              if (time > times.getOrDefault(key, 0L)) {
                times.put(key, time);
                values.put(key, other.values.get(key));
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
      StoreOutcome outcome = StoreOutcome.of(copy.values(), request);
      if (outcome.writes()) {
        copy.values().put(request.get("key"), outcome.value());
        copy.times().put(request.get("key"), ++time);
      }
      return outcome.answer();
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
