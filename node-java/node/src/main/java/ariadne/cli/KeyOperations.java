package ariadne.cli;

import ariadne.chain.AtomicOutputFile;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.client.ReceiptedWrite;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.wire.ClientResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads and writes keys, and prints the results. Methods return exit codes. */
final class KeyOperations {
  /** Exit code of a write that succeeded but has no receipt. It must not be retried. */
  private static final int NO_RECEIPT = 3;

  private static final String DELETED = "deleted";

  private final AriadneClient client;
  private final KeyOptions options;
  private final ResultPrinter output;

  /** Null if no receipt is wanted. */
  private final Path receiptFile;

  private int worstFailure = Main.DONE;

  KeyOperations(
      ClusterSession session, KeyOptions options, ResultPrinter output, Path receiptFile) {
    this.receiptFile = receiptFile;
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
    return write(key, "ok", new Command.Put(key, value));
  }

  int delete(Bytes key) {
    return write(key, DELETED, new Command.Delete(key));
  }

  /**
   * Writes a value if the key holds another.
   *
   * @param expected null when the key must be absent
   */
  int cas(Bytes key, Bytes expected, Bytes value) {
    return write(key, "ok", new Command.Cas(key, expected, value));
  }

  private int write(Bytes key, String successMessage, Command command) {
    Map<String, Object> fields = fields(key);
    if (receiptFile == null) {
      return printWrite(fields, key, successMessage, AriadneClient.await(client.write(command)));
    }
    // A path that is not writable must fail before the write.
    try (AtomicOutputFile file = OutputFiles.create(receiptFile)) {
      Outcome<ReceiptedWrite> outcome = AriadneClient.await(client.writeWithReceipt(command));
      if (!(outcome instanceof Outcome.Ok<ReceiptedWrite> ok)) {
        return failed(output.printFailedWrite(fields, outcome));
      }
      Optional<String> problem = save(ok.value(), file);
      fields.put("receipt", problem.isEmpty() ? receiptFile.toString() : null);
      problem.ifPresent(why -> fields.put("receiptError", why));
      int code =
          printWrite(
              fields,
              key,
              successMessage,
              new Outcome.Ok<>(ok.value().executed(), ok.node(), ok.id()));
      if (problem.isEmpty()) {
        return code;
      }
      String executed = code == Main.DONE ? "the write succeeded at " : "the comparison failed at ";
      output.printError(
          executed
              + ok.value().executed().position()
              + ", but no receipt was saved to "
              + receiptFile
              + ": "
              + problem.get());
      return code == Main.DONE ? NO_RECEIPT : code;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Saves the receipt, or returns why that is not possible. */
  private Optional<String> save(ReceiptedWrite write, AtomicOutputFile file) {
    if (write.receipt().isEmpty()) {
      return Optional.of(write.whyMissing());
    }
    try {
      file.stream().write(text(write.receipt().get().text()));
      file.commitKeepingExisting()
          .ifPresent(
              kept -> output.printWarning("the previous " + receiptFile + " is now " + kept));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(Main.message(e));
    }
  }

  private int printWrite(
      Map<String, Object> fields,
      Bytes key,
      String successMessage,
      Outcome<ExecutedRequest> outcome) {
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
