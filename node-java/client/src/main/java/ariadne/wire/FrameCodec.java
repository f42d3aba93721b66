package ariadne.wire;

import ariadne.kv.OperationId;
import ariadne.paxos.Hasher;
import ariadne.paxos.Incarnation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes the frames of one version. Each connection has its own version, which its
 * {@link Frame.Hello} names. The first byte is the type. Numbers are big-endian. Thread-safe, since
 * it has no state.
 */
public final class FrameCodec {
  /** The newest version. A change of any frame but those of the handshake makes a new one. */
  public static final int VERSION = 14;

  /** The oldest version that is spoken. A rolling upgrade needs that of the previous release. */
  static final int OLDEST_VERSION = 14;

  private static final int MAGIC = 0x41726961;
  private static final int HELLO = 0x01;
  private static final int HELLO_RESPONSE = 0x02;
  private static final int CHALLENGE = 0x03;
  private static final int PROOF = 0x04;
  private static final int FORWARD = 0x30;
  private static final int FORWARD_REFUSED = 0x31;
  private static final int MEMBER_STATE = 0x32;
  private static final int LEASE_PROBE = 0x33;
  private static final int LEASE_CLOCK = 0x34;
  private static final int SUBMIT = 0x40;
  private static final int GET = 0x41;
  private static final int LOOKUP = 0x42;
  private static final int BLOCKS = 0x43;
  private static final int STATUS = 0x44;
  private static final int NOMINATE = 0x45;
  private static final int FETCH_SNAPSHOT = 0x46;
  private static final int MEMBERS = 0x47;
  private static final int CHANGE_MEMBER = 0x48;
  private static final int BLOCKS_BY_HASH = 0x49;
  private static final int QUERY = 0x4a;
  private static final int ASK_LEASE = 0x4b;
  private static final int LIST_LEASES = 0x4c;
  private static final int ATTEST = 0x4d;
  private static final int ASK_KEY = 0x4e;
  private static final int SCRUB = 0x70;
  private static final int REFETCH = 0x71;
  private static final int INITIAL_CAPACITY_BYTES = 160;

  private final int version;
  private final WireLimits limits;
  private final MessageCodec messages;
  private final ClientResponseCodec responses;
  private final TxnCodec txns;

  /** A codec of the newest version. It computes the hashes of the blocks that it reads. */
  public FrameCodec(WireLimits limits, Hasher hasher) {
    version = VERSION;
    this.limits = limits;
    messages = new MessageCodec(limits, hasher);
    responses = new ClientResponseCodec(limits, hasher);
    txns = new TxnCodec(limits);
  }

  private FrameCodec(FrameCodec other, int version) {
    this.version = version;
    limits = other.limits;
    messages = other.messages;
    responses = other.responses;
    txns = other.txns;
  }

  /** The same codec for a connection whose handshake has agreed on this version. */
  public FrameCodec ofVersion(int spoken) {
    return spoken == version ? this : new FrameCodec(this, spoken);
  }

  public int version() {
    return version;
  }

  public WireLimits limits() {
    return limits;
  }

  /**
   * The payload of a frame. Texts over the limit are truncated.
   *
   * @throws IllegalArgumentException when it would be over the limit of a frame
   */
  public byte[] encode(Frame frame) {
    int sizeBytes = sizeBytes(frame);
    ByteWriter out = new ByteWriter(sizeBytes == 0 ? INITIAL_CAPACITY_BYTES : sizeBytes);
    int text = limits.textBytes();
    switch (frame) {
      case Frame.Hello f ->
          BlockCodec.writeHash(
              out.u8(HELLO)
                  .i32(MAGIC)
                  .i32(f.version())
                  .text(f.cluster(), text)
                  .u8(f.kind().ordinal())
                  .i32(f.node())
                  .text(f.name(), text)
                  .i64(f.incarnation().number())
                  .i64(f.incarnation().random()),
              f.nonce());
      case Frame.HelloResponse f ->
          MessageCodec.writeRememberedState(
              out.u8(HELLO_RESPONSE)
                  .i32(MAGIC)
                  .flag(f.ok())
                  .i32(f.node())
                  .text(f.why(), text)
                  .i64(f.height()),
              f.remembered());
      case Frame.Challenge f ->
          BlockCodec.writeHash(
              BlockCodec.writeHash(out.u8(CHALLENGE).i32(f.node()), f.nonce()), f.proof());
      case Frame.Proof f -> BlockCodec.writeHash(out.u8(PROOF), f.proof());
      case Frame.PeerMessage f -> MessageCodec.encode(out, f.message());
      case Frame.MemberState f -> encodeMemberState(out.u8(MEMBER_STATE), f);
      case Frame.LeaseProbe f ->
          MessageCodec.writeBallot(out.u8(LEASE_PROBE), f.ballot()).i64(f.number());
      case Frame.LeaseClock f ->
          MessageCodec.writeBallot(out.u8(LEASE_CLOCK), f.ballot())
              .i64(f.probe())
              .i64(f.incarnation().number())
              .i64(f.incarnation().random())
              .i64(f.clockMillis());
      case Frame.Forward f ->
          out.u8(FORWARD).i64(f.requestId()).i64(f.client()).array(f.transaction());
      case Frame.ForwardRefused f ->
          out.u8(FORWARD_REFUSED)
              .i64(f.requestId())
              .i32(f.leaderHint())
              .u8(f.code().ordinal())
              .text(f.why(), text);
      case Frame.Request f -> encodeRequest(out, f.requestId(), f.request());
      case Frame.Response f -> responses.encode(out, f.requestId(), f.response());
    }
    if (out.length() > limits.frameBytes()) {
      throw new IllegalArgumentException(
          "a frame of " + out.length() + " bytes, the limit is " + limits.frameBytes());
    }
    return out.toByteArray();
  }

