package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.analysis.TestTally;
import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.UnsyncedFile;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.FaultRecord;
import ariadne.chaos.report.Silence;
import ariadne.chaos.verdict.Contract.Declaration;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.chaos.verdict.FindingTags;
import ariadne.chaos.verdict.FindingType.FindingKind;
import ariadne.chaos.verdict.Judge;
import ariadne.chaos.verdict.Standing;
import ariadne.chaos.verdict.TestFinding;
import ariadne.chaos.verdict.UnsyncedText;
import ariadne.checker.ResultsFormatter;
import ariadne.checker.edn.Keyword;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of a test as EDN values, for {@code results.edn} and {@code rounds.edn}. */
final class ResultsMap {
  private final JudgedTest judged;
  private final TestSummary summary;

  ResultsMap(JudgedTest judged, TestSummary summary) {
    this.judged = judged;
    this.summary = summary;
  }

  /** The result, and the measurements behind it. */
  EdnMap results(RunResult result) {
    Map<Keyword, Object> map = new LinkedHashMap<>(ResultsFormatter.map(judged.report()));
    if (judged.validity() == Validity.INVALID) {
      map.put(Keyword.of("counterexample"), counterexample(judged.decisive().orElseThrow()));
    } else if (judged.validity() == Validity.UNKNOWN) {
      map.put(Keyword.of("why"), result.reason());
    }
    map.put(Keyword.of("summary"), result.summary());
    map.put(Keyword.of("findings"), judged.findings().stream().map(this::finding).toList());
    judged
        .decisive()
        .filter(TestFinding::failsTest)
        .ifPresent(it -> map.put(Keyword.of("cause"), cause(it)));
    map.put(
        Keyword.of("obstacles"),
        Judge.obstacles(judged.evidence()).stream()
            .map(it -> EdnRecords.keyword(it.kind()))
            .toList());
    map.put(Keyword.of("exercised"), exercise(judged.test().exercise()));
    map.put(Keyword.of("coverage"), EdnRecords.toEdn(judged.recorded().coverage()));
    map.put(
        Keyword.of("crashes"),
        judged.findings().stream().filter(ResultsMap::isCrash).map(summary::sentence).toList());
    map.put(Keyword.of("oddities"), judged.analysis().anomalies());
    map.put(Keyword.of("longest-silence-nanos"), judged.test().unavailable().lengthNanos());
    map.put(
        Keyword.of("unforced"),
        judged.unsynced().notable().stream().map(ResultsMap::unsynced).toList());
    map.put(Keyword.of("events"), new EventCoverage(judged.recorded().cluster().events()).toEdn());
    map.put(Keyword.of("missed-events"), judged.recorded().nemesis().missedEvents());
    map.put(Keyword.of("skipped-faults"), (long) judged.recorded().skippedFaults().size());
    map.put(Keyword.of("skipped"), EdnRecords.toEdn(judged.recorded().skippedFaults()));
    map.put(Keyword.of("lab-stalls"), EdnRecords.toEdn(judged.recorded().delays().stalls()));
    map.put(Keyword.of("dropped-packets"), judged.recorded().links().traffic().droppedPackets());
    if (judged.recorded().timeScale().isSlow()) {
      map.put(Keyword.of(RunResult.SLOW_KEY), judged.recorded().timeScale().latencyNanos());
    }
    if (!judged.recorded().links().lateMessages().isEmpty()) {
      map.put(
          Keyword.of("late-messages"), EdnRecords.toEdn(judged.recorded().links().lateMessages()));
    }
    if (!judged.recorded().nemesis().steps().attempts().isEmpty()) {
      map.put(Keyword.of("scenarios"), EdnRecords.toEdn(PlayedSteps.scenarios(judged.recorded())));
      map.put(Keyword.of("passes"), judged.recorded().nemesis().steps().passes());
      map.put(Keyword.of("complete-passes"), judged.recorded().nemesis().steps().completePasses());
    }
    if (judged.plan().pacesFailovers()
        || judged.recorded().nemesis().failovers().isolations() > 0) {
      map.put(Keyword.of("failovers"), EdnRecords.toEdn(judged.recorded().nemesis().failovers()));
      map.put(Keyword.of("freezes"), EdnRecords.toEdn(judged.recorded().nemesis().freezes()));
    }
    if (!judged.recorded().replicas().equals(ReplicaChecks.NONE)) {
      map.put(Keyword.of("replicas"), EdnRecords.toEdn(judged.recorded().replicas()));
    }
    map.put(Keyword.of("nemesis"), judged.test().faults().stream().map(this::fault).toList());
    return result.addTo(new EdnMap(map));
  }

