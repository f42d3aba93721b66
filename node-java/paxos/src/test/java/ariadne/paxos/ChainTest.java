package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.X;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which blocks are in memory, and which come from the archive. */
class ChainTest {
  private final List<Block> written = new ArrayList<>();
  private final List<Long> fetched = new ArrayList<>();

  /** The lowest height in the archive. */
  private long start = 1;

  private final Chain chain =
      new Chain(
          new ReplicaSettings(1, 2, 5, 5, 4, 1000, 1000),
          PersistedState.fresh(Hash.ZERO, List.of(1)),
          new BlockArchive() {
            @Override
            public Block block(long height) {
              fetched.add(height);
              assertThat(height).isGreaterThanOrEqualTo(start);
              return written.get((int) height - 1);
            }

            @Override
            public long firstHeight() {
              return start;
            }
          },
          Reconfigurations.none(),
          new OutputBuilder());

  private void decided(int blocks, int bytes) {
    for (int i = 0; i < blocks; i++) {
      Block block =
          ReplicaTestbed.HASHER.block(chain.tip() + 1, chain.tipHash(), List.of(new byte[bytes]));
      chain.append(block);
      written.add(block);
      chain.decide(block.height());
      chain.trimMemory();
    }
  }

  private int held() {
    int held = 0;
    for (long height = 1; height <= chain.tip(); height++) {
      fetched.clear();
      assertThat(chain.block(height)).isEqualTo(written.get((int) height - 1));
      held += fetched.isEmpty() ? 1 : 0;
    }
    return held;
  }

  @Test
  void smallBlocksAreHeldByTheirNumber() {
    decided(3000, 10);
    assertThat(held()).isBetween(512, 1024);
  }

  @Test
  void largeBlocksAreHeldByTheirBytes() {
    decided(100, 1 << 17);
    assertThat(held()).isBetween(4, 8);
    decided(3000, 10);
    assertThat(held()).isBetween(512, 1024);
  }

  @Test
  void hashesAreRightInMemoryAndInTheArchive() {
    decided(1500, 10);
    start = 300;
    for (long height = start - 1; height <= chain.tip(); height++) {
      assertThat(chain.hashAt(height))
          .as("height %d", height)
          .isEqualTo(written.get((int) height - 1).hash());
    }
    assertThat(chain.holds(start - 2, written.get((int) start - 3).hash())).isFalse();
  }

  /** A snapshot removes the blocks and their bytes. Otherwise the next trim removes too much. */
  @Test
  void onlyBlocksAboveASnapshotCountAsHeld() {
    decided(3, 1 << 18);
    Block far = ReplicaTestbed.HASHER.block(50, Hash.ZERO, List.of());
    chain.installSnapshot(50, far.hash(), chain.voters());
    assertThat(chain.hashAt(50)).isEqualTo(far.hash());
    for (int i = 0; i < 3; i++) {
      Block block =
          ReplicaTestbed.HASHER.block(chain.tip() + 1, chain.tipHash(), List.of(new byte[1 << 18]));
      chain.append(block);
      chain.decide(block.height());
      chain.trimMemory();
      assertThat(chain.block(block.height())).isEqualTo(block);
    }
    assertThat(chain.block(51).height()).isEqualTo(51);
    assertThat(fetched).isEmpty();
  }

  @Test
  void undecidedBlocksStayInMemory() {
    decided(1, 1 << 20);
    for (int i = 0; i < 3; i++) {
      chain.append(
          ReplicaTestbed.HASHER.block(
              chain.tip() + 1, chain.tipHash(), List.of(new byte[1 << 20])));
      chain.trimMemory();
    }
    for (long height = 2; height <= 4; height++) {
      fetched.clear();
      chain.block(height);
      assertThat(fetched).isEmpty();
    }
  }

  @Test
  void heightsOutsideTheChainAndDecidedBlocksAreGuarded() {
    decided(2, 10);
    for (Runnable misuse :
        List.<Runnable>of(
            () -> chain.block(0),
            () -> chain.block(3),
            () -> chain.hashAt(-1),
            () -> chain.hashAt(3),
            () -> chain.truncate(1),
            () -> chain.truncate(3),
            () -> chain.decide(3),
            () -> chain.append(X.get(2)))) {
      assertThatThrownBy(misuse::run).isInstanceOf(BrokenInvariant.class);
    }
  }

  @Test
  void aSnapshotOfAHeldBlockMustHaveItsVoters() {
    chain.append(X.get(0));
    assertThatThrownBy(() -> chain.installSnapshot(1, X.get(0).hash(), ReplicaTestbed.FIRST))
        .isInstanceOf(BrokenInvariant.class);
  }

  @Test
  void aHashHasSixtyFourDigits() {
    assertThat(new Hash(1, 2, 3, -1).hex()).matches("0{15}10{15}20{15}3f{16}");
  }
}
