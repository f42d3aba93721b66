package ariadne.process;

import ariadne.command.ShellQuotes;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Compare;
import ariadne.kv.KeyRange;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.paxos.Block;
import ariadne.server.RecentResults;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints a block in one line. */
public final class BlockFormatter {
  private final TransactionCodec transactions;
  private final int maxTransactions;
  private final int maxValueBytes;
  private final Function<byte[], String> quote;

  /** Prints whole blocks. */
  public BlockFormatter(WireLimits limits) {
    this(limits, Integer.MAX_VALUE, Integer.MAX_VALUE);
  }

  /**
   * Shortens long blocks.
   *
   * @param shownTransactions printed of one block, at most
   * @param shownBytes printed of a key or a value, at most
   */
  public BlockFormatter(WireLimits limits, int shownTransactions, int shownBytes) {
    this(limits, shownTransactions, shownBytes, ShellQuotes::quote);
  }

  /** The same with other quotes than a shell's, for keys and values that are not shortened. */
  public BlockFormatter(
      WireLimits limits, int shownTransactions, int shownBytes, Function<byte[], String> quote) {
    this.quote = quote;
    this.transactions = new TransactionCodec(limits);
    this.maxTransactions = shownTransactions;
    this.maxValueBytes = shownBytes;
  }

  /** The requests alone. */
  String format(Block block) {
    return format(block, (command, at) -> "");
  }

  /** The requests, with a note on each that failed or may have failed. */
  String format(Block block, RecentResults results) {
    return format(
        block,
        (command, at) ->
            results
                .at(at)
                .map(BlockFormatter::failure)
                .orElse(isConditional(command) ? " (outcome unknown)" : ""));
  }

  private static boolean isConditional(Command command) {
    return command instanceof Command.Cas
        || command instanceof Command.Transact transact && !transact.txn().comparisons().isEmpty();
  }

  /** A note to append to a request; empty if it succeeded. */
  public static String failure(Result result) {
    return switch (result) {
      case Result.Mismatch mismatch -> " (failed: the key had another value)";
      case Result.Committed txn -> txn.succeeded() ? "" : " (the comparison failed)";
      case Result.Aborted aborted -> " (aborted: " + words(aborted.reason()) + ")";
      case Result.Rejected rejected -> " (rejected: " + words(rejected.reason()) + ")";
      case Result.Absent absent -> " (not found)";
      case Result.Done done -> "";
      case Result.Reconfigured reconfigured -> "";
    };
  }

