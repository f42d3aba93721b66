package ariadne.cli;

import ariadne.audit.ReplayedTransaction;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Compare;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.Member;
import ariadne.kv.ResultKind;
import ariadne.kv.SingleKeyWrite;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Transactions as JSON fields. Ids are strings, since many JSON readers round 64-bit numbers. */
final class TransactionJson {
  private TransactionJson() {}

  static Map<String, Object> of(ReplayedTransaction replayed) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("height", replayed.position().height());
    fields.put("index", replayed.position().index());
    fields.put("id", replayed.transaction().id().toString());
    fields.putAll(command(replayed.transaction().command()));
    ExecutedRequest executed = replayed.executed();
    fields.put(
        "outcome",
        executed == null
            ? "unknown"
            : executed.repeat() ? "duplicate" : ResultKind.of(executed.result()).word());
    return fields;
  }

  static Map<String, Object> of(ReplayedTransaction replayed, List<Bytes> removed) {
    Map<String, Object> fields = of(replayed);
    if (!removed.isEmpty()) {
      fields.put("removed", removed.stream().map(key -> range(KeyRange.of(key))).toList());
    }
    return fields;
  }

  static Map<String, Object> of(SingleKeyWrite write) {
    Map<String, Object> fields = named(write.operation(), Map.of());
    putIfPresent(fields, "key", write.key());
    putIfPresent(fields, "expected", write.expected());
    putIfPresent(fields, "value", write.value());
    return fields;
  }

  static void putIfPresent(Map<String, Object> fields, String name, Bytes bytes) {
    if (bytes != null) {
      ResultPrinter.put(fields, name, bytes);
    }
  }

  private static Map<String, Object> command(Command command) {
    return switch (command) {
      case Command.Put put -> of(SingleKeyWrite.of(put).orElseThrow());
      case Command.Delete delete -> of(SingleKeyWrite.of(delete).orElseThrow());
      case Command.Cas cas -> of(SingleKeyWrite.of(cas).orElseThrow());
      case Command.Transact transact -> operation(transact.txn());
      case Command.Close close -> named("close-session", Map.of());
      case Command.Compact compact -> named("compact", Map.of("revision", compact.revision()));
      case Command.GrantLease grant ->
          named(
              "grant-lease", Map.of("lease", "" + grant.lease(), "ttlSeconds", grant.ttlSeconds()));
      case Command.RevokeLease revoke ->
          named("revoke-lease", Map.of("lease", "" + revoke.lease()));
      case Command.EndLease end -> named("expire-lease", Map.of("lease", "" + end.lease().id()));
      case Command.ChangeRules change -> named("change-rules", Map.of("rules", change.rules()));
      case Command.Reconfigure change ->
          named(
              "change-members",
              Map.of(
                  "epoch",
                  change.next().epoch(),
                  "members",
                  change.next().members().stream().map(Member::name).toList()));
    };
  }

  private static Map<String, Object> operation(TxnOperation operation) {
    return switch (operation) {
      case TxnOperation.RangeRead read -> named("get", range(read.keys()));
      case TxnOperation.RangeDelete delete -> named("delete", range(delete.keys()));
      case TxnOperation.KeyPut put -> {
        Map<String, Object> fields = of(new SingleKeyWrite("put", put.key(), null, put.value()));
        if (put.value() == null) {
          fields.put("keepsValue", true);
        }
        if (put.lease() != 0) {
          fields.put("lease", "" + put.lease());
        }
        yield fields;
      }
      case Txn txn -> {
        Map<String, Object> fields = named("txn", Map.of());
        fields.put("if", txn.comparisons().stream().map(TransactionJson::comparison).toList());
        fields.put("then", txn.then().stream().map(TransactionJson::operation).toList());
        fields.put("else", txn.otherwise().stream().map(TransactionJson::operation).toList());
        yield fields;
      }
    };
  }

  private static Map<String, Object> comparison(Compare compare) {
    Map<String, Object> fields = range(compare.keys());
    fields.put("target", compare.target().name().toLowerCase(Locale.ROOT));
    fields.put("relation", compare.relation().name().toLowerCase(Locale.ROOT));
    if (compare.value() == null) {
      fields.put("number", "" + compare.number());
    }
    putIfPresent(fields, "value", compare.value());
    return fields;
  }

  private static Map<String, Object> range(KeyRange keys) {
    Map<String, Object> fields = new LinkedHashMap<>();
    putIfPresent(fields, "key", keys.first());
    putIfPresent(fields, "rangeEnd", keys.end());
    return fields;
  }

  private static Map<String, Object> named(String operation, Map<String, Object> details) {
    Map<String, Object> fields = new LinkedHashMap<>(Map.of("operation", operation));
    fields.putAll(new TreeMap<>(details));
    return fields;
  }
}
