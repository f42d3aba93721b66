package ariadne.simulator.cluster;

import static ariadne.kv.Compare.CompareTarget.VERSION;
import static ariadne.kv.Compare.Relation.EQUAL;
import static ariadne.simulator.Violation.check;

import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.CheckResult;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpId;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.Compare;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.OperationId;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.simulator.Violation;
import ariadne.wire.ClientResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Records the calls and results of all clients as a history for the checker. */
final class ClientHistory {
  /**
   * The checker's clock advances by a microsecond each time it is read. So the search ends, even
   * for a failed run.
   */
  private static final CheckBudget BUDGET = new CheckBudget(5_000_000_000L, 64 << 20);

  /** Number of registers that one scan counts as read. */
  private static final int SCANNED = 8;

  private final SimulatedCluster cluster;
  private final ClientValues values;
  private final MixedOperations mixed;
  private final List<Op> ops = new ArrayList<>();
  private final Map<Long, Long> lastValues = new HashMap<>();
  private final ArrayDeque<Long> idleProcesses = new ArrayDeque<>();
  private final List<OperationId> refused = new ArrayList<>();

  /** For each height the number of {@link #ops} before it was decided. */
  private final List<Integer> decided = new ArrayList<>();

  /** Why operations failed that are not in {@link #ops}. */
  private final List<String> failures = new ArrayList<>();

  private long lastRevision;
  private long open;
  private long processes;
  private long issued;
  private long acknowledged;
  private long reads;

  ClientHistory(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.values = new ClientValues(cluster.plan().valueBytes());
    this.mixed = new MixedOperations(cluster);
  }

  /** Number of operations without an outcome. */
  long open() {
    return open;
  }

  long issued() {
    return issued;
  }

  long acknowledged() {
    return acknowledged;
  }

  long reads() {
    return reads;
  }

  /** A revision that a client was told: the last one. */
  long lastRevision() {
    return lastRevision;
  }

  /** The bytes that stand for a number. */
  Bytes value(long number) {
    return values.bytes(number);
  }

  /** A block is decided. */
  void onDecided(long height) {
    if (height > decided.size()) {
      decided.add(ops.size());
    }
  }

  /** Issues an operation. {@code then} runs after its completion. */
  void issue(
      AriadneClient client, int host, SimulatedAction.IssueOperation operation, Runnable then) {
    issued++;
    switch (operation.f()) {
      case "mix" -> await(client.txn(mixed.txn(operation)), then);
      case "fill" -> await(client.txn(mixed.puts(operation)), then);
      case "compact" -> await(client.compact(lastRevision - operation.value() % 20), then);
      case "range" -> readRange(client, operation, then);
      default -> issueOnRegister(client, operation, then);
    }
  }

  private void issueOnRegister(
      AriadneClient client, SimulatedAction.IssueOperation operation, Runnable then) {
    long process = nextProcess();
    Long key = (long) operation.key();
    switch (operation.f()) {
      case "read" -> {
        Op op = invoke(process, "read", key, null);
        client
            .get(key(operation))
            .thenAccept(
                endingTheRun(outcome -> {
                  if (outcome instanceof Outcome.Ok<ClientResponse.ReadResult> ok) {
                    cluster
                        .oracle()
                        .onRead(key(operation), ok.value().entry(), ok.value().height());
                  }
                  completeRead(op, outcome);
                  then.run();
                }));
      }
      case "cas" -> {
        Long expected = lastValues.get(key);
        Op op = invoke(process, "cas", key, Arrays.asList(expected, operation.value()));
        client
            .cas(key(operation), values.bytes(expected), values.bytes(operation.value()))
            .thenAccept(
                endingTheRun(outcome -> {
                  completeWrite(op, operation.value(), outcome);
                  then.run();
                }));
      }
      case "txn" -> issueTransaction(client, process, operation, then);
      case "scan" -> scan(client, process, then);
      default -> {
        boolean deletes = operation.f().equals("delete");
        Long value = deletes ? null : operation.value();
        Op op = invoke(process, "write", key, value);
        (deletes ? client.delete(key(operation)) : client.put(key(operation), values.bytes(value)))
            .thenAccept(
                endingTheRun(outcome -> {
                  completeWrite(op, value, outcome);
                  then.run();
                }));
      }
    }
  }

  /** A write that is none on one register. The history takes what it changes from the chain. */
  private void await(CompletableFuture<Outcome<ExecutedRequest>> write, Runnable then) {
    open++;
    judge(
        write,
        executed -> {},
        () -> {
          open--;
          then.run();
        });
  }