  private static String words(Enum<?> reason) {
    return reason.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private String format(Block block, BiFunction<Command, Position, String> note) {
    return String.format("%6d %s <- %s ", block.height(), block.hash(), block.parent())
        + formatRequests(block, true, note);
  }

  /** The requests of a block, without their ids. */
  String formatRequests(Block block) {
    return formatRequests(block, false, (command, at) -> "");
  }

  /** An encoded request, without its id. */
  String formatRequest(byte[] transaction) {
    try {
      return formatCommand(transactions.decode(transaction).command(), "");
    } catch (WireException e) {
      return "?? " + e.getMessage();
    }
  }

  private String formatRequests(
      Block block, boolean withIds, BiFunction<Command, Position, String> note) {
    StringBuilder line = new StringBuilder();
    if (block.transactions().isEmpty()) {
      return line.append("(a new leader's empty block)").toString();
    }
    int count = block.transactions().size();
    for (int i = 0; i < Math.min(count, maxTransactions); i++) {
      line.append(i == 0 ? "" : "; ");
      try {
        Transaction decoded = transactions.decode(block.transactions().get(i));
        line.append(formatCommand(decoded.command(), withIds ? " [" + decoded.id() + "]" : ""))
            .append(note.apply(decoded.command(), new Position(block.height(), i)));
      } catch (WireException e) {
        line.append("?? ").append(e.getMessage());
      }
    }
    return count <= maxTransactions
        ? line.toString()
        : line + "; and " + (count - maxTransactions) + " more";
  }

  /** A request in one line. Requests of clients end with {@code id}. */
  public String formatCommand(Command command, String id) {
    return switch (command) {
      case Command.Close close -> "close session " + close.session();
      case Command.Reconfigure change ->
          "epoch "
              + change.next().epoch()
              + " begins, with "
              + change.next().members().toString().replaceAll("\\p{C}", "?");
      case Command.Put put -> "put " + formatValue(put.key()) + " " + formatValue(put.value()) + id;
      case Command.GrantLease grant ->
          "grant lease " + grant.lease() + " for " + grant.ttlSeconds() + " s" + id;
      case Command.RevokeLease revoke -> "revoke lease " + revoke.lease() + id;
      case Command.EndLease end ->
          "lease " + end.lease().id() + " has expired, granted at " + end.lease().granted();
      case Command.ChangeRules change -> "rules " + change.rules() + " of execution";
      case Command.Compact compact -> "compact to revision " + compact.revision() + id;
      case Command.Transact transact -> formatTxn(transact.txn()) + id;
      case Command.Delete delete -> "delete " + formatValue(delete.key()) + id;
      case Command.Cas cas ->
          "cas "
              + formatValue(cas.key())
              + " "
              + formatValue(cas.expected())
              + " -> "
              + formatValue(cas.value())
              + id;
    };
  }

  private String formatTxn(Txn txn) {
    String comparisons =
        txn.comparisons().stream().map(this::formatCompare).collect(Collectors.joining(" and "));
    return "transaction: "
        + (comparisons.isEmpty() ? "" : "if " + comparisons + " ")
        + formatOperations(txn.then())
        + (txn.otherwise().isEmpty() ? "" : " else " + formatOperations(txn.otherwise()));
  }

  private String formatCompare(Compare compare) {
    String sign =
        switch (compare.relation()) {
          case EQUAL -> " = ";
          case GREATER -> " > ";
          case LESS -> " < ";
          case NOT_EQUAL -> " != ";
        };
    return compare.target().name().toLowerCase(Locale.ROOT)
        + " of "
        + formatRange(compare.keys())
        + sign
        + (compare.value() == null ? compare.number() : formatValue(compare.value()));
  }

  private String formatOperations(List<TxnOperation> operations) {
    return operations.stream()
        .limit(maxTransactions)
        .map(operation ->
            switch (operation) {
              case TxnOperation.RangeRead read -> "get " + formatRange(read.keys());
              case TxnOperation.KeyPut put ->
                  "put "
                      + formatValue(put.key())
                      + " "
                      + (put.value() == null ? "(value kept)" : formatValue(put.value()));
              case TxnOperation.RangeDelete delete -> "delete " + formatRange(delete.keys());
              case Txn txn -> formatTxn(txn);
            })
        .collect(Collectors.joining(", ", "{", operations.size() > maxTransactions ? "...}" : "}"));
  }

  private String formatRange(KeyRange keys) {
    String first = formatValue(keys.first());
    if (keys.isSingle()) {
      return first;
    } else if (keys.equals(KeyRange.ALL)) {
      return "all keys";
    } else if (keys.equals(KeyRange.startingWith(keys.first()))) {
      return "prefix " + first;
    }
    return "from "
        + first
        + (keys.end().equals(KeyRange.NO_END) ? " on" : " until " + formatValue(keys.end()));
  }

  /** A key or a value, quoted for a shell. */
  public String formatValue(Bytes bytes) {
    if (bytes == null) {
      return "(absent)";
    }
    if (bytes.length() <= maxValueBytes) {
      return quote.apply(bytes.array());
    }
    int shown = maxValueBytes;
    while (shown > maxValueBytes - 3 && (bytes.array()[shown] & 0xc0) == 0x80) {
      shown--; // Don't cut a UTF-8 character in two.
    }
    return ShellQuotes.quote(Arrays.copyOf(bytes.array(), shown))
        + "... ("
        + bytes.length()
        + " bytes)";
  }
}
