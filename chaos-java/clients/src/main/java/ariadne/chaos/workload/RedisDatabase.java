package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.RedisConnection.ErrorAnswer;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.ReplyOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A database that speaks the protocol of Redis: {@code GET}, {@code SET}, and a script for cas. */
public final class RedisDatabase implements Database {
  /** An error from within a script names the script's line, and shows that scripts run. */
  private static final Pattern NO_SCRIPTS =
      Pattern.compile(
          "\\b(ERR|NOPERM)\\b(?!.*(user_script|running script))"
              + ".*(?i:lua|script|eval|unknown command|support)");

  private static final int MAX_REDIRECTS = 5;

  /** Stores without hash slots omit the slot. */
  private static final Pattern REDIRECT = Pattern.compile("(MOVED|ASK) (?:\\d+ )?(\\S*:\\d+)");

  /** How long the lab waits for an answer unless it is told otherwise. */
  public static final long ANSWER_MILLIS = 1_500;

  private static final String CAS =
      "local now = redis.call('GET', KEYS[1]) "
          + "if (now or '') ~= ARGV[1] then return {'mismatch', now} end "
          + "redis.call('SET', KEYS[1], ARGV[2]) return {'ok'}";

  /** Its arguments are three for each step. It returns what the reads returned. */
  private static final String TRANSACTION =
      "local found = {} for i = 1, #ARGV, 3 do local f, key, value = ARGV[i], ARGV[i + 1], ARGV[i +"
          + " 2] if f == 'append' then redis.call('RPUSH', key, value) elseif f == 'w' then"
          + " redis.call('SET', key, value) elseif redis.call('TYPE', key).ok == 'list' then"
          + " table.insert(found, redis.call('LRANGE', key, 0, -1)) else table.insert(found,"
          + " redis.call('GET', key)) end end return found";

  private static final String TRANSFER =
      "if redis.call('GET', KEYS[1]) - ARGV[1] < 0 then return redis.error_reply('"
          + ErrorReplies.TOO_LITTLE
          + "') end"
          + " redis.call('DECRBY', KEYS[1], ARGV[1]) redis.call('INCRBY', KEYS[2], ARGV[1])";

  private final String node;
  private final long answerMillis;
  private final String address;
  private final Map<String, String> nodeAddresses;
  private final Map<String, RedisConnection> connections = new HashMap<>();
  private final Map<String, String> nodeNames;
  private RedisAnswers answers = new RedisAnswers();
  private int answerRow = AnswerTable.NO_ROW;
  private String rawAnswer;
  private String responder;

  /**
   * @param node the name of the node at that address
   * @param address HOST:PORT
   * @param answerMillis how long a whole answer may take
   * @param nodeAddresses the targets of redirects that may be followed, and where to reach them
   * @param nodeNames the node at each address
   */
  public RedisDatabase(
      String node,
      String address,
      long answerMillis,
      Map<String, String> nodeAddresses,
      Map<String, String> nodeNames) {
    this.nodeNames = nodeNames;
    this.node = node;
    this.answerMillis = answerMillis;
    this.address = address;
    this.nodeAddresses = nodeAddresses;
  }

  /** Shares what it learns with the other clients of a test. */
  public RedisDatabase sharing(RedisAnswers ofTest) {
    answers = ofTest;
    return this;
  }

  /** Whether an error says that the store runs no scripts. */
  public static boolean saysNoScripts(String error) {
    return NO_SCRIPTS.matcher(error).find();
  }

  /** Advice for a store that fails a trial operation; empty unless that needs a script. */
  public static String remedy(String function) {
    return List.of("cas", "append", "w", "transfer").contains(function)
        ? "compare-and-set and transactions need Lua scripts, so enable EVAL in the store or"
            + " write a client program"
        : "";
  }

  @Override
  public Reply get(String key) {
    return call(true, "GET", key);
  }

  @Override
  public Reply put(String key, String value) {
    return call(false, "SET", key, value);
  }

  @Override
  public Reply delete(String key) {
    return call(false, "DEL", key);
  }

  @Override
  public Reply append(String key, String value) {
    return call(false, "APPEND", key, value);
  }

  @Override
  public Reply cas(String key, String expected, String value) {
    return call(false, "EVAL", CAS, "1", key, expected == null ? "" : expected, value);
  }

  @Override
  public Reply call(String function, String key, String value) {
    return switch (function) {
      case "add" -> call(false, "SADD", key, value);
      case "members" -> call(true, "SMEMBERS", key);
      case "enqueue" -> call(false, "RPUSH", key, value);
      case "dequeue" -> call(false, "LPOP", key);
      case "increment" -> call(false, "INCRBY", key, value);
      case "count" -> call(true, "GET", key);
      case "open" -> call(false, "LAB.OPEN", key);
      case "close" -> call(false, "LAB.CLOSE", key);
      default -> new Reply(ReplyStatus.UNSUPPORTED, null, "no " + function);
    };
  }

  @Override
  public Reply transaction(List<?> steps) {
    List<String> words = new ArrayList<>(List.of("EVAL", TRANSACTION, "0"));
    for (Object step : steps) {
      List<?> parts = (List<?>) step;
      words.add(((Keyword) parts.get(0)).name());
      words.add(parts.get(1).toString());
      words.add(String.valueOf(parts.get(2)));
    }
    return call(steps.stream().allMatch(TransactionWorkload::isRead), words.toArray(String[]::new));
  }

