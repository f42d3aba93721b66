package ariadne.wire;

import ariadne.kv.Bytes;
import ariadne.kv.Entry;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.LeaseStatus;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.paxos.Hasher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Responses to clients, types 0x50 to 0x5e. The request id follows the type. */
final class ClientResponseCodec {
  static final int FIRST_TYPE = 0x50;
  static final int LAST_TYPE = 0x5e;

  private static final int EXECUTED = 0x50;
  private static final int READ_RESULT = 0x51;
  private static final int LOOKUP_RESULT = 0x52;
  private static final int CHAIN_PART = 0x53;
  private static final int STATUS_REPORT = 0x54;
  private static final int NOMINATED = 0x55;
  private static final int REFUSED = 0x56;
  private static final int OUTCOME_UNKNOWN = 0x57;
  private static final int SNAPSHOT_PART = 0x58;
  private static final int MEMBER_LIST = 0x59;
  private static final int BLOCKS_FOUND = 0x5a;
  private static final int LEASE_REPORT = 0x5b;
  private static final int LEASE_LIST = 0x5c;
  private static final int ATTESTATION = 0x5d;
  private static final int MEMBER_KEY = 0x5e;

  private static final int HEADER_BYTES = 1 + 8;
  private static final int POSITION_BYTES = 8 + 4;

  private static final int DONE = 2;
  private static final int MISMATCH = 3;
  private static final int REJECTED = 4;
  private static final int CHANGED = 5;

  /** A repeated write is told of a mismatch without the value. */
  private static final int MISMATCH_WITHOUT_VALUE = 6;

  private static final int ABSENT = 7;
  private static final int COMMITTED = 8;
  private static final int ABORTED = 9;

  private final WireLimits limits;
  private final BlockCodec blockCodec;
  private final TxnCodec txns;

  ClientResponseCodec(WireLimits limits, Hasher hasher) {
    this.limits = limits;
    txns = new TxnCodec(limits);
    blockCodec = new BlockCodec(limits, hasher);
  }

  /** The exact size of frequent or large responses, with the request id; 0 for the others. */
  static int sizeBytes(ClientResponse response) {
    return switch (response) {
      case ClientResponse.Executed(
              ExecutedRequest(Result.Done done, var position, boolean repeat, var state)) ->
          HEADER_BYTES + 1 + POSITION_BYTES + 1;
      case ClientResponse.ReadResult a ->
          HEADER_BYTES
              + 4
              + POSITION_BYTES
              + 8
              + (a.entry().value() == null ? 0 : a.entry().value().length());
      case ClientResponse.ChainPart a -> HEADER_BYTES + 8 + BlockCodec.sizeBytes(a.blocks());
      case ClientResponse.BlocksFound a -> HEADER_BYTES + 1 + 8 + BlockCodec.sizeBytes(a.blocks());
      case ClientResponse.SnapshotPart a ->
          HEADER_BYTES
              + 8
              + BlockCodec.HASH_BYTES
              + 4
              + a.clusterConfig().length
              + 8
              + BlockCodec.HASH_BYTES
              + 8
              + 4
              + a.bytes().length;
      default -> 0;
    };
  }

