import java.util.ArrayList;
import java.util.List;

/**
 * Texts and lists in a store of keys and values. Each request is one transaction. The elements of a
 * list have keys of their own, so it is torn if a transaction is.
 */
final class Values {
  /** How many bytes stand behind each value, so that files grow. Each read compares them. */
  private static final int SIZE = Integer.parseInt(System.getenv().getOrDefault("SIZE", "1000"));

  /** Derby has no longer texts. */
  private static final int LONGEST = 30_000;

  private final Store store;
  private boolean isWrite;

  Values(Store store) {
    this.store = store;
  }

  /** What Redis would answer: a text, a list, or null. */
  Object execute(List<String> words) throws Exception {
    synchronized (store) {
      boolean mayBeDone = false;
      isWrite = false;
      try {
        Object answer = answer(words);
        mayBeDone = true;
        store.commit();
        if (isWrite) {
          Failures.written();
        }
        return answer;
      } catch (Exception e) {
        if (!(e instanceof IllegalArgumentException)) {
          Failures.failed();
        }
        store.rollback();
        if (mayBeDone || e instanceof IllegalArgumentException) {
          throw e;
        }
        throw new IllegalArgumentException(
            "TRYAGAIN rolled back: " + e.toString().replaceAll("\\s+", " "));
      }
    }
  }

  private Object answer(List<String> words) throws Exception {
    String key = words.size() > 1 ? words.get(1) : "";
    switch (words.get(0)) {
      case "GET":
        return get(key);
      case "SET":
        return put(key, words.get(2));
      case "DEL":
        isWrite = true;
        store.delete(key);
        return "OK";
      case "LAB.COMPACT":
        store.compact();
        return "OK";
      case "INCRBY":
        return put(key, number(key) + Long.parseLong(words.get(2)) + "");
      case "SADD", "RPUSH":
        return append(key, words.get(2));
      case "SMEMBERS":
        return list(key);
      case "LPOP":
        long taken = number(key + " taken");
        return taken == number(key + " size") ? null : take(key, taken);
      case "EVAL":
        return script(words.get(2), words.subList(3, words.size()));
      default:
        throw new IllegalArgumentException("ERR unknown command");
    }
  }

  private Object script(String keys, List<String> words) throws Exception {
    if (!keys.equals("1") && !store.isAtomic()) {
      throw new IllegalArgumentException("ERR unknown command: there are no transactions");
    }
    if (keys.equals("0")) {
      return transaction(words);
    }
    String key = words.get(0);
    if (keys.equals("1")) {
      String now = get(key);
      return (now == null ? "" : now).equals(words.get(1))
          ? List.of(put(key, words.get(2)))
          : now == null ? List.of("mismatch") : List.of("mismatch", now);
    }
    long amount = Long.parseLong(words.get(2));
    if (number(key) < amount) {
      throw new IllegalArgumentException("TOOLITTLE");
    }
    put(key, number(key) - amount + "");
    return put(words.get(1), number(words.get(1)) + amount + "");
  }

  private List<Object> transaction(List<String> words) throws Exception {
    List<Object> found = new ArrayList<>();
    for (int i = 0; i < words.size(); i += 3) {
      String key = words.get(i + 1);
      switch (words.get(i)) {
        case "append" -> append(key, words.get(i + 2));
        case "w" -> put(key, words.get(i + 2));
        default -> found.add(get(key + " size") == null ? get(key) : list(key));
      }
    }
    return found;
  }

  private String append(String list, String element) throws Exception {
    long size = number(list + " size");
    put(list + " " + size, element);
    return put(list + " size", size + 1 + "");
  }

  private String take(String list, long index) throws Exception {
    put(list + " taken", index + 1 + "");
    return element(list, index);
  }

  private String element(String list, long index) throws Exception {
    String element = get(list + " " + index);
    if (element == null) {
      damage(list + " has its size, and not its element " + index);
    }
    return element;
  }

  private List<String> list(String key) throws Exception {
    List<String> elements = new ArrayList<>();
    for (long i = 0, size = number(key + " size"); i < size; i++) {
      elements.add(element(key, i));
    }
    return elements;
  }

  private long number(String key) throws Exception {
    String value = get(key);
    return value == null ? 0 : Long.parseLong(value);
  }

  private String put(String key, String value) throws Exception {
    if (value.length() > LONGEST) {
      throw new IllegalArgumentException("ERR the value is too long");
    }
    isWrite = true;
    store.put(key, padded(value));
    return "OK";
  }

  private String get(String key) throws Exception {
    String stored = store.get(key);
    if (stored == null) {
      return null;
    }
    String value = stored.substring(0, Math.max(0, stored.indexOf('\n')));
    if (!stored.equals(padded(value))) {
      damage("the value of " + key + " is " + stored);
    }
    return value;
  }

  private static String padded(String value) {
    return value + "\n" + (value + ".").repeat(SIZE / (value.length() + 1));
  }

  /** A failed read would be no finding. A node that ends is. */
  private static void damage(String what) {
    System.err.println("DAMAGED: " + what);
    Runtime.getRuntime().halt(1);
  }
}
