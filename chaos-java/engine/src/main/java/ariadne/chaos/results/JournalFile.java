package ariadne.chaos.results;

import ariadne.chaos.analysis.CoverageGoal;
import ariadne.chaos.analysis.FinalReadPhase;
import ariadne.chaos.analysis.HistoryPrefix;
import ariadne.chaos.analysis.JournalEntries.ClientTotals;
import ariadne.chaos.analysis.JournalEntries.ClusterTotals;
import ariadne.chaos.analysis.JournalEntries.FaultStart;
import ariadne.chaos.analysis.JournalEntries.Interruption;
import ariadne.chaos.analysis.JournalEntries.LabFailure;
import ariadne.chaos.analysis.JournalEntries.NemesisTotals;
import ariadne.chaos.analysis.JournalEntries.PhaseStart;
import ariadne.chaos.analysis.JournalEntries.RoundStart;
import ariadne.chaos.analysis.JournalEntries.WorkloadEnd;
import ariadne.chaos.analysis.LinkEffects;
import ariadne.chaos.analysis.OccurredFault;
import ariadne.chaos.analysis.ReplicaChecks.ComparedCopy;
import ariadne.chaos.analysis.ReplicaChecks.RotationResult;
import ariadne.chaos.analysis.RequestCoverage.KeyCoverage;
import ariadne.chaos.analysis.SkippedFault;
import ariadne.chaos.evidence.DivergenceAlarm;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.Obstacle;
import ariadne.chaos.evidence.QuorumTrial.QuorumIsolation;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryCheck;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.evidence.UnsyncedFile;
import ariadne.chaos.report.ElectedLeader;
import ariadne.chaos.report.NodeState;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.service.LabDelays;
import ariadne.chaos.workload.AnswerRules;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.command.BadInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files {@code journal.edn} and {@code history.edn}, which grow while a round runs. Each has
 * one entry per line. A write that fails is repeated at the same place, so each file is always a
 * prefix of its entries.
 */
public final class JournalFile {
  public static final String NAME = "journal.edn";
  static final String HISTORY = "history.edn";
  private static final String HEADER = "[:format 1]";

  /** The types of entries by their stored names. Chains and messages are not stored here. */
  private static final Map<Class<? extends Record>, String> TYPES =
      Map.ofEntries(
          Map.entry(StoredPlan.class, "plan"),
          Map.entry(CoverageGoal.class, "goal"),
          Map.entry(RoundStart.class, "start"),
          Map.entry(PhaseStart.class, "phase"),
          Map.entry(RecordedRequest.class, "request"),
          Map.entry(AnswerRules.class, "answers"),
          Map.entry(FaultStart.class, "fault-start"),
          Map.entry(OccurredFault.class, "fault-end"),
          Map.entry(SkippedFault.class, "fault-skipped"),
          Map.entry(NodeRun.class, "process"),
          Map.entry(ElectedLeader.class, "leader"),
          Map.entry(HostState.class, "host"),
          Map.entry(LabDelays.class, "stalls"),
          Map.entry(WorkloadEnd.class, "workload-end"),
          Map.entry(Interruption.class, "interruption"),
          Map.entry(DivergenceAlarm.class, "alarm"),
          Map.entry(LabFailure.class, "lab-failure"),
          Map.entry(RecoveryCheck.class, "recovery"),
          Map.entry(RotationResult.class, "rotation"),
          Map.entry(NodeState.class, "final-state"),
          Map.entry(FinalReadPhase.class, "final-reads"),
          Map.entry(ComparedCopy.class, "copy"),
          Map.entry(KeyCoverage.class, "keys"),
          Map.entry(QuorumIsolation.class, "quorum"),
          Map.entry(UnsyncedFile.class, "unsynced"),
          Map.entry(LinkEffects.class, "traffic"),
          Map.entry(NemesisTotals.class, "nemesis"),
          Map.entry(ClientTotals.class, "clients"),
          Map.entry(ClusterTotals.class, "cluster"),
          Map.entry(RunNote.class, "note"),
          Map.entry(Obstacle.class, "obstacle"),
          Map.entry(JournalEnd.class, "end"));

  /** The last entry, with the numbers of the entries before it. */
  public record JournalEnd(long journalEntries, long historyEntries) {}

  private final Path directory;
  private final RoundJournal journal;
  private final LongFunction<List<Op>> history;
  private final Map<String, Long> sizes = new HashMap<>();
  private int entries;
  private long operations;

