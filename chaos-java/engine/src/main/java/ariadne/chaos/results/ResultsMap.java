package ariadne.chaos.results;

import static ariadne.chaos.evidence.EdnRecords.keyword;
import static ariadne.chaos.evidence.EdnRecords.toEdn;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.analysis.RecordedTest;
import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.analysis.TestTally;
import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.Obstacle;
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
record ResultsMap(JudgedTest judged, TestSummary summary) {
  /** The result, and the measurements behind it. */
  EdnMap results(RunResult result) {
    RecordedTest recorded = judged.recorded();
    EdnMap map = new EdnMap(ResultsFormatter.map(judged.report()));
    if (judged.validity() == Validity.INVALID) {
      map = map.with("counterexample", counterexample(judged.decisive().orElseThrow()));
    } else if (judged.validity() == Validity.UNKNOWN) {
      map = map.with("why", result.reason());
    }
    List<TestFinding> findings = judged.findings();
    List<Obstacle> obstacles = Judge.obstacles(judged.evidence());
    List<String> crashes =
        findings.stream().filter(ResultsMap::isCrash).map(summary::sentence).toList();
    List<UnsyncedFile> unsynced = judged.unsynced().notable();
    map =
        map.with("summary", result.summary())
            .with("findings", findings.stream().map(this::finding).toList())
            .withOptional(
                "cause", judged.decisive().filter(TestFinding::failsTest).map(this::cause))
            .with("obstacles", toEdn(obstacles.stream().map(Obstacle::kind).toList()))
            .with("exercised", exercise(judged.test().exercise()))
            .with("coverage", toEdn(recorded.coverage()))
            .with("reached", toEdn(result.coverage().reached()))
            .with("crashes", crashes)
            .with("oddities", judged.analysis().anomalies())
            .with("longest-silence-nanos", judged.test().outageNanos())
            .with("unforced", unsynced.stream().map(ResultsMap::unsynced).toList())
            .with("events", new EventCoverage(recorded.cluster().events()).toEdn())
            .with("missed-events", recorded.nemesis().missedEvents())
            .with("skipped-faults", (long) recorded.skippedFaults().size())
            .with("skipped", toEdn(recorded.skippedFaults()))
            .with("lab-stalls", toEdn(recorded.delays().stalls()))
            .with("dropped-packets", recorded.links().traffic().droppedPackets());
    if (recorded.timeScale().isSlow()) {
      map = map.with(RunResult.SLOW_KEY, recorded.timeScale().latencyNanos());
    }
    if (!recorded.links().lateMessages().isEmpty()) {
      map = map.with("late-messages", toEdn(recorded.links().lateMessages()));
    }
    PlayedSteps steps = recorded.nemesis().steps();
    if (!steps.attempts().isEmpty()) {
      map = map.with("scenarios", toEdn(PlayedSteps.scenarios(recorded)));
      map = map.with("passes", steps.passes()).with("complete-passes", steps.completePasses());
    }
    if (judged.plan().pacesFailovers() || recorded.nemesis().failovers().isolations() > 0) {
      map = map.with("failovers", toEdn(recorded.nemesis().failovers()));
      map = map.with("freezes", toEdn(recorded.nemesis().freezes()));
    }
    if (!recorded.replicas().equals(ReplicaChecks.NONE)) {
      map = map.with("replicas", toEdn(recorded.replicas()));
    }
    map = map.with("nemesis", judged.test().faults().stream().map(this::fault).toList());
    return result.addTo(map);
  }