  /**
   * Compares the outcome of such a write with the chain.
   *
   * @param onExecuted runs if it was executed
   * @param then runs in any case
   */
  void judge(
      CompletableFuture<Outcome<ExecutedRequest>> write,
      Consumer<ExecutedRequest> onExecuted,
      Runnable then) {
    write.thenAccept(
        endingTheRun(outcome -> {
          judge(outcome, false);
          if (outcome instanceof Outcome.Ok<ExecutedRequest> ok) {
            onExecuted.accept(ok.value());
          } else {
            failures.add(outcome.why());
          }
          then.run();
        }));
  }

  private void readRange(
      AriadneClient client, SimulatedAction.IssueOperation operation, Runnable then) {
    RangeRead read = mixed.read(operation);
    boolean linearizable = operation.value() % 4 > 0;
    long told = linearizable ? lastRevision : 0;
    open++;
    client
        .read(read, linearizable)
        .thenAccept(
            endingTheRun(outcome -> {
              open--;
              if (outcome instanceof Outcome.Ok<ExecutedRequest> ok) {
                reads++;
                cluster.oracle().onRangeRead(read, ok.value().result(), told);
              } else {
                failures.add(outcome.why());
              }
              then.run();
            }));
  }

  /**
   * Issues a transaction, which writes one or two keys. For the checker these are writes at one
   * position. The oracle knows what else it must return.
   */
  private void issueTransaction(
      AriadneClient client, long process, SimulatedAction.IssueOperation operation, Runnable then) {
    long key = operation.key();
    long other = (key + 1) % cluster.plan().keys();
    Bytes value = values.bytes(operation.value());
    boolean deletes = operation.value() % 3 == 0;
    List<Compare> comparisons = operation.value() % 4 == 0 ? List.of() : List.of(hasLastValue(key));
    TxnOperation put = new KeyPut(key(key), value, 0, true);
    List<TxnOperation> otherwise = List.of(new RangeRead(KeyRange.of(key(key))));
    Txn nested =
        new Txn(
            List.of(Compare.number(KeyRange.of(key(other)), VERSION, EQUAL, 1)),
            List.of(),
            List.of(new RangeRead(KeyRange.ALL)));
    Txn both =
        new Txn(
            comparisons,
            List.of(
                new RangeRead(KeyRange.ALL),
                put,
                deletes
                    ? new RangeDelete(KeyRange.of(key(other)), true)
                    : new KeyPut(key(other), value),
                nested),
            otherwise);
    Txn one = new Txn(comparisons, List.of(put), otherwise);
    boolean writesBoth = key != other && mixed.fits(both);
    Op first = invoke(process, "write", key, operation.value());
    Op second =
        writesBoth
            ? invoke(nextProcess(), "write", other, deletes ? null : operation.value())
            : null;
    client
        .txn(
            writesBoth ? both : mixed.fits(one) ? one : new Txn(List.of(), List.of(put), List.of()))
        .thenAccept(
            endingTheRun(outcome -> {
              completeWrite(first, operation.value(), outcome);
              if (second != null) {
                completeWrite(second, (Long) second.value(), outcome);
              }
              then.run();
            }));
  }

  private Compare hasLastValue(long key) {
    Long last = lastValues.get(key);
    KeyRange range = KeyRange.of(key(key));
    return last == null
        ? Compare.number(range, VERSION, EQUAL, 0)
        : Compare.value(range, EQUAL, values.bytes(last));
  }

  /** Reads all keys at one revision. For the checker these are reads at the same height. */
  private void scan(AriadneClient client, long process, Runnable then) {
    List<Op> reads = new ArrayList<>();
    long told = lastRevision;
    RangeRead all = new RangeRead(KeyRange.ALL);
    for (long key = 0; key < Math.min(SCANNED, cluster.plan().keys()); key++) {
      reads.add(invoke(key == 0 ? process : nextProcess(), "read", key, null));
    }
    client
        .read(all, true)
        .thenAccept(
            endingTheRun(outcome -> {
              Map<Bytes, Bytes> found = new HashMap<>();
              if (outcome instanceof Outcome.Ok<ExecutedRequest> ok) {
                cluster.oracle().onRangeRead(all, ok.value().result(), told);
                Result.Committed read = (Result.Committed) ok.value().result();
                ((RangeReadResult) read.result().results().getFirst())
                    .keyValues()
                    .forEach(each -> found.put(each.key(), each.value()));
              }
              for (Op op : reads) {
                Bytes value = found.get(key((Long) op.key()));
                complete(
                    outcome instanceof Outcome.Ok<ExecutedRequest> ok
                        ? op.ok(values.number(value), nanos())
                            .withPosition(ChainPosition.read(ok.value().position().height()))
                            .withNode(ok.node())
                        : op.fail(outcome.why(), nanos()));
              }
              then.run();
            }));
  }

