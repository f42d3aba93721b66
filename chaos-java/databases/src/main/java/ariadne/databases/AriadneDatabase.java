package ariadne.databases;

import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.OpId;
import ariadne.checker.history.ReplyOutcome;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Result;
import ariadne.wire.ClientResponse;
import java.nio.charset.StandardCharsets;

/** The database under test, through its own client library. */
public final class AriadneDatabase implements Database {
  /** A shared client that returned after every write would send most retries to a silent node. */
  private static final int WRITES_PER_RETURN = 8;

  private final AriadneClient client;
  private final String firstNode;
  private final boolean returnsToFirstNode;
  private final Runnable onClose;
  private String node;

  /**
   * @param firstNode name of the node that the client contacts first
   * @param returnsToFirstNode whether writes keep coming back to that node. Otherwise all clients
   *     end up at the leader, and no follower forwards a write
   * @param onClose closes the client; does nothing if the client is shared
   */
  public AriadneDatabase(
      AriadneClient client, String firstNode, boolean returnsToFirstNode, Runnable onClose) {
    this.client = client;
    this.firstNode = firstNode;
    this.returnsToFirstNode = returnsToFirstNode;
    this.onClose = onClose;
    this.node = firstNode;
  }

  @Override
  public Reply get(String key) {
    return switch (AriadneClient.await(client.get(bytes(key)))) {
      case Outcome.Ok<ClientResponse.ReadResult> ok -> {
        node = ok.node();
        yield new Reply(
            ReplyStatus.OK,
            text(ok.value().entry().value()),
            ChainPosition.read(ok.value().height()),
            null,
            "");
      }
      case Outcome.Failed<ClientResponse.ReadResult> failed -> failed(failed);
      case Outcome.Indeterminate<ClientResponse.ReadResult> lost -> indeterminate(lost);
    };
  }

  @Override
  public Reply put(String key, String value) {
    return write(AriadneClient.await(client.put(bytes(key), bytes(value))));
  }

  @Override
  public Reply delete(String key) {
    return write(AriadneClient.await(client.delete(bytes(key))));
  }

  @Override
  public Reply cas(String key, String expected, String value) {
    return write(
        AriadneClient.await(
            client.cas(bytes(key), expected == null ? null : bytes(expected), bytes(value))));
  }

  private Reply write(Outcome<ExecutedRequest> outcome) {
    return switch (outcome) {
      case Outcome.Ok<ExecutedRequest> ok -> {
        node = ok.node();
        if (returnsToFirstNode && ok.id().orElseThrow().sequence() % WRITES_PER_RETURN == 0) {
          client.preferFirstEndpoint();
        }
        ExecutedRequest executed = ok.value();
        ChainPosition position =
            new ChainPosition(executed.position().height(), executed.position().index());
        yield switch (executed.result()) {
          case Result.Mismatch(var written, Result.ActualValue actual) when actual == null ->
              new Reply(ReplyStatus.MISMATCH_VALUE_LOST, null, position, id(ok), "");
          case Result.Mismatch(var written, Result.ActualValue actual) ->
              new Reply(ReplyStatus.MISMATCH, text(actual.value()), position, id(ok), "");
          default -> new Reply(ReplyStatus.OK, null, position, id(ok), "");
        };
      }
      case Outcome.Failed<ExecutedRequest> failed -> failed(failed);
      case Outcome.Indeterminate<ExecutedRequest> lost -> indeterminate(lost);
    };
  }

  private Reply failed(Outcome.Failed<?> failed) {
    node = firstNode;
    return new Reply(
        ReplyStatus.FAILED, null, null, id(failed), failed.reason() + ": " + failed.why());
  }

  private Reply indeterminate(Outcome.Indeterminate<?> lost) {
    node = firstNode;
    return new Reply(
        ReplyStatus.INDETERMINATE, null, null, id(lost), lost.why(), ReplyOutcome.NO_ANSWER);
  }

  private static OpId id(Outcome<?> outcome) {
    return outcome.id().map(i -> new OpId(i.session(), i.sequence())).orElse(null);
  }

  private static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String text(Bytes bytes) {
    return bytes == null ? null : new String(bytes.array(), StandardCharsets.UTF_8);
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public void close() {
    onClose.run();
  }
}
