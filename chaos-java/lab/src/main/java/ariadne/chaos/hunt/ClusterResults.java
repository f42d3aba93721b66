package ariadne.chaos.hunt;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.results.RunNotes;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.results.StoredRounds;
import ariadne.chaos.results.StoredSettings;
import ariadne.chaos.verdict.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the files of a cluster's test as lines of the journal.
 *
 * @param folder of the hunt; paths in the journal are relative to it
 */
record ClusterResults(Path folder, RoundLoads loads) {

  /** A line for each round that the cluster has finished, even if it was cut off later. */
  List<EdnMap> rounds(long cluster, Path store) throws IOException {
    List<EdnMap> rounds = new ArrayList<>();
    if (!Files.exists(store)) {
      return rounds;
    }
    try (Stream<Path> files = Files.find(store, 3, (file, of) -> file.endsWith("rounds.edn"))) {
      for (Path file : files.toList()) {
        for (EdnMap line : StoredRounds.read(file.getParent())) {
          Map<Object, Object> round = new LinkedHashMap<>(HuntLine.of(HuntLine.ROUND).map());
          round.putAll(line.map());
          rounds.add(byWorkload(new EdnMap(round)).with("cluster", cluster));
        }
      }
    }
    return rounds;
  }

  private EdnMap byWorkload(EdnMap round) {
    return round
        .with("variant", round.text("workload"))
        .with("workload", loads.workloadOf(round.text("workload")))
        .with(
            "workloads",
            round.texts("workloads").stream().map(loads::workloadOf).distinct().toList());
  }

  /** A line for each group of findings of the last round; none if that was valid. */
  List<EdnMap> outcome(Path test) throws IOException {
    RunResult result = RunResult.read(test);
    if (result.failures().isEmpty()) {
      return result.validity() == Validity.VALID
          ? List.of()
          : List.of(noVerdict(result.reason(), test));
    }
    StoredSettings options = StoredSettings.read(test);
    Map<String, EdnMap> lines = new LinkedHashMap<>();
    for (StoredFinding finding : result.failures()) {
      boolean isSuspected = finding.standing() == Standing.SUSPECTED;
      lines.putIfAbsent(
          finding.group(),
          HuntLine.of(isSuspected ? HuntLine.SUSPICION : HuntLine.FAILURE)
              .with("symptom", finding.title())
              .with("group", finding.group())
              .with("tags", finding.tags())
              .with("unsynced", RunNotes.texts(result.notes(), NoteKind.UNSYNCED))
              .with("allowed?", finding.standing() == Standing.ALLOWED)
              .with("declaration", finding.declaration())
              .with("sentence", finding.sentence())
              .with("workload", loads.workloadOf(options.workload()))
              .with("seed", options.seed())
              .with("kinds", List.copyOf(result.coverage().faults().keySet()))
              .with("directory", relative(test))
              .with("finding", (long) result.failures().indexOf(finding)));
    }
    return List.copyOf(lines.values());
  }

  /** The findings of a test that stored its verdict just before the hunt stopped it. */
  List<EdnMap> outcomeOfStopped(Path store) throws IOException {
    Path test = store.resolve("latest");
    return Files.exists(test) && !RunResult.read(test).failures().isEmpty()
        ? outcome(test)
        : List.of();
  }

  EdnMap noVerdict(String why, Path files) throws IOException {
    return HuntLine.of(HuntLine.NO_VERDICT)
        .with("why", why)
        .with("directory", relative(Files.createDirectories(files)));
  }

  String relative(Path path) throws IOException {
    return folder.toRealPath().relativize(path.toRealPath()).toString();
  }
}