  /** A future swallows the exceptions of its callbacks, but a violation must end the run. */
  <T> Consumer<Outcome<T>> endingTheRun(Consumer<Outcome<T>> action) {
    return outcome -> {
      try {
        action.accept(outcome);
      } catch (Violation e) {
        cluster
            .eventQueue()
            .after(
                0,
                () -> {
                  throw e;
                });
      }
    };
  }

  private long nextProcess() {
    return idleProcesses.isEmpty() ? processes++ : idleProcesses.removeFirst();
  }

  private Op invoke(long process, String f, Long key, Object value) {
    Op op = Op.invoke(process, f, key, value, nanos());
    ops.add(op);
    open++;
    cluster.trace().event(0, "p" + process + " " + f + " " + key + " " + value);
    return op;
  }

  private void complete(Op op) {
    ops.add(op);
    open--;
    cluster
        .trace()
        .event(
            0,
            "p"
                + op.process()
                + " "
                + op.type().label()
                + " "
                + op.f()
                + " "
                + op.key()
                + " "
                + op.value()
                + (op.position() == null ? "" : " at " + op.position()));
    if (op.type() != OpType.INFO) {
      idleProcesses.addLast((Long) op.process());
    }
  }

  private long nanos() {
    return cluster.eventQueue().nowMicros() * 1000;
  }

  static Bytes key(SimulatedAction.IssueOperation operation) {
    return key(operation.key());
  }

  static Bytes key(long number) {
    return Bytes.of(("r" + number).getBytes(StandardCharsets.UTF_8));
  }

  private void completeRead(Op op, Outcome<ClientResponse.ReadResult> outcome) {
    switch (outcome) {
      case Outcome.Ok<ClientResponse.ReadResult> ok -> {
        reads++;
        Long value = values.number(ok.value().entry().value());
        lastValues.put((Long) op.key(), value);
        complete(
            op.ok(value, nanos())
                .withPosition(ChainPosition.read(ok.value().height()))
                .withNode(ok.node()));
      }
      case Outcome.Failed<ClientResponse.ReadResult> failed -> {
        check(
            failed.reason() != Outcome.FailureReason.FULL, "a read was refused: %s", failed.why());
        complete(op.fail(failed.why(), nanos()));
      }
      case Outcome.Indeterminate<ClientResponse.ReadResult> indeterminate ->
          complete(op.fail(indeterminate.why(), nanos()));
    }
  }

  /**
   * Compares the outcome of a write with the chain.
   *
   * @param frees whether it only frees memory
   */
  private void judge(Outcome<ExecutedRequest> outcome, boolean frees) {
    if (outcome instanceof Outcome.Ok<ExecutedRequest> ok) {
      acknowledged++;
      cluster.oracle().onAcknowledged(ok.id().orElseThrow(), ok.value());
      if (ok.value().result() instanceof Result.Committed txn) {
        lastRevision = Math.max(lastRevision, txn.revision());
      }
    } else if (outcome instanceof Outcome.Failed<ExecutedRequest> failed) {
      failed.id().ifPresent(refused::add);
      if (failed.reason() == Outcome.FailureReason.FULL) {
        cluster.faultCounts().add(SimulatedFault.FULL_MEMORY);
        // When the reserve of a full disk is used up, there is no space to log a delete.
        check(
            !frees || failed.why().contains("the disk of"),
            "a delete was refused, though it frees memory: %s",
            failed.why());
      }
      if (failed.reason() == Outcome.FailureReason.NO_SESSION) {
        cluster.oracle().onNoSession(failed.id().orElseThrow());
      }
    }
  }

  private void completeWrite(Op op, Long value, Outcome<ExecutedRequest> outcome) {
    judge(outcome, value == null);
    switch (outcome) {
      case Outcome.Ok<ExecutedRequest> ok -> {
        ExecutedRequest result = ok.value();
        Op done;
        if (result.result() instanceof Result.Committed txn && !txn.succeeded()) {
          done = op.failedCas(nanos());
        } else if (result.result() instanceof Result.Mismatch mismatch
            && mismatch.actual() == null) {
          done = op.failedCas(nanos());
        } else if (result.result() instanceof Result.Mismatch mismatch) {
          Long seen = values.number(mismatch.actual().value());
          lastValues.put((Long) op.key(), seen);
          done = op.failedCas(seen, nanos());
        } else {
          lastValues.put((Long) op.key(), value);
          done = op.ok(nanos());
        }
        complete(
            done.withPosition(
                    new ChainPosition(result.position().height(), result.position().index()))
                .withId(id(ok.id()))
                .withNode(ok.node()));
      }
      case Outcome.Failed<ExecutedRequest> failed ->
          complete(op.fail(failed.why(), nanos()).withId(id(failed.id())));
      case Outcome.Indeterminate<ExecutedRequest> indeterminate ->
          complete(op.info(indeterminate.why(), nanos()).withId(id(indeterminate.id())));
    }
  }

