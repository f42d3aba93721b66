package ariadne.cli;

import ariadne.audit.BlockId;
import ariadne.audit.ChainCoverage;
import ariadne.audit.KeyHistoryReader;
import ariadne.audit.ReplayedBlock;
import ariadne.audit.ReplayedTransaction;
import ariadne.audit.StateDifference;
import ariadne.audit.StateFinding;
import ariadne.audit.StateReport;
import ariadne.chain.HeightRange;
import ariadne.command.Main;
import ariadne.command.ShellQuotes;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.process.BlockFormatter;
import ariadne.process.StateFindingText;
import ariadne.wire.WireLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints blocks, key histories and covered ranges, as text or JSON. */
final class ChainPrinter {
  private static final int MAX_TEXT_OPERATIONS = 128;
  private static final int MAX_TEXT_VALUE_BYTES = 1000;

  private final ResultPrinter output;
  private final BlockFormatter formatter;

  ChainPrinter(ResultPrinter output) {
    this(output, ShellQuotes::quote);
  }

  private ChainPrinter(ResultPrinter output, Function<byte[], String> quote) {
    this.output = output;
    this.formatter =
        new BlockFormatter(WireLimits.STANDARD, MAX_TEXT_OPERATIONS, MAX_TEXT_VALUE_BYTES, quote);
  }

  ChainPrinter withSyntax(KeySyntax syntax) {
    return new ChainPrinter(output, syntax::quote);
  }

  void printWarning(String warning) {
    output.printWarning(warning);
  }

