package ariadne.chaos.cli;

import ariadne.chaos.targets.KnownTargets;
import ariadne.chaos.targets.TargetNodes;
import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows that the lab finds what was published about real databases. */
@Command(
    name = "known-bugs",
    description = "Reproduce known bugs and limits of real databases, each with a control test.")
public final class KnownBugsCommand implements Subcommand {
  private static final String WORDS_OF_A_LINE = "(.{1,76})(?: |$)";

  /** No option and no command of a shell: the words may not begin with a dash. */
  private static final Pattern LINE =
      Pattern.compile("([0-2])\\s+([1-9]\\d?)\\s+(?:\"([^\"-][^\"]*)\"\\s+)?(\\S.*)");

  @Option(names = "--list", description = "List the tests without running them.")
  private boolean list;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Directory for the results (default: ${DEFAULT-VALUE}).")
  private Path store;

  @Parameters(
      paramLabel = "NAME",
      arity = "0..*",
      description = "The databases to test (default: all).")
  private List<String> names = List.of();

  /**
   * A line of the file {@code known-bugs} in the folder of a database.
   *
   * @param comment what it shows, and where that was published
   * @param exitCode expected
   * @param tries tests until another verdict counts
   * @param reason words of the sentence that is expected, with a | between those of several that
   *     will do; empty if any will do
   */
  record KnownBug(
      String target, List<String> comment, int exitCode, int tries, String reason, String options) {
    String command() {
      return Launcher.named("./ariadne test --target ") + target + " " + options;
    }

    /** What is wrong with a verdict; empty if it is the expected one. */
    String objection(int gotExitCode, String sentence) {
      if (gotExitCode != exitCode) {
        return "NOT " + exitCode + " AS EXPECTED";
      }
      String oneLine = sentence.replaceAll("\\s+", " ");
      return Arrays.stream(reason.split("[|]")).anyMatch(words -> oneLine.contains(words.strip()))
          ? ""
          : "BUT FOR ANOTHER REASON: expected \"" + reason + "\"";
    }
  }

  @Override
  public Integer call() throws Exception {
    List<KnownBug> bugs = new ArrayList<>();
    for (String name : names.isEmpty() ? KnownTargets.names() : names) {
      Path file = KnownTargets.folder(Path.of(name)).resolve("known-bugs");
      if (Files.exists(file)) {
        bugs.addAll(parse(name, Files.readAllLines(file)));
      } else if (!names.isEmpty()) {
        throw new BadInput("no bug of " + name + " is known here");
      }
    }
    List<String> table = new ArrayList<>();
    boolean asExpected = true;
    for (KnownBug bug : bugs) {
      if (!list) {
        asExpected &= runOrSkip(bug, table);
      } else {
        table.add(String.format("%8d  %s", bug.exitCode(), bug.command()));
      }
    }
    System.out.println(list ? "expected  command" : "expected  got  seconds  command");
    table.forEach(System.out::println);
    return asExpected ? Main.DONE : Main.NOT_DONE;
  }

  /** Who names no database does not miss one that can't be had on this machine. */
  boolean runOrSkip(KnownBug bug, List<String> table) throws IOException, InterruptedException {
    try {
      return run(bug, table);
    } catch (BadInput e) {
      if (!names.isEmpty() || !e.getMessage().endsWith(TargetNodes.NOT_HERE)) {
        throw e;
      }
      System.out.println("    skipped: " + e.getMessage() + "\n");
      table.add(String.format("%8d  skipped       %s", bug.exitCode(), bug.command()));
      table.add(" ".repeat(24) + "^ " + e.getMessage());
      return true;
    }
  }

  /** Whether the verdict is the expected one. Adds a line to the table. */
  private boolean run(KnownBug bug, List<String> table) throws IOException, InterruptedException {
    bug.comment().forEach(line -> System.out.println("# " + line));
    System.out.println(bug.command());
    int tries = 0;
    long seconds = 0;
    TestProcess.TestResult result;
    String objection;
    do {
      tries++;
      result =
          TestProcess.run(
              TestOptions.parse(bug.options()).target(bug.target()).store(store).resolve());
      seconds += result.seconds();
      objection = bug.objection(result.exitCode(), result.sentence());
    } while (!objection.isEmpty() && tries < bug.tries());
    System.out.print(result.sentence().replaceAll(WORDS_OF_A_LINE, "    $1\n"));
    System.out.printf(
        "    exit code %d, %s; %d s%s%n%n",
        result.exitCode(),
        objection.isEmpty() ? "as expected" : objection,
        seconds,
        tries == 1 ? "" : " and " + tries + " tries");
    table.add(
        String.format(
            "%8d  %3d  %7d  %s", bug.exitCode(), result.exitCode(), seconds, bug.command()));
    if (!objection.isEmpty()) {
      table.add(" ".repeat(24) + "^ " + objection);
    }
    return objection.isEmpty();
  }

  /**
   * Reads the table of a database.
   *
   * @throws BadInput if a line is none
   */
  static List<KnownBug> parse(String target, List<String> lines) {
    List<KnownBug> bugs = new ArrayList<>();
    List<String> comment = new ArrayList<>();
    for (String line : lines) {
      Matcher matcher = LINE.matcher(line.strip());
      if (line.startsWith("#")) {
        comment.add(line.substring(1).strip());
      } else if (matcher.matches()) {
        bugs.add(
            new KnownBug(
                target,
                List.copyOf(comment),
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                matcher.group(3) == null ? "" : matcher.group(3),
                matcher.group(4)));
        comment.clear();
      } else if (line.isBlank()) {
        comment.clear();
      } else {
        throw new BadInput(
            "known-bugs of "
                + target
                + ": a line is an exit code, tries, words of the verdict in quotes or none, and"
                + " options, not: "
                + line);
      }
    }
    return bugs;
  }
}
