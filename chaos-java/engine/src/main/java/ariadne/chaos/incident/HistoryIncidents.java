package ariadne.chaos.incident;

import ariadne.chaos.incident.HistoryAnomaly.MissedWrite;
import ariadne.chaos.incident.Incident.IncidentKind;
import ariadne.chaos.page.CounterexampleOperations;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.verdict.FindingText;
import ariadne.checker.CheckerReport;
import ariadne.checker.KeyFailure;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups the anomalies of all keys by the time at which they began, and chooses the example. */
public final class HistoryIncidents {
  public static final String REJECTED_WRITE = "a rejected write took effect";
  public static final String DELETED_KEY = "a deleted key returned";

  /** Anomalies belong to one incident unless there is a longer pause between them. */
  private static final long GAP_NANOS = 1_000_000_000L;

  /** Limits the search for a good example, which reads a key's history for each candidate. */
  private static final int MAX_CANDIDATES = 50;

  /** The kinds that {@link MissedWrites} describes more completely. */
  private static final Set<AnomalyKind> MISSES =
      EnumSet.of(
          AnomalyKind.STALE_READ,
          AnomalyKind.LOST_ELEMENT,
          AnomalyKind.VANISHED_ELEMENT,
          AnomalyKind.LOST_WRITE,
          AnomalyKind.ORDER);

  private final History history;
  private final Set<String> nodes;
  private final SequentialModel model;
  private final Map<Object, MissedWrites> keys = new HashMap<>();
  private final List<Counterexample> proofs = new ArrayList<>();
  private final List<HistoryAnomaly> anomalies = new ArrayList<>();
  private final Optional<Counterexample> example;

  /** Finds the anomalies of the keys that the checker rejected. */
  public HistoryIncidents(History history, SequentialModel model, CheckerReport report) {
    this.history = history;
    this.nodes = StaleSequel.nodes(history);
    this.model = model;
    for (KeyFailure failure : report.failures()) {
      if (failure.verdict() instanceof Verdict.Invalid invalid) {
        proofs.add(invalid.counterexample());
      }
    }
    proofs.addAll(report.lostWrites());
    findAnomalies();
    example =
        report
            .counterexample()
            .map(first ->
                first.doubt().isEmpty()
                    ? first
                    : proofs.stream().filter(it -> it.doubt().isEmpty()).findFirst().orElse(first))
            .map(this::earliestLike);
  }

  /**
   * The counterexample to report; empty unless the checker has one. It is from the first incident
   * that proves the checker's verdict, and rests on a doubtful reply only if the checker's all do.
   */
  public Optional<Counterexample> example() {
    return example;
  }

  /** All known counterexamples that prove as much as this one. */
  public Stream<Counterexample> proofsLike(Counterexample found) {
    return Stream.concat(proofs.stream(), anomalies.stream().map(HistoryAnomaly::found))
        .filter(it -> provesAsMuch(it, found));
  }

  private Counterexample earliestLike(Counterexample checked) {
    Predicate<HistoryAnomaly> isMisleading = rejectedDeletes();
    for (List<HistoryAnomaly> group : groups(anomalies)) {
      List<Counterexample> candidates =
          group.stream()
              .filter(isMisleading.negate())
              .sorted(
                  Comparator.comparing((HistoryAnomaly it) -> it.found().kind() != checked.kind())
                      .thenComparingLong(HistoryAnomaly::revealedNanos))
              .map(HistoryAnomaly::found)
              .filter(it -> provesAsMuch(it, checked))
              .limit(MAX_CANDIDATES)
              .toList();
      if (!candidates.isEmpty()) {
        return candidates.stream()
            .filter(this::isConclusive)
            .findFirst()
            .orElse(candidates.getFirst());
      }
    }
    return checked;
  }

  /**
   * The anomalies of registers and sets all refute linearizability. Other kinds differ in weight.
   */
  private boolean provesAsMuch(Counterexample found, Counterexample checked) {
    return found.doubt().isPresent() == checked.doubt().isPresent()
        && (found.kind() == checked.kind()
            || model.hasRegistersOrSets() && found.kind() != AnomalyKind.LOST_WRITE);
  }

  private boolean isConclusive(Counterexample found) {
    return Optional.ofNullable(keys.get(found.key()))
        .flatMap(key -> key.sequel(found, nodes))
        .map(StaleSequel::isConclusive)
        .orElse(true);
  }