  /**
   * The frame in all remaining bytes of the buffer, whose position does not change.
   *
   * @throws WireException when the bytes are no frame, are over a limit, or have blocks that are
   *     not linked
   */
  public Frame decode(ByteBuffer payload) throws WireException {
    if (payload.remaining() > limits.frameBytes()) {
      throw WireException.of(
          "a frame of %d bytes, the limit is %d", payload.remaining(), limits.frameBytes());
    }
    ByteReader in = new ByteReader(payload);
    Frame frame = decode(in.u8(), in);
    in.requireEnd();
    return frame;
  }

  private Frame decode(int type, ByteReader in) throws WireException {
    int text = limits.textBytes();
    if (type >= MessageCodec.FIRST_TYPE && type <= MessageCodec.LAST_TYPE) {
      return new Frame.PeerMessage(messages.decode(type, in));
    }
    if (type >= ClientResponseCodec.FIRST_TYPE && type <= ClientResponseCodec.LAST_TYPE) {
      return new Frame.Response(in.i64(), responses.decode(type, in));
    }
    return switch (type) {
      case HELLO -> {
        checkMagic(in);
        yield new Frame.Hello(
            in.i32(),
            in.text(text),
            in.constant(Frame.DialerKind.values()),
            in.natural32(),
            in.text(text),
            new Incarnation(in.natural(), in.i64()),
            BlockCodec.readHash(in));
      }
      case HELLO_RESPONSE -> {
        checkMagic(in);
        yield new Frame.HelloResponse(
            in.flag(),
            in.natural32(),
            in.text(text),
            in.natural(),
            MessageCodec.readRememberedState(in));
      }
      case CHALLENGE ->
          new Frame.Challenge(in.natural32(), BlockCodec.readHash(in), BlockCodec.readHash(in));
      case PROOF -> new Frame.Proof(BlockCodec.readHash(in));
      case MEMBER_STATE ->
          new Frame.MemberState(
              in.flag(),
              in.natural(),
              BlockCodec.readHash(in),
              in.text(text),
              in.natural(),
              in.i64(),
              in.text(text));
      case LEASE_PROBE -> new Frame.LeaseProbe(MessageCodec.readBallot(in), in.natural());
      case LEASE_CLOCK ->
          new Frame.LeaseClock(
              MessageCodec.readBallot(in),
              in.natural(),
              new Incarnation(in.natural(), in.i64()),
              in.i64());
      case FORWARD -> new Frame.Forward(in.i64(), in.i64(), in.array(limits.frameBytes()));
      case FORWARD_REFUSED ->
          new Frame.ForwardRefused(
              in.i64(),
              in.natural32(),
              in.constant(ClientResponse.RefusalCode.values()),
              in.text(text));
      default -> new Frame.Request(in.i64(), decodeRequest(type, in));
    };
  }

  private void encodeMemberState(ByteWriter out, Frame.MemberState state) {
    BlockCodec.writeHash(out.flag(state.watched()).i64(state.decided()), state.hash())
        .text(state.full(), limits.textBytes())
        .i64(state.applied())
        .i64(state.stateHash())
        .text(state.address(), limits.textBytes());
  }

