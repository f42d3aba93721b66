package ariadne.chaos.maelstrom;

import ariadne.chaos.json.JsonValues;
import ariadne.chaos.workload.BadAnswer;
import ariadne.chaos.workload.Database;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Speaks to one node, in the messages of Maelstrom's workloads. */
final class MaelstromClient implements Database {
  private final MessageClient client;
  private final String node;
  private final long answerMillis;
  private final Acknowledged acknowledged;
  private final CommittedOffsets committed;
  private final Consumer<String> problems;
  private final TransactionAnswers steps;

  /** The logs that this client reads. */
  private final Set<String> assigned = new HashSet<>();

  private Exchange lastExchange;

  /**
   * @param acknowledged gets what the node must not forget
   * @param committed of all clients
   * @param problems gets a sentence for an answer that is not as Maelstrom describes it
   */
  MaelstromClient(
      MessageClient client,
      String node,
      long answerMillis,
      Acknowledged acknowledged,
      CommittedOffsets committed,
      Consumer<String> problems) {
    this.client = client;
    this.node = node;
    this.answerMillis = answerMillis;
    this.acknowledged = acknowledged;
    this.committed = committed;
    this.problems = problems;
    this.steps = new TransactionAnswers(node, problems);
  }

  /**
   * Asks the node.
   *
   * @throws BadAnswer if the answer has another form
   */
  private NodeAnswer ask(AnswerForm form, Map<String, Object> request) throws InterruptedException {
    String type = request.get("type").toString();
    NodeAnswer answer = new NodeAnswer(type, client.ask(node, request, answerMillis));
    lastExchange =
        new Exchange(
            JsonValues.print(request),
            answer.body() == null
                ? "no answer within " + answerMillis + " ms"
                : JsonValues.print(answer.body()));
    if (answer.body() != null) {
      form.check(node, request, answer.body(), problems);
    }
    return answer;
  }

  private static Map<String, Object> request(String type, Object... fields) {
    Map<String, Object> request = new LinkedHashMap<>();
    request.put("type", type);
    for (int i = 0; i < fields.length; i += 2) {
      request.put(fields[i].toString(), fields[i + 1]);
    }
    return request;
  }

  /** Keys and values are numbers. The workloads put a letter before a key. */
  private static Long number(String text) {
    return Long.valueOf(text.replaceFirst("^\\D*", ""));
  }

  /** The name of a log is a number, too, but as a text: it is a field of JSON. */
  private static String log(String key) {
    return number(key).toString();
  }

  private static String stored(Object value) {
    return value == null ? null : Edn.print(value);
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    NodeAnswer answer = ask(AnswerForm.VALUE, request("read", "key", number(key)));
    if (answer.hasCode(MessageService.NO_SUCH_KEY)) {
      return new Reply(ReplyStatus.OK, null, "");
    }
    return answer.reply(body -> stored(body.get("value")));
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    Map<String, Object> request = request("write", "key", number(key), "value", number(value));
    NodeAnswer answer = ask(AnswerForm.DONE, request);
    if (answer.isOk()) {
      acknowledged.addKey(number(key));
    }
    return answer.reply(body -> null);
  }

