package ariadne.chaos.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the user says about the API of a database.
 *
 * @param cas null if it has no compare-and-set
 * @param delete null if no request for it is known
 * @param append null if no request for it is known
 * @param localRead reads a node's own copy; null if no request for it is known
 * @param headers of every request, as names and values
 * @param valuePointer where the answer to a read has the value; null to find that out
 * @param success what the answer to a successful update contains; null to find that out
 * @param failure what an error contains, whatever its status; may be null
 * @param refusal what an error contains if the request had no effect; may be null
 * @param versionAt the header or JSON pointer of a read's version; null if a cas compares values
 */
record HttpApi(
    RequestKind read,
    RequestKind write,
    RequestKind cas,
    RequestKind delete,
    RequestKind append,
    RequestKind localRead,
    List<Map.Entry<String, String>> headers,
    String valuePointer,
    Pattern success,
    Pattern failure,
    Pattern refusal,
    String versionAt) {
  /** The user's Host header; empty if there is none. */
  String host() {
    return headers.stream()
        .filter(it -> it.getKey().equalsIgnoreCase("Host"))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("");
  }

  boolean isError(HttpAnswer answer) {
    return isRefusal(answer) || (failure != null && failure.matcher(answer.body()).find());
  }

  boolean isRefusal(HttpAnswer answer) {
    return refusal != null && refusal.matcher(answer.body()).find();
  }

  boolean hasCommands() {
    return read instanceof CommandTemplate;
  }

  /** Advice about each {@code ${key}} or the like, which may be meant as a placeholder. */
  List<String> dollarAdvice() {
    List<String> advice = new ArrayList<>();
    for (String name : List.of("key", "old", "value", "version")) {
      Stream.of(read, write, cas, delete, append, localRead)
          .filter(Objects::nonNull)
          .flatMap(request -> request.dollarAdvice(name).stream())
          .findFirst()
          .ifPresent(it -> advice.add("a request has ${" + name + "}; " + it));
    }
    return advice;
  }

  /** Whether this kind of request uses up a sequence number. */
  boolean isNumbered(RequestKind request) {
    return carries(request, "lab:seq");
  }

  /** Whether a store can tell a duplicate of this kind of request, which may be null. */
  boolean hasIds(RequestKind request) {
    return request != null && isNumbered(request) && carries(request, "lab:client");
  }

  private boolean carries(RequestKind request, String placeholder) {
    return request.has(placeholder)
        || headers.stream().anyMatch(header -> header.getValue().contains("{" + placeholder));
  }

  /** Whether an answer says that the update was done. {@code --success} replaces the samples. */
  boolean isSuccess(HttpAnswer answer, AnswerShape successes) {
    return answer.isSuccess()
        && !isError(answer)
        && (success != null ? hasSuccessMark(answer) : successes.fits(answer));
  }

  /** Whether the status of a read says that the key is absent. */
  boolean saysAbsent(HttpAnswer answer) {
    return !isError(answer)
        && HttpStatus.answersRead(answer.status())
        && !HttpStatus.hasValue(answer.status());
  }

  /** Whether an answer resembles the samples, and neither pattern tells it from them. */
  boolean isLike(HttpAnswer answer, AnswerShape shape) {
    return shape.fits(answer)
        && (!isError(answer) || shape.samples().stream().allMatch(this::isError))
        && (hasSuccessMark(answer) || shape.samples().stream().noneMatch(this::hasSuccessMark));
  }

  boolean hasSuccessMark(HttpAnswer answer) {
    return success != null && success.matcher(answer.body()).find();
  }
}