  private void encodeRequest(ByteWriter out, long requestId, ClientRequest request) {
    switch (request) {
      case ClientRequest.Submit a -> out.u8(SUBMIT).i64(requestId).array(a.transaction());
      case ClientRequest.Get a -> out.u8(GET).i64(requestId).bytes(a.key());
      case ClientRequest.AskLease a ->
          out.u8(ASK_LEASE).i64(requestId).i64(a.lease()).flag(a.renews()).flag(a.withKeys());
      case ClientRequest.ListLeases a -> out.u8(LIST_LEASES).i64(requestId);
      case ClientRequest.Query a ->
          TxnCodec.write(out.u8(QUERY).i64(requestId).flag(a.linearizable()), a.txn());
      case ClientRequest.Lookup a ->
          out.u8(LOOKUP).i64(requestId).i64(a.id().session()).i64(a.id().sequence());
      case ClientRequest.Blocks a ->
          out.u8(BLOCKS).i64(requestId).i64(a.fromHeight()).i32(a.maxBytes());
      case ClientRequest.BlocksByHash a -> {
        out.u8(BLOCKS_BY_HASH).i64(requestId).i32(a.maxBytes()).i32(a.wanted().size());
        a.wanted()
            .forEach(range ->
                BlockCodec.writeHash(out.i64(range.height()), range.hash()).i64(range.from()));
      }
      case ClientRequest.Attest a ->
          out.u8(ATTEST).i64(requestId).i64(a.id().session()).i64(a.id().sequence());
      case ClientRequest.AskKey a -> out.u8(ASK_KEY).i64(requestId);
      case ClientRequest.Scrub a -> out.u8(SCRUB).i64(requestId).i64(a.sinceMillis());
      case ClientRequest.Refetch a ->
          out.u8(REFETCH).i64(requestId).i64(a.firstHeight()).i64(a.lastHeight());
      case ClientRequest.Status a -> out.u8(STATUS).i64(requestId);
      case ClientRequest.Nominate a -> out.u8(NOMINATE).i64(requestId);
      case ClientRequest.FetchSnapshot a ->
          out.u8(FETCH_SNAPSHOT).i64(requestId).i64(a.height()).i64(a.offset()).i32(a.maxBytes());
      case ClientRequest.Members a -> out.u8(MEMBERS).i64(requestId);
      case ClientRequest.ChangeMember a ->
          out.u8(CHANGE_MEMBER)
              .i64(requestId)
              .i64(a.nonce())
              .u8(a.kind().ordinal())
              .text(a.name(), limits.textBytes())
              .text(a.address(), limits.textBytes());
    }
  }

  private ClientRequest decodeRequest(int type, ByteReader in) throws WireException {
    return switch (type) {
      case SUBMIT -> new ClientRequest.Submit(in.array(limits.frameBytes()));
      case GET -> new ClientRequest.Get(in.key(limits));
      case ASK_LEASE -> new ClientRequest.AskLease(in.i64(), in.flag(), in.flag());
      case LIST_LEASES -> new ClientRequest.ListLeases();
      case QUERY -> {
        boolean linearizable = in.flag();
        yield new ClientRequest.Query(txns.read(in), linearizable);
      }
      case LOOKUP -> new ClientRequest.Lookup(new OperationId(in.i64(), in.i64()));
      case BLOCKS -> new ClientRequest.Blocks(in.natural(), in.natural32());
      case BLOCKS_BY_HASH -> readBlocksByHash(in);
      case ATTEST -> new ClientRequest.Attest(new OperationId(in.i64(), in.i64()));
      case ASK_KEY -> new ClientRequest.AskKey();
      case SCRUB -> new ClientRequest.Scrub(in.natural());
      case REFETCH -> new ClientRequest.Refetch(in.natural(), in.natural());
      case STATUS -> new ClientRequest.Status();
      case NOMINATE -> new ClientRequest.Nominate();
      case FETCH_SNAPSHOT ->
          new ClientRequest.FetchSnapshot(in.natural(), in.natural(), in.natural32());
      case MEMBERS -> new ClientRequest.Members();
      case CHANGE_MEMBER ->
          new ClientRequest.ChangeMember(
              in.i64(),
              in.constant(ClientRequest.ChangeMember.MemberChangeKind.values()),
              in.text(limits.textBytes()),
              in.text(limits.textBytes()));
      default -> throw WireException.of("unknown frame type %d", type);
    };
  }

  private ClientRequest readBlocksByHash(ByteReader in) throws WireException {
    int maxBytes = in.natural32();
    int count = in.count(limits.maxRanges(), WireLimits.RANGE_BYTES);
    List<ClientRequest.BlocksByHash.Range> wanted = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      wanted.add(
          new ClientRequest.BlocksByHash.Range(
              in.natural(), BlockCodec.readHash(in), in.natural()));
    }
    return new ClientRequest.BlocksByHash(wanted, maxBytes);
  }

  /**
   * The exact size of frequent or large frames, so that encoding copies nothing; 0 for the others.
   */
  static int sizeBytes(Frame frame) {
    return switch (frame) {
      case Frame.PeerMessage f -> MessageCodec.sizeBytes(f.message());
      case Frame.Forward f -> 1 + 8 + 8 + 4 + f.transaction().length;
      case Frame.Request f when f.request() instanceof ClientRequest.Submit write ->
          1 + 8 + 4 + write.transaction().length;
      case Frame.Response f -> ClientResponseCodec.sizeBytes(f.response());
      default -> 0;
    };
  }

  private static void checkMagic(ByteReader in) throws WireException {
    ByteReader.check(in.i32() == MAGIC, "the first frame is none of Ariadne's");
  }
}
