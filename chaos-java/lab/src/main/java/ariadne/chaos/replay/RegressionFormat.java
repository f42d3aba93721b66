package ariadne.chaos.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.chaos.results.TestReach;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.shell.ShellText;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import ariadne.command.TextFile;
import ariadne.faults.schedule.ScheduleParser;
import ariadne.faults.steps.FaultSchedule;
import ariadne.text.TextReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes the text of a {@link RegressionFile}.
 *
 * <pre>
 * ariadne replay 2
 * directory ..
 * --target mykv
 * --nodes 3 --pace failover --time-limit 20
 * finding wrong answers: stale state
 * failed 3 of 3 checksum 5d1c09a2
 * reached 2 passes, 3 failovers, 410 writes contract 0b4c81f7
 * step isolate leader until write + 0.3
 * loop
 * </pre>
 */
public final class RegressionFormat {
  private static final String FIRST_LINE = "ariadne replay 2";
  private static final String FORMAT_1 = "ariadne replay 1";
  private static final Pattern KEYWORD =
      Pattern.compile("[ \\t]*(?:['\"](?=--))?(--|#|(?:directory|finding|failed|reached)\\b|)");
  private static final Pattern RATE =
      Pattern.compile("failed (\\d{1,6}) of (\\d{1,6})(?: checksum (\\p{XDigit}{8}))?");
  private static final Pattern REACH =
      Pattern.compile(
          "reached (\\d{1,15}) passes, (\\d{1,15}) failovers, (\\d{1,15}) writes"
              + "(?: contract (\\p{XDigit}{8}))?");

  private final Path place;
  private final boolean isFormat1;
  private final Consumer<List<String>> optionCheck;
  private final List<String> comments = new ArrayList<>();
  private final List<String> options = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();
  private final List<Integer> faultNumbers = new ArrayList<>();
  private Path directory;
  private String finding = "";
  private Measurement measured = Measurement.NONE;

  /** Null if the rate was written by hand. */
  private String checksum;

  private RegressionFormat(Path place, String firstLine, Consumer<List<String>> optionCheck) {
    this.place = place;
    this.directory = place;
    this.isFormat1 = firstLine.equals(FORMAT_1);
    this.optionCheck = optionCheck;
    if (!isFormat1 && !firstLine.equals(FIRST_LINE)) {
      throw new IllegalArgumentException(
          firstLine.matches("ariadne replay \\d+")
              ? "a newer release has written this regression file; upgrade Ariadne"
              : firstLine.equals(FaultSchedule.FIRST_LINE)
                  ? "this schedule names no database; run it with test --schedule"
                  : "the first line of a regression file must be \"" + FIRST_LINE + "\"");
    }
  }

  /**
   * Reads a file.
   *
   * @param optionCheck gets the words of each line of options, and may throw {@link BadInput}
   * @throws BadInput if the file is missing or malformed
   */
  public static RegressionFile read(Path file, Consumer<List<String>> optionCheck)
      throws IOException {
    String text = TextFile.read(file, "regression file");
    try {
      return parse(text, file.toRealPath().getParent(), optionCheck);
    } catch (IllegalArgumentException e) {
      throw new BadInput(file + ": " + e.getMessage());
    }
  }

  /**
   * @param place the directory of the file
   * @throws IllegalArgumentException if the text is malformed; the message names the line
   */
  static RegressionFile parse(String text, Path place, Consumer<List<String>> optionCheck) {
    String first = text.lines().findFirst().orElse("");
    RegressionFormat reader = new RegressionFormat(place, ScheduleParser.words(first), optionCheck);
    for (int start = first.length() + 1, number = 2; start < text.length(); ) {
      try {
        int end = reader.readLine(text, start, number);
        number += 1 + (int) text.substring(start, end).chars().filter(it -> it == '\n').count();
        start = end + 1;
      } catch (IllegalArgumentException | BadInput e) {
        throw new IllegalArgumentException("line " + number + ": " + e.getMessage(), e);
      }
    }
    return reader.file();
  }

  /** Returns the end of the line, which may have been continued. */
  private int readLine(String text, int start, int number) {
    Matcher matcher = KEYWORD.matcher(text).region(start, text.length());
    String keyword = matcher.lookingAt() ? matcher.group(1) : "";
    // A schedule has its own quotes, and format 1 had none outside its options.
    boolean isPlain = keyword.isEmpty() || (isFormat1 && keyword.matches("directory|finding"));
    ShellText.ShellLine line = ShellText.line(text, start, isPlain);
    String words = String.join(" ", line.words());
    String rest = words.substring(Math.min(words.length(), keyword.length() + 1));
    String value = isPlain ? rest.strip() : rest;
    line.comment().ifPresent(comments::add);
    switch (keyword) {
      case "#" -> {}
      case "--" -> {
        optionCheck.accept(line.words());
        line.words().forEach(it -> options.add(isFormat1 ? PathReferences.ofFormat1(it) : it));
      }
      case "directory" -> directory = place.resolve(value).normalize();
      case "finding" -> finding = value;
      case "failed" -> readRate(matched(RATE, words, "failed 3 of 4"));
      case "reached" -> readReach(matched(REACH, words, "reached " + TestReach.NONE.text()));
      default -> {
        if (!words.isEmpty()) {
          faults.add(words + "\n");
          faultNumbers.add(number);
        }
      }
    }
    return line.end();
  }

