package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Keyword;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** A database that speaks the protocol of Redis: {@code GET}, {@code SET}, and a script for cas. */
public final class RedisDatabase implements Database {
  private static final int CONNECT_MILLIS = 500;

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
          + RedisErrors.TOO_LITTLE
          + "') end"
          + " redis.call('DECRBY', KEYS[1], ARGV[1]) redis.call('INCRBY', KEYS[2], ARGV[1])";

  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("late answers of Redis").factory());

  static {
    TIMER.setRemoveOnCancelPolicy(true);
  }

  /** An answer that begins with a minus. */
  private record ErrorAnswer(String message) {}

  private final String node;
  private final long answerMillis;
  private final InetSocketAddress address;
  private Socket socket;
  private InputStream input;

  /**
   * @param node the name of the node at that address
   * @param address HOST:PORT
   */
  public RedisDatabase(String node, String address) {
    this(node, address, ANSWER_MILLIS);
  }

  /**
   * @param answerMillis how long a whole answer may take
   */
  public RedisDatabase(String node, String address, long answerMillis) {
    this.node = node;
    this.answerMillis = answerMillis;
    int colon = address.lastIndexOf(':');
    this.address =
        new InetSocketAddress(
            address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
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

  private Reply call(boolean isRead, String... words) {
    try {
      connect();
    } catch (IOException e) {
      close();
      return new Reply(ReplyStatus.FAILED, null, "no connection to " + address);
    }
    // A time-out of the socket would begin again with each byte, and not count while we write.
    AtomicBoolean isLate = new AtomicBoolean();
    Socket used = socket;
    ScheduledFuture<?> end =
        TIMER.schedule(
            () -> {
              isLate.set(true);
              close(used);
            },
            answerMillis,
            TimeUnit.MILLISECONDS);
    try {
      used.getOutputStream().write(request(words));
      return reply(isRead, read(), words);
    } catch (IOException e) {
      close(); // The answer may still come, and would be taken for that of the next call.
      String reason = e.getMessage() == null ? e.toString() : e.getMessage();
      return new Reply(
          isRead ? ReplyStatus.FAILED : ReplyStatus.INDETERMINATE,
          null,
          isLate.get() ? "no answer within " + answerMillis + " ms" : reason);
    } finally {
      end.cancel(false);
    }
  }

  private static Reply reply(boolean isRead, Object answer, String... words) {
    boolean isOneCommand = !words[1].equals(TRANSACTION) && !words[1].equals(TRANSFER);
    String error = error(answer);
    if (error != null) {
      boolean isSure = isRead || RedisErrors.didNothing(error, isOneCommand);
      return new Reply(isSure ? ReplyStatus.FAILED : ReplyStatus.INDETERMINATE, null, error);
    }
    if (answer instanceof List<?> list && !list.isEmpty() && "mismatch".equals(list.getFirst())) {
      return new Reply(ReplyStatus.MISMATCH, list.size() < 2 ? null : text(list.get(1)), "");
    }
    boolean hasValue = isRead || words[0].equals("LPOP") || words[1].equals(TRANSACTION);
    return new Reply(ReplyStatus.OK, hasValue ? text(answer) : null, "");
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
            .map(element -> element == null ? "nil" : text(element))
            .collect(Collectors.joining(" ", "[", "]"))
        : (String) answer;
  }

  private void connect() throws IOException {
    if (socket != null && (socket.isClosed() || input.available() > 0)) {
      close(); // What came unasked would be taken for the next answer.
    }
    if (socket == null) {
      socket = new Socket();
      socket.connect(address, CONNECT_MILLIS);
      socket.setTcpNoDelay(true);
      input = new BufferedInputStream(socket.getInputStream());
    }
  }

  private static byte[] request(String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(("*" + words.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
    for (String word : words) {
      byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
      out.writeBytes(("$" + bytes.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
      out.writeBytes(bytes);
      out.writeBytes(new byte[] {'\r', '\n'});
    }
    return out.toByteArray();
  }

  /** A text, a list, an error, or null. */
  private Object read() throws IOException {
    String line = readLine();
    String rest = line.substring(1);
    return switch (line.charAt(0)) {
      case '+', ':' -> rest;
      case '-' -> new ErrorAnswer(rest);
      case '$' -> rest.equals("-1") ? null : readText(length(line));
      case '*' -> {
        if (rest.equals("-1")) {
          yield null;
        }
        List<Object> list = new ArrayList<>();
        for (int i = length(line); i > 0; i--) {
          list.add(read());
        }
        yield list;
      }
      default -> throw new IOException("no answer of Redis: " + line);
    };
  }

  private static int length(String line) throws IOException {
    if (!line.matches(".\\d{1,9}")) {
      throw new IOException("no answer of Redis: " + line);
    }
    return Integer.parseInt(line.substring(1));
  }

  private String readText(int length) throws IOException {
    byte[] bytes = input.readNBytes(length + 2);
    if (bytes.length < length + 2) {
      throw new EOFException("the connection was closed");
    }
    return new String(bytes, 0, length, StandardCharsets.UTF_8);
  }

  private String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int c = input.read(); c != '\n'; c = input.read()) {
      if (c < 0) {
        throw new EOFException("the connection was closed");
      }
      if (c != '\r') {
        line.write(c);
      }
    }
    if (line.size() == 0) {
      throw new IOException("an empty answer");
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public void close() {
    close(socket);
    socket = null;
  }

  private static void close(Socket old) {
    try {
      if (old != null) {
        old.close();
      }
    } catch (IOException e) {
      // It is of no use any more.
    }
  }
}
