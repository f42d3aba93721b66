package ariadne.cli;

import ariadne.command.FileTrees;
import ariadne.command.FreePorts;
import ariadne.command.Subcommand;
import ariadne.kv.Bytes;
import ariadne.process.ServerProcess;
import ariadne.settings.ClusterFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;

/**
 * Starts a node and a client in one process. Run with {@code -XX:ArchiveClassesAtExit}, the JVM
 * writes the classes that they load into an archive. Later processes start faster with it.
 */
@Command(
    name = "write-class-archive",
    hidden = true,
    description = "Start a node and a client for a moment, to write the class-data archive.")
public final class ClassArchiveCommand implements Subcommand {
  @Override
  public Integer call() throws Exception {
    Path dir = Files.createTempDirectory("ariadne-class-archive");
    String listen = "127.0.0.1:" + FreePorts.next();
    String admin = "127.0.0.1:" + FreePorts.next();
    ClusterFile cluster =
        new ClusterFile("class-archive", Map.of("n1", listen), Map.of("n1", admin));
    Path config = dir.resolve("n1.properties");
    cluster.save(config, "node=n1", "data=" + dir.resolve("n1"));
    ServerProcess.format(config);
    Thread node =
        Thread.ofPlatform()
            .daemon()
            .name("node")
            .start(() -> ServerCommands.runNode(config, null, false));
    deleteAtExit(node, dir);
    PrintStream discarded =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    ResultPrinter output = new ResultPrinter(discarded, discarded, false);
    try (ClusterSession session = new ClusterSession(cluster, 1)) {
      KeyOperations keys = new KeyOperations(session, new KeyOptions(), output, null);
      Bytes key = Bytes.of(new byte[1]);
      return Math.max(
          keys.put(key, key), Math.max(keys.get(key), new ClusterStatus(session).print(output)));
    }
  }

  /** The node stops when the process ends; then its files are deleted. */
  public static void deleteAtExit(Thread node, Path dir) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteFiles(node, dir), "delete-files"));
  }

  private static void deleteFiles(Thread node, Path dir) {
    try {
      node.join(5000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    try {
      FileTrees.delete(dir);
    } catch (IOException e) {
      System.err.println("ariadne: " + dir + " can't be deleted: " + e.getMessage());
    }
  }
}