  void encode(ByteWriter out, long requestId, ClientResponse response) {
    int text = limits.textBytes();
    switch (response) {
      case ClientResponse.Executed a ->
          writeExecuted(out.u8(EXECUTED).i64(requestId), a.executed());
      case ClientResponse.ReadResult a ->
          writePosition(
                  out.u8(READ_RESULT).i64(requestId).bytes(a.entry().value()), a.entry().written())
              .i64(a.height());
      case ClientResponse.LeaseReport a ->
          writeLeaseStatus(out.u8(LEASE_REPORT).i64(requestId).i64(a.revision()), a.status());
      case ClientResponse.Attestation a -> {
        out.u8(ATTESTATION).i64(requestId).text(a.key(), text);
        out.text(a.blockHash(), text).text(a.transactionHash(), text).bytes(a.signature());
      }
      case ClientResponse.MemberKey a -> out.u8(MEMBER_KEY).i64(requestId).text(a.key(), text);
      case ClientResponse.LeaseList a -> {
        out.u8(LEASE_LIST).i64(requestId).i64(a.revision()).i32(a.leases().size());
        a.leases().forEach(out::i64);
      }
      case ClientResponse.LookupResult a -> {
        out.u8(LOOKUP_RESULT).i64(requestId).i64(a.height()).flag(a.executed().isPresent());
        a.executed().ifPresent(executed -> writeExecuted(out, executed));
      }
      case ClientResponse.ChainPart a ->
          BlockCodec.writeBlocks(out.u8(CHAIN_PART).i64(requestId).i64(a.decided()), a.blocks());
      case ClientResponse.StatusReport a -> {
        out.u8(STATUS_REPORT).i64(requestId).i32(a.entries().size());
        a.entries().forEach((name, value) -> out.text(name, text).text(value, text));
      }
      case ClientResponse.Nominated a ->
          out.u8(NOMINATED).i64(requestId).flag(a.campaigns()).text(a.why(), text);
      case ClientResponse.Refused a ->
          out.u8(REFUSED)
              .i64(requestId)
              .u8(a.code().ordinal())
              .text(a.why(), text)
              .text(a.leaderName(), text);
      case ClientResponse.OutcomeUnknown a ->
          out.u8(OUTCOME_UNKNOWN).i64(requestId).text(a.why(), text);
      case ClientResponse.SnapshotPart a -> {
        BlockCodec.writeHash(out.u8(SNAPSHOT_PART).i64(requestId).i64(a.height()), a.hash());
        BlockCodec.writeHash(out.array(a.clusterConfig()).i64(a.sizeBytes()), a.digest());
        out.i64(a.offset()).array(a.bytes());
      }
      case ClientResponse.BlocksFound a ->
          BlockCodec.writeBlocks(
              out.u8(BLOCKS_FOUND).i64(requestId).flag(a.complete()).i64(a.snapshotHeight()),
              a.blocks());
      case ClientResponse.MemberList a ->
          ClusterConfigCodec.encode(
              ClusterConfigCodec.encode(out.u8(MEMBER_LIST).i64(requestId), a.current()),
              a.initial());
    }
  }

  ClientResponse decode(int type, ByteReader in) throws WireException {
    int text = limits.textBytes();
    return switch (type) {
      case EXECUTED -> new ClientResponse.Executed(readExecuted(in));
      case READ_RESULT ->
          new ClientResponse.ReadResult(
              new Entry(in.bytesOrNull(limits.valueBytes()), readPosition(in)), in.natural());
      case LEASE_REPORT -> {
        long revision = in.natural();
        yield new ClientResponse.LeaseReport(readLeaseStatus(in), revision);
      }
      case LEASE_LIST -> {
        long revision = in.natural();
        List<Long> leases = new ArrayList<>();
        for (int i = in.count(Integer.MAX_VALUE, 8); i > 0; i--) {
          leases.add(in.i64());
        }
        yield new ClientResponse.LeaseList(leases, revision);
      }
      case LOOKUP_RESULT -> {
        long height = in.natural();
        yield new ClientResponse.LookupResult(
            in.flag() ? Optional.of(readExecuted(in)) : Optional.empty(), height);
      }
      case ATTESTATION ->
          new ClientResponse.Attestation(
              in.text(text), in.text(text), in.text(text), Bytes.of(in.array(text)));
      case MEMBER_KEY -> new ClientResponse.MemberKey(in.text(text));
      case CHAIN_PART -> new ClientResponse.ChainPart(in.natural(), blockCodec.readBlocks(in));
      case STATUS_REPORT -> new ClientResponse.StatusReport(readStatusEntries(in));
      case NOMINATED -> new ClientResponse.Nominated(in.flag(), in.text(text));
      case REFUSED ->
          new ClientResponse.Refused(
              in.constant(ClientResponse.RefusalCode.values()), in.text(text), in.text(text));
      case OUTCOME_UNKNOWN -> new ClientResponse.OutcomeUnknown(in.text(text));
      case SNAPSHOT_PART ->
          new ClientResponse.SnapshotPart(
              in.natural(),
              BlockCodec.readHash(in),
              in.array(ClusterConfigCodec.MAX_BYTES),
              in.natural(),
              BlockCodec.readHash(in),
              in.natural(),
              in.array(limits.frameBytes()));
      case MEMBER_LIST ->
          new ClientResponse.MemberList(
              ClusterConfigCodec.decode(in), ClusterConfigCodec.decode(in));
      case BLOCKS_FOUND ->
          new ClientResponse.BlocksFound(
              in.flag(), in.natural(), blockCodec.readUnlinkedBlocks(in));
      default -> throw WireException.of("unknown response type %d", type);
    };
  }