  /** A rejected delete that took effect looks like a loss. A rejected value proves the cause. */
  private Predicate<HistoryAnomaly> rejectedDeletes() {
    if (anomalies.stream()
        .map(HistoryAnomaly::found)
        .noneMatch(it -> it.doubt().isEmpty() && rejectedWrite(it).isPresent())) {
      return anomaly -> false;
    }
    Set<Object> deleted =
        history.ops().stream()
            .filter(op -> op.type() == OpType.FAIL && op.f().equals("write") && op.value() == null)
            .map(Op::key)
            .collect(Collectors.toSet());
    return it -> deleted.contains(it.key()) && it.witness().valueBefore() == null;
  }

  /** All incidents. That of the reported counterexample comes first, and has all its operations. */
  public TestIncidents showing(Optional<Counterexample> reported) {
    List<HistoryAnomaly> all = new ArrayList<>(anomalies);
    Optional<Counterexample> shown = reported.filter(HistoryIncidents::hasOperations);
    Optional<HistoryAnomaly> member = shown.map(this::anomalyOf);
    member.filter(it -> !all.contains(it)).ifPresent(all::add);
    List<Incident> incidents = new ArrayList<>();
    Optional<Incident> lead = Optional.empty();
    for (List<HistoryAnomaly> group : groups(all)) {
      if (member.filter(group::contains).isPresent()) {
        incidents.add(incident(group, rows(shown.orElseThrow(), member.orElseThrow())));
        lead = Optional.of(incidents.getLast());
      } else {
        incidents.add(incident(group, new ProofRows()));
      }
    }
    return new TestIncidents(incidents, incidents.size() < 2 ? "" : "In all, " + facts(all), lead);
  }

  /** The proof of a loss has a final read, but an earlier read may have missed the same write. */
  private HistoryAnomaly anomalyOf(Counterexample found) {
    return anomalies.stream()
        .filter(it -> it.found().equals(found))
        .findFirst()
        .or(() ->
            found.operations().reversed().stream()
                .flatMap(call -> anomalies.stream().filter(it -> it.misses(call)))
                .findFirst())
        .orElseGet(() -> HistoryAnomaly.of(found));
  }

  private ProofRows rows(Counterexample shown, HistoryAnomaly member) {
    HistoryAnomaly anomaly = member.provedBy(shown);
    ProofRows rows = new ProofRows();
    rows.addProof(anomaly);
    rows.add(anomaly, new CounterexampleOperations(shown, history, model).calls().reversed());
    StaleSequel.of(shown, history, model).ifPresent(it -> rows.add(anomaly, List.of(it.read())));
    return rows;
  }

  private static boolean hasOperations(Counterexample found) {
    return !found.operations().isEmpty() || found.culprit() != null;
  }

  private static List<List<HistoryAnomaly>> groups(List<HistoryAnomaly> anomalies) {
    List<List<HistoryAnomaly>> groups = new ArrayList<>();
    for (HistoryAnomaly anomaly :
        anomalies.stream().sorted(Comparator.comparingLong(HistoryAnomaly::nanos)).toList()) {
      if (groups.isEmpty() || anomaly.nanos() - groups.getLast().getLast().nanos() > GAP_NANOS) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(anomaly);
    }
    return groups;
  }

  private void findAnomalies() {
    if (!proofs.isEmpty() && model.hasRegistersOrSets()) {
      Set<Object> rejected = proofs.stream().map(Counterexample::key).collect(Collectors.toSet());
      for (KeyHistory key : Calls.byKey(history, model)) {
        if (rejected.contains(key.key())) {
          keys.put(key.key(), new MissedWrites(key));
          anomalies.addAll(keys.get(key.key()).find());
        }
      }
    }
    Set<Object> covered = anomalies.stream().map(HistoryAnomaly::key).collect(Collectors.toSet());
    proofs.stream()
        .filter(HistoryIncidents::hasOperations)
        .filter(it -> !covered.contains(it.key()) || !MISSES.contains(it.kind()))
        .forEach(it -> anomalies.add(HistoryAnomaly.of(it)));
  }

  /** The failed write whose value a read returned, if that is the anomaly. */
  public static Optional<Call> rejectedWrite(Counterexample found) {
    return found.operations().stream()
        .filter(call -> found.kind() == AnomalyKind.VALUE_FROM_NOWHERE)
        .filter(call -> call.failed() && found.culprit() != null && !call.equals(found.culprit()))
        .findFirst();
  }

