package ariadne.chaos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.api.ChaosLab;
import ariadne.chaos.tested.TestedStore;
import ariadne.command.ShellQuotes;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link ChaosLab} end to end, on a store that keeps its values only in memory. */
@Tag("slow")
@Timeout(120)
public final class JavaStoreTest {
  @TempDir private Path temp;

  /** Its main class is nested, and its client works only apart from the lab's libraries. */
  public static final class VolatileStore implements TestedStore {
    @Override
    public String start() {
      return TestedStore.java(VolatileStore.class, "$LAB_LISTEN");
    }

    @Override
    public StoreClient connect(String address) throws Exception {
      ClassLoader context = Thread.currentThread().getContextClassLoader();
      if (context.loadClass("picocli.CommandLine").getClassLoader() != context
          || context == ClassLoader.getSystemClassLoader()
          || System.getProperty("log4j2.configurationFile") != null) {
        throw new IllegalStateException("the store shares the libraries of the lab");
      }
      String[] parts = address.split(":", -1);
      Socket socket = new Socket(parts[0], Integer.parseInt(parts[1]));
      return new VolatileClient(socket, reader(socket));
    }

    public static void main(String[] args) throws IOException {
      Map<String, String> values = new ConcurrentHashMap<>();
      String[] parts = args[0].split(":", -1);
      try (ServerSocket server =
          new ServerSocket(Integer.parseInt(parts[1]), 200, InetAddress.getByName(parts[0]))) {
        while (true) {
          Socket socket = server.accept();
          Thread.startVirtualThread(() -> serve(socket, values));
        }
      }
    }

    private static void serve(Socket socket, Map<String, String> values) {
      try (socket) {
        BufferedReader in = reader(socket);
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          String[] words = line.split(" ", 2);
          if (words.length == 2) {
            values.put(words[0], words[1]);
          }
          socket
              .getOutputStream()
              .write((values.getOrDefault(words[0], "") + "\n").getBytes(UTF_8));
        }
      } catch (IOException e) {
        System.err.println("a client has left: " + e.getMessage());
      }
    }

    private static BufferedReader reader(Socket socket) throws IOException {
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }
  }

  private record VolatileClient(Socket socket, BufferedReader in)
      implements TestedStore.StoreClient {
    @Override
    public String read(String line) throws IOException {
      socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
      String answer = in.readLine();
      if (answer == null) {
        throw new EOFException();
      }
      return answer.isEmpty() ? null : answer;
    }

    @Override
    public void write(String key, String value) throws IOException {
      read(key + " " + value);
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private ChaosLab lab() {
    return ChaosLab.of(VolatileStore.class).nodes(1).store(temp.resolve("it's a store"));
  }

  @Test
  void aPassSaysWhatWasNotTested() {
    ChaosLab.ChaosResult result = lab().faults("none").seconds(2).seed(7).run();

    result.assertValid();
    assertThat(result.seed()).isEqualTo(7);
    assertThat(result.result().notes()).anyMatch(it -> it.startsWith("not tested: "));
  }

  @Test
  void aScheduleFailsWithTheWholeVerdictAndALauncherThatWorks() throws Exception {
    Path faults =
        Files.writeString(temp.resolve("faults"), "ariadne schedule 1\n1 kill n1 for 1.2\n");
    String options = "--budget 1 --fail-fast --schedule " + ShellQuotes.quote(faults.toString());

    ChaosLab.ChaosResult result = lab().seconds(5).options(options).run();

    Path script = temp.resolve("it's a store/ariadne");
    assertThatThrownBy(result::assertValid)
        .hasMessageStartingWith("Not linearizable")
        .hasMessageContainingAll(
            "n1 was killed", "index.html", "\nnext: " + ShellQuotes.quote(script.toString()));
    Process analysis =
        new ProcessBuilder(script.toString(), "analyze", result.result().directory().toString())
            .redirectErrorStream(true)
            .start();
    assertThat(new String(analysis.getInputStream().readAllBytes(), UTF_8))
        .contains("Not linearizable");
  }

  @Test
  void aRegressionFileFailsWithTheResultOfAllReplays() throws Exception {
    Path file =
        Files.writeString(
            temp.resolve("restart.txt"),
            "ariadne replay 1\n--target com.example.Renamed --time-limit 5\n1 kill n1 for 1.2\n");

    assertThatThrownBy(lab().replay(file).times(2).run()::assertValid)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("Not linearizable", "Failed 2 of 2");
  }

  @Test
  void aWrongOptionIsNoVerdict() {
    assertThatThrownBy(lab().options("--no-such-option")::run)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("--no-such-option");
  }
}
