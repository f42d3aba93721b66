package ariadne.chaos.http;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.http.HttpCalibration.CasAnswers;
import ariadne.chaos.http.HttpCalibration.DeleteAnswers;
import ariadne.chaos.http.HttpCalibration.KeyAnswers;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Exchange;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.ErrorReplies;
import ariadne.chaos.workload.StoredValues;
import java.util.Optional;

/**
 * A client of a database that speaks HTTP. It interprets answers by their status and by the
 * calibration.
 */
final class HttpDatabase implements Database {
  private final HttpApi api;
  private final HttpCalibration calibration;
  private final ClientSite site;
  private final HttpTransport transport;
  private final boolean readsLocally;
  private String rawAnswer;
  private String doubt;
  private HttpAnswer lastRead;

  /** Sends a request, and interprets its answer. */
  private interface HttpOperation {
    Reply run() throws NoHttpAnswer, InterruptedException;
  }

  HttpDatabase(HttpApi api, HttpCalibration calibration, HttpPool pool, ClientSite site) {
    this(api, calibration, new HttpTransport(api, pool, site), site, false);
  }

  private HttpDatabase(
      HttpApi api,
      HttpCalibration calibration,
      HttpTransport transport,
      ClientSite site,
      boolean readsLocally) {
    this.api = api;
    this.calibration = calibration;
    this.site = site;
    this.transport = transport;
    this.readsLocally = readsLocally;
  }

  @Override
  public Optional<Database> localView() {
    return api.localRead() == null
        ? Optional.empty()
        : Optional.of(new HttpDatabase(api, calibration, transport, site, true));
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    return attempt(
        ReplyStatus.FAILED,
        () -> {
          KeyAnswers known =
              readsLocally
                  ? calibration.localReads(transport, site.remarks())
                  : calibration.keys(transport, site.remarks());
          HttpAnswer answer =
              noted(readsLocally ? transport.readLocally(key) : transport.read(key));
          lastRead = answer;
          if (calibration.isAbsent(known, answer)) {
            return new Reply(ReplyStatus.OK, null, "");
          } else if (!answer.isSuccess() || api.isError(answer) || !known.mayHaveValue(answer)) {
            return error(answer, true);
          }
          doubt =
              known.doubt() == null || AnswerShape.isValue(answer.body().strip())
                  ? null
                  : known.doubt();
          return known
              .place()
              .in(answer)
              .map(value -> new Reply(ReplyStatus.OK, StoredValues.large(value), ""))
              .orElseGet(() -> answer.hasBrokenJson() ? drop(rawAnswer) : error(answer, true));
        });
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return attempt(
        ReplyStatus.FAILED,
        () -> {
          AnswerShape written = calibration.keys(transport, site.remarks()).written();
          return attempt(
              ReplyStatus.INDETERMINATE,
              () -> update(transport.write(key, StoredValues.small(value)), written));
        });
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    if (api.delete() == null) {
      return new Reply(ReplyStatus.UNSUPPORTED, null, "no request for it is known (see --delete)");
    }
    return attempt(
        ReplyStatus.FAILED,
        () -> {
          DeleteAnswers known = calibration.deletes(transport, site.remarks());
          return attempt(
              ReplyStatus.INDETERMINATE,
              () -> {
                HttpAnswer answer = noted(transport.delete(key));
                // The answers to a delete may lack the mark of --success, or be errors like 404.
                return api.isLike(answer, known.removed()) || api.isLike(answer, known.absent())
                    ? new Reply(ReplyStatus.OK, null, "")
                    : update(answer, known.removed());
              });
        });
  }

  @Override
  public Reply append(String key, String value) throws InterruptedException {
    if (api.append() == null) {
      return Database.super.append(key, value);
    }
    return attempt(
        ReplyStatus.FAILED,
        () -> {
          AnswerShape appended = calibration.appends(transport, site.remarks());
          return attempt(
              ReplyStatus.INDETERMINATE, () -> update(transport.append(key, value), appended));
        });
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    if (api.cas() == null) {
      return new Reply(ReplyStatus.UNSUPPORTED, null, "no request for it is known");
    }
    String old = expected == null ? "" : StoredValues.small(expected);
    return attempt(
        ReplyStatus.FAILED,
        () -> {
          CasAnswers known = calibration.cas(transport, site.remarks());
          return api.versionAt() == null
              ? swap(known, key, old, "", value)
              : swapByVersion(known, key, old, value);
        });
  }