  private static Matcher matched(Pattern pattern, String line, String example) {
    Matcher words = pattern.matcher(line);
    if (!words.matches()) {
      throw new IllegalArgumentException("\"" + line + "\" must be like: " + example);
    }
    return words;
  }

  private void readRate(Matcher words) {
    FailureRate rate =
        new FailureRate(Integer.parseInt(words.group(1)), Integer.parseInt(words.group(2)));
    measured = new Measurement(rate, measured.reached(), measured.contract());
    checksum = words.group(3);
  }

  private void readReach(Matcher words) {
    IntToLongFunction count = group -> Long.parseLong(words.group(group));
    TestReach reach =
        new TestReach(count.applyAsLong(1), count.applyAsLong(2), count.applyAsLong(3));
    measured =
        new Measurement(measured.rate(), Optional.of(reach), Objects.toString(words.group(4), ""));
  }

  private RegressionFile file() {
    RegressionFile file = withFaults(faults.size());
    problem(file).ifPresent(this::refuseSchedule);
    if (!measured.rate().isMeasured() || (checksum != null && !checksum.equals(file.checksum()))) {
      return file;
    }
    // In format 1, a pace drew no faults, so this rate was measured without any.
    boolean hadNoFaults = isFormat1 && checksum != null && file.drawsFaults();
    return (hadNoFaults ? file.withFaults("") : file).with(measured);
  }

  private RegressionFile withFaults(int count) {
    ReplayOptions values =
        ReplayOptions.of(Secrets.hideArguments(options)).expanded(new PathReferences(directory));
    String lines = String.join("", faults.subList(0, count));
    return new RegressionFile(comments, directory, values, finding, Measurement.NONE, lines);
  }

  private static Optional<String> problem(RegressionFile file) {
    try {
      var _ = file.schedule();
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Bisects the schedule for the first line with which it has this problem. */
  private void refuseSchedule(String problem) {
    int good = 0;
    for (int bad = faults.size(); bad - good > 1; ) {
      int middle = (good + bad) / 2;
      if (problem(withFaults(middle)).equals(Optional.of(problem))) {
        bad = middle;
      } else {
        good = middle;
      }
    }
    throw new IllegalArgumentException("line " + faultNumbers.get(good) + ": " + problem);
  }

  /**
   * Writes a file, with paths that are relative to it.
   *
   * @throws BadInput if the file would read back as another test
   */
  public static void write(RegressionFile file, Path path) throws IOException {
    Path place = Files.createDirectories(path.toAbsolutePath().getParent()).toRealPath();
    String text = text(file, place);
    BadInput.require(
        readsBack(text, place, file),
        path + " was not saved, because it would not read back as the same test");
    Files.writeString(path, text);
  }

  private static boolean readsBack(String text, Path place, RegressionFile file) {
    try (Reader in = new TextReader(new ByteArrayInputStream(text.getBytes(UTF_8)))) {
      return parse(in.readAllAsString(), place, _ -> {}).equals(file);
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }

  static String text(RegressionFile file, Path place) {
    List<String> lines = new ArrayList<>(List.of(FIRST_LINE));
    lines.addAll(file.comments());
    Path directory = file.directory();
    lines.add(line("directory", place.equals(directory) ? "." : "" + place.relativize(directory)));
    lines.addAll(file.options().contracted(new PathReferences(directory)).lines());
    if (!file.finding().isEmpty()) {
      lines.add(line("finding", file.finding()));
    }
    FailureRate rate = file.rate();
    if (rate.isMeasured()) {
      lines.add(
          "failed %d of %d checksum %s".formatted(rate.failed(), rate.runs(), file.checksum()));
    }
    String contract = file.measurement().contract();
    file.measurement()
        .reached()
        .map(it -> "reached " + it.text() + (contract.isEmpty() ? "" : " contract " + contract))
        .ifPresent(lines::add);
    return String.join("\n", lines) + "\n\n" + file.faults();
  }

  /** Single spaces need no quotes. */
  private static String line(String keyword, String value) {
    String words = ShellQuotes.words(List.of(value.split(" ", -1)));
    return keyword + (words.equals(" " + value) ? words : " " + ShellQuotes.quote(value));
  }
}
