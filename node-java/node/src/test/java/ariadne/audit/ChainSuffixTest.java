package ariadne.audit;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.paxos.Block;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shortens a chain of six blocks. Each missing block is bridged by a snapshot of its height. */
final class ChainSuffixTest {
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "'', '', false, 1 2 3 4 5 6",
    "'', 4 2, true, state-2 3 4 5 6",
    "1 3, '', false, state-3 4 5 6",
    "1 3, 2, false, state-3 4 5 6",
    "1 3, 2 5 3, true, state-3 4 5 6",
    "1 3, 2 6 5, true, state-5 6"
  })
  void itStartsAtTheOldestSnapshotAboveTheLastGap(
      String gaps, String copies, boolean startsAtCopy, String expected) throws Exception {
    GeneratedChain chain = new GeneratedChain(1, 6, false, 0, 0);
    for (int height : heights(gaps)) {
      chain.blocks.remove(height);
      chain.bridges.put(height, ForgedState.encode(chain.images.get(height)));
    }
    for (int height : heights(copies)) {
      chain.copies.add(chain.copy("n" + height, height, chain.images.get(height)));
    }

    ChainSuffix suffix = ChainSuffix.of(new ExportedChain(chain.export(dir.resolve("export"))));

    assertThat(records(suffix, chain)).isEqualTo(expected);
    assertThat(suffix.copy() != null).isEqualTo(startsAtCopy);
    assertThat(suffix.head()).isEqualTo(chain.ids.getLast());
    assertThat(suffix.cluster()).isEqualTo(GeneratedChain.CLUSTER);
  }

  private static List<Integer> heights(String text) {
    return text.isEmpty() ? List.of() : Stream.of(text.split(" ")).map(Integer::valueOf).toList();
  }

  private static String records(ChainSource source, GeneratedChain chain) throws Exception {
    StringJoiner records = new StringJoiner(" ");
    source.read(
        ChainSource.ALL,
        new ChainVisitor() {
          @Override
          public void onBlock(Block block) {
            records.add(Long.toString(block.height()));
          }

          @Override
          public void onSnapshot(BlockId after, InputStream state) throws IOException {
            assertThat(state.readAllBytes())
                .isEqualTo(ForgedState.encode(chain.images.get((int) after.height())));
            records.add("state-" + after.height());
          }
        });
    return records.toString();
  }
}