  /** {@inheritDoc} Maelstrom asks for none if the key is absent. */
  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    if (expected == null) {
      return new Reply(ReplyStatus.FAILED, null, "not asked: no value is known yet");
    }
    Map<String, Object> request =
        request("cas", "key", number(key), "from", number(expected), "to", number(value));
    NodeAnswer answer = ask(AnswerForm.DONE, request);
    if (answer.hasCode(MessageService.OTHER_VALUE)) {
      return new Reply(ReplyStatus.MISMATCH_VALUE_LOST, null, answer.reason());
    } else if (answer.hasCode(MessageService.NO_SUCH_KEY)) {
      return new Reply(ReplyStatus.MISMATCH, null, answer.reason());
    }
    return answer.reply(body -> null);
  }

  @Override
  public Reply call(String function, String key, String value) throws InterruptedException {
    Object argument = value == null ? null : Edn.parse(value);
    if (function.equals("poll")) {
      return poll(log(key), argument);
    }
    Map<String, Object> request =
        switch (function) {
          case "echo" -> request("echo", "echo", argument);
          case "generate" -> request("generate");
          case "broadcast" -> request("broadcast", "message", argument);
          case "add" -> request("add", "element", argument);
          case "increment" -> request("add", "delta", argument);
          case "send" -> request("send", "key", log(key), "msg", argument);
          default -> request("read");
        };
    AnswerForm form = form(function);
    NodeAnswer answer = ask(form, request);
    Function<Object, String> printer = form == AnswerForm.ID ? MaelstromClient::id : Edn::print;
    Reply reply = answer.reply(body -> printer.apply(form.valueIn(body)));
    acknowledged.add(function, argument, reply);
    if (answer.isOk() && function.equals("send")) {
      acknowledged.addKey(number(key));
    }
    return reply;
  }

  private static AnswerForm form(String function) {
    return switch (function) {
      case "echo" -> AnswerForm.ECHO;
      case "generate" -> AnswerForm.ID;
      case "messages" -> AnswerForm.MESSAGES;
      case "members" -> AnswerForm.MEMBERS;
      case "count" -> AnswerForm.COUNT;
      case "send" -> AnswerForm.OFFSET;
      default -> AnswerForm.DONE;
    };
  }

  /**
   * Reads on in a log. As in Maelstrom, a client asks first how far others have read, and then says
   * how far it has. Without these answers it has read nothing. A node may say that a key does not
   * exist if nobody has committed an offset, or written to the log.
   */
  private Reply poll(String log, Object offset) throws InterruptedException {
    if (!assigned.contains(log)) {
      NodeAnswer list =
          ask(AnswerForm.OFFSETS, request("list_committed_offsets", "keys", List.of(log)));
      if (!list.isOk() && !list.hasCode(MessageService.NO_SUCH_KEY)) {
        return list.failed();
      }
      committed.listed(node, log, field(list.body().get("offsets"), log));
      assigned.add(log);
    }
    boolean mayBeAbsent = !acknowledged.hasKey(number(log));
    NodeAnswer answer = ask(AnswerForm.POLLED, request("poll", "offsets", Map.of(log, offset)));
    if (!answer.isOk() && !(mayBeAbsent && answer.hasCode(MessageService.NO_SUCH_KEY))) {
      return answer.failed();
    }
    List<?> elements =
        field(answer.body().get("msgs"), log) instanceof List<?> list ? list : List.of();
    if (!elements.isEmpty()
        && elements.getLast() instanceof List<?> last
        && last.getFirst() instanceof Long end) {
      committed.commit(log, end);
      NodeAnswer commit =
          ask(AnswerForm.DONE, request("commit_offsets", "offsets", Map.of(log, end)));
      if (!commit.isOk()) {
        return commit.failed();
      }
    }
    return new Reply(ReplyStatus.OK, Edn.print(elements), "");
  }

  private static Object field(Object fields, String name) {
    return fields instanceof Map<?, ?> map ? map.get(name) : null;
  }

  /** The text of an id without quotes, unless it could be taken for another value then. */
  private static String id(Object id) {
    return id instanceof String text && text.matches("(?!(true|false|null)$)[A-Za-z][\\w-]*")
        ? text
        : JsonValues.print(id);
  }

  @Override
  public Reply transaction(List<?> transaction) throws InterruptedException {
    List<Object> sent = new ArrayList<>();
    for (Object step : transaction) {
      List<?> parts = (List<?>) step;
      sent.add(Arrays.asList(((Keyword) parts.get(0)).name(), parts.get(1), parts.get(2)));
    }
    Map<String, Object> request = request("txn", "txn", sent);
    NodeAnswer answer = ask(AnswerForm.STEPS, request);
    for (Object step : answer.isOk() ? sent : List.of()) {
      if (step instanceof List<?> parts
          && !parts.get(0).equals("r")
          && parts.get(1) instanceof Long key) {
        acknowledged.addKey(key);
      }
    }
    return answer.reply(body -> Edn.print(steps.reads(request, body)));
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
  public void close() {
    client.close();
  }
}