  /** The update that a read shows twice, if that is the anomaly. */
  public static Optional<Call> repeatedWrite(Counterexample found) {
    return found.operations().stream()
        .filter(call -> found.kind() == AnomalyKind.DUPLICATE_ELEMENT)
        .filter(call -> call.action() instanceof Action.Add)
        .findFirst();
  }

  /** A history records a delete as a write of nil. */
  public static boolean isDelete(Call call) {
    return call.action() instanceof Action.Write write && write.value() == null;
  }

  private static Incident incident(List<HistoryAnomaly> group, ProofRows rows) {
    HistoryAnomaly first = group.getFirst();
    HistoryAnomaly revealing =
        Collections.min(group, Comparator.comparingLong(HistoryAnomaly::revealedNanos));
    rows.addProof(revealing);
    long revealed = revealing.revealedNanos();
    if (first.nanos() < revealing.nanos() - ProofRows.SLOW_NANOS) {
      rows.add(first, List.of(first.origin()));
    }
    // A key may have returned at any time between its delete and the read that shows it.
    long latest = revealing.name().equals(DELETED_KEY) ? revealed : 0;
    long last =
        group.stream()
            .flatMap(it -> it.missed().stream())
            .mapToLong(it -> it.write().returnedNanos())
            .filter(nanos -> nanos < revealed)
            .reduce(Math.max(latest, group.getLast().nanos()), Math::max);
    String when =
        last - first.nanos() < 1_000_000
            ? "at " + ReportFormatter.time(last, 3)
            : "between "
                + ReportFormatter.time(first.nanos(), 3)
                + " and "
                + ReportFormatter.time(last, 3);
    List<String> names = group.stream().map(HistoryAnomaly::name).distinct().toList();
    String head =
        names.size() == 1
            ? FindingText.capitalized(names.getFirst()) + " " + when
            : "Anomalies " + when + " (" + String.join("; ", names) + ")";
    return new Incident(
        IncidentKind.ANOMALIES,
        head + ": " + facts(group),
        nodes(group.stream().flatMap(it -> it.wrong().stream())),
        new TimeSpan(first.nanos(), last),
        revealed,
        rows.steps());
  }

  /** What these anomalies share. */
  private static String facts(List<HistoryAnomaly> anomalies) {
    List<MissedWrite> missed = anomalies.stream().flatMap(it -> it.missed().stream()).toList();
    if (missed.isEmpty()) {
      return "at least "
          + ReportFormatter.counted(anomalies.size(), "wrong response")
          + phrase(" on ", anomalies.stream().flatMap(it -> it.wrong().stream()))
          + ".";
    }
    List<HistoryAnomaly> misses = anomalies.stream().filter(it -> !it.missed().isEmpty()).toList();
    long seen = missed.stream().filter(it -> !it.sightings().isEmpty()).count();
    String readers = phrase(" on ", missed.stream().flatMap(it -> it.sightings().stream()));
    return "reads%s missed %s on %s, %s. %s"
        .formatted(
            phrase(" on ", misses.stream().map(HistoryAnomaly::witness)),
            ReportFormatter.counted(missed.size(), "write"),
            ReportFormatter.counted(
                misses.stream().map(HistoryAnomaly::key).distinct().count(), "key"),
            acknowledgements(missed),
            seen == 0
                ? "No read ever returned " + (missed.size() == 1 ? "it." : "any of those writes.")
                : "Other reads%s returned %s."
                    .formatted(
                        readers,
                        missed.size() == 1
                            ? "it"
                            : ReportFormatter.count(seen) + " of the writes"));
  }

  private static String acknowledgements(List<MissedWrite> missed) {
    List<Call> certain = missed.stream().map(MissedWrite::write).filter(Call::certain).toList();
    String share =
        certain.size() == missed.size()
            ? ""
            : "with " + ReportFormatter.counted(certain.size(), "write") + " ";
    return certain.isEmpty()
        ? "whose clients got no definite answer"
        : share + phrase("acknowledged by ", certain.stream());
  }

  private static String phrase(String preposition, Stream<Call> calls) {
    List<String> nodes = nodes(calls);
    return preposition + (nodes.isEmpty() ? "unknown nodes" : ReportFormatter.listed(nodes));
  }

  private static List<String> nodes(Stream<Call> calls) {
    return calls.flatMap(call -> HistoryAnomaly.nodes(call).stream()).distinct().sorted().toList();
  }
}