  /** A line of {@code rounds.edn}. */
  Map<Keyword, Object> round(List<String> workloads) {
    Exercise exercise = judged.test().exercise();
    Map<Keyword, Long> kinds = new LinkedHashMap<>();
    judged.recorded().testedFaults().stream()
        .filter(fault -> fault.notReal().isEmpty())
        .forEach(fault -> kinds.merge(Keyword.of(fault.kind()), 1L, Long::sum));
    Map<Keyword, Object> map = new LinkedHashMap<>();
    map.put(Keyword.of("seed"), judged.plan().seed());
    map.put(Keyword.of("pace"), EdnRecords.keyword(judged.plan().pace()).name());
    map.put(Keyword.of("workload"), judged.plan().workload());
    map.put(Keyword.of("workloads"), workloads);
    map.put(Keyword.of("valid?"), judged.validity().toEdn());
    if (judged.validity() == Validity.UNKNOWN) {
      map.put(Keyword.of("suspected?"), judged.decisive().isPresent());
      map.put(Keyword.of("why"), summary.why());
    }
    map.put(Keyword.of("worked-nanos"), judged.test().workedNanos());
    map.put(Keyword.of("operations"), (long) judged.analysis().report().stats().all().total());
    map.put(Keyword.of("served-share"), exercise.servedShare());
    map.put(Keyword.of("events"), new EventCoverage(judged.recorded().cluster().events()).toEdn());
    map.put(Keyword.of("nodes"), (long) judged.plan().nodes());
    map.put(Keyword.of("coverage"), EdnRecords.toEdn(judged.recorded().coverage()));
    map.put(Keyword.of("faults"), kinds);
    map.put(
        Keyword.of("took-effect"), List.copyOf(TestTally.of(judged.recorded()).faults().keySet()));
    map.put(Keyword.of("shapes"), shapes(true));
    map.put(Keyword.of("ineffective"), shapes(false));
    map.put(Keyword.of("faults-that-met-a-write"), (long) exercise.faultsThatMetAWrite());
    return map;
  }

  private List<String> shapes(boolean hadEffect) {
    return judged.recorded().testedFaults().stream()
        .filter(fault -> fault.notReal().isEmpty() == hadEffect)
        .map(fault -> fault.kind() + ":" + fault.shape())
        .distinct()
        .toList();
  }

  private static boolean isCrash(TestFinding finding) {
    FindingKind kind = finding.type().kind();
    return finding.failsTest() && (kind == FindingKind.CRASH || kind == FindingKind.RECOVERY);
  }

  private Map<Keyword, Object> counterexample(TestFinding finding) {
    if (judged.counterexample().isPresent()) {
      return ResultsFormatter.counterexample(judged.counterexample().orElseThrow());
    }
    Map<Keyword, Object> map = new LinkedHashMap<>();
    map.put(Keyword.of("key"), null);
    map.put(Keyword.of("kind"), finding.type().label());
    map.put(Keyword.of("sentence"), summary.sentence(finding));
    map.put(Keyword.of("operations"), List.of());
    return map;
  }

  private Map<Keyword, Object> finding(TestFinding finding) {
    Map<Keyword, Object> map = new LinkedHashMap<>();
    map.put(Keyword.of("type"), EdnRecords.keyword(finding.type()));
    map.put(Keyword.of("kind"), EdnRecords.keyword(finding.type().kind()));
    map.put(Keyword.of("standing"), EdnRecords.keyword(finding.standing()));
    map.put(Keyword.of("affects-verdict?"), finding.affectsVerdict());
    map.put(Keyword.of("tags"), FindingTags.of(finding));
    Optional<FailureLead> lead = summary.lead(finding).filter(it -> finding.type().isOfHistory());
    map.put(Keyword.of("nodes"), lead.map(FailureLead::nodes).orElse(finding.nodes()));
    summary.observation(finding).ifPresent(it -> map.put(Keyword.of("observation"), it));
    if (finding.nanos() < Long.MAX_VALUE) {
      map.put(Keyword.of("time-nanos"), finding.nanos());
    }
    judged
        .incidentOf(finding)
        .ifPresent(it -> map.put(Keyword.of("incident"), EdnRecords.toEdn(it.causeWindow())));
    map.put(Keyword.of("title"), judged.text().title(finding));
    map.put(Keyword.of("sentence"), summary.sentence(finding));
    map.put(Keyword.of("group"), FindingGroup.of(finding, judged.evidence()));
    map.put(Keyword.of("declaration"), finding.declaration().map(Declaration::line).orElse(null));
    return map;
  }

