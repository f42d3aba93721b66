package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.Command;
import ariadne.kv.OperationId;
import ariadne.kv.SessionOpening;
import ariadne.kv.Transaction;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.server.ProposalQueue.Proposal;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProposalQueueTest {
  private static final TransactionCodec CODEC = new TransactionCodec(WireLimits.STANDARD);

  private final ProposalQueue proposals = new NodeFactory().proposalQueue(10_000);

  private Proposal offer(long client, long sequence) {
    return offer(client, sequence, StateMachineCluster.put(client, sequence));
  }

  private Proposal offer(long client, long sequence, byte[] transaction) {
    Proposal proposal =
        new Proposal(new OperationId(client, sequence), transaction, 1, sequence, client);
    proposals.offer(proposal);
    return proposal;
  }

  private List<Proposal> take() {
    return proposals.takeBlock(100, 1 << 20);
  }

  @Test
  void itKnowsTheOperationsOfUnappliedBlocksHoweverRarelyItIsAsked() {
    Random random = new Random(1);
    List<Long> unapplied = new ArrayList<>();
    long applied = 0;
    for (long sequence = 1; sequence <= 5000; sequence++) {
      int step = random.nextInt(6);
      if (step < 3 || unapplied.isEmpty()) {
        unapplied.add(sequence);
        List<byte[]> puts = List.of(StateMachineCluster.put(7, sequence));
        proposals.onAppended(new Block(applied + unapplied.size(), Hash.ZERO, puts, Hash.ZERO));
      } else if (step == 3) {
        unapplied.removeFirst();
        proposals.onApplied(++applied);
      } else if (step == 4) {
        unapplied.subList(random.nextInt(unapplied.size()), unapplied.size()).clear();
        proposals.onRewound(applied + unapplied.size());
      } else {
        assertThat(unapplied).allMatch(it -> proposals.contains(new OperationId(7, it)));
        assertThat(proposals.inFlight()).isEqualTo(unapplied.size());
      }
    }
  }

  @Test
  void aClientWithManyTransactionsDoesNotDelayOthers() {
    List<Proposal> many = new ArrayList<>();
    for (int sequence = 1; sequence <= 50; sequence++) {
      many.add(offer(7, sequence));
    }
    Proposal first = offer(8, 1);
    Proposal second = offer(8, 2);
    assertThat(proposals.takeBlock(5, 1 << 20))
        .containsExactly(many.get(0), first, many.get(1), second, many.get(2));
    assertThat(proposals.drain()).isEqualTo(many.subList(3, 50));
    assertThat(proposals.size()).isZero();
    assertThat(proposals.queuedBytes()).isZero();
  }

  @Test
  void aClientWithLargeTransactionsIsDelayedOnlyWhileOthersWrite() {
    byte[] large = new byte[500_000];
    assertThat(List.of(offer(7, 1, large), offer(7, 2, large))).isEqualTo(take());

    Proposal small = offer(8, 1);
    Proposal held = offer(7, 3, large);
    assertThat(take()).containsExactly(small);
    proposals.onTicks(500_000 / WriteRates.BYTES_PER_TICK - 1);
    assertThat(take()).isEmpty();
    proposals.onTicks(2);
    assertThat(take()).containsExactly(held);

    Proposal last = offer(7, 4, large);
    assertThat(take()).isEmpty();
    proposals.onTicks(WriteRates.QUIET_TICKS);
    assertThat(take()).as("once nobody else has written for a second").containsExactly(last);
  }

  /** Else a bulk load would stop for a second whenever another client writes one key. */
  @Test
  void writesWhileAloneDoNotHoldAClientBack() {
    byte[] large = new byte[500_000];
    for (int sequence = 1; sequence <= 40; sequence++) {
      offer(7, sequence, large);
      assertThat(take()).hasSize(1);
    }
    offer(8, 1);
    offer(7, 41, large);
    assertThat(take()).hasSize(1);
    proposals.onTicks(500_000 / WriteRates.BYTES_PER_TICK + 1);
    assertThat(take()).hasSize(1);
  }

  @Test
  void aClientThatOpensManySessionsIsDelayedOnlyWhileOthersWrite() {
    int count = 1000;
    openSessions(7, count);
    assertThat(proposals.takeBlock(count, 1 << 20)).hasSize(count);

    offer(8, 1);
    openSessions(9, count);
    int perTick = (int) (WriteRates.BYTES_PER_TICK / WriteRates.SESSION_BYTES) + 1;
    assertThat(proposals.takeBlock(count, 1 << 20)).hasSize(1 + perTick);
    proposals.onTicks(1);
    assertThat(take()).hasSizeBetween(perTick - 1, perTick);
  }

  private void openSessions(long client, int count) {
    for (long session = 1; session <= count; session++) {
      long id = client << 32 | session;
      Command delete = new Command.Delete(StateMachineCluster.bytes("key"));
      offer(client, id, CODEC.encode(new Transaction(id, 1, 0, delete, new SessionOpening(0))));
    }
  }
}