  private static void writeLeaseStatus(ByteWriter out, LeaseStatus status) {
    out.i64(status.lease()).i64(status.grantedSeconds()).i64(status.remainingSeconds());
    out.i32(status.keys().size());
    status.keys().forEach(out::bytes);
  }

  private LeaseStatus readLeaseStatus(ByteReader in) throws WireException {
    long lease = in.i64();
    long granted = in.natural();
    long remaining = in.i64();
    List<Bytes> keys = new ArrayList<>();
    for (int i = in.count(Integer.MAX_VALUE, 5); i > 0; i--) {
      keys.add(in.key(limits));
    }
    return new LeaseStatus(lease, granted, remaining, keys);
  }

  private Map<String, String> readStatusEntries(ByteReader in) throws WireException {
    int count = in.count(limits.statusEntries(), 4);
    Map<String, String> entries = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      String name = in.text(limits.textBytes());
      String before = entries.put(name, in.text(limits.textBytes()));
      ByteReader.check(before == null, "status '%s' twice", name);
    }
    return entries;
  }

  static void writeExecuted(ByteWriter out, ExecutedRequest executed) {
    switch (executed.result()) {
      case Result.Done r -> out.u8(DONE);
      case Result.Absent r -> out.u8(ABSENT);
      case Result.Reconfigured r -> out.u8(CHANGED).i32(r.epoch());
      case Result.Mismatch(Position written, Result.ActualValue seen) when seen == null ->
          writePosition(out.u8(MISMATCH_WITHOUT_VALUE), written);
      case Result.Mismatch(Position written, Result.ActualValue seen) ->
          writePosition(out.u8(MISMATCH).bytes(seen.value()), written);
      case Result.Rejected r -> out.u8(REJECTED).u8(r.reason().ordinal());
      case Result.Aborted r -> out.u8(ABORTED).u8(r.reason().ordinal());
      case Result.Committed r -> {
        out.u8(COMMITTED).flag(r.succeeded()).flag(r.changed()).i64(r.revision());
        out.flag(r.result() != null);
        if (r.result() != null) {
          TxnCodec.write(out, r.result());
        }
      }
    }
    writePosition(out, executed.position()).flag(executed.repeat());
  }

  ExecutedRequest readExecuted(ByteReader in) throws WireException {
    return new ExecutedRequest(readResult(in), readPosition(in), in.flag());
  }

  private Result readResult(ByteReader in) throws WireException {
    int kind = in.u8();
    return switch (kind) {
      case DONE -> new Result.Done();
      case ABSENT -> new Result.Absent();
      case CHANGED -> new Result.Reconfigured(in.natural32());
      case MISMATCH -> {
        Result.ActualValue seen = new Result.ActualValue(in.bytesOrNull(limits.valueBytes()));
        yield new Result.Mismatch(readPosition(in), seen);
      }
      case MISMATCH_WITHOUT_VALUE -> new Result.Mismatch(readPosition(in), null);
      case REJECTED -> new Result.Rejected(in.constant(Result.RejectionReason.values()));
      case ABORTED -> new Result.Aborted(in.constant(Result.AbortReason.values()));
      case COMMITTED ->
          new Result.Committed(
              in.flag(), in.flag(), in.natural(), in.flag() ? txns.readResult(in) : null);
      default -> throw WireException.of("unknown kind of result %d", kind);
    };
  }

  static ByteWriter writePosition(ByteWriter out, Position position) {
    return out.i64(position.height()).i32(position.index());
  }

  static Position readPosition(ByteReader in) throws WireException {
    return new Position(in.natural(), in.natural32());
  }
}
