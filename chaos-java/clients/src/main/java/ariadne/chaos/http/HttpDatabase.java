package ariadne.chaos.http;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.http.HttpCalibration.CasAnswers;
import ariadne.chaos.http.HttpCalibration.DeleteAnswers;
import ariadne.chaos.http.HttpCalibration.KeyAnswers;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.AnswerTable;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Exchange;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.ErrorReplies;
import ariadne.chaos.workload.SeenAnswer;
import ariadne.chaos.workload.SeenAnswer.AnswerEvidence;
import ariadne.chaos.workload.SeenAnswer.AnswerMeaning;
import ariadne.chaos.workload.StoredValues;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.Optional;

/**
 * A client of a database that speaks HTTP. It interprets answers by their status and by the
 * calibration.
 */
final class HttpDatabase implements Database {
  private final HttpApi api;
  private final HttpCalibration calibration;
  private final HttpAnswers answers;
  private final Knowledge knowledge;
  private final ClientSite site;
  private final HttpTransport transport;

  /** Sends the requests that check an answer, so that the last exchange stays the caller's. */
  private final HttpTransport checks;

  private final boolean readsLocally;
  private String rawAnswer;
  private String doubt;
  private int answerRow = AnswerTable.NO_ROW;
  private HttpAnswer lastRead;

  /** The state that the clients of one test share. */
  record Knowledge(HttpCalibration calibration, HttpAnswers answers, LateAbsences absences) {}

  /** Sends a request, and interprets its answer. */
  private interface HttpOperation {
    Reply run() throws NoHttpAnswer, InterruptedException;
  }

  HttpDatabase(HttpApi api, Knowledge knowledge, HttpPool pool, ClientSite site) {
    this(api, knowledge, new HttpTransport(api, pool, site), site, false);
  }

  private HttpDatabase(
      HttpApi api,
      Knowledge knowledge,
      HttpTransport transport,
      ClientSite site,
      boolean readsLocally) {
    this.api = api;
    this.knowledge = knowledge;
    this.calibration = knowledge.calibration();
    this.answers = knowledge.answers();
    this.checks = transport.forExperiments();
    this.site = site;
    this.transport = transport;
    this.readsLocally = readsLocally;
  }

  @Override
  public Optional<Database> localView() {
    return api.localRead() == null
        ? Optional.empty()
        : Optional.of(new HttpDatabase(api, knowledge, transport, site, true));
  }

  @Override
  public boolean hasRequestIds(String function) {
    return api.hasIds(
        switch (function) {
          case "write" -> api.write();
          case "cas" -> api.cas();
          case "delete" -> api.delete();
          default -> api.append();
        });
  }

