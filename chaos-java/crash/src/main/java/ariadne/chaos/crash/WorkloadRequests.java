package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashSubject.WriteOutcome;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.verdict.CrashText;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.DeleteTrial;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import ariadne.command.BadInput;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sends the reads and writes of the workload to a node. */
record WorkloadRequests(CrashWorkload workload, DatabaseNode node) {
  private static final int CALIBRATED_WRITES = 40;
  private static final long CALIBRATION_RETRY_MILLIS = 5000;
  private static final int DELETE_TRIALS = 3;

  /**
   * Finds out what a node that accepts writes can do.
   *
   * @throws BadInput if it rejects reads of the workload's keys
   */
  static CrashWorkload calibrate(DatabaseNode node) throws InterruptedException {
    CrashWorkload workload =
        new CrashWorkload(takesLargeValues(node), hasTransactions(node), hasDeletes(node));
    try {
      new WorkloadRequests(workload, node)
          .read(
              workload.keys(WriteLedger.EMPTY.sentUpTo(CALIBRATED_WRITES)),
              CALIBRATION_RETRY_MILLIS);
    } catch (SubjectFailure e) {
      throw refusal(e);
    }
    return workload;
  }

  private static boolean hasDeletes(DatabaseNode node) throws InterruptedException {
    for (int i = 0; i < DELETE_TRIALS; i++) {
      Database.ReplyStatus status = node.ask(DeleteTrial.OPERATION::ask).status();
      if (status == Database.ReplyStatus.OK || status == Database.ReplyStatus.UNSUPPORTED) {
        return status == Database.ReplyStatus.OK;
      }
    }
    return false;
  }

  /** Connects both clients. Returns false if the node serves only one connection at a time. */
  boolean servesTwoClients() throws InterruptedException {
    for (Database client : List.of(node.client(), node.secondClient())) {
      if (client.get(CrashWorkload.PROBE_KEY).status() != Database.ReplyStatus.OK) {
        node.disconnect();
        return false;
      }
    }
    return true;
  }

  /** For a database that fails before any fault. */
  static BadInput refusal(SubjectFailure failure) {
    return refusal(CrashText.symptom(failure.symptom()));
  }

  static BadInput refusal(String problem) {
    return new BadInput(
        "crash-test needs a database that reads and writes keys; without any fault, "
            + FindingText.plain(problem)
            + ". ./ariadne try shows what it answers");
  }

  private static boolean takesLargeValues(DatabaseNode node) throws InterruptedException {
    String value = new CrashWorkload(true, false, false).value(CrashWorkload.PROBE);
    node.ask(it -> it.put(CrashWorkload.PROBE_KEY, value));
    String read = node.ask(it -> it.get(CrashWorkload.PROBE_KEY)).value();
    return value.equals(read);
  }

  private static boolean hasTransactions(DatabaseNode node) throws InterruptedException {
    try {
      node.ask(it -> it.transaction(List.of(step("w", "1", 7L), step("w", "2", 8L))));
      return List.of("7", "8")
          .equals(listOf(node.ask(it -> it.transaction(reads(List.of("1", "2")))).value()));
    } catch (BadInput | EdnException e) { // Its client does not know the operation.
      node.disconnect();
      return false;
    }
  }

  private static List<?> step(String function, String key, Long value) {
    return Arrays.asList(Keyword.of(function), Long.parseLong(key), value);
  }

  private static List<?> reads(List<String> keys) {
    return keys.stream().map(key -> step("r", key, null)).toList();
  }

  /** The elements of a list in EDN, as texts or null. */
  private static List<String> listOf(String edn) {
    return edn != null && Edn.parse(edn) instanceof List<?> list
        ? list.stream().map(it -> it == null ? null : it.toString()).toList()
        : List.of();
  }

  /**
   * Reads all keys, and compares them with what was written.
   *
   * @param startMillis as for {@link KeyReads#require}
   */
  KeyReads verified(WriteLedger ledger, long retryMillis, long startMillis)
      throws SubjectFailure, InterruptedException {
    KeyReads reads = read(workload.keys(ledger), retryMillis);
    reads.require(values -> workload.violation(values, ledger), startMillis);
    return reads;
  }

  void requirePresent(Set<String> keys, long millis) throws SubjectFailure, InterruptedException {
    read(keys, millis).require(values -> loss(keys, values.keySet()), millis);
  }

  private static Optional<CrashSymptom> loss(Set<String> keys, Set<String> present) {
    List<String> lost = keys.stream().filter(key -> !present.contains(key)).toList();
    return lost.stream()
        .findFirst()
        .map(key -> new CrashSymptom(SymptomKind.LOST_WRITES, key, lost.size()));
  }

  KeyReads read(Set<String> keys, long retryMillis) throws SubjectFailure, InterruptedException {
    KeyReads values = new KeyReads(node, retryMillis);
    List<String> together = keys.stream().filter(CrashWorkload::isTransactionKey).toList();
    for (String key : keys) {
      if (!together.contains(key)) {
        values.read(key);
      }
    }
    if (!together.isEmpty()) {
      String answer =
          node.insist(it -> it.transaction(reads(together)), retryMillis, SymptomKind.READ_FAILS);
      try {
        List<String> list = listOf(answer);
        for (int i = 0; i < together.size(); i++) {
          values.add(together.get(i), i < list.size() ? list.get(i) : null);
        }
      } catch (EdnException e) {
        throw new SubjectFailure(SymptomKind.FOREIGN_VALUE, together.getFirst(), 1);
      }
    }
    return values;
  }

  /** Sends the write after those of the ledger. Without an answer, it counts as failed. */
  WriteOutcome write(WriteLedger ledger) throws InterruptedException {
    if (node.ask(it -> send(it, ledger.sent() + 1)).status() != Database.ReplyStatus.OK) {
      return WriteOutcome.FAILED;
    }
    return node.isInDoubt() ? WriteOutcome.IN_DOUBT : WriteOutcome.ACKNOWLEDGED;
  }

  Database.Reply send(Database client, int write) throws InterruptedException {
    List<String> keys = workload.keys(write);
    if (workload.isTransaction(write)) {
      return client.transaction(keys.stream().map(key -> step("w", key, (long) write)).toList());
    }
    return workload.isDelete(write)
        ? client.delete(keys.getFirst())
        : client.put(keys.getFirst(), workload.value(write));
  }
}
