package ariadne.checker.checks;

import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import java.util.List;
import java.util.Optional;

/** A check that reads the operations on one key once, and searches no order. */
public interface KeyCheck {
  /**
   * @param key null if the history has no independent keys
   * @param ops invocations and completions of clients, in the order of the history
   * @return what is wrong, if anything is
   */
  Optional<Counterexample> check(Object key, List<Op> ops);

  /**
   * Whether this finds only the usual anomalies, so that a search must follow. Asked after a check.
   */
  default boolean needsSearch() {
    return false;
  }

  /**
   * Why nothing was wrong only because too little was seen, as a clause; empty if enough was. Asked
   * after a check that found nothing.
   */
  default String unseen() {
    return "";
  }

  /**
   * What a valid verdict does not say, in a sentence; empty if it says all. Asked after a check.
   */
  default String notJudged() {
    return "";
  }

  /**
   * A new check of one key, for a model that {@linkplain SequentialModel#isOrdered has no order}.
   */
  static KeyCheck of(SequentialModel model) {
    return switch (model) {
      case QUEUE -> new QueueCheck(false);
      case QUEUE_TWICE -> new QueueCheck(true);
      case LOCK -> new LockCheck();
      case COUNTER -> new CounterCheck();
      case BANK -> new BankCheck();
      case LEASE -> new LeaseCheck();
      case WATCH -> new WatchCheck();
      case LOG -> new LogCheck();
      case BROADCAST -> new BroadcastCheck();
      case UNIQUE_IDS -> new UniqueIdsCheck();
      case ECHO -> new EchoCheck();
      case FEED -> new FeedCheck();
      default -> throw new IllegalArgumentException(model + " needs a check of its order");
    };
  }
}