  @Override
  public Optional<Database> repeater(String node) {
    return transport.repeater(node).map(it -> new HttpDatabase(api, knowledge, it, site, false));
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
          lastRead = noted(readsLocally ? transport.readLocally(key) : transport.read(key));
          return ofRead(readsLocally ? SeenAnswer.LOCAL_READ : SeenAnswer.READ, lastRead, known);
        });
  }

  private Reply ofRead(String request, HttpAnswer answer, KeyAnswers known)
      throws InterruptedException {
    int absentRow = answers.calibrated(request, AnswerMeaning.ABSENT, known.absent());
    Optional<String> value = known.valueOf(answer);
    if (known.isAbsent(api, answer)) {
      return found(absentRow, null);
    } else if (api.isError(answer)) {
      return error(request, answer);
    } else if (api.saysAbsent(answer)) {
      return found(answers.add(request, answer, AnswerMeaning.ABSENT, AnswerEvidence.NONE), null);
    } else if (value.filter(StoredValues::isValue).isPresent()) {
      return new Reply(ReplyStatus.OK, StoredValues.trimmed(value.orElseThrow()), "");
    } else if (isLateAbsence(answer, known, readsLocally ? checks::readLocally : checks::read)) {
      return found(
          answers.add(request, answer, AnswerMeaning.ABSENT, AnswerEvidence.READ_BACK), null);
    } else if (value.isPresent()) {
      doubt = known.doubt();
      return found(
          answers.addText(request, answer, value.get()), StoredValues.trimmed(value.get()));
    }
    return known.isSuccess(answer) ? withoutValue(request, answer, known) : error(request, answer);
  }

  private boolean isLateAbsence(HttpAnswer answer, KeyAnswers known, LateAbsences.NodeRead read)
      throws InterruptedException {
    return knowledge.absences().include(answer, known, node(), checks, read);
  }

  private Reply found(int row, String value) {
    answerRow = row;
    return answers.isError(row)
        ? ErrorReplies.refusal(rawAnswer)
        : new Reply(ReplyStatus.OK, value, "");
  }

  private Reply withoutValue(String request, HttpAnswer answer, KeyAnswers known) {
    boolean isEmpty = new AnswerShape(List.of(known.present())).covers(answer);
    answerRow =
        answers.add(
            request,
            answer,
            isEmpty ? AnswerMeaning.EMPTY : AnswerMeaning.NO_VALUE,
            AnswerEvidence.NONE);
    if (answers.isError(answerRow)) {
      return ErrorReplies.refusal(rawAnswer);
    }
    return drop(
        answer.hasBrokenJson()
            ? rawAnswer
            : "\"" + rawAnswer + "\" has no value; " + AnswerRules.FAILURE_REMEDY);
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return attempt(
        ReplyStatus.FAILED,
        () -> {
          AnswerShape written = calibration.keys(transport, site.remarks()).written();
          return attempt(
              ReplyStatus.INDETERMINATE,
              () -> update(SeenAnswer.WRITE, transport.write(key, value), written));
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
                for (AnswerShape shape : List.of(known.removed(), known.absent())) {
                  if (!answer.isSilent() && api.isLike(answer, shape)) {
                    answerRow = answers.calibrated(SeenAnswer.DELETE, AnswerMeaning.SUCCESS, shape);
                    return new Reply(ReplyStatus.OK, null, "");
                  }
                }
                return update(SeenAnswer.DELETE, answer, known.removed());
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
              ReplyStatus.INDETERMINATE,
              () -> update(SeenAnswer.APPEND, transport.append(key, value), appended));
        });
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    if (api.cas() == null) {
      return new Reply(ReplyStatus.UNSUPPORTED, null, "no request for it is known");
    }
    String old = expected == null ? "" : expected;
    return attempt(
        ReplyStatus.FAILED,
        () -> {
          CasAnswers known = calibration.cas(transport, site.remarks());
          if (!known.mismatch().samples().isEmpty()) { // An error may get this shape first.
            answers.calibrated(SeenAnswer.CAS, AnswerMeaning.MISMATCH, known.mismatch());
          }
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
    } else if (!old.equals(read.value() == null ? "" : read.value())) {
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
            () -> conditionalUpdate(transport.cas(key, old, version, value), known));
    doubt = known.doubt();
    // A version may change while the value stays.
    boolean provesNothing = api.versionAt() != null || (old.isEmpty() && !known.createsKeys());
    return provesNothing && reply.status() == ReplyStatus.MISMATCH_VALUE_LOST
        ? new Reply(ReplyStatus.FAILED, null, "the condition did not hold")
        : reply;
  }

  private Reply conditionalUpdate(HttpAnswer answer, CasAnswers known) throws InterruptedException {
    if (api.isSuccess(answer, known.swapped()) || !api.isLike(answer, known.mismatch())) {
      return update(SeenAnswer.CAS, answer, known.swapped());
    }
    noted(answer);
    answerRow = answers.calibrated(SeenAnswer.CAS, AnswerMeaning.MISMATCH, known.mismatch());
    return answers.isError(answerRow)
        ? ErrorReplies.refusal(rawAnswer)
        : new Reply(ReplyStatus.MISMATCH_VALUE_LOST, null, "");
  }

  private Reply update(String request, HttpAnswer answer, AnswerShape success)
      throws InterruptedException {
    if (api.isSuccess(noted(answer), success)) {
      answerRow = answers.calibrated(request, AnswerMeaning.SUCCESS, success);
      return answers.isInDoubt(answerRow)
          ? doubtfulSuccess(request, answer)
          : new Reply(ReplyStatus.OK, null, "");
    } else if (answer.status() / 100 != 2 || api.isError(answer) || api.success() != null) {
      return error(request, answer);
    }
    boolean isStored = isStored(request, answer.request());
    answerRow =
        answers.add(
            request,
            answer,
            AnswerMeaning.UNFAMILIAR,
            isStored ? AnswerEvidence.READ_BACK : AnswerEvidence.NONE);
    return Reply.unfamiliar(rawAnswer, isStored);
  }

  /** The command gives this answer after a failure too, so only a read shows that it was served. */
  private Reply doubtfulSuccess(String request, HttpAnswer answer) throws InterruptedException {
    if (isStored(request, answer.request())) {
      answerRow = answers.add(request, answer, AnswerMeaning.SUCCESS, AnswerEvidence.READ_BACK);
      return new Reply(ReplyStatus.OK, null, "");
    }
    return Reply.unanswered(
        ReplyStatus.OK,
        rawAnswer + ", but a read does not return the value",
        ReplyOutcome.REJECTED);
  }

  /** Reads the key once, and returns whether it shows the effect of the update. */
  private boolean isStored(String request, RequestValues update) throws InterruptedException {
    try {
      KeyAnswers known = calibration.keys(transport, site.remarks());
      HttpAnswer read = checks.read(update.key());
      return switch (request) {
        case SeenAnswer.DELETE ->
            api.saysAbsent(read)
                || known.isAbsent(api, read)
                || isLateAbsence(read, known, checks::read);
        case SeenAnswer.APPEND -> known.valueOf(read).orElse("").contains(update.value());
        default -> known.shows(read, update.value());
      };
    } catch (NoHttpAnswer e) {
      return false;
    }
  }

  private Reply error(String request, HttpAnswer answer) {
    boolean isRead = request.equals(SeenAnswer.READ) || request.equals(SeenAnswer.LOCAL_READ);
    boolean isRefusal =
        api.isRefusal(answer)
            || ErrorReplies.ofHttp(false, answer.status(), answer.unmasked()).status()
                == ReplyStatus.FAILED;
    AnswerEvidence evidence = api.isError(answer) ? AnswerEvidence.STATED : AnswerEvidence.NONE;
    if (!isRead && !isRefusal && ErrorReplies.isRefusing(answer.status())) {
      answerRow = answers.add(request, answer, AnswerMeaning.UNCLEAR_REFUSAL, evidence);
    } else {
      answers.add(
          request, answer, isRefusal ? AnswerMeaning.REFUSAL : AnswerMeaning.ERROR, evidence);
    }
    if (api.isRefusal(answer)) {
      return ErrorReplies.declined(rawAnswer);
    }
    return isRefusal || isRead
        ? ErrorReplies.refusal(rawAnswer)
        : new Reply(ReplyStatus.INDETERMINATE, null, rawAnswer);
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
    answerRow = AnswerTable.NO_ROW;
    transport.forgetUpdate();
    try {
      return operation.run();
    } catch (NoHttpAnswer e) {
      ReplyStatus status = e.mayHaveArrived() ? unanswered : ReplyStatus.FAILED;
      return e.isDeclined()
          ? ErrorReplies.declined(e.getMessage())
          : Reply.unanswered(status, e.getMessage(), e.outcome());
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
  public int answerRow() {
    return answerRow;
  }

  @Override
  public String node() {
    return site.node();
  }

  @Override
  public String responder() {
    return transport.responder();
  }

  /** {@inheritDoc} Connections belong to the pool, and the transport takes a new client id. */
  @Override
  public boolean isReusable() {
    return !api.hasCommands();
  }

  @Override
  public void close() {}
}
