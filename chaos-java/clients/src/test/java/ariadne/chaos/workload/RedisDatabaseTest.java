package ariadne.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Edn;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server answers once what the test says, and then closes the connection. */
final class RedisDatabaseTest {
  private String request;

  private Reply answered(String answer, Function<RedisDatabase, Reply> call)
      throws IOException, InterruptedException, ExecutionException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        RedisDatabase client = connect("127.0.0.1:" + server.getLocalPort())) {
      CompletableFuture<String> received = new CompletableFuture<>();
      Thread.ofVirtual().start(() -> serve(server, answer, received));
      Reply reply = call.apply(client);
      request = received.get();
      return reply;
    }
  }

  private static void serve(
      ServerSocket server, String answer, CompletableFuture<String> received) {
    try (Socket socket = server.accept()) {
      byte[] bytes = new byte[4096];
      int count = socket.getInputStream().read(bytes);
      received.complete(new String(bytes, 0, count, UTF_8));
      socket.getOutputStream().write(answer.getBytes(UTF_8));
    } catch (IOException e) {
      received.completeExceptionally(e);
    }
  }

  private static Reply of(ReplyStatus status, String value, String reason) {
    return new Reply(status, value, null, null, reason);
  }

  @Test
  void readsAndWritesAreGetAndSet() throws Exception {
    assertThat(answered("$2\r\n17\r\n", client -> client.get("r1")))
        .isEqualTo(of(ReplyStatus.OK, "17", ""));
    assertThat(request).isEqualTo("*2\r\n$3\r\nGET\r\n$2\r\nr1\r\n");
    assertThat(answered("$-1\r\n", client -> client.get("r1")))
        .isEqualTo(of(ReplyStatus.OK, null, ""));
    assertThat(answered("+OK\r\n", client -> client.put("r1", "é")))
        .isEqualTo(of(ReplyStatus.OK, null, ""));
    assertThat(request).isEqualTo("*3\r\n$3\r\nSET\r\n$2\r\nr1\r\n$2\r\né\r\n");
  }

  @Test
  void aCompareAndSetTellsWhatItFound() throws Exception {
    assertThat(answered("*1\r\n$2\r\nok\r\n", client -> client.cas("r1", null, "6")))
        .isEqualTo(of(ReplyStatus.OK, null, ""));
    assertThat(request).endsWith("$2\r\nr1\r\n$0\r\n\r\n$1\r\n6\r\n");
    assertThat(
            answered("*2\r\n$8\r\nmismatch\r\n$1\r\n5\r\n", client -> client.cas("r1", "4", "6")))
        .isEqualTo(of(ReplyStatus.MISMATCH, "5", ""));
    assertThat(answered("*1\r\n$8\r\nmismatch\r\n", client -> client.cas("r1", "4", "6")))
        .isEqualTo(of(ReplyStatus.MISMATCH, null, ""));
  }

  /** The client asks with three words for each step. The server answers what was read. */
  @Test
  void aTransactionIsOneScript() throws Exception {
    List<?> steps = (List<?>) Edn.parse("[[:append 3 7] [:r 3 nil] [:r 4 nil]]");
    assertThat(
            answered(
                "*2\r\n*2\r\n$1\r\n1\r\n$1\r\n7\r\n$-1\r\n", client -> client.transaction(steps)))
        .isEqualTo(of(ReplyStatus.OK, "[[1 7] nil]", ""));
    assertThat(request.replaceAll("\\$\\d+\r\n", "").replace("\r\n", " "))
        .startsWith("*12 EVAL ")
        .endsWith(" 0 append 3 7 r 3 null r 4 null ");
    assertThat(answered("*0\r\n", client -> client.transaction(steps.subList(0, 1))))
        .isEqualTo(of(ReplyStatus.OK, "[]", ""));
  }

  /** A write that was refused did nothing. Other errors leave it open, as the time-out of Raft. */
  @ParameterizedTest
  @CsvSource({
    "READONLY You can't write against a read only replica., FAILED, FAILED",
    "CLUSTERDOWN leadership lost while committing log, INDETERMINATE, INDETERMINATE",
    "NOREPLICAS Not enough good replicas to write., FAILED, FAILED",
    "MOVED 3999 127.0.0.1:6381, FAILED, FAILED",
    "LOADING Redis is loading the dataset in memory, FAILED, FAILED",
    "ERR unknown command, FAILED, UNSUPPORTED",
    "ERR command EVAL is not supported, FAILED, UNSUPPORTED",
    "ERR not the leader, FAILED, INDETERMINATE",
    "ERR not the leader any more, INDETERMINATE, INDETERMINATE",
    "ERR context deadline exceeded, INDETERMINATE, INDETERMINATE",
    "ERR backend conn reset, INDETERMINATE, INDETERMINATE",
    "ERR no quorum, INDETERMINATE, INDETERMINATE",
    "TRYAGAIN timeout, INDETERMINATE, INDETERMINATE",
    "TRYAGAIN rolled back: timeout, FAILED, FAILED",
    "ERR value is not an integer or out of range, FAILED, INDETERMINATE",
    "WRONGTYPE Operation against a key, FAILED, INDETERMINATE",
    "ERR Error running script (call to f_1): @x: 1: -READONLY You can't write, FAILED, FAILED",
    "ERR the request timed out, INDETERMINATE, INDETERMINATE",
    "TIMEOUT not committed yet, INDETERMINATE, INDETERMINATE",
    "UNBLOCKED the role has changed, INDETERMINATE, INDETERMINATE",
    "SOMETHING new, INDETERMINATE, INDETERMINATE"
  })
  void anErrorTellsWhetherAWriteWasDone(String error, ReplyStatus command, ReplyStatus script)
      throws Exception {
    String answer = "-" + error + "\r\n";
    List<?> steps = (List<?>) Edn.parse("[[:w 3 7] [:w 4 7]]");
    assertThat(answered(answer, client -> client.put("r1", "5")).status()).isEqualTo(command);
    assertThat(answered(answer, client -> client.transaction(steps)).status()).isEqualTo(script);
    assertThat(answered(answer, client -> client.get("r1")).status()).isEqualTo(ReplyStatus.FAILED);
  }

  @Test
  void anErrorInsideOfAListIsOne() throws Exception {
    assertThat(
            answered(
                "*2\r\n-WRONGTYPE no list\r\n$1\r\n7\r\n",
                client -> client.call("members", "s1", null)))
        .isEqualTo(of(ReplyStatus.FAILED, null, "WRONGTYPE no list"));
  }

  /** After an error nothing happened. Without an answer a write may have. */
  @Test
  void onlyAWriteWithoutAnswerIsIndeterminate() throws Exception {
    assertThat(answered("-READONLY it follows\r\n", client -> client.put("r1", "5")))
        .isEqualTo(Database.Reply.declined("READONLY it follows"));
    assertThat(answered("", client -> client.put("r1", "5")).status())
        .isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(answered("", client -> client.get("r1")).status()).isEqualTo(ReplyStatus.FAILED);
  }

  private static RedisDatabase connect(String address) {
    return new RedisDatabase(
        "n1", address, RedisDatabase.ANSWER_MILLIS, Map.of(), Map.of(address, "n1"));
  }
}
