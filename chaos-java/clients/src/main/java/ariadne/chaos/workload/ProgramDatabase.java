package ariadne.chaos.workload;

import ariadne.chaos.json.JsonValues;
import ariadne.chaos.workload.Database.Exchange;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.ReplyOutcome;
import ariadne.command.BadInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * A client in any language: a program that reads one operation per line and prints one answer per
 * line, both as JSON. Its first line is {@code {"ready":true}}.
 */
public final class ProgramDatabase implements Database {
  /** A program has at least this long to print its first line. */
  public static final long MIN_READY_MILLIS = 20_000;

  /** The reason of a reply if the program starts too slowly. It says nothing about the node. */
  static final String NOT_READY = "the client was not ready in time; --start-seconds gives it more";

  /** How long the lab waits for an answer unless it is told otherwise. */
  public static final long ANSWER_MILLIS = 2_500;

  private static final Set<String> READS = Set.of("members", "count", "poll", "watch", "revision");

  /** Put at the end of the output. No line can be equal to it. */
  private static final String END = "\n";

  private final String command;
  private final Map<String, String> environment;
  private final Path log;
  private final String node;
  private final long answerMillis;
  private Process process;
  private Writer input;
  private BlockingQueue<String> lines;
  private Exchange lastExchange;
  private Map<String, String> nodeNames = Map.of();
  private String responder;
  private boolean isReusable;
  private long readyMillis = MIN_READY_MILLIS;

  /** Whether it has printed a blank line since the last answer. */
  private final AtomicBoolean hasBlankLine = new AtomicBoolean();

  /**
   * @param command a shell reads it
   * @param environment tells the program which node to use
   * @param log gets what it prints to standard error
   * @param node the name of the node
   * @param answerMillis after which the program is ended, and the next operation starts it again
   */
  public ProgramDatabase(
      String command, Map<String, String> environment, Path log, String node, long answerMillis) {
    this.answerMillis = answerMillis;
    this.command = command;
    this.environment = Map.copyOf(environment);
    this.log = log;
    this.node = node;
  }

  /** Sets the names and addresses by which the field {@code node} of a response names a node. */
  public ProgramDatabase withNodeNames(Map<String, String> names) {
    nodeNames = names;
    return this;
  }

  /** Sets how long the program may take to print its first line. */
  public ProgramDatabase withReadyMillis(long millis) {
    readyMillis = millis;
    return this;
  }

  /** Starts the program now, so that the first operation does not wait for it. */
  public ProgramDatabase started() {
    try {
      start();
    } catch (IOException e) {
      close(); // The first operation tries again, and tells why it failed.
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
    }
    return this;
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    return stored(request(true, "read", "key", key));
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return unconditional(request(false, "write", "key", key, "value", value));
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    return unconditional(request(false, "delete", "key", key));
  }

  private static Reply unconditional(Reply reply) {
    return reply.status() == ReplyStatus.MISMATCH
        ? ErrorReplies.refusal("a mismatch, although the update has no condition")
        : reply;
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    return stored(request(false, "cas", "key", key, "old", expected, "value", value));
  }

  @Override
  public Reply call(String function, String key, String value) throws InterruptedException {
    boolean isRead = READS.contains(function);
    return value == null
        ? request(isRead, function, "key", key)
        : request(isRead, function, "key", key, "value", value);
  }

  @Override
  public Reply transaction(List<?> steps) throws InterruptedException {
    StringJoiner operations = new StringJoiner(",", "{\"f\":\"txn\",\"ops\":[", "]}\n");
    for (Object step : steps) {
      List<?> parts = (List<?>) step;
      String value = parts.get(2) == null ? "" : "," + parts.get(2);
      operations.add("[\"" + ((Keyword) parts.get(0)).name() + "\"," + parts.get(1) + value + "]");
    }
    Reply reply =
        request(steps.stream().allMatch(TransactionWorkload::isRead), operations.toString());
    return reply.status() == ReplyStatus.OK
        ? new Reply(ReplyStatus.OK, reads(steps, reply.value()), "")
        : reply;
  }

  /**
   * What the reads of a transaction returned.
   *
   * @throws BadAnswer if the answer does not have the same steps
   */
  private static String reads(List<?> steps, String answer) {
    List<Object> reads = new ArrayList<>();
    if (answer != null
        && Edn.parse(answer) instanceof List<?> done
        && done.size() == steps.size()) {
      for (int i = 0; i < steps.size(); i++) {
        if (TransactionWorkload.isRead(steps.get(i))
            && done.get(i) instanceof List<?> read
            && read.size() == 3) {
          reads.add(read.get(2));
        }
      }
    }
    if (reads.size() < steps.stream().filter(TransactionWorkload::isRead).count()) {
      throw new BadAnswer(
          "the client answered "
              + ErrorTexts.bounded(answer)
              + " to the transaction "
              + Edn.print(steps)
              + "; it must repeat all operations, with what each r has read, as in"
              + " {\"ok\":[[\"r\",3,[1,2]],[\"append\",3,7]]}");
    }
    return Edn.print(reads);
  }

  @Override
  public Reply transfer(long from, long to, long amount) throws InterruptedException {
    return request(
        false,
        String.format(
            "{\"f\":\"transfer\",\"from\":%d,\"to\":%d,\"amount\":%d}%n", from, to, amount));
  }

  /**
   * Sends one operation and waits for its answer.
   *
   * @param fields names and values in turns
   */
  private Reply request(boolean isRead, String function, String... fields)
      throws InterruptedException {
    return request(isRead, line(function, fields));
  }

