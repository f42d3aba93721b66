package ariadne.cli;

import ariadne.command.BadInput;
import ariadne.kv.Bytes;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that does one operation on a key. */
abstract class KeyCommands extends ClusterCommand {
  @Parameters(index = "0", paramLabel = "KEY", description = "The key, as text.")
  private String key;

  @Mixin private KeyOptions options;

  @Override
  final int run(ClusterSession session) {
    return run(
        new KeyOperations(session, options, new ResultPrinter(options.json()), receiptFile()),
        syntax().bytes(key));
  }

  abstract int run(KeyOperations keys, Bytes key);

  final KeySyntax syntax() {
    return options.syntax();
  }

  /** Null if no receipt is wanted. */
  Path receiptFile() {
    return null;
  }

  /** A command that changes a key. */
  abstract static class KeyWriteCommand extends KeyCommands {
    @Option(
        names = "--receipt",
        paramLabel = "FILE",
        description =
            "Save a receipt that a quorum has signed. Exit code 3 means that the write"
                + " succeeded but has no receipt.")
    private Path receipt;

    @Override
    Path receiptFile() {
      return receipt;
    }
  }

  @Command(name = "get", description = "Read the value of a key. The read is linearizable.")
  public static final class GetCommand extends KeyCommands {
    @Override
    int run(KeyOperations keys, Bytes key) {
      return keys.get(key);
    }
  }

  @Command(name = "put", description = "Set the value of a key.")
  public static final class PutCommand extends KeyWriteCommand {
    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "VALUE",
        description =
            "The value, as text. If omitted, it is read from standard input as raw bytes.")
    private String value;

    @Override
    int run(KeyOperations keys, Bytes key) {
      return keys.put(key, value == null ? readStandardInput() : syntax().bytes(value));
    }

    private Bytes readStandardInput() {
      int limit = WireLimits.STANDARD.valueBytes();
      byte[] read = {};
      if (!Boolean.getBoolean("ariadne.terminal")) {
        try {
          read = System.in.readNBytes(limit + 1);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
      if (read.length == 0) {
        throw new BadInput("put needs KEY VALUE, or the value on standard input");
      } else if (read.length > limit) {
        throw new BadInput(
            "standard input has more than the " + limit + " bytes that a value may have");
      }
      return syntax().bytes(read);
    }
  }

  @Command(name = "delete", description = "Delete a key and report whether it existed.")
  public static final class DeleteCommand extends KeyWriteCommand {
    @Override
    int run(KeyOperations keys, Bytes key) {
      return keys.delete(key);
    }
  }

  @Command(
      name = "cas",
      customSynopsis = {
        "ariadne cas [OPTIONS] KEY OLD NEW",
        "       ariadne cas [OPTIONS] KEY --absent NEW"
      },
      description =
          "Compare and set: write NEW if the current value of KEY is OLD or, with --absent, if KEY"
              + " does not exist.")
  public static final class CasCommand extends KeyWriteCommand {
    @Parameters(
        index = "1..*",
        arity = "1..2",
        paramLabel = "OLD NEW",
        description = "The expected value and the new value.")
    private List<String> values;

    @Option(names = "--absent", description = "Write only if the key does not exist.")
    private boolean absent;

    @Override
    int run(KeyOperations keys, Bytes key) {
      if (values.size() != (absent ? 1 : 2)) {
        throw new BadInput("cas needs KEY OLD NEW, or KEY --absent NEW");
      }
      return keys.cas(
          key, absent ? null : syntax().bytes(values.getFirst()), syntax().bytes(values.getLast()));
    }
  }
}
