package ariadne.kv;

import java.util.ArrayList;
import java.util.List;

/**
 * By which rules the transactions of a chain are executed. Every node executes each block itself.
 * If two programs did it differently, their states would differ. So the rules have a number, and a
 * chain changes it for all nodes at one place: at a {@link Command.ChangeRules}, which the leader
 * writes once all members know the new rules.
 *
 * <p>To change what a transaction does, in its result or in the state:
 *
 * <ol>
 *   <li>Raise {@link #NEWEST}, unless no release has this number yet, and say below what is new.
 *   <li>Ask for the number where the difference is: {@code if (rules >= 2)}. {@link Store#rules}
 *       has it, and {@link TxnExecution} that of its transaction, which a repeat executes by the
 *       rules of the first time.
 *   <li>Leave the old way as it is for lower numbers. Old blocks are executed again at each start.
 * </ol>
 *
 * <p>The rules so far:
 *
 * <ul>
 *   <li>1: those of the first release. Every chain begins with them.
 *   <li>2: a put may have lease -1. For this it has an encoding of its own, which nodes take only
 *       under these rules, see {@link Txn#rules}.
 * </ul>
 *
 * @param changes in the order of the chain
 */
public record ExecutionRules(List<RulesChange> changes) {
  /** The newest rules that this program knows. */
  public static final int NEWEST = 2;

  /** Those with which a chain begins. */
  public static final ExecutionRules FIRST = new ExecutionRules(List.of());

  /**
   * Other rules count from now on.
   *
   * @param rules their number
   * @param since position of the {@link Command.ChangeRules}; they count for what follows it
   */
  public record RulesChange(int rules, Position since) {}

  public ExecutionRules {
    changes = List.copyOf(changes);
  }

  /** The number that counts for the next transaction. */
  public int current() {
    return changes.isEmpty() ? 1 : changes.getLast().rules();
  }

  /** The number that counted for the transaction at a position. */
  int at(Position position) {
    int rules = 1;
    for (RulesChange change : changes) {
      rules = position.compareTo(change.since()) > 0 ? change.rules() : rules;
    }
    return rules;
  }

  ExecutionRules with(RulesChange change) {
    List<RulesChange> all = new ArrayList<>(changes);
    all.add(change);
    return new ExecutionRules(all);
  }
}