  /**
   * @param history returns the entries of the history from an index on
   */
  public JournalFile(Path directory, RoundJournal journal, LongFunction<List<Op>> history) {
    this.directory = directory;
    this.journal = journal;
    this.history = history;
  }

  /** Appends the new entries. The journal is written first, so it covers the stored history. */
  public void flush() throws IOException {
    List<Op> ops = history.apply(operations);
    List<Record> added = journal.since(entries);
    if (entries == 0) {
      append(HISTORY, Stream.empty()); // It may be that of the previous round.
    }
    append(NAME, Stream.concat(Stream.of(HEADER).filter(it -> entries == 0), lines(added)));
    entries += added.size();
    append(HISTORY, ops.stream().map(HistoryWriter::line));
    operations += ops.size();
  }

  /** Appends the new entries for the last time, and then the end. */
  public void end() throws IOException {
    flush();
    long stored =
        journal.since(0).stream()
            .limit(entries)
            .filter(it -> TYPES.containsKey(it.getClass()))
            .count();
    append(NAME, lines(List.of(new JournalEnd(stored, operations))));
  }

  private static Stream<String> lines(List<Record> entries) {
    return entries.stream()
        .filter(it -> TYPES.containsKey(it.getClass()))
        .map(it -> Edn.print(List.of(Keyword.of(TYPES.get(it.getClass())), EdnRecords.toEdn(it))));
  }

  private void append(String name, Stream<String> lines) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(directory.resolve(name).toFile(), "rw")) {
      file.setLength(sizes.getOrDefault(name, 0L));
      file.seek(file.length());
      file.write(
          lines
              .map(it -> it + "\n")
              .collect(Collectors.joining())
              .getBytes(StandardCharsets.UTF_8));
      sizes.put(name, file.length());
    }
  }

  /**
   * Reads the journal in the directory of a test, without a last line that is incomplete.
   *
   * @throws BadInput if it is malformed, has another format, or lacks entries before its end
   */
  public static RoundJournal read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    List<String> lines = new String(completeLines(file), StandardCharsets.UTF_8).lines().toList();
    Map<Object, Class<? extends Record>> types = new HashMap<>();
    TYPES.forEach((type, name) -> types.put(Keyword.of(name), type));
    RoundJournal journal = new RoundJournal();
    BadInput.require(
        !lines.isEmpty() && lines.getFirst().equals(HEADER),
        file
            + " can't be read: it does not begin with "
            + HEADER
            + "; a later release may read it");
    for (int i = 1; i < lines.size(); i++) {
      try {
        if (!(Edn.parse(lines.get(i)) instanceof List<?> entry
            && entry.size() == 2
            && types.containsKey(entry.getFirst()))) {
          throw new IllegalArgumentException("this is no entry");
        }
        journal.add(EdnRecords.fromEdn(types.get(entry.getFirst()), entry.getLast()));
      } catch (EdnException | IllegalArgumentException e) {
        throw new BadInput(file + " can't be read: line " + (i + 1) + ": " + e.getMessage());
      }
    }
    BadInput.require(
        journal.last(JournalEnd.class).stream()
            .allMatch(it -> it.journalEntries == lines.size() - 2),
        file + " can't be read: some of its entries are missing");
    return journal;
  }

  /**
   * Reads the history beside a journal. Its open operations become indeterminate.
   *
   * @throws BadInput if it is malformed, or shorter than the journal says
   */
  static List<Op> readHistory(Path directory, RoundJournal journal) throws IOException {
    Path file = directory.resolve(HISTORY);
    BadInput.require(Files.exists(file), file + " is missing");
    // A node may have crashed before the workload, and a kill may have cut the last line.
    InputStream lines =
        journal.has(JournalEnd.class)
            ? Files.newInputStream(file)
            : new ByteArrayInputStream(completeLines(file));
    List<Op> ops;
    try (lines) {
      ops = lines.available() == 0 ? List.of() : HistoryReader.read(lines, file.toString()).ops();
    }
    long recorded = journal.last(JournalEnd.class).map(JournalEnd::historyEntries).orElse(0L);
    BadInput.require(
        ops.size() >= recorded,
        "%s is incomplete: it has %d of the %d entries that the test recorded"
            .formatted(file, ops.size(), recorded));
    return HistoryPrefix.completed(ops);
  }

  private static byte[] completeLines(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] != '\n') {
      length--;
    }
    return Arrays.copyOf(bytes, length);
  }
}
