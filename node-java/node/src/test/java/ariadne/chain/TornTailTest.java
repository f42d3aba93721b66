package ariadne.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.Block;
import ariadne.paxos.LogRecord;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Crashes lose or change bytes that were not forced. */
class TornTailTest extends ChainTestBase {
  private final TreeMap<Long, State> stateBySize = new TreeMap<>();
  private Path crashed;
  private byte[] content;

  @BeforeEach
  void writeSomeUnforced() throws Exception {
    Block one = block(1, GENESIS, "a");
    Block two = block(2, one.hash(), "bb", "c");
    try (ChainStore store = open(directory)) {
      store.write(
          List.of(new LogRecord.BallotPromised(ballot(1)), new LogRecord.BlockAppended(one)));
      store.force();
      for (LogRecord record :
          List.of(
              new LogRecord.BlockAppended(two),
              new LogRecord.BallotPromised(ballot(2)),
              new LogRecord.ChainTruncated(1),
              new LogRecord.BlockAppended(block(2, one.hash(), "d")),
              new LogRecord.BallotAccepted(ballot(2)),
              new LogRecord.HeightDecided(2))) {
        stateBySize.put(store.sizeBytes(), State.of(store));
        store.write(List.of(record));
        store.writeForcedPosition();
      }
      stateBySize.put(store.sizeBytes(), State.of(store));
      crashed = copy(directory, "crashed");
    }
    byte[] file = Files.readAllBytes(segment(crashed, 1));
    int written = stateBySize.lastKey().intValue();
    content = Arrays.copyOf(file, written);
    assertThat(Arrays.copyOfRange(file, written, file.length))
        .as("preallocated zeros")
        .hasSizeGreaterThan(1000)
        .containsOnly(0);
  }

  @Tag("slow")
  @Test
  void truncationKeepsTheCompleteRecords() throws Exception {
    for (int size = stateBySize.firstKey().intValue();
        size <= content.length;
        size += FilledRange.inFiller(content, size) ? 41 : 1) {
      byte[] part = Arrays.copyOf(content, size);
      Files.write(segment(crashed, 1), part);
      try (ChainStore store = open(crashed)) {
        assertThat(State.of(store)).as("cut to %d bytes", size).isEqualTo(expected(size));
      }
      try (ChainStore store = open(crashed)) {
        assertThat(State.of(store)).isEqualTo(expected(size));
        assertThat(store.startReport().cutBytes()).isZero();
      }
    }
  }

  /** A ballot counts as soon as its first copy is complete. */
  private State expected(int size) {
    long below = stateBySize.floorKey((long) size);
    Long next = stateBySize.higherKey((long) size);
    boolean firstCopy =
        next != null
            && next - below == LogLayout.BALLOT_BYTES
            && size >= below + LogLayout.COPY_DISTANCE;
    return stateBySize.get(firstCopy ? next : below);
  }

  @Test
  void aTruncatedForcedPartIsDamage() throws Exception {
    for (int size : List.of(0, 63, 64, 100, LogLayout.START_BYTES - 1)) {
      Files.write(segment(crashed, 1), Arrays.copyOf(content, size));
      if (size < 4160) {
        assertThatThrownBy(() -> open(crashed)).isInstanceOf(LostVotesException.class);
        continue;
      }
      try (ChainStore store = open(crashed)) {
        assertThat(store.recovering()).isTrue();
      }
      crashed = copy(directory, "crashed" + size);
    }
  }

  @Test
  void garbageBehindTheForcedPartIsCut() throws Exception {
    long forced = stateBySize.firstKey();
    List<State> states = new ArrayList<>(stateBySize.values());
    int[] offsets =
        IntStream.iterate(
                (int) forced,
                at -> at < content.length,
                at -> at + (FilledRange.inFiller(content, at) ? 155 : 5))
            .toArray();
    for (int index : Scale.sample(offsets.length, 1)) {
      int at = offsets[index];
      byte[] garbled = content.clone();
      garbled[at] ^= 0x10;
      assertHoldsOneOf(garbled, states);
      Arrays.fill(garbled, at, garbled.length, (byte) 0);
      assertHoldsOneOf(garbled, states);
    }
  }

  @Test
  void preallocatedZerosAreNoTornTail() throws Exception {
    Files.write(segment(crashed, 1), Arrays.copyOf(content, content.length + 70_000));
    try (ChainStore store = open(crashed)) {
      assertThat(State.of(store)).isEqualTo(stateBySize.lastEntry().getValue());
      assertThat(store.startReport().cutBytes()).isZero();
    }
    assertThat(Files.size(segment(crashed, 1)))
        .as("cut off when the store is closed")
        .isLessThan(content.length + 70_000);
  }

  private void assertHoldsOneOf(byte[] bytes, List<State> states)
      throws IOException, ChainException {
    Files.write(segment(crashed, 1), bytes);
    try (ChainStore store = open(crashed)) {
      assertThat(states).contains(State.of(store));
    }
  }

  @Test
  void writingContinuesAfterTheCut() throws Exception {
    Files.write(segment(crashed, 1), Arrays.copyOf(content, content.length - 1));
    State before;
    try (ChainStore store = open(crashed)) {
      assertThat(store.startReport().cutBytes()).isBetween(1L, LogLayout.RECORD_HEADER_BYTES - 1L);
      store.write(List.of(new LogRecord.BlockAppended(block(3, store.block(2).hash(), "e"))));
      before = State.of(store);
    }
    try (ChainStore store = open(crashed)) {
      assertThat(State.of(store)).isEqualTo(before);
    }
  }
}
