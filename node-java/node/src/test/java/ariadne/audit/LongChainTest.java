package ariadne.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Identity;
import ariadne.chain.Sha256Hasher;
import ariadne.command.ChildJvm;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.SessionOpening;
import ariadne.kv.Transaction;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Time and heap of verify and export, in the worst case of one transaction in each block. */
@Tag("slow")
@Tag("exhaustive")
@Timeout(600)
class LongChainTest {
  private static final String HEAP = "-Xmx10m";
  @TempDir private Path dir;

  @Test
  void tenTimesTheTransactionsNeedTheSameHeapAndLinearTime() throws Exception {
    List<Long> small = measure(100_000);
    List<Long> large = measure(1_000_000);
    for (int i = 0; i < small.size(); i++) {
      assertThat(large.get(i)).isLessThan(12 * small.get(i));
    }
  }

  private List<Long> measure(int count) throws Exception {
    String data = write(count).toString();
    String export = data + ".export";
    List<Long> millis =
        List.of(
            run(count, "verify", data),
            run(count, "export", export, data),
            run(count, "verify", export));
    System.out.println(
        count + " transactions, " + HEAP + "; ms to verify, export, verify the export: " + millis);
    return millis;
  }

  private Path write(int count) throws ChainException {
    Path data = dir.resolve("data-" + count);
    ChainStore.format(data, Identity.of("long", 1, Map.of(1, "n1")));
    TransactionCodec codec = new TransactionCodec(WireLimits.STANDARD);
    Hash parent = Sha256Hasher.genesis("long");
    try (ChainStore store = ChainStore.open(data, "long", 1)) {
      List<LogRecord> batch = new ArrayList<>();
      for (int height = 1; height <= count; height++) {
        Command put =
            new Command.Put(
                Bytes.of(("key" + height % 1000).getBytes(UTF_8)), Bytes.of(new byte[32]));
        Block block =
            new Sha256Hasher()
                .block(
                    height,
                    parent,
                    List.of(
                        codec.encode(
                            new Transaction(7, height, height, put, new SessionOpening(0)))));
        parent = block.hash();
        batch.add(new LogRecord.BlockAppended(block));
        if (height % 1000 == 0) {
          batch.add(new LogRecord.HeightDecided(height));
          store.write(batch);
          batch.clear();
        }
      }
    }
    return data;
  }

  private long run(int count, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                ProcessHandle.current().info().command().orElse("java"),
                HEAP,
                ChildJvm.collectorOption(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "chain"));
    command.addAll(List.of(arguments));
    Path output = dir.resolve("output");
    long began = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      process.destroyForcibly();
    }
    assertThat(Files.readString(output)).contains("blocks 1 to " + count + " of");
    return (System.nanoTime() - began) / 1_000_000;
  }
}
