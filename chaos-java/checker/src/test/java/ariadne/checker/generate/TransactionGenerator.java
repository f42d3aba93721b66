package ariadne.checker.generate;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Generates a serializable history of transactions that append to lists and read them. A
 * transaction has one to four steps on ten lists. A list is replaced by a new one after 32 appends.
 * The same parameters always give the same history.
 *
 * @param seed of the random numbers
 * @param clients how many transactions may run at the same time
 * @param transactions how many there are
 * @param staleAt from which transaction on the first read that can returns an old list; -1 for none
 */
public record TransactionGenerator(long seed, int clients, int transactions, int staleAt) {
  private static final int LISTS = 10;
  private static final int APPENDS_PER_LIST = 32;
  private static final int MAX_STEPS = 4;
  private static final long EVENT_NANOS = 10_000;
  private static final Keyword READ = Keyword.of("r");
  private static final Keyword APPEND = Keyword.of("append");

  /** A correct history. */
  public static TransactionGenerator of(int clients, int transactions) {
    return new TransactionGenerator(1, clients, transactions, -1);
  }

  /** A copy with one stale read. */
  public TransactionGenerator withStaleReadAt(int transaction) {
    return new TransactionGenerator(seed, clients, transactions, transaction);
  }

  /** Generates a history. */
  public List<Op> ops() {
    return new Run().generate();
  }

  private final class Run {
    private final SplittableRandom random = new SplittableRandom(seed);
    private final List<Op> history = new ArrayList<>(2 * transactions);
    private final Long[] names = new Long[LISTS];
    private final Map<Object, List<Object>> lists = new HashMap<>();
    private long lastName;
    private boolean stale;

    List<Op> generate() {
      for (int i = 0; i < LISTS; i++) {
        names[i] = ++lastName;
      }
      Op[] running = new Op[clients];
      Object[] results = new Object[clients];
      int left = transactions;
      int open = 0;
      while (left > 0 || open > 0) {
        int client = random.nextInt(clients);
        long now = history.size() * EVENT_NANOS;
        if (running[client] == null) {
          if (left > 0) {
            stale |= transactions - left == staleAt;
            running[client] = Op.invoke(client, "txn", null, steps(), now);
            history.add(running[client]);
            left--;
            open++;
          }
        } else if (results[client] == null) {
          results[client] = execute((List<?>) running[client].value());
        } else {
          history.add(running[client].ok(results[client], now));
          running[client] = null;
          results[client] = null;
          open--;
        }
      }
      return history;
    }

    private List<Object> steps() {
      List<Object> steps = new ArrayList<>(MAX_STEPS);
      for (int i = random.nextInt(MAX_STEPS); i >= 0; i--) {
        int place = random.nextInt(LISTS);
        Long name = names[place];
        List<Object> list = lists.computeIfAbsent(name, key -> new ArrayList<>());
        if (random.nextBoolean()) {
          steps.add(listOf(READ, name, null));
        } else {
          // The element is chosen now, and appended later: others may come before it.
          steps.add(listOf(APPEND, name, (long) history.size() * MAX_STEPS + i));
          if (list.size() >= APPENDS_PER_LIST) {
            names[place] = ++lastName;
          }
        }
      }
      return steps;
    }

    private List<Object> execute(List<?> steps) {
      List<Object> results = new ArrayList<>(steps.size());
      for (Object form : steps) {
        List<?> step = (List<?>) form;
        List<Object> list = lists.get(step.get(1));
        if (step.get(0) == READ) {
          int length = list.size();
          if (stale && length > APPENDS_PER_LIST / 2) {
            length = 1;
            stale = false;
          }
          results.add(listOf(READ, step.get(1), new ArrayList<>(list.subList(0, length))));
        } else {
          list.add(step.get(2));
          results.add(step);
        }
      }
      return results;
    }

    private static List<Object> listOf(Object kind, Object key, Object value) {
      List<Object> list = new ArrayList<>(3);
      list.add(kind);
      list.add(key);
      list.add(value);
      return list;
    }
  }
}
