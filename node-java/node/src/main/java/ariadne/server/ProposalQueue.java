package ariadne.server;

import ariadne.kv.HeapBytes;
import ariadne.kv.OperationId;
import ariadne.paxos.Block;
import ariadne.wire.TransactionCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Transactions that wait for a block, and those in blocks that are not applied yet. There is at
 * most one copy of each operation. Clients take turns, so a client with thousands of transactions
 * does not delay the others.
 */
public class ProposalQueue {
  /**
   * A transaction that waits for a block.
   *
   * @param origin id of the node whose client sent it
   * @param proposalId chosen by that node
   * @param client see {@link ariadne.transport.Connection#clientId}
   */
  record Proposal(OperationId id, byte[] transaction, int origin, long proposalId, long client) {
    /** Of this node itself. */
    Proposal(OperationId id, byte[] transaction, int origin, long proposalId) {
      this(id, transaction, origin, proposalId, 0);
    }
  }

  private record UnappliedBlock(List<byte[]> transactions, long growthBytes) {}

  private final Function<byte[], OperationId> idOf;
  private final int capacity;

  /** By client id. The first client has the next turn. */
  private final LinkedHashMap<Long, ArrayDeque<Proposal>> queuesByClient = new LinkedHashMap<>();

  private final WriteRates rates = new WriteRates();
  private int size;
  private final Set<OperationId> queued = new HashSet<>();
  private long queuedBytes;
  private long queuedGrowthBytes;
  private final TreeMap<Long, UnappliedBlock> unappliedBlocks = new TreeMap<>();
  private long unappliedGrowthBytes;

  /** The operations of the unapplied blocks up to {@link #indexedHeight}. */
  private final Set<OperationId> inFlight = new HashSet<>();

  private long indexedHeight;

  protected ProposalQueue(Function<byte[], OperationId> idOf, int capacity) {
    this.idOf = idOf;
    this.capacity = capacity;
  }

  /** Whether this operation is queued or in a block already. Then it must not be proposed again. */
  protected boolean contains(OperationId id) {
    return queued.contains(id) || inFlightIds().contains(id);
  }

  /** Blocks are indexed on demand, because followers do not look for duplicates. */
  private Set<OperationId> inFlightIds() {
    if (!unappliedBlocks.isEmpty() && unappliedBlocks.lastKey() > indexedHeight) {
      for (UnappliedBlock block : unappliedBlocks.tailMap(indexedHeight, false).values()) {
        block.transactions().forEach(transaction -> inFlight.add(idOf.apply(transaction)));
      }
      indexedHeight = unappliedBlocks.lastKey();
    }
    return inFlight;
  }

  boolean isFull() {
    return size >= capacity;
  }

  /** Bytes of the transactions that wait for a block. */
  long queuedBytes() {
    return queuedBytes;
  }

  /** The most bytes that all these transactions can add to the state. */
  long growthBytes() {
    return queuedGrowthBytes + unappliedGrowthBytes;
  }

  /** The most bytes that a valid transaction can add to the state. */
  static long growthBytes(byte[] transaction) {
    return HeapBytes.growth(transaction.length, TransactionCodec.puts(transaction));
  }

  public int size() {
    return size;
  }

  public int inFlight() {
    return inFlightIds().size();
  }

  void offer(Proposal proposal) {
    queuesByClient.computeIfAbsent(proposal.client(), client -> new ArrayDeque<>()).add(proposal);
    size++;
    queued.add(proposal.id());
    queuedBytes += proposal.transaction().length;
    queuedGrowthBytes += growthBytes(proposal.transaction());
  }

  /**
   * Takes the proposals for one block, each client's oldest first, as many as fit: two smaller
   * blocks would cost twice the forces. A change of the members gets a block of its own. Returns
   * none while {@link WriteRates} delays all clients.
   */
  List<Proposal> takeBlock(int maxCount, long maxBytes) {
    List<Proposal> taken = new ArrayList<>();
    long bytes = 0;
    while (taken.size() < maxCount) {
      Long client = nextClient();
      if (client == null) {
        break;
      }
      Proposal next = queuesByClient.get(client).element();
      bytes += next.transaction().length;
      boolean change = TransactionCodec.isChange(next.transaction());
      if ((bytes > maxBytes || change) && !taken.isEmpty()) {
        break;
      }
      taken.add(remove(client));
      rates.onWritten(client, next.transaction());
      if (change) {
        break;
      }
    }
    return taken;
  }

  /** The client that has the next turn; null if none may write now. */
  private Long nextClient() {
    for (Long client : queuesByClient.keySet()) {
      if (rates.mayWrite(client)) {
        return client;
      }
    }
    return null;
  }

  void onTicks(long count) {
    rates.onTicks(count);
  }

  /** Removes a client's oldest proposal. Then it is the turn of the other clients. */
  private Proposal remove(Long client) {
    ArrayDeque<Proposal> waiting = queuesByClient.get(client);
    Proposal next = waiting.remove();
    if (waiting.isEmpty()) {
      queuesByClient.remove(client);
    } else if (queuesByClient.size() > 1) {
      queuesByClient.putLast(client, waiting);
    }
    size--;
    queued.remove(next.id());
    queuedBytes -= next.transaction().length;
    queuedGrowthBytes -= growthBytes(next.transaction());
    return next;
  }

  /** Removes all proposals that wait for a block. */
  List<Proposal> drain() {
    List<Proposal> all = new ArrayList<>(size);
    while (size > 0) {
      all.add(remove(queuesByClient.firstEntry().getKey()));
    }
    return all;
  }

  void onAppended(Block block) {
    long growthBytes = 0;
    for (byte[] transaction : block.transactions()) {
      growthBytes += growthBytes(transaction);
    }
    unappliedBlocks.put(block.height(), new UnappliedBlock(block.transactions(), growthBytes));
    unappliedGrowthBytes += growthBytes;
  }

  void onRewound(long height) {
    List<UnappliedBlock> removed = new ArrayList<>(unappliedBlocks.tailMap(height, false).values());
    unappliedBlocks.tailMap(height, false).clear();
    removed.forEach(this::forget);
    indexedHeight = Math.min(indexedHeight, height);
  }

  private void forget(UnappliedBlock unapplied) {
    unappliedGrowthBytes -= unapplied.growthBytes();
    if (!inFlight.isEmpty()) {
      unapplied.transactions().forEach(transaction -> inFlight.remove(idOf.apply(transaction)));
    }
  }

  void onApplied(long height) {
    UnappliedBlock unapplied = unappliedBlocks.remove(height);
    if (unapplied != null) {
      forget(unapplied);
    }
  }
}
