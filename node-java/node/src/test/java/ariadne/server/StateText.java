package ariadne.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Item;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.Lease;
import ariadne.kv.OperationResult;
import ariadne.kv.Result;
import ariadne.kv.StateImage;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Results and states as text, as they are compared with recordings. It contains no name of a class
 * or field, so these may change. Long parts are cut, and end with their length and checksum.
 */
final class StateText {
  private static final int RESULT_LENGTH = 100;
  private static final int BYTES_SHOWN = 24;

  private StateText() {}

  /** What a transaction got. */
  static String of(ExecutedRequest executed) {
    String text =
        (executed.repeat() ? "again " + executed.position() + " " : "") + of(executed.result());
    return text.length() <= RESULT_LENGTH
        ? text
        : text.substring(0, RESULT_LENGTH) + end(Bytes.of(text.getBytes(UTF_8)));
  }

  private static String of(Result result) {
    return switch (result) {
      case Result.Done done -> "done";
      case Result.Absent absent -> "absent";
      case Result.Reconfigured changed -> "epoch " + changed.epoch();
      case Result.Mismatch other ->
          "other "
              + other.written()
              + (other.actual() == null ? "" : " " + of(other.actual().value()));
      case Result.Rejected rejected -> "rejected " + rejected.reason().ordinal();
      case Result.Aborted aborted -> "aborted " + aborted.reason().ordinal();
      case Result.Committed txn ->
          (txn.succeeded() ? "then " : "else ")
              + txn.revision()
              + (txn.changed() ? " changed" : "")
              + (txn.result() == null ? "" : " " + of(txn.result()));
    };
  }

  private static String of(OperationResult result) {
    return switch (result) {
      case OperationResult.TxnResult txn ->
          (txn.succeeded() ? "then[" : "else[")
              + txn.results().stream().map(StateText::of).collect(Collectors.joining(" "))
              + "]";
      case OperationResult.RangeReadResult read ->
          "read " + read.count() + (read.more() ? " more" : "") + of(read.keyValues());
      case OperationResult.KeyPutResult put ->
          "put" + (put.previous() == null ? "" : of(List.of(put.previous())));
      case OperationResult.RangeDeleteResult delete ->
          "deleted " + delete.deleted() + of(delete.previous());
    };
  }

  private static String of(List<KeyValue> keyValues) {
    return keyValues.stream().map(StateText::of).collect(Collectors.joining(",", "(", ")"));
  }

  private static String of(KeyValue key) {
    return of(key.key())
        + "="
        + of(key.value())
        + " created "
        + key.createRevision()
        + " changed "
        + key.modRevision()
        + " version "
        + key.version()
        + (key.lease() == 0 ? "" : " lease " + key.lease());
  }

  /** Letters and digits as they are, other bytes in hexadecimal digits. */
  private static String of(Bytes bytes) {
    if (bytes == null) {
      return "absent";
    }
    StringBuilder text = new StringBuilder("'");
    for (int i = 0; i < Math.min(bytes.length(), BYTES_SHOWN); i++) {
      byte each = bytes.array()[i];
      text.append(
          Character.isLetterOrDigit(each) ? (char) each : "%" + HexFormat.of().toHexDigits(each));
    }
    return text + (bytes.length() <= BYTES_SHOWN ? "'" : end(bytes));
  }

  private static String end(Bytes whole) {
    CRC32C crc = new CRC32C();
    crc.update(whole.array());
    return String.format("...%d %08x", whole.length(), crc.getValue());
  }

  /** A whole state: members, keys with their old versions, sessions with results, leases. */
  static List<String> of(StateImage state) {
    List<String> lines = new ArrayList<>();
    lines.add(of(state.clusterConfig()) + " since " + state.clusterConfigSince());
    KeyTable keys = state.entries();
    lines.add("revision " + keys.revision() + " oldest " + keys.oldestRevision());
    Supplier<Item> present = keys.items(KeyRange.ALL, keys.revision());
    for (Item item = present.get(); item != null; item = present.get()) {
      lines.add("key " + of(item.keyValue()) + " at " + item.entry().written());
    }
    Supplier<Item> ended = keys.endedItems();
    for (Item item = ended.get(); item != null; item = ended.get()) {
      lines.add("until " + item.ended() + " key " + of(item.keyValue()));
    }
    for (Lease lease : state.leases()) {
      lines.add("lease " + lease.id() + " of " + lease.ttlSeconds() + " s at " + lease.granted());
    }
    for (StateImage.SessionImage session : state.sessions()) {
      lines.add(
          String.format(
              "session %d since %d of %d first %d used %s",
              session.number(),
              session.opening().since(),
              session.opening().client(),
              session.firstUnacknowledged(),
              session.lastUsed()));
      session
          .results()
          .forEach((executed, sequence) -> lines.add("result " + sequence + " " + of(executed)));
    }
    for (StateImage.EndedSessionImage session : state.ended()) {
      lines.add("ended session " + session.number() + " since " + session.since());
    }
    return lines;
  }

  private static String of(ClusterConfig members) {
    return "epoch "
        + members.epoch()
        + " next id "
        + members.nextId()
        + members.members().stream()
            .map(each -> " " + each.id() + "=" + each.name() + "@" + each.address())
            .collect(Collectors.joining())
        + members.learners().stream()
            .map(each ->
                " " + each.id() + "@" + each.address() + (each.awaitsPromotion() ? " waits" : ""))
            .collect(Collectors.joining());
  }
}