  void printError(String error) {
    output.printError(error);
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
      fields.put(
          "transactions",
          block.transactions().stream()
              .map(each -> TransactionJson.of(each, block.removed().get(each.position())))
              .toList());
      output.printJson(fields);
      return;
    }
    output.out().println("block  " + block.id() + "\nparent " + block.parent());
    for (ReplayedTransaction each : block.transactions()) {
      output.out().println(line(each));
      for (Bytes key : block.removed().get(each.position())) {
        output.out().println("    removed " + formatter.formatValue(key));
      }
    }
    if (block.transactions().isEmpty()) {
      output
          .out()
          .println(
              block.restore()
                  ? "(the state restored from a backup)"
                  : "(a new leader's empty block)");
    }
  }

  void printEntry(KeyHistoryReader.KeyHistoryEntry entry, boolean withKey) {
    ReplayedTransaction cause = entry.cause();
    Bytes value = entry.after() == null ? null : entry.after().value();
    if (!output.json()) {
      String after =
          (withKey ? formatter.formatValue(entry.key()) + " " : "") + formatter.formatValue(value);
      output
          .out()
          .println(
              (cause == null ? entry.height() + "  snapshot" : line(cause))
                  + (cause == null || entry.changed() ? "  => " + after : ""));
      return;
    }
    Map<String, Object> fields = cause == null ? new LinkedHashMap<>() : TransactionJson.of(cause);
    if (cause == null) {
      fields.put("height", entry.height());
      fields.put("operation", "snapshot");
    }
    if (withKey) {
      TransactionJson.putIfPresent(fields, "affectedKey", entry.key());
    }
    if (entry.after() != null) {
      fields.put("changed", entry.changed());
      TransactionJson.putIfPresent(fields, "after", value);
    }
    output.printJson(fields);
  }

  private String line(ReplayedTransaction replayed) {
    ExecutedRequest executed = replayed.executed();
    String outcome =
        executed == null
            ? " (outcome unknown)"
            : executed.repeat()
                ? " (no effect: a retry of " + executed.position() + ")"
                : BlockFormatter.failure(executed.result());
    return replayed.position()
        + "  "
        + formatter.formatCommand(replayed.transaction().command(), "")
        + outcome;
  }

  int printCoverage(String verb, ChainCoverage coverage, boolean allowGaps) {
    return printCoverage(verb, coverage, allowGaps, Map.of(), "");
  }

  /**
   * Prints what was and was not verified, and returns the exit code.
   *
   * @param anchor a block that the chain was found to contain, or null
   * @param nodes whose blocks were read
   * @param state null if no keys were compared
   */
  int printVerification(
      ChainCoverage coverage,
      boolean allowGaps,
      BlockId anchor,
      List<String> nodes,
      StateReport state) {
    Map<String, Object> fields = new LinkedHashMap<>();
    String text = "";
    if (anchor != null) {
      fields.put("against", anchor.toString());
      text += "\nblock " + anchor.height() + " has the expected hash";
    }
    fields.put("readFrom", nodes);
    if (!nodes.isEmpty()) {
      text += "\nread one copy of each block, from " + String.join(", ", nodes);
    }
    fields.put(
        "state",
        state == null ? null : state.findings().stream().map(ChainPrinter::fields).toList());
    int code = printCoverage("verified", coverage, allowGaps, fields, text + "\n" + text(state));
    if (state != null && !state.failures().isEmpty()) {
      output.printError("the state failed verification; keep the data directories as evidence");
      return Main.NOT_DONE;
    } else if (state != null
        && code == Main.DONE
        && state.has(StateFinding.StateVerdict.UNAVAILABLE)) {
      output.printError("a part of the state could not be read; try again when all nodes respond");
      return Main.UNKNOWN;
    }
    return code;
  }

  private int printCoverage(
      String verb,
      ChainCoverage coverage,
      boolean allowGaps,
      Map<String, Object> moreFields,
      String moreText) {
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
    fields.putAll(moreFields);
    output.print(fields, text + moreText);
    if (coverage.gaps().isEmpty()) {
      return Main.DONE;
    }
    String gap = "gap: this source lacks " + text(coverage.gaps());
    if (allowGaps) {
      output.printWarning(gap);
      return Main.DONE;
    }
    output.printError(gap + "; try another node's data directory or an earlier export");
    return Main.NOT_DONE;
  }

  private static String text(StateReport state) {
    if (state == null) {
      return "keys and values: not checked; --state compares them with the chain";
    }
    Stream<String> hidden =
        state.coverage().gaps().isEmpty()
            ? Stream.empty()
            : Stream.of("keys and values from the snapshot after a gap: not checked");
    Stream<String> lines =
        state.findings().isEmpty()
            ? Stream.of(
                "stored keys and values: not checked, since this source has no snapshot"
                    + " to compare (an export gets them from chain export --state)")
            : state.findings().stream().map(StateFindingText::of);
    return Stream.concat(hidden, lines).collect(Collectors.joining("\n"));
  }

  private static String text(List<HeightRange> ranges) {
    return ranges.isEmpty()
        ? "no blocks"
        : ranges.stream().map(HeightRange::toString).collect(Collectors.joining(", "));
  }

  private static List<List<Long>> pairs(List<HeightRange> ranges) {
    return ranges.stream().map(range -> List.of(range.first(), range.last())).toList();
  }

  private static Map<String, Object> fields(StateFinding finding) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", finding.node());
    fields.put(
        "subject", finding.subject() == StateFinding.StateSubject.SNAPSHOT ? "snapshot" : "live");
    fields.put("height", finding.height());
    fields.put("replayedFrom", finding.base());
    fields.put("verdict", finding.verdict().name().toLowerCase(Locale.ROOT));
    if (finding.difference() instanceof StateDifference.KeyMismatch key) {
      TransactionJson.putIfPresent(fields, "key", key.key());
      TransactionJson.putIfPresent(
          fields, "expected", key.expected() == null ? null : key.expected().value());
      TransactionJson.putIfPresent(
          fields, "found", key.found() == null ? null : key.found().value());
    }
    fields.put("message", StateFindingText.of(finding));
    return fields;
  }

  private static Map<String, Object> fields(BlockId block) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("height", block.height());
    fields.put("hash", block.hex());
    return fields;
  }
}
