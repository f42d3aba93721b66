package ariadne.cli;

import ariadne.client.AriadneClient;
import ariadne.client.CollectedKeys;
import ariadne.client.Outcome;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import ariadne.command.TextFile;
import ariadne.kv.ResultKind;
import ariadne.kv.SingleKeyWrite;
import ariadne.process.BlockFormatter;
import ariadne.receipt.Receipt;
import ariadne.receipt.ReceiptException;
import ariadne.receipt.ReceiptStatement;
import ariadne.receipt.TrustedKeys;
import ariadne.receipt.VerifierKey;
import ariadne.wire.WireLimits;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that print a trust file and verify a receipt. */
final class ReceiptCommands {
  private ReceiptCommands() {}

  @Command(name = "keys", description = "Print the trust file: the members' public keys.")
  static final class ChainKeysCommand extends ClusterCommand {
    @Mixin private OutputOption format;

    @Override
    int run(ClusterSession session) {
      ResultPrinter output = new ResultPrinter(format.json());
      Map<String, Object> fields = new LinkedHashMap<>();
      Outcome<CollectedKeys> outcome = AriadneClient.await(session.client().memberKeys());
      if (!(outcome instanceof Outcome.Ok<CollectedKeys> ok)) {
        return output.printFailedRead(fields, outcome);
      }
      TrustedKeys trusted = ok.value().trusted();
      fields.put("cluster", trusted.cluster());
      fields.put("epoch", trusted.epoch());
      fields.put("threshold", trusted.threshold());
      fields.put("keys", trusted.keys().stream().map(VerifierKey::toString).toList());
      output.print(fields, trusted.text().strip());
      ok.value().missing().forEach(why -> output.printWarning("a key is missing: " + why));
      return Main.DONE;
    }
  }

  @Command(name = "receipt", description = "Verify a receipt offline, and print what it states.")
  static final class ChainReceiptCommand implements Subcommand {
    @Parameters(paramLabel = "FILE", description = "A receipt from put, cas or delete.")
    private Path file;

    @Option(
        names = "--keys",
        paramLabel = "KEYS",
        required = true,
        description = "The trust file, as chain keys prints it.")
    private Path keys;

    @Mixin private OutputOption format;

    @Override
    public Integer call() {
      ResultPrinter output = new ResultPrinter(format.json());
      TrustedKeys trusted = readKeys();
      try {
        Receipt receipt = Receipt.parse(TextFile.read(file, "receipt"));
        print(
            receipt.statement(),
            receipt.verify(trusted).stream().map(VerifierKey::member).toList(),
            output);
        return Main.DONE;
      } catch (ReceiptException e) {
        return output.printError(
            new LinkedHashMap<>(Map.of("valid", false)),
            file + " is rejected: " + e.getMessage(),
            Main.NOT_DONE);
      }
    }

    private TrustedKeys readKeys() {
      try {
        return TrustedKeys.parse(TextFile.read(keys, "trust file"));
      } catch (ReceiptException e) {
        throw new BadInput(
            "--keys " + keys + ": " + e.getMessage() + "; ./ariadne chain keys prints one");
      }
    }

    private static void print(
        ReceiptStatement statement, List<String> signers, ResultPrinter output) {
      SingleKeyWrite write = statement.write();
      Map<String, Object> fields = new LinkedHashMap<>(Map.of("valid", true));
      fields.put("cluster", statement.cluster());
      fields.put("height", statement.position().height());
      fields.put("index", statement.position().index());
      fields.put("hash", statement.blockHash());
      fields.putAll(TransactionJson.of(write));
      fields.put("outcome", statement.outcome().word());
      fields.put("signers", signers);
      output.print(
          fields,
          String.join(
              "\n",
              "valid receipt, signed by " + String.join(", ", signers),
              "cluster  " + statement.cluster(),
              "block    " + statement.position().height() + ":" + statement.blockHash(),
              "request  "
                  + new BlockFormatter(WireLimits.STANDARD).formatCommand(write.command(), ""),
              "outcome  "
                  + statement.outcome().word()
                  + (statement.outcome() == ResultKind.OK
                      ? ""
                      : " (the request changed nothing)")));
    }
  }
}
