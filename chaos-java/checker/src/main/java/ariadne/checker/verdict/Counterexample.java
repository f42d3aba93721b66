package ariadne.checker.verdict;

import ariadne.checker.model.Call;
import java.util.List;
import java.util.Optional;

/**
 * Why a history is invalid: a few operations that no order explains.
 *
 * @param key null if the history has no independent keys
 * @param sentence what is wrong, for people
 * @param culprit the operation whose answer is wrong if the others are right; null if it could be
 *     any of them
 * @param operations the smallest set found that shows it, in the order of their invocations
 * @param dependencies if transactions depend on each other in a cycle: the cycle, in its order
 */
public record Counterexample(
    Object key,
    AnomalyKind kind,
    String sentence,
    Call culprit,
    List<Call> operations,
    List<Dependency> dependencies) {

  public Counterexample {
    // What a register held at the beginning is no operation that anybody could look up.
    operations = operations.stream().filter(call -> !call.isStartValue()).toList();
  }

  /** A counterexample without dependencies. */
  public Counterexample(
      Object key, AnomalyKind kind, String sentence, Call culprit, List<Call> operations) {
    this(key, kind, sentence, culprit, operations, List.of());
  }

  /** Something that is wrong with the nodes' chains, whatever the clients saw. */
  public static Counterexample ofNodes(String sentence) {
    return new Counterexample(null, AnomalyKind.BAD_CHAINS, sentence, null, List.of());
  }

  /** Something that is wrong with one key; {@code sentence} is a clause. */
  public static Counterexample ofKey(
      Object key, AnomalyKind kind, String sentence, Call culprit, List<Call> operations) {
    String text = key == null ? sentence : "Key " + CallFormatter.value(key) + ": " + sentence;
    return new Counterexample(
        key,
        kind,
        Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".",
        culprit,
        operations);
  }

  /** An assumption about one of the replies, without which the operations prove nothing. */
  public Optional<String> doubt() {
    return operations.stream()
        .filter(call -> call.completion() != null)
        .flatMap(call -> call.completion().doubt().stream())
        .findFirst();
  }

  /** Kinds of anomalies. */
  public enum AnomalyKind {
    /** A read returned a value that had been replaced before the read began. */
    STALE_READ("stale read"),
    /** Two compare-and-sets, or two transactions, read the same value and replaced it. */
    LOST_UPDATE("lost update"),
    /** An operation saw a value that was never written. */
    VALUE_FROM_NOWHERE("value from nowhere"),
    /** An operation saw a value before its write began. */
    READ_BEFORE_WRITE("read before write"),
    /**
     * A compare-and-set failed although the register held the expected value, or a watch was
     * cancelled by a compaction that discarded no revision that it needed.
     */
    WRONG_REFUSAL("wrong refusal"),
    /** Each of several compare-and-sets needs the value that another one wrote. */
    CYCLE("cycle"),
    /** Each of two values must have been there before the other. */
    ORDER("contradicting order"),
    /** A read lacks an element that was acknowledged before the read began. */
    LOST_ELEMENT("lost element"),
    /** A read lacks an element that an earlier read has. */
    VANISHED_ELEMENT("vanished element"),
    /** An acknowledged update is in no chain. */
    LOST_WRITE("acknowledged but lost"),
    /** A transaction read something else than it had written or read before. */
    INTERNAL("internal"),
    /** Two reads of a list have different beginnings. */
    INCOMPATIBLE_ORDER("incompatible order"),
    /** A list has an element twice. */
    DUPLICATE_ELEMENT("duplicate element"),
    /** The sum of all accounts changed, or one was overdrawn. */
    WRONG_BALANCE("wrong balance"),
    /** Transactions updated the same keys in different orders. */
    G0("G0"),
    /** A transaction read what a failed one had written. */
    G1A("G1a"),
    /** A transaction read a value that its writer replaced in the same transaction. */
    G1B("G1b"),
    /** Transactions read from each other in a cycle. */
    G1C("G1c"),
    /** A cycle in which one transaction missed an update. */
    G_SINGLE("G-single"),
    /** A cycle in which several transactions missed updates, but no two in a row: long fork. */
    G_NONADJACENT("G-nonadjacent"),
    /** A cycle in which several transactions in a row missed updates: write skew. */
    G2("G2"),
    /** {@link #G0}, with the order of one process. */
    G0_PROCESS("G0-process"),
    /** {@link #G1C}, with the order of one process. */
    G1C_PROCESS("G1c-process"),
    /** {@link #G_SINGLE}, with the order of one process: it did not see what it had done. */
    G_SINGLE_PROCESS("G-single-process"),
    /** {@link #G_NONADJACENT}, with the order of one process. */
    G_NONADJACENT_PROCESS("G-nonadjacent-process"),
    /** {@link #G2}, with the order of one process. */
    G2_PROCESS("G2-process"),
    /** {@link #G0}, with transactions that ran one after the other. */
    G0_REALTIME("G0-realtime"),
    /** {@link #G1C}, with transactions that ran one after the other. */
    G1C_REALTIME("G1c-realtime"),
    /** {@link #G_SINGLE}, with transactions that ran one after the other: a stale read. */
    G_SINGLE_REALTIME("G-single-realtime"),
    /** {@link #G_NONADJACENT}, with transactions that ran one after the other. */
    G_NONADJACENT_REALTIME("G-nonadjacent-realtime"),
    /** {@link #G2}, with transactions that ran one after the other. */
    G2_REALTIME("G2-realtime"),
    /** A queue gave an element twice. */
    DUPLICATE("received twice"),
    /** A lock was given with a fencing number that is not larger than an earlier one. */
    OLD_FENCING_NUMBER("old fencing number"),
    /** A process got a lock while another one held it. */
    TWO_HOLDERS("two holders"),
    /** Nobody renewed a lease, and it did not end. */
    ENDLESS_LEASE("endless lease"),
    /** A watcher did not see a write. */
    MISSED_WRITE("missed write"),
    /** A counter showed too little or too much. */
    WRONG_COUNT("wrong count"),
    /** The nodes' chains differ, repeat an operation, or have a gap. */
    BAD_CHAINS("bad chains"),
    /** A watch skipped deletes, and nothing else. */
    MISSED_DELETE("missed delete"),
    /** A watch delivered a revision before the one that it started from. */
    EARLY_EVENT("event before start"),
    /** A watch reported progress past a change that it had not delivered. */
    EARLY_PROGRESS("early progress"),
    /** A revision was reused, or is lower than one that had been returned before. */
    REVISION_REGRESSION("revision regression");

    private final String label;

    AnomalyKind(String label) {
      this.label = label;
    }

    /** The name in {@code results.edn}. */
    public String label() {
      return label;
    }
  }
}
