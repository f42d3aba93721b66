package ariadne.etcd;

import com.google.gson.JsonObject;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.stream.StreamWriter;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One call whose requests come in JSON. Its responses go out in JSON, as fast as the client reads
 * them. Those of a stream are one line each.
 */
final class JsonCall extends ClientCall.Listener<Message> {
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().omittingInsignificantWhitespace().preservingProtoFieldNames();

  /** The fields of requests that have the type bytes, with a value in Base64. */
  private static final Pattern BYTES =
      Pattern.compile(
          "\"(?:key|value|range_end|rangeEnd)\"\\s*:\\s*\"(?:[^\"\\\\]++|\\\\[nru/])*+\"");

  private static final Pattern LINE_BREAK = Pattern.compile("\\\\(?:[nr]|u000[aAdD])");

  /** Writes the text of one response. */
  interface ResponseWriter {
    /**
     * @param status of the whole answer, if this is its first part
     * @return false when the client is gone
     */
    boolean write(HttpStatus status, String text);
  }

  private final MethodDescriptor<Message, Message> method;
  private final ClientCall<Message, Message> call;
  private final StreamWriter<?> responses;
  private final ResponseWriter writer;

  /** Whether no request may follow. */
  private volatile boolean ended;

  /** Why the gateway itself ended the call; null when it did not. */
  private volatile Status refusal;

  /**
   * @param responses where they go
   * @param writer writes there
   */
  JsonCall(
      MethodDescriptor<Message, Message> method,
      ClientCall<Message, Message> call,
      StreamWriter<?> responses,
      ResponseWriter writer) {
    this.method = method;
    this.call = call;
    this.responses = responses;
    this.writer = writer;
  }

  void start(Metadata metadata) {
    call.start(this, metadata);
    call.request(1);
    responses.whenComplete().whenComplete((done, failure) -> cancel("the client is gone"));
  }

  private void cancel(String why) {
    ended = true;
    call.cancel(why, null);
  }

  /** Sends a request. An empty text is one without fields, as in etcd. */
  void send(String json) {
    if (ended) {
      return;
    }
    try {
      call.sendMessage(parse(json.isBlank() ? "{}" : json));
    } catch (InvalidProtocolBufferException e) {
      refuse(e.getMessage().replaceFirst("^[\\w.$]+Exception: ", ""));
    }
    if (method.getType().clientSendsOneMessage()) {
      end();
    }
  }

  /** The client asks for nothing more. */
  void end() {
    if (!ended) {
      ended = true;
      call.halfClose();
    }
  }

  private Message parse(String json) throws InvalidProtocolBufferException {
    Message.Builder message =
        ((PrototypeMarshaller<Message>) method.getRequestMarshaller())
            .getMessagePrototype()
            .newBuilderForType();
    PARSER.merge(withoutLineBreaks(json), message);
    JsonWords.check(json, message.getDescriptorForType());
    return message.build();
  }

  /** MIME encoders wrap Base64. etcd ignores those line breaks, and protobuf's parser does not. */
  private static String withoutLineBreaks(String json) {
    return json.indexOf('\\') < 0
        ? json
        : BYTES
            .matcher(json)
            .replaceAll(field ->
                Matcher.quoteReplacement(LINE_BREAK.matcher(field.group()).replaceAll("")));
  }

  /** Ends the call because its next request is none. */
  void refuse(String why) {
    refusal = Status.INVALID_ARGUMENT.withDescription(why);
    cancel(why);
  }

  private boolean streams() {
    return !method.getType().serverSendsOneMessage();
  }

  @Override
  public void onMessage(Message message) {
    String json;
    try {
      json = PRINTER.print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("our own messages can be printed", e);
    }
    write(HttpStatus.OK, streams() ? "{\"result\":" + json + "}\n" : json);
    responses.whenConsumed().thenRun(() -> call.request(1));
  }

  @Override
  public void onClose(Status result, Metadata trailers) {
    ended = true;
    Status status = refusal == null ? result : refusal;
    if (status.isOk()) {
      write(HttpStatus.OK, "");
    } else {
      write(httpStatus(status), streams() ? errorLine(status) : errorBody(status));
    }
    responses.close();
  }

  private void write(HttpStatus status, String text) {
    if (!writer.write(status, text)) {
      cancel("the client is gone");
    }
  }

  private static String errorBody(Status status) {
    JsonObject body = new JsonObject();
    body.addProperty("error", message(status));
    body.addProperty("message", message(status));
    body.addProperty("code", status.getCode().value());
    return body.toString();
  }

  /** Of a stream, whose headers may have gone out long ago. */
  private static String errorLine(Status status) {
    JsonObject error = new JsonObject();
    error.addProperty("grpc_code", status.getCode().value());
    error.addProperty("http_code", httpStatus(status).code());
    error.addProperty("message", message(status));
    error.addProperty("http_status", httpStatus(status).reasonPhrase());
    JsonObject line = new JsonObject();
    line.add("error", error);
    return line + "\n";
  }

  private static String message(Status status) {
    return status.getDescription() == null ? status.getCode().name() : status.getDescription();
  }

  /** As grpc-gateway maps them. */
  private static HttpStatus httpStatus(Status status) {
    return switch (status.getCode()) {
      case OK -> HttpStatus.OK;
      case CANCELLED -> HttpStatus.REQUEST_TIMEOUT;
      case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> HttpStatus.BAD_REQUEST;
      case DEADLINE_EXCEEDED -> HttpStatus.GATEWAY_TIMEOUT;
      case NOT_FOUND -> HttpStatus.NOT_FOUND;
      case ALREADY_EXISTS, ABORTED -> HttpStatus.CONFLICT;
      case PERMISSION_DENIED -> HttpStatus.FORBIDDEN;
      case UNAUTHENTICATED -> HttpStatus.UNAUTHORIZED;
      case RESOURCE_EXHAUSTED -> HttpStatus.TOO_MANY_REQUESTS;
      case UNIMPLEMENTED -> HttpStatus.NOT_IMPLEMENTED;
      case UNAVAILABLE -> HttpStatus.SERVICE_UNAVAILABLE;
      case UNKNOWN, INTERNAL, DATA_LOSS -> HttpStatus.INTERNAL_SERVER_ERROR;
    };
  }
}
