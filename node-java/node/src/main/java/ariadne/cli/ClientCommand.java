package ariadne.cli;

import ariadne.command.Arguments;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import ariadne.kv.Bytes;
import ariadne.settings.ClusterFile;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The interactive shell of a client. */
@Command(name = "client", description = "Open an interactive shell for get, put, delete and cas.")
public final class ClientCommand implements Subcommand {
  private static final List<String> COMMANDS =
      List.of("get", "put", "delete", "cas", "status", "nominate", "help", "quit");
  private static final String ABSENT = "--absent";
  private static final String HELP =
      """
      get KEY                  read, linearizably
      put KEY VALUE            write
      delete KEY               delete
      cas KEY OLD NEW          write NEW if KEY holds OLD
      cas KEY --absent NEW     write NEW if there is no KEY
      status                   status of each node
      nominate NODE            ask a node to campaign
      help, quit
      """;

  @Mixin private ClusterOption cluster;

  @Mixin private KeyOptions options;

  @Option(
      names = "--id",
      paramLabel = "N",
      defaultValue = "1",
      description = "Client number; client N connects to node N first.")
  private int id;

  private ClusterSession session;
  private ResultPrinter output;
  private KeyOperations keys;

  @Override
  public Integer call() throws Exception {
    if (id < 1) {
      throw new BadInput("--id " + id + ": clients are numbered from 1");
    }
    options.syntax().requireOneSyntax();
    ClusterFile file = cluster.load();
    Path history = cluster.directory().resolve(".client-" + id + ".history");
    output = new ResultPrinter(System.out, System.out, options.json());
    try (ClusterSession opened = new ClusterSession(file, id)) {
      session = opened;
      keys = new KeyOperations(session, options, output, null);
      new Shell("client " + id + "> ", history, COMMANDS, System.out)
          .loop(this::run, why -> output.printError(new LinkedHashMap<>(), why, Main.BAD_INPUT));
    }
    return Shell.isPiped() ? keys.worstFailure() : Main.DONE;
  }

  private void run(String line) {
    String command = line.split("\\s+", 2)[0];
    String rest = line.substring(command.length()).strip();
    switch (command) {
      case "help" -> output.out().print(HELP + options.syntax().help());
      case "status" -> new ClusterStatus(session).print(output);
      case "nominate" -> session.nominate(rest, output);
      case "get" -> keys.get(words(command, rest, "KEY").getFirst());
      case "delete" -> keys.delete(words(command, rest, "KEY").getFirst());
      case "put" -> {
        List<Bytes> words = words(command, rest, "KEY VALUE");
        keys.put(words.get(0), words.get(1));
      }
      case "cas" -> {
        List<Bytes> words = words(command, rest, "KEY OLD NEW");
        boolean absent = words.get(1).equals(options.syntax().bytes(ABSENT));
        keys.cas(words.get(0), absent ? null : words.get(1), words.get(2));
      }
      default ->
          throw new BadInput(
              "unknown command "
                  + command
                  + Arguments.suggestion(command, COMMANDS).orElse("; try help"));
    }
  }

  /** Splits the arguments, and checks their number. */
  private List<Bytes> words(String command, String rest, String expected) {
    List<Bytes> words = options.syntax().split(rest);
    if (words.size() != expected.split(" ").length) {
      throw new BadInput(command + " needs " + expected + "; try help");
    }
    return words;
  }
}