  private static OpId id(Optional<OperationId> id) {
    return id.map(each -> new OpId(each.session(), each.sequence())).orElse(null);
  }

  /** Without faults each operation must succeed. */
  void checkAllAnswered() {
    for (Op op : ops) {
      if (op.type() == OpType.INFO || op.type() == OpType.FAIL && op.error() != null) {
        throw new Violation("a run without faults, but a " + op.f() + " failed: " + op.error());
      }
    }
    check(failures.isEmpty(), "a run without faults, but operations failed: %s", failures);
  }

  /** Looks up an update of unknown outcome in the chain. */
  private Op withChainResult(Op op) {
    if (op.type() != OpType.INFO || op.id() == null) {
      return op;
    }
    ExecutedRequest found =
        cluster.oracle().applied(new OperationId((long) op.id().session(), op.id().sequence()));
    return found == null
            || found.result() instanceof Result.Rejected
            || found.result() instanceof Result.Committed txn && !txn.succeeded()
        ? op.fail("it is not in the chain", op.timeNanos())
        : op.withPosition(new ChainPosition(found.position().height(), found.position().index()));
  }

  /**
   * The operations on registers, and between them what else changed these: transactions of any
   * kind, and the ends of leases. The chain tells these changes. Each takes effect at the moment in
   * which the first node decides it.
   */
  private List<Op> withOtherChanges() {
    List<Op> own = ops.stream().map(this::withChainResult).toList();
    Map<Long, Set<Position>> known = new HashMap<>();
    for (Op op : own) {
      if (op.position() != null && op.type() != OpType.FAIL) {
        known
            .computeIfAbsent((Long) op.key(), key -> new HashSet<>())
            .add(new Position(op.position().height(), op.position().index()));
      }
    }
    List<List<Op>> changes = new ArrayList<>();
    decided.forEach(place -> changes.add(new ArrayList<>()));
    for (long key = 0; key < cluster.plan().keys(); key++) {
      Set<Position> ofClients = known.getOrDefault(key, Set.of());
      Bytes before = null;
      for (Map.Entry<Position, Bytes> each : cluster.oracle().values(key(key)).entrySet()) {
        Position at = each.getKey();
        if (!ofClients.contains(at) && !Objects.equals(before, each.getValue())) {
          List<Op> ofBlock = changes.get((int) at.height() - 1);
          ofBlock.add(
              Op.invoke(processes + ofBlock.size(), "write", key, values.number(each.getValue()), 0)
                  .withPosition(new ChainPosition(at.height(), at.index())));
        }
        before = each.getValue();
      }
    }
    List<Op> all = new ArrayList<>();
    int place = 0;
    for (int height = 1; height <= decided.size(); height++) {
      all.addAll(own.subList(place, decided.get(height - 1)));
      place = decided.get(height - 1);
      List<Op> ofBlock = changes.get(height - 1);
      ofBlock.forEach(each -> all.add(each.withPosition(null)));
      ofBlock.forEach(each -> all.add(each.ok(0).withPosition(each.position())));
    }
    all.addAll(own.subList(place, own.size()));
    return all;
  }

  /**
   * Refused operations must not be in the chain, and the checker must find the history
   * linearizable.
   */
  void checkHistory() {
    refused.forEach(cluster.oracle()::onRefused);
    long[] time = {0};
    CheckerReport report =
        Checker.check(
            History.of(withOtherChanges()),
            SequentialModel.CAS_REGISTER,
            BUDGET,
            new CheckOptions(false, 0, "", List.of(), 1, () -> time[0] += 1000));
    if (report.verdict() instanceof Verdict.Invalid invalid) {
      throw new Violation("not linearizable: " + invalid.counterexample().sentence());
    } else if (report.claimedOrderIsWrong()) {
      throw new Violation(
          "the order that the nodes claim is wrong: "
              + report.check(Checker.WITNESS).map(CheckResult::summary).orElse(""));
    } else if (report.verdict() instanceof Verdict.Unknown unknown) {
      throw new Violation("the history can't be checked: " + unknown.reason());
    }
  }
}
