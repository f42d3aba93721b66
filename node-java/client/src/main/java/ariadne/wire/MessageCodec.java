package ariadne.wire;

import ariadne.paxos.AcceptorState;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.Hasher;
import ariadne.paxos.Incarnation;
import ariadne.paxos.Message;
import ariadne.paxos.RememberedState;
import java.util.List;

/** The messages of the consensus protocol, types 0x10 to 0x1e. */
final class MessageCodec {
  static final int FIRST_TYPE = 0x10;
  static final int LAST_TYPE = 0x1e;

  private static final int PREPARE = 0x10;
  private static final int PROMISE = 0x11;
  private static final int NACK = 0x12;
  private static final int SYNC = 0x13;
  private static final int ACCEPT = 0x14;
  private static final int ACCEPTED = 0x15;
  private static final int SYNC_REQUEST = 0x16;
  private static final int DECIDED = 0x17;
  private static final int HEARTBEAT = 0x18;
  private static final int HEARTBEAT_RESPONSE = 0x19;
  private static final int READ_INDEX_PROBE = 0x1a;
  private static final int READ_INDEX_PROBE_RESPONSE = 0x1b;
  private static final int READ_INDEX_REQUEST = 0x1c;
  private static final int READ_INDEX_RESPONSE = 0x1d;
  private static final int STALE_EPOCH = 0x1e;

  private static final int BALLOT_BYTES = 4 + 8 + 4;
  private static final int ACCEPTOR_STATE_BYTES = 2 * BALLOT_BYTES + 8 + BlockCodec.HASH_BYTES + 8;

  private final BlockCodec blockCodec;

  MessageCodec(WireLimits limits, Hasher hasher) {
    blockCodec = new BlockCodec(limits, hasher);
  }

  /** The exact size of frequent or large messages; 0 for the others. */
  static int sizeBytes(Message message) {
    return switch (message) {
      case Message.Prepare m ->
          1 + BALLOT_BYTES + 8 + 4 + BlockCodec.HASH_BYTES * m.heldHashes().size() + 1;
      case Message.Promise m ->
          1 + BALLOT_BYTES + ACCEPTOR_STATE_BYTES + BlockCodec.sizeBytes(m.blocks());
      case Message.Sync m ->
          1
              + BALLOT_BYTES
              + 8
              + BlockCodec.HASH_BYTES
              + BlockCodec.sizeBytes(m.blocks())
              + 1
              + 8
              + 8;
      case Message.Accept m ->
          1 + BALLOT_BYTES + 8 + BlockCodec.HASH_BYTES + BlockCodec.sizeBytes(m.blocks()) + 8;
      case Message.Accepted m -> 1 + BALLOT_BYTES + 8 + BlockCodec.HASH_BYTES;
      case Message.Decided m -> 1 + BALLOT_BYTES + 8;
      default -> 0;
    };
  }

  static void encode(ByteWriter out, Message message) {
    switch (message) {
      case Message.Prepare m -> {
        writeBallot(out.u8(PREPARE), m.ballot()).i64(m.decided()).i32(m.heldHashes().size());
        m.heldHashes().forEach(hash -> BlockCodec.writeHash(out, hash));
        out.flag(m.wantsBlocks());
      }
      case Message.Promise m -> {
        writeAcceptorState(writeBallot(out.u8(PROMISE), m.ballot()), m.state());
        BlockCodec.writeBlocks(out, m.blocks());
      }
      case Message.Nack m -> writeBallot(writeBallot(out.u8(NACK), m.ballot()), m.promised());
      case Message.Sync m -> {
        writeBallot(out.u8(SYNC), m.ballot()).i64(m.parent());
        BlockCodec.writeHash(out, m.parentHash());
        BlockCodec.writeBlocks(out, m.blocks());
        out.flag(m.last()).i64(m.decided()).i64(m.recoveryId());
      }
      case Message.Accept m -> {
        writeBallot(out.u8(ACCEPT), m.ballot()).i64(m.parent());
        BlockCodec.writeHash(out, m.parentHash());
        BlockCodec.writeBlocks(out, m.blocks());
        out.i64(m.decided());
      }
      case Message.Accepted m ->
          BlockCodec.writeHash(writeBallot(out.u8(ACCEPTED), m.ballot()).i64(m.height()), m.hash());
      case Message.SyncRequest m ->
          writeAcceptorState(writeBallot(out.u8(SYNC_REQUEST), m.ballot()), m.state())
              .i64(m.matchHeight())
              .i64(m.recoveryId());
      case Message.Decided m -> writeBallot(out.u8(DECIDED), m.ballot()).i64(m.height());
      case Message.Heartbeat m ->
          writeBallot(
                  writeBallot(out.u8(HEARTBEAT).i64(m.sentTick()).i32(m.epoch()), m.promised()),
                  m.leadingBallot())
              .flag(m.seesHealthyLeader())
              .i64(m.decided());
      case Message.HeartbeatResponse m ->
          writeBallot(
                  writeAcceptorState(
                      out.u8(HEARTBEAT_RESPONSE).i64(m.sentTick()).i32(m.epoch()), m.state()),
                  m.leadingBallot())
              .flag(m.seesHealthyLeader())
              .flag(m.canVote());
      case Message.StaleEpoch m ->
          out.u8(STALE_EPOCH).i32(m.epoch()).i64(m.reconfigurationHeight());
      case Message.ReadIndexProbe m ->
          writeBallot(out.u8(READ_INDEX_PROBE), m.ballot()).i64(m.round());
      case Message.ReadIndexProbeResponse m ->
          writeBallot(out.u8(READ_INDEX_PROBE_RESPONSE), m.ballot()).i64(m.round());
      case Message.ReadIndexRequest m -> out.u8(READ_INDEX_REQUEST).i64(m.id());
      case Message.ReadIndexResponse m -> out.u8(READ_INDEX_RESPONSE).i64(m.id()).i64(m.height());
    }
  }

