package ariadne.wire;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Compare;
import ariadne.kv.Entry;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.LeaseStatus;
import ariadne.kv.Member;
import ariadne.kv.OperationId;
import ariadne.kv.OperationResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.SessionOpening;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.paxos.AcceptorState;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.Hasher;
import ariadne.paxos.Incarnation;
import ariadne.paxos.Message;
import ariadne.paxos.RememberedState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Frames of every type, random but for the seed. */
final class SampleFrames {
  /** No digest: cheap, and different for whatever differs in a test. */
  static final Hasher HASHER =
      (height, parent, transactions) -> {
        long a = height * 0x9e3779b97f4a7c15L + parent.a();
        for (byte[] transaction : transactions) {
          a = a * 31 + transaction.length;
          for (byte each : transaction) {
            a = (a ^ each) * 0x100000001b3L;
          }
        }
        return new Hash(a, parent.b() ^ a, ~a, Long.rotateLeft(a, 17));
      };

  private final Random random;

  SampleFrames(long seed) {
    random = new Random(seed);
  }

  /** One frame of each type, by a name that a line of the golden file starts with. */
  Map<String, Frame> all() {
    Map<String, Frame> all = new LinkedHashMap<>();
    all.put(
        "Hello",
        new Frame.Hello(
            random.nextInt(),
            text(),
            pick(Frame.DialerKind.values()),
            random.nextInt(99),
            text(),
            new Incarnation(5, -6),
            new Hash(1, 2, 3, -4)));
    all.put(
        "HelloResponse",
        new Frame.HelloResponse(
            random.nextBoolean(),
            random.nextInt(99),
            text(),
            9,
            new RememberedState(
                new Incarnation(5, -6), new Ballot(1, 2, 3), new Ballot(4, 5, 6), 7, 8)));
    for (Message message : messages()) {
      all.put(message.getClass().getSimpleName(), new Frame.PeerMessage(message));
    }
    all.put("Forward", new Frame.Forward(random.nextLong(), 0x7f000001, array(80)));
    all.put(
        "ForwardRefused",
        new Frame.ForwardRefused(
            random.nextLong(), random.nextInt(9), ClientResponse.RefusalCode.FULL, text()));
    for (ClientRequest request : requests()) {
      all.put(
          "Request." + request.getClass().getSimpleName(),
          new Frame.Request(random.nextLong(), request));
    }
    for (ClientResponse response : responses()) {
      all.put(
          "Response." + response.getClass().getSimpleName(),
          new Frame.Response(random.nextLong(), response));
    }
    addNewerFrames(all);
    addReceiptFrames(all);
    return all;
  }

  /** Frames of newer types. They come last, so that the older ones keep their random values. */
  private void addNewerFrames(Map<String, Frame> all) {
    all.put("Request.Members", new Frame.Request(random.nextLong(), new ClientRequest.Members()));
    all.put(
        "Request.ChangeMember",
        new Frame.Request(
            random.nextLong(),
            new ClientRequest.ChangeMember(
                random.nextLong(),
                pick(ClientRequest.ChangeMember.MemberChangeKind.values()),
                text(),
                text())));
    all.put(
        "Response.MemberList",
        new Frame.Response(
            random.nextLong(), new ClientResponse.MemberList(clusterConfig(), clusterConfig())));
    all.put(
        "Request.BlocksByHash",
        new Frame.Request(
            random.nextLong(),
            new ClientRequest.BlocksByHash(
                List.of(
                    new ClientRequest.BlocksByHash.Range(height(), hash(), height()),
                    new ClientRequest.BlocksByHash.Range(height(), hash(), height())),
                random.nextInt(1 << 20))));
    List<Block> blocks = new ArrayList<>(blocks(height(), hash()));
    blocks.addAll(blocks(height(), hash()));
    all.put(
        "Response.BlocksFound",
        new Frame.Response(
            random.nextLong(),
            new ClientResponse.BlocksFound(random.nextBoolean(), height(), blocks)));
    all.put("Challenge", new Frame.Challenge(random.nextInt(99), hash(), hash()));
    all.put("Proof", new Frame.Proof(hash()));
    all.put("MemberState", new Frame.MemberState(true, height(), hash(), text(), 8, -9, "h:1"));
    addEtcdFrames(all);
  }

  private void addEtcdFrames(Map<String, Frame> all) {
    all.put(
        "Request.Query",
        new Frame.Request(
            random.nextLong(), new ClientRequest.Query(txn(2), random.nextBoolean())));
    all.put("LeaseProbe", new Frame.LeaseProbe(ballot(), height()));
    all.put(
        "LeaseClock",
        new Frame.LeaseClock(
            ballot(), height(), new Incarnation(height(), random.nextLong()), random.nextLong()));
    all.put(
        "Request.AskLease",
        new Frame.Request(
            random.nextLong(),
            new ClientRequest.AskLease(random.nextLong(), random.nextBoolean(), false)));
    all.put(
        "Request.ListLeases", new Frame.Request(random.nextLong(), new ClientRequest.ListLeases()));
    all.put(
        "Response.LeaseReport",
        new Frame.Response(
            random.nextLong(),
            new ClientResponse.LeaseReport(
                new LeaseStatus(random.nextLong(), 60, 59, List.of(key())), height())));
    all.put(
        "Response.LeaseList",
        new Frame.Response(
            random.nextLong(),
            new ClientResponse.LeaseList(List.of(random.nextLong(), 7L), height())));
  }

