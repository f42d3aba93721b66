package ariadne.bench.micro;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Identity;
import ariadne.chain.Sha256Hasher;
import ariadne.command.FileTrees;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Writes a block to the disk. Hashing the block is included, since no two blocks are the same. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class ChainBench {
  @Param({"1", "64", "512"})
  int transactions;

  private Path dir;
  private ChainStore chain;
  private List<byte[]> all;
  private Hash tip;
  private long height;

  @Setup(Level.Iteration)
  public void open() throws IOException, ChainException {
    all = SampleBlocks.transactions(transactions);
    dir = Files.createTempDirectory(Path.of("."), "chain-bench");
    Path data = dir.resolve("data");
    ChainStore.format(data, Identity.of("bench", 1, new TreeMap<>(Map.of(1, "n1"))));
    chain = ChainStore.open(data, "bench", 1);
    Ballot ballot = new Ballot(0, 1, 1);
    chain.write(
        List.of(new LogRecord.BallotPromised(ballot), new LogRecord.BallotAccepted(ballot)));
    tip = Sha256Hasher.genesis("bench");
    height = 0;
  }

  @TearDown(Level.Iteration)
  public void close() throws IOException, ChainException {
    chain.close();
    FileTrees.delete(dir);
  }

  @Benchmark
  public void append() throws ChainException {
    Block block = SampleBlocks.block(++height, tip, all);
    tip = block.hash();
    chain.write(List.of(new LogRecord.BlockAppended(block)));
  }

  @Benchmark
  public void appendAndForce() throws ChainException {
    append();
    chain.force();
  }
}