  Message decode(int type, ByteReader in) throws WireException {
    return switch (type) {
      case PREPARE -> new Message.Prepare(readBallot(in), in.natural(), readHashes(in), in.flag());
      case PROMISE ->
          new Message.Promise(readBallot(in), readAcceptorState(in), blockCodec.readBlocks(in));
      case NACK -> new Message.Nack(readBallot(in), readBallot(in));
      case SYNC -> readSync(in);
      case ACCEPT -> readAccept(in);
      case ACCEPTED -> new Message.Accepted(readBallot(in), in.natural(), BlockCodec.readHash(in));
      case SYNC_REQUEST ->
          new Message.SyncRequest(readBallot(in), readAcceptorState(in), in.natural(), in.i64());
      case DECIDED -> new Message.Decided(readBallot(in), in.natural());
      case HEARTBEAT ->
          new Message.Heartbeat(
              in.i64(), in.natural32(), readBallot(in), readBallot(in), in.flag(), in.natural());
      case HEARTBEAT_RESPONSE ->
          new Message.HeartbeatResponse(
              in.i64(),
              in.natural32(),
              readAcceptorState(in),
              readBallot(in),
              in.flag(),
              in.flag());
      case STALE_EPOCH -> new Message.StaleEpoch(in.natural32(), in.natural());
      case READ_INDEX_PROBE -> new Message.ReadIndexProbe(readBallot(in), in.natural());
      case READ_INDEX_PROBE_RESPONSE ->
          new Message.ReadIndexProbeResponse(readBallot(in), in.natural());
      case READ_INDEX_REQUEST -> new Message.ReadIndexRequest(in.i64());
      case READ_INDEX_RESPONSE -> new Message.ReadIndexResponse(in.i64(), readHeightOrNone(in));
      default -> throw WireException.of("unknown message type %d", type);
    };
  }

  private static List<Hash> readHashes(ByteReader in) throws WireException {
    Hash[] hashes = new Hash[in.count(Integer.MAX_VALUE, BlockCodec.HASH_BYTES)];
    for (int i = 0; i < hashes.length; i++) {
      hashes[i] = BlockCodec.readHash(in);
    }
    return List.of(hashes);
  }

  private Message readSync(ByteReader in) throws WireException {
    Ballot ballot = readBallot(in);
    long parent = in.natural();
    Hash parentHash = BlockCodec.readHash(in);
    List<Block> blocks = blockCodec.readBlocks(in, parent, parentHash);
    return new Message.Sync(ballot, parent, parentHash, blocks, in.flag(), in.natural(), in.i64());
  }

  private Message readAccept(ByteReader in) throws WireException {
    Ballot ballot = readBallot(in);
    long parent = in.natural();
    Hash parentHash = BlockCodec.readHash(in);
    List<Block> blocks = blockCodec.readBlocks(in, parent, parentHash);
    return new Message.Accept(ballot, parent, parentHash, blocks, in.natural());
  }

  private static long readHeightOrNone(ByteReader in) throws WireException {
    long height = in.i64();
    ByteReader.check(height >= -1, "a height of %d", height);
    return height;
  }

  static ByteWriter writeBallot(ByteWriter out, Ballot ballot) {
    return out.i32(ballot.epoch()).i64(ballot.round()).i32(ballot.node());
  }

  static Ballot readBallot(ByteReader in) throws WireException {
    return new Ballot(in.natural32(), in.natural(), in.natural32());
  }

  static ByteWriter writeRememberedState(ByteWriter out, RememberedState remembered) {
    out.i64(remembered.incarnation().number()).i64(remembered.incarnation().random());
    return writeBallot(writeBallot(out, remembered.promised()), remembered.accepted())
        .i64(remembered.tip())
        .i64(remembered.decided());
  }

  static RememberedState readRememberedState(ByteReader in) throws WireException {
    return new RememberedState(
        new Incarnation(in.natural(), in.i64()),
        readBallot(in),
        readBallot(in),
        in.natural(),
        in.natural());
  }

  private static ByteWriter writeAcceptorState(ByteWriter out, AcceptorState state) {
    writeBallot(writeBallot(out, state.promised()), state.accepted()).i64(state.tip());
    BlockCodec.writeHash(out, state.tipHash());
    return out.i64(state.decided());
  }

  private static AcceptorState readAcceptorState(ByteReader in) throws WireException {
    return new AcceptorState(
        readBallot(in), readBallot(in), in.natural(), BlockCodec.readHash(in), in.natural());
  }
}