  private Reply swapByVersion(CasAnswers known, String key, String old, String value)
      throws InterruptedException {
    Reply read = get(key);
    if (read.status() != ReplyStatus.OK) {
      return read;
    } else if (!old.equals(read.value() == null ? "" : StoredValues.small(read.value()))) {
      return new Reply(ReplyStatus.MISMATCH, read.value(), "");
    }
    String version = old.isEmpty() ? "" : lastRead.field(api.versionAt()).orElse("");
    return version.isEmpty() && !(old.isEmpty() && known.createsKeys())
        ? new Reply(ReplyStatus.FAILED, null, "the key has no version to compare")
        : swap(known, key, old, version, value);
  }

  private Reply swap(CasAnswers known, String key, String old, String version, String value)
      throws InterruptedException {
    Reply reply =
        attempt(
            ReplyStatus.INDETERMINATE,
            () ->
                conditionalUpdate(
                    transport.cas(key, old, version, StoredValues.small(value)), known));
    doubt = known.doubt();
    // A version may change while the value stays.
    boolean provesNothing = api.versionAt() != null || (old.isEmpty() && !known.createsKeys());
    return provesNothing && reply.status() == ReplyStatus.MISMATCH_VALUE_LOST
        ? new Reply(ReplyStatus.FAILED, null, "the condition did not hold")
        : reply;
  }

  private Reply conditionalUpdate(HttpAnswer answer, CasAnswers known) {
    if (api.isSuccess(answer, known.swapped()) || !api.isLike(answer, known.mismatch())) {
      return update(answer, known.swapped());
    }
    noted(answer);
    return calibration.isMismatchAmbiguous()
        ? new Reply(ReplyStatus.FAILED, null, rawAnswer)
        : new Reply(ReplyStatus.MISMATCH_VALUE_LOST, null, "");
  }

  private Reply update(HttpAnswer answer, AnswerShape success) {
    return api.isSuccess(noted(answer), success)
        ? new Reply(ReplyStatus.OK, null, "")
        : error(answer, false);
  }

  private Reply error(HttpAnswer answer, boolean isRead) {
    calibration.noteError(answer, site.remarks());
    if (answer.isSuccess() && !api.isError(answer)) {
      site.remarks()
          .accept(
              "an answer is unlike that of a successful %s, so its outcome is unknown: %s%s"
                  .formatted(
                      isRead ? "read" : "update", rawAnswer, isRead ? "" : " (see --success)"));
    }
    return api.isRefusal(answer)
        ? ErrorReplies.refusal(rawAnswer)
        : ErrorReplies.ofHttp(isRead, answer.status(), rawAnswer);
  }

  private HttpAnswer noted(HttpAnswer answer) {
    rawAnswer = answer.shown().intern(); // Most are equal, and all are kept.
    return answer;
  }

  /**
   * @param unanswered the status if the request may have arrived
   */
  private Reply attempt(ReplyStatus unanswered, HttpOperation operation)
      throws InterruptedException {
    rawAnswer = null;
    doubt = null;
    try {
      return operation.run();
    } catch (NoHttpAnswer e) {
      return Reply.unanswered(
          e.mayHaveArrived() ? unanswered : ReplyStatus.FAILED, e.getMessage(), e.outcome());
    }
  }

  @Override
  public Exchange lastExchange() {
    return transport.lastExchange();
  }

  @Override
  public String rawAnswer() {
    return rawAnswer;
  }

  @Override
  public String doubt() {
    return doubt;
  }

  @Override
  public String node() {
    return site.node();
  }

  @Override
  public String responder() {
    return transport.responder();
  }

  @Override
  public void close() {}
}
