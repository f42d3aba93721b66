package ariadne.cli;

import ariadne.audit.BlockId;
import ariadne.audit.ChainCoverage;
import ariadne.audit.KeyHistoryReader;
import ariadne.audit.ReplayedBlock;
import ariadne.audit.ReplayedTransaction;
import ariadne.chain.HeightRange;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.process.BlockFormatter;
import ariadne.wire.WireLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints blocks, key histories and covered ranges, as text or JSON. */
final class ChainPrinter {
  private static final int MAX_TEXT_OPERATIONS = 128;
  private static final int MAX_TEXT_VALUE_BYTES = 1000;
  private static final BlockFormatter TEXT =
      new BlockFormatter(WireLimits.STANDARD, MAX_TEXT_OPERATIONS, MAX_TEXT_VALUE_BYTES);

  private final ResultPrinter output;

  ChainPrinter(ResultPrinter output) {
    this.output = output;
  }

  void printHead(String cluster, BlockId head) {
    Map<String, Object> fields = fields(head);
    fields.put("cluster", cluster);
    output.print(fields, head.toString());
  }

  void printBlock(ReplayedBlock block) {
    if (output.json()) {
      Map<String, Object> fields = fields(block.id());
      fields.put("parent", block.parent().hex());
      fields.put("restore", block.restore());
      fields.put("transactions", block.transactions().stream().map(TransactionJson::of).toList());
      output.printJson(fields);
      return;
    }
    output.out().println("block  " + block.id() + "\nparent " + block.parent());
    block.transactions().forEach(each -> output.out().println(line(each)));
    if (block.transactions().isEmpty()) {
      output
          .out()
          .println(
              block.restore()
                  ? "(the state restored from a backup)"
                  : "(a new leader's empty block)");
    }
  }

  void printEntry(KeyHistoryReader.KeyHistoryEntry entry) {
    ReplayedTransaction cause = entry.cause();
    Bytes value = entry.after() == null ? null : entry.after().value();
    if (!output.json()) {
      output
          .out()
          .println(
              (cause == null ? entry.height() + "  snapshot" : line(cause))
                  + (cause == null || entry.changed() ? "  => " + TEXT.formatValue(value) : ""));
      return;
    }
    Map<String, Object> fields = cause == null ? new LinkedHashMap<>() : TransactionJson.of(cause);
    if (cause == null) {
      fields.put("height", entry.height());
      fields.put("operation", "snapshot");
    }
    if (entry.after() != null) {
      fields.put("changed", entry.changed());
      TransactionJson.putIfPresent(fields, "after", value);
    }
    output.printJson(fields);
  }

  private static String line(ReplayedTransaction replayed) {
    ExecutedRequest executed = replayed.executed();
    String outcome =
        executed == null
            ? " (outcome unknown)"
            : executed.repeat()
                ? " (no effect: a retry of " + executed.position() + ")"
                : BlockFormatter.failure(executed.result());
    return replayed.position()
        + "  "
        + TEXT.formatCommand(replayed.transaction().command(), "")
        + outcome;
  }

  int printCoverage(String verb, ChainCoverage coverage, boolean allowGaps) {
    return printCoverage(verb, coverage, allowGaps, null);
  }

  /**
   * Prints the covered range, and returns the exit code.
   *
   * @param anchor a block that the chain was found to contain, or null
   */
  int printCoverage(String verb, ChainCoverage coverage, boolean allowGaps, BlockId anchor) {
    Map<String, Object> fields = fields(coverage.head());
    fields.put("cluster", coverage.cluster());
    fields.put("covered", pairs(coverage.ranges()));
    fields.put("gaps", pairs(coverage.gaps()));
    fields.put("transactionCount", coverage.transactions());
    String text =
        verb
            + " "
            + text(coverage.ranges())
            + " of "
            + coverage.cluster()
            + "\n"
            + coverage.transactions()
            + (coverage.transactions() == 1 ? " transaction" : " transactions")
            + ", up to "
            + coverage.head();
    if (anchor != null) {
      fields.put("against", anchor.toString());
      text += "\nblock " + anchor.height() + " has the expected hash";
    }
    output.print(fields, text);
    if (coverage.gaps().isEmpty()) {
      return Main.DONE;
    }
    String gap = "gap: this source lacks " + text(coverage.gaps());
    if (allowGaps) {
      output.printWarning(gap);
      return Main.DONE;
    }
    output.printError(gap + "; try a node's data directory, which includes its archive");
    return Main.NOT_DONE;
  }

  private static String text(List<HeightRange> ranges) {
    return ranges.isEmpty()
        ? "no blocks"
        : ranges.stream().map(HeightRange::toString).collect(Collectors.joining(", "));
  }

  private static List<List<Long>> pairs(List<HeightRange> ranges) {
    return ranges.stream().map(range -> List.of(range.first(), range.last())).toList();
  }

  private static Map<String, Object> fields(BlockId block) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("height", block.height());
    fields.put("hash", block.hex());
    return fields;
  }
}