  @Override
  public Reply transfer(long from, long to, long amount) {
    return call(false, "EVAL", TRANSFER, "2", from + "", to + "", amount + "");
  }

  /**
   * Asks its own node first each time, so that a node with a stale view of the slots is noticed.
   */
  private Reply call(boolean isRead, String... words) {
    long deadlineNanos = System.nanoTime() + answerMillis * 1_000_000;
    String target = address;
    boolean isAsking = false;
    responder = null;
    rawAnswer = null;
    answerRow = AnswerTable.NO_ROW;
    for (int redirects = 0; ; redirects++) {
      RedisConnection connection = connections.computeIfAbsent(target, RedisConnection::new);
      try {
        connection.connect();
        if (isAsking) {
          connection.call(deadlineNanos, "ASKING");
        }
      } catch (IOException e) {
        connection.close();
        return new Reply(ReplyStatus.FAILED, null, "no connection to " + target);
      }
      Object answer;
      try {
        answer = connection.call(deadlineNanos, words);
      } catch (IOException e) {
        connection
            .close(); // The answer may still come, and would be taken for that of the next call.
        String reason = e.getMessage() == null ? e.toString() : e.getMessage();
        boolean isLate = System.nanoTime() - deadlineNanos >= 0;
        return Reply.unanswered(
            isRead ? ReplyStatus.FAILED : ReplyStatus.INDETERMINATE,
            isLate ? "no answer within " + answerMillis + " ms" : reason,
            isLate ? ReplyOutcome.NO_ANSWER : DroppedAnswers.outcomeOf(e));
      }
      Matcher redirect =
          REDIRECT.matcher(answer instanceof ErrorAnswer error ? error.message() : "");
      if (!redirect.matches() || redirects == MAX_REDIRECTS) {
        responder = nodeNames.get(target);
        return reply(isRead, answer, words);
      }
      String sameHost =
          redirect.group(2).startsWith(":") ? target.substring(0, target.lastIndexOf(':')) : "";
      target = nodeAddresses.get(sameHost + redirect.group(2));
      isAsking = redirect.group(1).equals("ASK");
      if (target == null) {
        return new Reply(
            ReplyStatus.FAILED, null, redirect.group() + ", which is no node of this test");
      }
    }
  }

  private Reply reply(boolean isRead, Object answer, String... words) {
    boolean isOneCommand = !words[1].equals(TRANSACTION) && !words[1].equals(TRANSFER);
    String error = error(answer);
    if (error != null) {
      // A node without GET or SET, such as a witness, says nothing about the other nodes.
      return ErrorReplies.isUnknownCommand(error) && !words[0].matches("GET|SET")
          ? new Reply(ReplyStatus.UNSUPPORTED, null, error)
          : ErrorReplies.ofRedis(isRead, error, isOneCommand);
    }
    if (words[1].equals(CAS)
        && answer instanceof List<?> list
        && !list.isEmpty()
        && "mismatch".equals(list.getFirst())) {
      return new Reply(ReplyStatus.MISMATCH, list.size() < 2 ? null : text(list.get(1)), "");
    }
    boolean hasValue = isRead || words[0].equals("LPOP") || words[1].equals(TRANSACTION);
    if (hasValue) {
      return answer instanceof String text && !StoredValues.isValue(text)
          ? unusualValue(text)
          : new Reply(ReplyStatus.OK, text(answer), "");
    }
    String text = answer instanceof List ? "OK" : Objects.toString(answer, "nil");
    return answers.isSuccess(words[0], text)
        ? new Reply(ReplyStatus.OK, null, "")
        : unfamiliarUpdate(text, words);
  }

  private Reply unusualValue(String text) {
    rawAnswer = RedisAnswers.shown(text);
    answerRow = answers.addText(text);
    return answers.rules().isError(answerRow)
        ? ErrorReplies.refusal(rawAnswer)
        : new Reply(ReplyStatus.OK, text, "");
  }

  private Reply unfamiliarUpdate(String text, String... words) {
    String author = responder;
    boolean isStored = words[0].equals("SET") && words[2].equals(get(words[1]).value());
    responder = author;
    rawAnswer = RedisAnswers.shown(text);
    if (isStored && answers.learn(text)) {
      return new Reply(ReplyStatus.OK, null, "");
    }
    OptionalInt assumed = answers.addAssumedSuccess(words[0], text);
    answerRow = assumed.orElseGet(() -> answers.addUnfamiliar(words[0], text, isStored));
    return assumed.isPresent()
        ? new Reply(ReplyStatus.OK, null, "")
        : Reply.unfamiliar(rawAnswer, isStored);
  }

  @Override
  public String rawAnswer() {
    return rawAnswer;
  }

  @Override
  public int answerRow() {
    return answerRow;
  }

  /** The error that an answer is or has; null if there is none. */
  private static String error(Object answer) {
    return switch (answer) {
      case ErrorAnswer error -> error.message();
      case List<?> list ->
          list.stream().map(RedisDatabase::error).filter(Objects::nonNull).findFirst().orElse(null);
      case null, default -> null;
    };
  }

  /** A list becomes one of EDN. */
  private static String text(Object answer) {
    return answer instanceof List<?> list
        ? list.stream()
            .map(element ->
                element == null
                    ? "nil"
                    : element instanceof String scalar
                        ? StoredValues.element(scalar)
                        : text(element))
            .collect(Collectors.joining(" ", "[", "]"))
        : (String) answer;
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
  public void close() {
    connections.values().forEach(RedisConnection::close);
  }
}