  /** A line of {@code rounds.edn}. */
  EdnMap round(List<String> workloads) {
    Exercise exercise = judged.test().exercise();
    Map<Keyword, Long> kinds = new LinkedHashMap<>();
    summary.faultCounts().forEach((kind, count) -> kinds.put(Keyword.of(kind), (long) count));
    EdnMap map =
        EdnMap.EMPTY
            .with("seed", judged.plan().seed())
            .with("pace", keyword(judged.plan().pace()).name())
            .with("workload", judged.plan().workload())
            .with("workloads", workloads)
            .with("valid?", judged.validity().toEdn());
    if (judged.validity() == Validity.UNKNOWN) {
      map = map.with("suspected?", judged.decisive().isPresent()).with("why", summary.why());
    }
    return map.with("worked-nanos", judged.test().workedNanos())
        .with("operations", (long) judged.analysis().report().stats().all().total())
        .with("served-share", exercise.servedShare())
        .with("events", new EventCoverage(judged.recorded().cluster().events()).toEdn())
        .with("nodes", (long) judged.plan().nodes())
        .with("coverage", toEdn(judged.recorded().coverage()))
        .with("faults", kinds)
        .with("took-effect", List.copyOf(TestTally.of(judged.recorded()).faults().keySet()))
        .with("shapes", shapes(true))
        .with("ineffective", shapes(false))
        .with("faults-that-met-a-write", (long) exercise.faultsThatMetAWrite());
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

  private Map<?, ?> counterexample(TestFinding finding) {
    if (judged.counterexample().isPresent()) {
      return ResultsFormatter.counterexample(judged.counterexample().orElseThrow());
    }
    return EdnMap.EMPTY
        .with("key", null)
        .with("kind", finding.type().label())
        .with("sentence", summary.sentence(finding))
        .with("operations", List.of())
        .map();
  }

  private Map<?, ?> finding(TestFinding finding) {
    return EdnMap.EMPTY
        .with("type", keyword(finding.type()))
        .with("kind", keyword(finding.type().kind()))
        .with("standing", keyword(finding.standing()))
        .with("affects-verdict?", finding.affectsVerdict())
        .with("tags", FindingTags.of(finding))
        .with("nodes", summary.lead(finding).map(FailureLead::nodes).orElse(finding.nodes()))
        .withOptional("observation", summary.observation(finding))
        .withOptional("time-nanos", Optional.of(finding.nanos()).filter(it -> it < Long.MAX_VALUE))
        .withOptional("incident", judged.incidentOf(finding).map(it -> toEdn(it.causeWindow())))
        .with("title", judged.text().title(finding))
        .with("sentence", summary.sentence(finding))
        .with("group", FindingGroup.of(finding, judged.evidence()))
        .with("declaration", finding.declaration().map(Declaration::line).orElse(null))
        .map();
  }

  private Map<?, ?> cause(TestFinding finding) {
    return EdnMap.EMPTY
        .with("symptom", judged.text().title(finding))
        .with("group", FindingGroup.of(finding, judged.evidence()))
        .with("allowed?", finding.standing() == Standing.ALLOWED)
        .map();
  }

  private static Map<?, ?> unsynced(UnsyncedFile unsynced) {
    return EdnMap.EMPTY
        .with("words", UnsyncedText.sentence(unsynced))
        .with("node", unsynced.node())
        .with("file", unsynced.file().path())
        .with("bytes", unsynced.file().bytes())
        .with("unforced-seconds", unsynced.file().seconds())
        .with("power-failed-nanos", unsynced.cutNanos())
        .with("lost", unsynced.file().isLost())
        .map();
  }

  private static Map<?, ?> exercise(Exercise exercise) {
    Double possible = exercise.possibleServedShare().stream().boxed().findFirst().orElse(null);
    Long elections = exercise.elections() == Exercise.UNKNOWN ? null : (long) exercise.elections();
    return EdnMap.EMPTY
        .with("words", exercise.sentence())
        .with("served-share", exercise.servedShare())
        .with("available-share", exercise.availableShare())
        .with("majority-share", exercise.majorityShare())
        .with("possible-served-share", possible)
        .with("silences", exercise.silences().stream().map(ResultsMap::silence).toList())
        .with("resolution-nanos", exercise.resolutionNanos())
        .with("key-outage", toEdn(exercise.keyOutage()))
        .with("elections", elections)
        .with("restarts", (long) exercise.restarts())
        .with("faults", (long) exercise.faults())
        .with("faults-that-met-a-write", (long) exercise.faultsThatMetAWrite())
        .map();
  }

  private static Map<?, ?> silence(Silence silence) {
    return EdnMap.EMPTY
        .with("of", silence.kind())
        .with("words", silence.words())
        .with("start-nanos", silence.startNanos())
        .with("length-nanos", silence.lengthNanos())
        .with("majority-nanos", silence.majorityNanos())
        .map();
  }

  private Map<?, ?> fault(FaultRecord fault) {
    Optional<InjectedFault> injected = judged.recorded().evidenceOf(fault);
    return EdnMap.EMPTY
        .with("kind", Keyword.of(fault.kind()))
        .with("shape", fault.shape())
        .with("words", fault.target())
        .with("mechanism", fault.mechanism())
        .with("start-nanos", fault.startNanos())
        .withOptional("effect-nanos", injected.flatMap(InjectedFault::effectNanos))
        .with("end-nanos", fault.endNanos())
        .withOptional("not-real", Optional.of(fault.notReal()).filter(it -> !it.isEmpty()))
        .map();
  }
}
