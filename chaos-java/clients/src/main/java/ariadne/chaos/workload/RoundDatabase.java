package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A client in a later round of a test: it has keys of its own, so nothing of earlier rounds is
 * there.
 */
public final class RoundDatabase extends ForwardingClient {
  /** More than a round uses. */
  private static final long NUMBERS_PER_ROUND = 100_000;

  private final int round;
  private final String prefix;
  private final long firstNumber;

  private RoundDatabase(Database client, int round, String prefix) {
    super(client);
    this.round = round;
    this.prefix = prefix;
    this.firstNumber = round * NUMBERS_PER_ROUND;
  }

  /**
   * A client for a round.
   *
   * @param round from 0; the first one has the keys of a test without rounds
   */
  public static Database of(Database client, int round) {
    return round == 0 ? client : new RoundDatabase(client, round, "round" + round + "-");
  }

  /** A client whose named keys begin with this text. */
  public static Database prefixed(Database client, String prefix) {
    return new RoundDatabase(client, 0, prefix);
  }

  @Override
  Reply send(String function, String key, TrialOperation.TrialRequest request)
      throws InterruptedException {
    return request.send(client);
  }

  /** Trials have negative numbers. */
  private long number(long key) {
    return key < 0 ? key - firstNumber : key + firstNumber;
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    return client.get(prefix + key);
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return client.put(prefix + key, value);
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    return client.delete(prefix + key);
  }

  @Override
  public Reply append(String key, String value) throws InterruptedException {
    return client.append(prefix + key, value);
  }

  @Override
  public Optional<Database> localView() {
    return client.localView().map(local -> new RoundDatabase(local, round, prefix));
  }

  @Override
  public Optional<Database> repeater(String node) {
    return client.repeater(node).map(it -> new RoundDatabase(it, round, prefix));
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    return client.cas(prefix + key, expected, value);
  }

  @Override
  public Reply call(String function, String key, String value) throws InterruptedException {
    return client.call(function, prefix + key, value);
  }

  @Override
  public Reply transaction(List<?> steps) throws InterruptedException {
    List<Object> renamed = new ArrayList<>();
    for (Object step : steps) {
      List<Object> words = new ArrayList<>((List<?>) step);
      words.set(1, number((Long) words.get(1)));
      renamed.add(words);
    }
    return client.transaction(renamed);
  }

  @Override
  public Reply transfer(long from, long to, long amount) throws InterruptedException {
    return client.transfer(number(from), number(to), amount);
  }

  @Override
  public Reply drop(String flaw) {
    return client.drop(flaw);
  }
}