  private List<Message> messages() {
    long parent = height();
    Hash parentHash = hash();
    return List.of(
        new Message.Prepare(
            ballot(), height(), List.of(new Hash(1, 2, 3, 4), new Hash(5, 6, 7, 8)), true),
        new Message.Promise(ballot(), acceptorState(), blocks(height(), hash())),
        new Message.Nack(ballot(), ballot()),
        new Message.Sync(
            ballot(),
            parent,
            parentHash,
            blocks(parent, parentHash),
            random.nextBoolean(),
            height(),
            random.nextLong()),
        new Message.Accept(ballot(), parent, parentHash, blocks(parent, parentHash), height()),
        new Message.Accepted(ballot(), height(), hash()),
        new Message.SyncRequest(ballot(), acceptorState(), height(), random.nextLong()),
        new Message.Decided(ballot(), height()),
        new Message.Heartbeat(
            random.nextLong(),
            random.nextInt(9),
            ballot(),
            ballot(),
            random.nextBoolean(),
            height()),
        new Message.HeartbeatResponse(
            random.nextLong(),
            random.nextInt(9),
            acceptorState(),
            ballot(),
            random.nextBoolean(),
            random.nextBoolean()),
        new Message.ReadIndexProbe(ballot(), height()),
        new Message.ReadIndexProbeResponse(ballot(), height()),
        new Message.ReadIndexRequest(random.nextLong()),
        new Message.ReadIndexResponse(random.nextLong(), height() - 1),
        new Message.StaleEpoch(random.nextInt(9), height()));
  }

  private static void addReceiptFrames(Map<String, Frame> all) {
    all.put(
        "Request.Attest", new Frame.Request(7, new ClientRequest.Attest(new OperationId(8, 9))));
    all.put("Request.AskKey", new Frame.Request(7, new ClientRequest.AskKey()));
    all.put("Request.Scrub", new Frame.Request(7, new ClientRequest.Scrub(9)));
    all.put("Request.Refetch", new Frame.Request(7, new ClientRequest.Refetch(2, 5)));
    all.put(
        "Response.Attestation",
        new Frame.Response(
            7, new ClientResponse.Attestation("k", "b", "t", Bytes.of(new byte[] {1, 2}))));
    all.put("Response.MemberKey", new Frame.Response(7, new ClientResponse.MemberKey("k")));
  }

  private List<ClientRequest> requests() {
    return List.of(
        new ClientRequest.Submit(new TransactionCodec(WireLimits.STANDARD).encode(transaction())),
        new ClientRequest.Get(key()),
        new ClientRequest.Lookup(new OperationId(random.nextLong(), random.nextLong())),
        new ClientRequest.Blocks(height(), random.nextInt(1 << 20)),
        new ClientRequest.Status(),
        new ClientRequest.Nominate(),
        new ClientRequest.FetchSnapshot(height(), height(), random.nextInt(1 << 20)));
  }

