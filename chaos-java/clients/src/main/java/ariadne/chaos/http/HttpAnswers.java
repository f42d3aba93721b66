package ariadne.chaos.http;

import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.AnswerTable;
import ariadne.chaos.workload.SeenAnswer;
import ariadne.chaos.workload.SeenAnswer.AnswerEvidence;
import ariadne.chaos.workload.SeenAnswer.AnswerMeaning;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Enters the HTTP answers or the command outputs of one test into its {@link AnswerTable}. Any
 * thread may use it.
 */
final class HttpAnswers {
  private static final Pattern SAYS_ABSENT =
      Pattern.compile(
          "(?i)not[ _-]?(found|exist|set)|no[ _-]?(such|key|value|entry)|absent|missing"
              + "|\\b(nil|none|404)\\b");

  private record CalibratedAnswer(String request, AnswerMeaning meaning, AnswerShape shape) {}

  /** All that the row of an answer with a new shape depends on, unless that quotes its request. */
  private record RepeatedAnswer(
      String request, int status, String body, AnswerMeaning meaning, AnswerEvidence evidence) {}

  private static final int MAX_REPEATED = 1_000;
  private static final int MAX_REPEATED_CHARS = 10_000;

  private final HttpApi api;
  private final Map<RepeatedAnswer, Integer> repeated = new ConcurrentHashMap<>();
  private final AnswerTable table = new AnswerTable();
  private final Map<CalibratedAnswer, Integer> calibrated = new ConcurrentHashMap<>();

  /** By the kind of request: its answer while no node listened. */
  private final Map<String, HttpAnswer> withoutNode = new ConcurrentHashMap<>();

  HttpAnswers(HttpApi api) {
    this.api = api;
  }

  AnswerRules rules() {
    return table.rules();
  }

  /** Notes what a request got while no node listened. Call it before the calibration. */
  void addWithoutNode(String request, HttpAnswer answer) {
    withoutNode.put(request, answer);
    add(request, answer, AnswerMeaning.ERROR, AnswerEvidence.NO_NODE);
  }

  /** Returns the row of a calibrated shape, which must have samples. */
  int calibrated(String request, AnswerMeaning meaning, AnswerShape shape) {
    return calibrated.computeIfAbsent(new CalibratedAnswer(request, meaning, shape), this::enter);
  }

  private int enter(CalibratedAnswer known) {
    HttpAnswer failure = withoutNode.get(known.request);
    String name = known.shape.name();
    if (failure != null && api.isLike(failure, known.shape)) {
      add(known.request, name, failure, AnswerMeaning.ERROR, AnswerEvidence.NO_NODE);
    }
    HttpAnswer sample = known.shape.samples().getLast();
    boolean isStated =
        switch (known.meaning) {
          case SUCCESS -> api.hasSuccessMark(sample);
          case ABSENT ->
              HttpStatus.answersRead(
                      sample.isOfCommand()
                          ? CommandStatus.httpError(sample.status())
                          : sample.status())
                  || SAYS_ABSENT.matcher(sample.body().replace(sample.request().key(), "")).find();
          default -> false;
        };
    // The exit code alone can acknowledge an update, but it cannot describe the state of a key.
    boolean isSilence =
        known.meaning != AnswerMeaning.SUCCESS
            && known.shape.samples().stream().anyMatch(HttpAnswer::isSilent);
    AnswerEvidence unstated = isSilence ? AnswerEvidence.SILENCE : AnswerEvidence.CALIBRATED;
    return add(
        known.request, name, sample, known.meaning, isStated ? AnswerEvidence.STATED : unstated);
  }

  /** Returns the row of any other answer. It takes the shape of an absence or mismatch it fits. */
  int add(String request, HttpAnswer answer, AnswerMeaning meaning, AnswerEvidence evidence) {
    Optional<String> shape =
        calibrated.keySet().stream()
            .filter(it -> it.meaning != AnswerMeaning.SUCCESS && api.isLike(answer, it.shape))
            .map(it -> it.shape.name())
            .min(Comparator.naturalOrder());
    if (shape.isPresent()) {
      return add(request, shape.get(), answer, meaning, evidence);
    }
    String body = answer.abridged();
    RepeatedAnswer key = new RepeatedAnswer(request, answer.status(), body, meaning, evidence);
    boolean mayRepeat = body.length() <= MAX_REPEATED_CHARS && !answer.request().isQuotedBy(body);
    Integer known = mayRepeat ? repeated.get(key) : null;
    if (known != null) {
      return known;
    }
    int row = add(request, AnswerShape.nameOf(answer), answer, meaning, evidence);
    if (repeated.size() >= MAX_REPEATED) {
      repeated.clear();
    }
    if (mayRepeat) {
      repeated.put(key, row);
    }
    return row;
  }

  private int add(
      String request,
      String shape,
      HttpAnswer answer,
      AnswerMeaning meaning,
      AnswerEvidence evidence) {
    return table.add(
        new SeenAnswer(
            request,
            shape,
            SeenAnswer.firstWordOf(start(answer.texts())),
            meaning,
            evidence,
            example(answer)));
  }

  /** Returns the row of a read whose value is a text that no workload writes. */
  int addText(String request, HttpAnswer answer, String text) {
    return table.add(
        SeenAnswer.ofText(request, AnswerShape.nameOf(answer), start(text), answer.shown()));
  }

  private static String example(HttpAnswer answer) {
    String blank = answer.body().isEmpty() ? " (no output)" : " (an empty line)";
    return answer.shown() + (answer.isOfCommand() && answer.body().isBlank() ? blank : "");
  }

  private static String start(String text) {
    return Secrets.mask(text.substring(0, Math.min(text.length(), 1_000)));
  }

  boolean isInDoubt(int row) {
    return table.isInDoubt(row);
  }

  boolean isError(int row) {
    return table.isError(row);
  }
}
