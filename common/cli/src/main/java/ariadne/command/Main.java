package ariadne.command;

import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Runs one of the commands on the class path. Exit codes are those of Jepsen. */
@Command(
    name = "ariadne",
    description =
        "A replicated key-value store whose log is a blockchain, and the fault-injection lab that"
            + " tests it.")
public final class Main {
  /** Done. For a test: valid. */
  public static final int DONE = 0;

  /** Not done. For a test: invalid. */
  public static final int NOT_DONE = 1;

  /** The outcome is unknown. For a test: whether it is valid. */
  public static final int UNKNOWN = 2;

  /** The user made a mistake. */
  public static final int BAD_INPUT = 254;

  /** The command itself failed. */
  public static final int FAILED = 255;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help and exit.")
  private boolean help;

  private Main() {}

  /** Runs one command and exits. */
  public static void main(String[] args) {
    // By name, since some commands run without Log4j.
    System.getProperties()
        .putIfAbsent("log4j2.configurationFactory", "ariadne.command.LogConfigurationFactory");
    int notDone = Integer.getInteger(ChildJvm.NOT_DONE_PROPERTY, NOT_DONE);
    int exitCode = FAILED;
    try {
      exitCode = run(args);
    } catch (OutOfMemoryError e) {
      System.err.println("ariadne: the heap is too small to start; raise ARIADNE_HEAP");
    } catch (RuntimeException | Error e) {
      System.err.println("ariadne: cannot load its classes (" + e + "); build or unpack it again");
    } finally {
      // After an uncaught error, even one while printing, the JVM would exit with 1.
      System.exit(exitCode == NOT_DONE ? notDone : exitCode);
    }
  }

  /** Runs one command and returns its exit code. */
  public static int run(String... args) {
    if (args.length == 2 && isPlain(args[1])) {
      for (QuickCommand command : ServiceLoader.load(QuickCommand.class)) {
        if (command.name().equals(args[0])) {
          return runQuickly(command, args[1]);
        }
      }
    }
    return run(commandLine(matchingCommands(args)), args);
  }

  /** Whether a word is no option, and needs none of the checks of {@link Arguments}. */
  private static boolean isPlain(String word) {
    return !word.startsWith("-") && StandardCharsets.US_ASCII.newEncoder().canEncode(word);
  }

  private static int runQuickly(QuickCommand command, String operand) {
    try {
      command.setOperand(operand);
      return command.call();
    } catch (Exception e) {
      System.err.println(errorLine(command.mask(message(e))));
      return exitCode(e);
    } catch (Error e) {
      return fail(command, e);
    }
  }

  /** Runs this command, which need not be on the class path. */
  public static int run(Subcommand command, String... args) {
    return run(commandLine(List.of(command)), args);
  }

  /** The class of the requested command; all classes if none has that name. */
  private static List<Class<? extends Subcommand>> matchingCommands(String... args) {
    List<Class<? extends Subcommand>> all =
        ServiceLoader.load(Subcommand.class).stream()
            .<Class<? extends Subcommand>>map(ServiceLoader.Provider::type)
            .toList();
    // Picocli takes longer to read all commands than most commands run.
    return all.stream()
        .filter(command ->
            args.length > 0 && command.getAnnotation(Command.class).name().equals(args[0]))
        .findFirst()
        .<List<Class<? extends Subcommand>>>map(List::of)
        .orElse(all);
  }

  /** A command line of these commands, given as objects or classes. */
  private static CommandLine commandLine(List<?> commands) {
    CommandLine commandLine = new CommandLine(new Main());
    // Picocli would not call the model transformer of one that it makes itself.
    commands.forEach(command -> commandLine.addSubcommand(new CommandLine(command)));
    commandLine.getSubcommands().values().forEach(HelpLayout::install);
    return commandLine;
  }

  private static int run(CommandLine commandLine, String... args) {
    CommandLine named = args.length == 0 ? null : commandLine.getSubcommands().get(args[0]);
    Subcommand filter = named != null && named.getCommand() instanceof Subcommand it ? it : () -> 0;
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setExpandAtFiles(false); // An argument @x is a plain text, not a file of arguments.
    commandLine.setParameterExceptionHandler((e, arguments) -> {
      printError(e.getCommandLine(), filter.mask(Arguments.errorMessage(e)));
      return BAD_INPUT;
    });
    commandLine.setExecutionExceptionHandler((e, command, result) -> {
      printError(command, filter.mask(message(e)));
      return exitCode(e);
    });
    try {
      String[] words = filter.hide(List.of(args)).toArray(String[]::new);
      Arguments.requireReadable(words);
      Arguments.dashWarnings(commandLine.getCommandSpec(), List.of(words))
          .forEach(warning -> printError(commandLine, "warning: " + filter.mask(warning)));
      return commandLine.execute(words);
    } catch (BadInput e) {
      printError(commandLine, filter.mask(e.getMessage()));
      return BAD_INPUT;
    } catch (Error e) {
      return fail(filter, e);
    }
  }

  private static int exitCode(Exception e) {
    return e instanceof BadInput ? BAD_INPUT : FAILED;
  }

  /** The JVM would exit with 1, which means "not done" or "invalid". */
  private static int fail(Subcommand command, Error e) {
    String advice = e instanceof OutOfMemoryError ? "; raise ARIADNE_HEAP" : "";
    System.err.println(command.mask("ariadne: failed: " + e) + advice);
    return FAILED;
  }

  private static void printError(CommandLine command, String message) {
    command.getErr().println(errorLine(message));
  }

  private static String errorLine(String message) {
    return "ariadne: " + Launcher.named(message);
  }

  /** What happened, without names of classes where it can be said in words. */
  public static String message(Exception e) {
    return switch (e) {
      case NoSuchFileException missing -> "there is no file " + missing.getFile();
      case AccessDeniedException denied -> "no permission for " + denied.getFile();
      case FileAlreadyExistsException taken -> taken.getFile() + " already exists";
      case FileSystemException file when file.getReason() != null ->
          file.getFile() + ": " + file.getReason();
      default -> e.getMessage() == null ? e.toString() : e.getMessage();
    };
  }
}
