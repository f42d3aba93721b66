package ariadne.chaos.analysis;

import ariadne.checker.checks.NodeChain;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.OpId;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The decided chain of a node as a file in the store. */
public final class ChainDump {
  private static final String FILE_NAME = "chain.edn";
  private static final String PART_NAME = "chain-part.edn";
  private static final Keyword HEIGHT = Keyword.of("height");
  private static final Keyword HASH = Keyword.of("hash");
  private static final Keyword IDS = Keyword.of("ids");

  private ChainDump() {}

  /** Name of the file. An incomplete chain gets another name, so that nobody takes it for all. */
  public static String fileName(NodeChain chain) {
    return chain.complete() ? FILE_NAME : PART_NAME;
  }

  /** Writes one line for each block into the directory of the node. */
  public static void write(NodeChain chain, Path directory) throws IOException {
    try (BufferedWriter writer = Files.newBufferedWriter(directory.resolve(fileName(chain)))) {
      for (NodeChain.ChainEntry block : chain.blocks()) {
        Map<Keyword, Object> map = new LinkedHashMap<>();
        map.put(HEIGHT, block.height());
        map.put(HASH, block.hash());
        map.put(IDS, block.ids().stream().map(id -> List.of(id.session(), id.sequence())).toList());
        writer.write(Edn.print(map));
        writer.newLine();
      }
    }
  }

  static List<NodeChain> readNextTo(Path history) throws IOException {
    Path directory = history.toAbsolutePath().getParent();
    try (Stream<Path> nodes = Files.list(directory)) {
      List<String> names = nodes.map(it -> it.getFileName().toString()).sorted().toList();
      return read(directory, names).stream().filter(NodeChain::complete).toList();
    }
  }

  /** The chains of those of these nodes that have one in the directory of a test. */
  public static List<NodeChain> read(Path directory, List<String> nodes) throws IOException {
    List<NodeChain> chains = new ArrayList<>();
    for (String node : nodes) {
      for (String name : List.of(FILE_NAME, PART_NAME)) {
        Path file = directory.resolve(node).resolve(name);
        if (Files.isRegularFile(file)) {
          chains.add(new NodeChain(node, name.equals(FILE_NAME), blocks(file)));
        }
      }
    }
    return chains;
  }

  private static List<NodeChain.ChainEntry> blocks(Path file) throws IOException {
    List<NodeChain.ChainEntry> blocks = new ArrayList<>();
    try {
      for (String line : Files.readAllLines(file)) {
        blocks.add(block((Map<?, ?>) Edn.parse(line)));
      }
    } catch (EdnException | ClassCastException | NullPointerException e) {
      throw new BadHistoryException(
          file + ": line " + (blocks.size() + 1) + " is not a block of a chain");
    }
    return blocks;
  }

  private static NodeChain.ChainEntry block(Map<?, ?> map) {
    List<OpId> ids = new ArrayList<>();
    for (Object id : (List<?>) map.get(IDS)) {
      List<?> pair = (List<?>) id;
      ids.add(new OpId(pair.get(0), (Long) pair.get(1)));
    }
    return new NodeChain.ChainEntry((Long) map.get(HEIGHT), (String) map.get(HASH), ids);
  }
}
