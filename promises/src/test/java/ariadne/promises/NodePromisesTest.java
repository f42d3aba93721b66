package ariadne.promises;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.ChildJvm;
import ariadne.command.FreePorts;
import ariadne.command.Main;
import ariadne.settings.ClusterFile;
import ariadne.settings.NodeConfig;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands, consoles and files of a real node, which is a cluster of its own. */
final class NodePromisesTest {
  private static final String HISTORIES = "../chaos-java/lab/src/test/resources/ariadne/chaos/cli/";

  private static final int CRASHED = 137;
  private static final int STARTS = 100;

  @TempDir private static Path directory;

  private static String address;
  private static String console;
  private static Process node;

  @BeforeAll
  static void start() throws IOException {
    address = freeAddress();
    console = freeAddress();
    Path config =
        Files.writeString(
            directory.resolve("n1.properties"),
            settings("node=n1\ndata=" + directory.resolve("n1") + "\n"));
    assertThat(CommandRun.of("", "format", "--config", config.toString()).exitCode()).isZero();
    node =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                ChildJvm.collectorOption(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "server",
                "--config",
                config.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("n1.log").toFile())
            .start();
    for (int i = 0; i < STARTS && run("status").exitCode() != 0; i++) {
      assertThat(node.isAlive()).isTrue();
    }
  }

  @AfterAll
  static void stop() {
    node.destroyForcibly();
  }

  private static String freeAddress() {
    return "127.0.0.1:" + FreePorts.next();
  }

  /** The lines that nodes and clients need, and more. */
  private static String settings(String more) {
    return "cluster=play\nmember.n1=" + address + "\nadmin.n1=" + console + "\n" + more;
  }

  /** Runs a command on this cluster, or on a recorded history. Behind < stands what is typed. */
  private static CommandRun run(String command) {
    String[] parts = command.split(" < ");
    List<String> words = new ArrayList<>(List.of(parts[0].split(" ")));
    if (parts[0].startsWith("check ")) {
      words.set(1, HISTORIES + words.get(1));
    } else {
      words.addAll(List.of("--cluster-file", directory.resolve("n1.properties").toString()));
    }
    return CommandRun.of(parts.length == 1 ? "" : parts[1], words.toArray(String[]::new));
  }

  /** The last request halts the node. */
  @Test
  void commandsAndConsoleAnswerAsBefore() throws IOException, InterruptedException {
    new PromisedList("exit-codes.txt")
        .holds(
            line -> {
              String[] parts = line.split(" +", 2);
              CommandRun run = run(parts[1]);
              assertThat(run.exitCode()).as(run.output()).isEqualTo(Integer.parseInt(parts[0]));
              return !run.output().contains("unknown command");
            });
    HttpClient client = HttpClient.newHttpClient();
    new PromisedList("console.txt")
        .holds(
            line -> {
              String[] parts = line.split(" +");
              HttpRequest request =
                  HttpRequest.newBuilder(URI.create("http://" + console + parts[2]))
                      .method(parts[1], BodyPublishers.noBody())
                      .header("Ariadne-Console", "1")
                      .build();
              HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
              assertThat(response.statusCode())
                  .as(response.body())
                  .isEqualTo(Integer.parseInt(parts[0]));
              return true;
            });
    assertThat(node.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(node.exitValue()).isEqualTo(CRASHED);
  }

  @Test
  void filesHaveTheirSettings() throws IOException {
    Path file = directory.resolve("tried.properties");
    Path target = Files.createDirectory(directory.resolve("target"));
    for (String program : List.of("start", "client", "maintain", "leave", "join", "recover")) {
      Path script = Files.writeString(target.resolve(program), "#!/bin/sh\n");
      assertThat(script.toFile().setExecutable(true)).isTrue();
    }
    new PromisedList("settings.txt")
        .holds(
            line -> {
              String[] parts = line.split(" ", 2);
              return switch (parts[0]) {
                case "node" -> {
                  Properties properties = new Properties();
                  properties.load(new StringReader(settings("node=n1\ndata=x\n" + parts[1])));
                  yield NodeConfig.of(properties).self().name().equals("n1");
                }
                case "cluster" -> {
                  Files.writeString(file, settings(parts[1]));
                  yield ClusterFile.load(file).admins().size() > 0;
                }
                default -> {
                  // The settings are read before the time limit, which is refused.
                  Files.writeString(
                      target.resolve("target.properties"), parts[1].replace("; ", "\n"));
                  yield CommandRun.of(
                          "", "test", "--time-limit", "0", "--target", target.toString())
                      .output()
                      .startsWith("ariadne: --time-limit 0");
                }
              };
            });
  }
}