  private List<ClientResponse> responses() {
    Map<String, String> entries = new LinkedHashMap<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      entries.put(i + text(), text());
    }
    return List.of(
        new ClientResponse.Executed(executedRequest()),
        new ClientResponse.ReadResult(new Entry(valueOrNull(), position()), height()),
        new ClientResponse.LookupResult(
            random.nextBoolean() ? Optional.of(executedRequest()) : Optional.empty(), height()),
        new ClientResponse.ChainPart(height(), blocks(height(), hash())),
        new ClientResponse.StatusReport(entries),
        new ClientResponse.Nominated(random.nextBoolean(), text()),
        new ClientResponse.Refused(pick(ClientResponse.RefusalCode.values()), text(), text()),
        new ClientResponse.OutcomeUnknown(text()),
        new ClientResponse.SnapshotPart(
            height(), hash(), array(30), height(), hash(), height(), array(40)));
  }

  private ClusterConfig clusterConfig() {
    return ClusterConfig.first(
        List.of(
            new Member(1, "n1", ""),
            new Member(2 + random.nextInt(9), "n2", "127.0.0.1:" + below(9999))));
  }

  Transaction transaction() {
    long session = 1 + below(1 << 20);
    long sequence = 1 + below(1 << 20);
    long firstUnacknowledged = below(sequence + 1);
    long nonce = random.nextLong();
    SessionOpening opening = nonce % 2 == 0 ? null : new SessionOpening(session, nonce);
    return switch (random.nextInt(4)) {
      case 0 -> new Transaction(session, sequence, 0, new Command.Close(session));
      case 1 ->
          new Transaction(
              session,
              sequence,
              firstUnacknowledged,
              new Command.Put(key(), Bytes.of(array(40))),
              opening);
      case 2 ->
          new Transaction(
              session, sequence, firstUnacknowledged, new Command.Delete(key()), opening);
      default ->
          new Transaction(
              session,
              sequence,
              firstUnacknowledged,
              new Command.Cas(key(), valueOrNull(), valueOrNull()),
              opening);
    };
  }

  /** A write of several keys. */
  Transaction transact() {
    return new Transaction(1 + below(1 << 20), 1 + below(1 << 20), 0, new Command.Transact(txn(3)));
  }

  private Txn txn(int depth) {
    List<Compare> comparisons = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      Compare.Relation relation = pick(Compare.Relation.values());
      comparisons.add(
          random.nextBoolean()
              ? Compare.value(range(), relation, Bytes.of(array(20)))
              : Compare.number(
                  range(), Compare.CompareTarget.MOD_REVISION, relation, random.nextLong()));
    }
    return new Txn(comparisons, operations(depth), operations(depth));
  }

  private List<TxnOperation> operations(int depth) {
    List<TxnOperation> operations = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      operations.add(
          switch (random.nextInt(depth > 1 ? 4 : 3)) {
            case 0 -> new TxnOperation.KeyPut(key(), valueOrNull(), below(9), random.nextBoolean());
            case 1 -> new TxnOperation.RangeDelete(range(), random.nextBoolean());
            case 2 ->
                new TxnOperation.RangeRead(
                    range(),
                    below(99),
                    height(),
                    random.nextBoolean(),
                    random.nextBoolean(),
                    new TxnOperation.RevisionFilter(height(), height(), height(), height()),
                    new TxnOperation.SortOrder(
                        pick(TxnOperation.SortTarget.values()), random.nextBoolean()));
            default -> txn(depth - 1);
          });
    }
    return operations;
  }

  private KeyRange range() {
    return new KeyRange(key(), random.nextBoolean() ? null : key());
  }

  /** A result of each kind. */
  ExecutedRequest committed() {
    KeyValue one = new KeyValue(key(), Bytes.of(array(40)), height(), height(), height(), 7);
    List<OperationResult> results =
        List.of(
            new OperationResult.RangeReadResult(List.of(one, one), random.nextBoolean(), height()),
            new OperationResult.KeyPutResult(random.nextBoolean() ? null : one),
            new OperationResult.RangeDeleteResult(height(), List.of(one)),
            new OperationResult.TxnResult(random.nextBoolean(), List.of()));
    return new ExecutedRequest(
        random.nextInt(4) == 0
            ? new Result.Aborted(pick(Result.AbortReason.values()))
            : new Result.Committed(
                random.nextBoolean(),
                random.nextBoolean(),
                height(),
                random.nextInt(4) == 0 ? null : new OperationResult.TxnResult(true, results)),
        position(),
        random.nextBoolean());
  }

  private ExecutedRequest executedRequest() {
    Result result =
        switch (random.nextInt(5)) {
          case 0, 1 -> new Result.Done();
          case 2 -> {
            Result.ActualValue seen = new Result.ActualValue(valueOrNull());
            yield new Result.Mismatch(position(), seen);
          }
          case 3 -> new Result.Reconfigured(random.nextInt(Integer.MAX_VALUE));
          default -> new Result.Rejected(pick(Result.RejectionReason.values()));
        };
    return new ExecutedRequest(result, position(), random.nextBoolean());
  }

  private List<Block> blocks(long parent, Hash parentHash) {
    List<Block> blocks = new ArrayList<>();
    Hash below = parentHash;
    for (int i = random.nextInt(4); i > 0; i--) {
      List<byte[]> transactions = new ArrayList<>();
      for (int j = random.nextInt(4); j > 0; j--) {
        transactions.add(array(30));
      }
      Block block = HASHER.block(parent + blocks.size() + 1, below, transactions);
      blocks.add(block);
      below = block.hash();
    }
    return blocks;
  }

  private Ballot ballot() {
    return new Ballot(random.nextInt(9), below(1L << 40), random.nextInt(9));
  }

  private AcceptorState acceptorState() {
    return new AcceptorState(ballot(), ballot(), height(), hash(), height());
  }

  private Position position() {
    return new Position(height(), random.nextInt(4096));
  }

  private long height() {
    return below(1L << 33);
  }

  private Hash hash() {
    return new Hash(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
  }

  private Bytes key() {
    byte[] key = new byte[1 + random.nextInt(20)];
    random.nextBytes(key);
    return Bytes.of(key);
  }

  private Bytes valueOrNull() {
    return random.nextInt(4) == 0 ? null : Bytes.of(array(40));
  }

  private byte[] array(int bound) {
    byte[] array = new byte[random.nextInt(bound)];
    random.nextBytes(array);
    return array;
  }

  private String text() {
    String[] letters = {"a", "Z", "0", " ", "é", "λ", "中", "\uD83D\uDE00"};
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(12); i > 0; i--) {
      text.append(pick(letters));
    }
    return text.toString();
  }

  /** The golden bytes hang on it, so it is not left to the library how to draw below a bound. */
  private long below(long bound) {
    return Math.floorMod(random.nextLong(), bound);
  }

  private <T> T pick(T[] among) {
    return among[random.nextInt(among.length)];
  }
}