  private Map<Keyword, Object> cause(TestFinding finding) {
    Map<Keyword, Object> map = new LinkedHashMap<>();
    map.put(Keyword.of("symptom"), judged.text().title(finding));
    map.put(Keyword.of("group"), FindingGroup.of(finding, judged.evidence()));
    map.put(Keyword.of("allowed?"), finding.standing() == Standing.ALLOWED);
    return map;
  }

  private static Map<Keyword, Object> unsynced(UnsyncedFile unsynced) {
    Map<Keyword, Object> map = new LinkedHashMap<>();
    map.put(Keyword.of("words"), UnsyncedText.sentence(unsynced));
    map.put(Keyword.of("node"), unsynced.node());
    map.put(Keyword.of("file"), unsynced.file().path());
    map.put(Keyword.of("bytes"), unsynced.file().bytes());
    map.put(Keyword.of("unforced-seconds"), unsynced.file().seconds());
    map.put(Keyword.of("power-failed-nanos"), unsynced.cutNanos());
    map.put(Keyword.of("lost"), unsynced.file().isLost());
    return map;
  }

  private static Map<Keyword, Object> exercise(Exercise exercise) {
    Map<Keyword, Object> map = new LinkedHashMap<>();
    map.put(Keyword.of("words"), exercise.sentence());
    map.put(Keyword.of("served-share"), exercise.servedShare());
    map.put(Keyword.of("available-share"), exercise.availableShare());
    map.put(Keyword.of("majority-share"), exercise.majorityShare());
    map.put(
        Keyword.of("possible-served-share"),
        exercise.possibleServedShare().stream().boxed().findFirst().orElse(null));
    map.put(Keyword.of("silences"), exercise.silences().stream().map(ResultsMap::silence).toList());
    map.put(Keyword.of("resolution-nanos"), exercise.resolutionNanos());
    map.put(Keyword.of("key-outage"), EdnRecords.toEdn(exercise.keyOutage()));
    map.put(
        Keyword.of("elections"),
        exercise.elections() == Exercise.UNKNOWN ? null : (long) exercise.elections());
    map.put(Keyword.of("restarts"), (long) exercise.restarts());
    map.put(Keyword.of("faults"), (long) exercise.faults());
    map.put(Keyword.of("faults-that-met-a-write"), (long) exercise.faultsThatMetAWrite());
    return map;
  }

  private static Map<Keyword, Object> silence(Silence silence) {
    Map<Keyword, Object> map = new LinkedHashMap<>();
    map.put(Keyword.of("of"), silence.kind());
    map.put(Keyword.of("words"), silence.words());
    map.put(Keyword.of("start-nanos"), silence.startNanos());
    map.put(Keyword.of("length-nanos"), silence.lengthNanos());
    map.put(Keyword.of("majority-nanos"), silence.majorityNanos());
    return map;
  }

  private Map<Keyword, Object> fault(FaultRecord fault) {
    Map<Keyword, Object> map = new LinkedHashMap<>();
    map.put(Keyword.of("kind"), Keyword.of(fault.kind()));
    map.put(Keyword.of("shape"), fault.shape());
    map.put(Keyword.of("words"), fault.target());
    map.put(Keyword.of("mechanism"), fault.mechanism());
    map.put(Keyword.of("start-nanos"), fault.startNanos());
    judged
        .recorded()
        .evidenceOf(fault)
        .flatMap(InjectedFault::effectNanos)
        .ifPresent(nanos -> map.put(Keyword.of("effect-nanos"), nanos));
    map.put(Keyword.of("end-nanos"), fault.endNanos());
    if (!fault.notReal().isEmpty()) {
      map.put(Keyword.of("not-real"), fault.notReal());
    }
    return map;
  }
}
