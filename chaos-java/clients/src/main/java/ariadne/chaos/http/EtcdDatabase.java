package ariadne.chaos.http;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.ErrorReplies;
import ariadne.chaos.workload.StoredValues;
import ariadne.chaos.workload.TrialOperation.TrialRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * One of the {@link EtcdClients}. The gateway omits every field that has its default, such as
 * {@code false} or an empty value.
 */
final class EtcdDatabase implements Database {
  private static final String KEY = "\"key\":\"{key:base64}\"";
  private static final String PUT = "{" + KEY + ",\"value\":\"{value:base64}\"}";

  private static final RequestTemplate READ = post("range", "{" + KEY + "}");
  private static final RequestTemplate SERIALIZABLE_READ =
      post("range", "{" + KEY + ",\"serializable\":true}");
  private static final RequestTemplate WRITE = post("put", PUT);
  private static final RequestTemplate DELETE = post("deleterange", "{" + KEY + "}");
  private static final RequestTemplate CREATE = putIf("\"target\":\"VERSION\",\"version\":0");
  private static final RequestTemplate SWAP =
      putIf("\"target\":\"VALUE\",\"value\":\"{old:base64}\"");

  /** A step that etcd refuses, and a part of its error. The key is "lab-invalid". */
  private record InvalidStep(String json, String error) {}

  private static final String OTHER_KEY = "\"key\":\"bGFiLWludmFsaWQ=\"";
  private static final List<InvalidStep> INVALID_STEPS =
      List.of(
          invalid("range", "\"revision\":" + (1L << 60), "future revision"),
          invalid("put", "\"lease\":" + (1L << 60), "lease not found"),
          invalid("put", "\"ignore_value\":true", "key not found"));

  private static final Reply DONE = new Reply(ReplyStatus.OK, null, "");

  private final String node;
  private final HttpTransport transport;
  private final RequestTemplate read;
  private final Supplier<Optional<Database>> programs;
  private Optional<Database> program = Optional.empty();

  /** Empty unless the program has executed the last operation. */
  private Optional<Database> lastUsed = Optional.empty();

  EtcdDatabase(ClientSite site, HttpPool pool, Supplier<Optional<Database>> programs) {
    this.programs = programs;
    node = site.node();
    read = "serializable".equals(EtcdClients.variable(site, "READS")) ? SERIALIZABLE_READ : READ;
    HttpApi api =
        new HttpApi(read, WRITE, SWAP, DELETE, null, null, List.of(), null, null, null, null, null);
    transport = new HttpTransport(api, pool, site);
  }

  private static InvalidStep invalid(String kind, String field, String error) {
    return new InvalidStep("{\"request_%s\":{%s,%s}}".formatted(kind, OTHER_KEY, field), error);
  }

  private static RequestTemplate post(String method, String body) {
    return RequestTemplate.parse("POST /v3/kv/" + method + " " + body);
  }

  private static RequestTemplate putIf(String comparison) {
    return post(
        "txn",
        """
        {"compare":[{%1$s,%2$s}],"success":[{"request_put":%3$s}],\
        "failure":[{"request_range":{%1$s}}]}\
        """
            .formatted(KEY, comparison, PUT));
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    return send(
        "read",
        read,
        new RequestValues(key, "", ""),
        fields -> new Reply(ReplyStatus.OK, value(fields, "/kvs/0"), ""));
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return send("write", WRITE, new RequestValues(key, "", value), _ -> DONE);
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    return send("delete", DELETE, new RequestValues(key, "", ""), _ -> DONE);
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    return send(
        "cas",
        expected == null ? CREATE : SWAP,
        new RequestValues(key, expected == null ? "" : expected, value),
        fields ->
            Boolean.TRUE.equals(fields.get("/succeeded"))
                ? DONE
                : new Reply(
                    ReplyStatus.MISMATCH, value(fields, "/responses/0/response_range/kvs/0"), ""));
  }

  /** The value of the pair at a JSON pointer; null if there is none. */
  private static String value(Map<String, Object> fields, String pair) {
    if (!has(fields, pair)) {
      return null;
    }
    String encoded = String.valueOf(fields.getOrDefault(pair + "/value", ""));
    return StoredValues.trimmed(new ValuePlace.JsonField(pair, true).decodedOrMarked(encoded));
  }

  private static boolean has(Map<String, Object> fields, String pointer) {
    return fields.keySet().stream().anyMatch(it -> it.startsWith(pointer));
  }

  private Reply send(
      String function,
      RequestTemplate request,
      RequestValues values,
      Function<Map<String, Object>, Reply> meaning)
      throws InterruptedException {
    boolean isRead = request == read;
    ReplyStatus unanswered = isRead ? ReplyStatus.FAILED : ReplyStatus.INDETERMINATE;
    lastUsed = Optional.empty();
    try {
      HttpAnswer answer = transport.send(function, request, values, Map.of(), isRead);
      Map<String, Object> fields = HttpAnswer.leaves(answer.body());
      // Every response has a header, and no error has one, whatever its status.
      if (answer.status() == 200 && has(fields, "/header")) {
        return meaning.apply(fields);
      }
      return isRead
          ? ErrorReplies.declined(answer.shown())
          : new Reply(unanswered, null, answer.shown());
    } catch (NoHttpAnswer e) {
      return Reply.unanswered(
          e.mayHaveArrived() ? unanswered : ReplyStatus.FAILED, e.getMessage(), e.outcome());
    }
  }

  @Override
  public Reply call(String function, String key, String value) throws InterruptedException {
    return function.equals("reject")
        ? reject(key, value)
        : askProgram(it -> it.call(function, key, value));
  }

  /** Writes a key in a transaction that has one invalid step, before or after the write. */
  private Reply reject(String key, String value) throws InterruptedException {
    RandomGenerator random = ThreadLocalRandom.current();
    InvalidStep step = INVALID_STEPS.get(random.nextInt(INVALID_STEPS.size()));
    String put = "{\"request_put\":" + PUT + "}";
    String steps = random.nextBoolean() ? put + "," + step.json() : step.json() + "," + put;
    RequestTemplate request = post("txn", "{\"success\":[" + steps + "]}");
    Reply reply = send("reject", request, new RequestValues(key, "", value), _ -> DONE);
    return reply.reason().contains(step.error())
        ? ErrorReplies.declined("rejected: " + step.error())
        : reply;
  }

  @Override
  public Reply transaction(List<?> steps) throws InterruptedException {
    return askProgram(it -> it.transaction(steps));
  }

  @Override
  public Reply transfer(long from, long to, long amount) throws InterruptedException {
    return askProgram(it -> it.transfer(from, to, amount));
  }

  /** Blocks until the program is ready, unless it runs already or there is none. */
  void startProgram() {
    program = program.or(programs);
  }

  private Reply askProgram(TrialRequest request) throws InterruptedException {
    startProgram();
    lastUsed = program;
    return program.isPresent()
        ? request.send(program.get())
        : new Reply(ReplyStatus.UNSUPPORTED, null, "it needs a client program");
  }

  @Override
  public Exchange lastExchange() {
    return lastUsed.map(Database::lastExchange).orElseGet(transport::lastExchange);
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public boolean isReusable() {
    return lastUsed.map(Database::isReusable).orElse(true);
  }

  @Override
  public void close() {
    program.ifPresent(Database::close);
  }
}
