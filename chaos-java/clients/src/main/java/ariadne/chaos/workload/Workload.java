package ariadne.chaos.workload;

import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * What the clients of a test do, and the model that their history must fit. {@link Workloads} lists
 * all.
 */
public interface Workload {
  default String name() {
    return model().label();
  }

  /** The model that the checker compares the history with. */
  SequentialModel model();

  /**
   * Takes a setting, such as {@code reads=85}. Called before the first operation.
   *
   * @return whether the workload has it
   */
  default boolean set(String setting) {
    return false;
  }

  /**
   * What it asks of a database: first what changes something, then what reads that. Always the same
   * objects.
   */
  List<TrialOperation> trials();

  /**
   * Uses what the database can do from now on.
   *
   * @param databaseHas whether it has an operation, of these trials or of those of other workloads.
   *     Ask first for what changes something
   * @return whether that is enough for the workload
   */
  default boolean adaptTo(Predicate<TrialOperation> databaseHas) {
    return trials().stream().allMatch(databaseHas);
  }

  /** The size of the largest of its {@link LargeValues} that was acknowledged; 0 if none was. */
  default int largestValueBytes() {
    return 0;
  }

  /** Makes the history require that appends to a value keep their order, if there are any. */
  default void checkAppendOrder() {}

  /** Whether no database can pass if most of its nodes have wrong clocks. */
  default boolean needsMostClocks() {
    return false;
  }

  /**
   * Writes what must be there before the first operation.
   *
   * @param nodes number of nodes
   * @param clientOf connects to a node, by its number from 0
   */
  default void setUp(int nodes, IntFunction<Database> clientOf) throws InterruptedException {}

  /** The next invocation of a process. Many threads call this. */
  Op next(long process, Random random, long timeNanos);

  /** Like {@link #next}, while updates pause. Empty if this workload can't choose a read. */
  default Optional<Op> nextRead(long process, Random random, long timeNanos) {
    return Optional.empty();
  }

  /** Like {@link #next}, but an update if this workload can choose one. */
  default Op nextUpdate(long process, Random random, long timeNanos) {
    return next(process, random, timeNanos);
  }

  /** Like {@link #next}, after the time limit. It should not overwrite the evidence of a loss. */
  default Op nextProbe(long process, Random random, long timeNanos) {
    return next(process, random, timeNanos);
  }

  /** Executes an invocation and returns its completion. */
  Op execute(Op invocation, Database database, LongSupplier clockNanos) throws InterruptedException;

  /**
   * One request for each kind of update, to see after the final reads whether a key of the history
   * still accepts it. Each has the name of its kind in the history, and may be repeated. Empty if
   * this workload has no update that must succeed on that key.
   */
  default List<TrialOperation> updateProbes(Object key) {
    return List.of();
  }

  /** The reads after the last fault: of all keys, or of an even sample if there are too many. */
  default List<Op> finalReads(long process, long timeNanos) {
    return List.of(Op.invoke(process, "read", null, null, timeNanos));
  }

  /** What the same client must read after those. It is asked again until there is nothing. */
  default List<Op> furtherReads(long process, long timeNanos) {
    return List.of();
  }

  /** Whether only the final reads have to be right. They are marked by {@code :final? true}. */
  default boolean isJudgedInTheEnd() {
    return false;
  }

  /** Whether the checker may reject a correct history that ends before the final reads. */
  default boolean needsFinalReads() {
    return isJudgedInTheEnd();
  }

  /** What the final reads do, for a person who waits. */
  default String finalWork() {
    return "reading once more on each node";
  }

  /** What the clients did, for the sentence of the verdict: so many what. */
  default String operations(long keys) {
    return keys < 2 ? "operations" : String.format(Locale.ROOT, "operations on %,d keys", keys);
  }

  /** What a valid verdict proves, as a sentence; empty if an order explains every response. */
  default String proven() {
    return "";
  }
}