  private Reply request(boolean isRead, String line) throws InterruptedException {
    responder = null;
    isReusable = false;
    try {
      start();
    } catch (IOException e) {
      close();
      lastExchange = new Exchange(line.strip(), e.getMessage());
      return Reply.unanswered(ReplyStatus.FAILED, e.getMessage(), ReplyOutcome.NOT_SENT);
    }
    String answer;
    try {
      input.write(line);
      input.flush();
      answer = lines.poll(answerMillis, TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      answer = END;
    } catch (InterruptedException e) {
      close();
      throw e;
    }
    if (answer == null || answer.equals(END)) {
      close(); // The answer to this operation could be taken for that of the next.
      String reason =
          answer == null ? "no answer within " + answerMillis + " ms" : DroppedAnswers.EXITED;
      lastExchange = new Exchange(line.strip(), reason);
      return Reply.unanswered(
          isRead ? ReplyStatus.FAILED : ReplyStatus.INDETERMINATE,
          reason,
          answer == null ? ReplyOutcome.NO_ANSWER : ReplyOutcome.DROPPED);
    }
    lastExchange =
        new Exchange(
            line.strip(),
            answer + (hasBlankLine.getAndSet(false) ? " (a blank line was skipped)" : ""));
    return reply(answer, line);
  }

  /** Starts the program and waits until it is ready, if it does not run yet. */
  private void start() throws IOException, InterruptedException {
    if (process != null) {
      return;
    }
    // Ctrl-C reaches the whole process group, and a client that died of it would prevent a pass.
    ProcessBuilder builder =
        new ProcessBuilder(List.of("/bin/sh", "-c", "trap '' INT; " + command));
    builder.environment().putAll(environment);
    builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    process = ClientProcesses.start(builder);
    input = process.outputWriter(StandardCharsets.UTF_8);
    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    lines = received;
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().name("client output").start(() -> readLines(output, received));
    String first = lines.poll(readyMillis, TimeUnit.MILLISECONDS);
    if (first == null) {
      throw new IOException(NOT_READY);
    } else if (first.equals(END)) {
      throw new BadInput("the client exited before it was ready: " + command + "; see " + log);
    } else if (!fields(first).containsKey("ready")) {
      throw new BadInput(
          "the client must print {\"ready\":true} first, not: " + first + "; see " + log);
    }
  }

  private void readLines(BufferedReader output, BlockingQueue<String> received) {
    try (output) {
      StringBuilder line = new StringBuilder();
      for (int c = output.read(); c >= 0; c = output.read()) {
        if (c != '\n') {
          line.append((char) c);
          continue;
        }
        receive(line.toString(), received);
        line.setLength(0);
      }
      // A program that ended within an answer has given none.
      if (!fields(line.toString()).isEmpty()) {
        receive(line.toString(), received);
      }
    } catch (IOException e) {
      // It ended, which the next line says.
    }
    received.add(END);
  }

  private void receive(String line, BlockingQueue<String> received) {
    if (line.isBlank()) {
      hasBlankLine.set(true);
    } else {
      received.add(line.stripTrailing());
    }
  }

  private static String line(String function, String... fields) {
    Map<String, String> request = new LinkedHashMap<>();
    request.put("f", function);
    for (int i = 0; i < fields.length; i += 2) {
      request.put(fields[i], fields[i + 1]);
    }
    return JsonValues.print(request) + "\n";
  }

  private Reply reply(String line, String request) {
    Map<String, String> fields = fields(line);
    responder = nodeNames.get(Objects.toString(fields.get("node"), ""));
    if (fields.containsKey("ok")) {
      return new Reply(ReplyStatus.OK, fields.get("ok"), "");
    } else if (fields.containsKey("mismatch")) {
      return new Reply(ReplyStatus.MISMATCH, fields.get("mismatch"), "");
    } else if (fields.containsKey("fail")) {
      return ErrorReplies.declined(fields.get("fail"));
    } else if (fields.containsKey("unknown")) {
      isReusable = "true".equals(fields.get("reusable"));
      return new Reply(ReplyStatus.INDETERMINATE, null, fields.get("unknown"));
    } else if (fields.containsKey("unsupported")) {
      return new Reply(ReplyStatus.UNSUPPORTED, null, "unsupported");
    }
    throw new BadAnswer(
        "the client answered "
            + ErrorTexts.bounded(line)
            + " to "
            + request.strip()
            + "; an answer has one of ok, mismatch, fail, unknown and unsupported");
  }

  /** The same answer without white space around its value. */
  private static Reply stored(Reply reply) {
    return reply.value() == null
        ? reply
        : new Reply(reply.status(), StoredValues.trimmed(reply.value()), reply.reason());
  }

  /** The fields of an object, with null for null. A list becomes one of EDN. */
  private static Map<String, String> fields(String line) {
    Map<String, String> fields = new HashMap<>();
    try {
      if (JsonValues.read(line) instanceof Map<?, ?> object) {
        object.forEach((name, value) -> fields.put(name.toString(), text(value)));
      }
      return fields;
    } catch (IOException e) {
      return Map.of();
    }
  }

  private static String text(Object value) {
    return value instanceof List<?>
        ? element(value)
        : value == null || value instanceof Map ? null : value.toString();
  }

  /** Texts in a list lose their quotes, so {@code ["7"]} is the same as {@code [7]}. */
  private static String element(Object value) {
    return switch (value) {
      case null -> "nil";
      case List<?> list ->
          list.stream().map(ProgramDatabase::element).collect(Collectors.joining(" ", "[", "]"));
      default -> StoredValues.element(value.toString());
    };
  }

  @Override
  public Exchange lastExchange() {
    return lastExchange;
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public String responder() {
    return responder;
  }

  @Override
  public boolean isReusable() {
    return isReusable;
  }

  @Override
  public void close() {
    if (process != null) {
      ClientProcesses.end(process);
      process = null;
    }
  }
}
