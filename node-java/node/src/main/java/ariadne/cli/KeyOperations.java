package ariadne.cli;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.wire.ClientResponse;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads and writes keys, and prints the results. Methods return exit codes. */
final class KeyOperations {
  private static final String DELETED = "deleted";

  private final AriadneClient client;
  private final KeyOptions options;
  private final ResultPrinter output;
  private int worstFailure = Main.DONE;

  KeyOperations(ClusterSession session, KeyOptions options, ResultPrinter output) {
    this.client = session.client();
    this.options = options;
    this.output = output;
  }

  /** The highest exit code of the requests that were refused or got no response; else 0. */
  int worstFailure() {
    return worstFailure;
  }

  private int failed(int exitCode) {
    worstFailure = Math.max(worstFailure, exitCode);
    return exitCode;
  }

  int get(Bytes key) {
    Map<String, Object> fields = fields(key);
    Outcome<ClientResponse.ReadResult> outcome = AriadneClient.await(client.get(key));
    if (!(outcome instanceof Outcome.Ok<ClientResponse.ReadResult> ok)) {
      return failed(output.printFailedRead(fields, outcome));
    }
    Bytes value = ok.value().entry().value();
    fields.put("found", value != null);
    if (value != null) {
      ResultPrinter.put(fields, "value", value);
    }
    fields.put("height", ok.value().height());
    String position = "height " + ok.value().height();
    return value == null
        ? printResult(
            fields, text("there is no " + printable(key)), position, ok.node(), Main.NOT_DONE)
        : printResult(fields, value.array(), position, ok.node(), Main.DONE);
  }

  int put(Bytes key, Bytes value) {
    return write(key, "ok", client.put(key, value));
  }

  int delete(Bytes key) {
    return write(key, DELETED, client.delete(key));
  }

  /**
   * Writes a value if the key holds another.
   *
   * @param expected null when the key must be absent
   */
  int cas(Bytes key, Bytes expected, Bytes value) {
    return write(key, "ok", client.cas(key, expected, value));
  }

  private int write(
      Bytes key, String successMessage, CompletableFuture<Outcome<ExecutedRequest>> response) {
    Map<String, Object> fields = fields(key);
    Outcome<ExecutedRequest> outcome = AriadneClient.await(response);
    if (!(outcome instanceof Outcome.Ok<ExecutedRequest> ok)) {
      return failed(output.printFailedWrite(fields, outcome));
    }
    boolean matched = !(ok.value().result() instanceof Result.Mismatch);
    fields.put("done", matched);
    if (successMessage.equals(DELETED)) {
      fields.put("found", !(ok.value().result() instanceof Result.Absent));
    }
    String message =
        switch (ok.value().result()) {
          case Result.Absent absent -> "there was no " + printable(key);
          case Result.Mismatch mismatch -> "not done: " + mismatch(fields, key, mismatch);
          default -> successMessage;
        };
    Position position = ok.value().position();
    fields.put("height", position.height());
    fields.put("index", position.index());
    return printResult(
        fields, text(message), position.toString(), ok.node(), matched ? Main.DONE : Main.NOT_DONE);
  }

  /** Describes the value that a cas met. After a lost response only its position is known. */
  private static String mismatch(Map<String, Object> fields, Bytes key, Result.Mismatch mismatch) {
    boolean found = !mismatch.written().equals(Position.NONE);
    fields.put("found", found);
    if (!found) {
      return "there is no " + printable(key);
    } else if (mismatch.actual() == null) {
      return printable(key) + " held another value, of " + mismatch.written();
    }
    Bytes value = mismatch.actual().value();
    ResultPrinter.put(fields, "value", value);
    return printable(key) + " holds " + printable(value);
  }

  private Map<String, Object> fields(Bytes key) {
    Map<String, Object> fields = new LinkedHashMap<>();
    ResultPrinter.put(fields, "key", key);
    return fields;
  }

  private int printResult(
      Map<String, Object> fields, byte[] text, String position, String node, int code) {
    fields.put("node", node);
    String where = options.verbose() ? "   (at " + position + ", by " + node + ")" : "";
    if (output.json()) {
      output.printJson(fields);
    } else if (code == Main.DONE) {
      output.out().writeBytes(text);
      output.out().println(where);
    } else {
      output.printError(new String(text, StandardCharsets.UTF_8) + where);
    }
    return code;
  }

  private static String printable(Bytes bytes) {
    return ResultPrinter.printable(new String(bytes.array(), StandardCharsets.UTF_8));
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
