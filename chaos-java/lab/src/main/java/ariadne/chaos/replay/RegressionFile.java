package ariadne.chaos.replay;

import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.faults.steps.FaultSchedule;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A regression test: the options and faults with which a bug shows, and how often it did. {@link
 * RegressionFormat} reads and writes it.
 *
 * @param comments each begins with {@code #}
 * @param directory in which the tests run; absolute
 * @param finding the {@link FindingGroup} of the bug; empty for any failure
 * @param faults the lines of a schedule file, without its first line
 */
public record RegressionFile(
    List<String> comments,
    Path directory,
    ReplayOptions options,
    String finding,
    Measurement measurement,
    String faults) {

  /** The name of the file in the directory of a test. */
  public static final String NAME = "replay.txt";

  /** The time limit of a file that names none, unless it draws its faults. */
  public static final int DEFAULT_SECONDS = 20;

  public RegressionFile {
    comments = List.copyOf(comments);
    options = options.withTargetIn(directory);
    finding = FindingGroup.withoutPaths(finding);
  }

  public FailureRate rate() {
    return measurement.rate();
  }

  /** Identifies the faults, the load and the checks, since a rate holds only for those. */
  String checksum() {
    String load =
        ReplayOptions.OF_LOAD.stream()
            .filter(option -> !option.equals("--seed"))
            .sorted()
            .map(option -> options.value(option).orElse(""))
            .toList()
            .toString();
    String checks = String.join(" ", options.contracted(new PathReferences(directory)).ofChecks());
    return checksum(faults.replaceAll("#.*|\\s", "") + load + checks);
  }

  public static String checksum(String text) {
    CRC32 sum = new CRC32();
    sum.update(text.getBytes(StandardCharsets.UTF_8));
    return "%08x".formatted(sum.getValue());
  }

  /** Whether it has no schedule, and asks for the faults that {@code test} would draw. */
  public boolean drawsFaults() {
    return faults.isEmpty()
        && options
            .value("--nemesis")
            .map(it -> !it.equals("none"))
            .orElse(options.value("--pace").isPresent());
  }

  /** Whether its faults happen once, however long the test lasts. */
  boolean hasFixedTimes() {
    return !faults.isEmpty() && faults.lines().noneMatch(it -> it.matches("(loop|repeat)\\b.*"));
  }

  public int seconds() {
    int usual = drawsFaults() ? TestSpec.DEFAULT_SECONDS : DEFAULT_SECONDS;
    return options
        .value("--time-limit")
        .filter(it -> it.matches("[1-9]\\d{0,4}"))
        .map(Integer::parseInt)
        .orElseGet(() -> FaultSchedule.secondsFor(faults, usual));
  }

  /** The text of its schedule file. */
  public String scheduleText() {
    return FaultSchedule.FIRST_LINE + "\n" + faults;
  }

  public FaultSchedule schedule() {
    return FaultSchedule.parse(scheduleText(), seconds() * 1000L);
  }

  public RegressionFile with(Measurement other) {
    return new RegressionFile(comments, directory, options, finding, other, faults);
  }

  /** The same with exactly these faults. If there are none, its pace draws none either. */
  public RegressionFile withFaults(String lines) {
    return changedTo(
        directory, lines.isEmpty() ? options.with("--nemesis", "none") : options, lines);
  }

  RegressionFile withSeconds(int limit) {
    return limit == seconds() ? this : withOptions(options.with("--time-limit", limit));
  }

  public RegressionFile withOptions(ReplayOptions others) {
    return changedTo(directory, others, faults);
  }

  /** The same with other options, for a test in the current directory. */
  public RegressionFile withOptionsHere(ReplayOptions others) {
    return changedTo(Path.of("").toAbsolutePath(), others, faults);
  }

  /** The same with the options of a command, whose paths are relative to its own directory. */
  public RegressionFile with(ReplayOptions given) {
    Path here = Path.of("").toAbsolutePath();
    return changedTo(
        given.value("--start").isPresent() ? here : directory,
        options.replacedBy(given.withTargetIn(here)),
        faults);
  }

  private RegressionFile changedTo(Path place, ReplayOptions others, String lines) {
    RegressionFile other = new RegressionFile(comments, place, others, finding, measurement, lines);
    return other.checksum().equals(checksum()) ? other : other.with(Measurement.NONE);
  }

  /** Whether a test shows the file's bug, or an anomaly that can have the same cause. */
  public boolean isShownBy(RunResult result) {
    return findingIn(result).isPresent();
  }

  public Optional<StoredFinding> findingIn(RunResult result) {
    return result.failures().stream()
        .filter(it -> finding.isEmpty() || FindingGroup.areRelated(finding, it.group()))
        .findFirst();
  }

  boolean isShownExactlyBy(RunResult result) {
    return result.failures().stream()
        .anyMatch(it -> finding.isEmpty() || FindingGroup.areSame(finding, it.group()));
  }

  /** Lets a test go on after another bug, unless it would then never stop early. */
  public StopGoal goal() {
    return FindingGroup.isOfLostWrites(finding) ? StopGoal.ANY : exactGoal();
  }

  StopGoal exactGoal() {
    return finding.isEmpty() ? StopGoal.ANY : new StopGoal(List.of(finding));
  }

  /** A sentence for each thing that another machine needs to replay the written file. */
  public List<String> warnings(Path file) {
    PathReferences paths = new PathReferences(directory);
    Stream<String> local =
        options.contracted(paths).words().stream()
            .flatMap(paths::localPaths)
            .map(it -> file + " names " + it + ", which another machine may not have");
    Stream<String> variables =
        RunResult.variablesNote(String.join(" ", options.words())).stream()
            .map(it -> file + " has no secrets; to replay it, set " + it.text());
    return Stream.concat(local, variables).toList();
  }
}
