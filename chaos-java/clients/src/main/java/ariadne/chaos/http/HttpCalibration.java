package ariadne.chaos.http;

import ariadne.chaos.workload.AppendedElements;
import ariadne.chaos.workload.BadAnswer;
import ariadne.chaos.workload.NodeTurns;
import ariadne.chaos.workload.StoredValues;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Learns what a database answers, by requests whose outcome is known: a write that is read back, a
 * read of a key that nobody wrote, and a compare-and-set that must succeed or must fail.
 *
 * <p>The first operation that needs a part of this triggers it, and fails until the part is
 * complete. Whoever waits for a database repeats that operation, on any node.
 */
final class HttpCalibration {
  /** Enough to tell a field that always differs from one with two or three values. */
  static final int SAMPLES = 4;

  /** How often an answer must make no sense before the lab gives up. */
  private static final int MAX_PUZZLES = 3;

  /** A node may answer reads from a copy that lags. */
  private static final int READ_BACK_TRIES = 10;

  private static final long READ_BACK_MILLIS = 50;

  /**
   * @param absent the answer for a key that nobody wrote
   * @param doubt why a body may be no value in spite of its status; null if nothing suggests that
   * @param present a read that returned a written value
   */
  record KeyAnswers(
      AnswerShape written, ValuePlace place, AnswerShape absent, String doubt, HttpAnswer present) {
    /** Some tools exit with 0 after a failure, and print only to standard error. */
    boolean isSuccess(HttpAnswer read) {
      return read.isOfCommand() ? read.status() == present.status() : read.isSuccess();
    }

    /** The value of a successful read. A command that prints nothing has returned none. */
    Optional<String> valueOf(HttpAnswer read) {
      return place
          .in(read)
          .filter(it -> isSuccess(read) && !(read.isOfCommand() && read.body().isBlank()));
    }

    boolean shows(HttpAnswer read, String value) {
      return valueOf(read).equals(Optional.of(value));
    }

    /** Whether a read got the calibrated answer for an absent key. A 200 is no 204. */
    boolean isAbsent(HttpApi api, HttpAnswer read) {
      return api.isLike(read, absent)
          && api.saysAbsent(read) == api.saysAbsent(absent.samples().getLast());
    }
  }

  /**
   * @param createsKeys whether an empty old value matches an absent key
   * @param doubt why the request may be no compare-and-set; null if it behaved like one
   */
  record CasAnswers(AnswerShape swapped, AnswerShape mismatch, boolean createsKeys, String doubt) {}

  /** The answers to a delete of a key that exists, and of one that does not. */
  record DeleteAnswers(AnswerShape removed, AnswerShape absent) {}

  private final HttpApi api;
  private final ReentrantLock lock = new ReentrantLock();

  /** The data may be from an earlier calibration, as in a replay. */
  private final String keyPrefix = "lab-" + ThreadLocalRandom.current().nextInt(10_000, 100_000);

  /** Values have six digits, so that none is a part of a key or of another value. */
  private int lastValue = 700_000;

  /** The answers to updates whose values have not been read back yet. */
  private final Map<String, HttpAnswer> unconfirmed = new HashMap<>();

  // Samples outlast an attempt: with a few answers missing, no single attempt might get all.
  private final List<HttpAnswer> writes = new ArrayList<>();
  private final List<HttpAnswer> absentReads = new ArrayList<>();
  private final List<HttpAnswer> swaps = new ArrayList<>();
  private final List<HttpAnswer> mismatches = new ArrayList<>();
  private final List<HttpAnswer> removals = new ArrayList<>();
  private final List<HttpAnswer> absentDeletes = new ArrayList<>();
  private final Set<String> deletedVersions = new HashSet<>();
  private int swapsOfValues;
  private boolean createsKeys;
  private ValuePlace place;

  /** The last read that returned a written value. */
  private HttpAnswer present;

  /**
   * A read with a successful status whose body was a text, but no value; null if there was none.
   */
  private HttpAnswer message;

  private int puzzles;
  private volatile CasAnswers cas;
  private final LearnedPart<KeyAnswers> keys = new LearnedPart<>();
  private final LearnedPart<DeleteAnswers> deletes = new LearnedPart<>();
  private final LearnedPart<AnswerShape> appends = new LearnedPart<>();
  private final LearnedPart<KeyAnswers> localReads = new LearnedPart<>();

  interface CalibrationStep<T> {
    T run() throws NoHttpAnswer, InterruptedException;
  }

  /** Requests on a single key. */
  private interface KeyExperiment<T> {
    T run(HttpTransport node, String key) throws NoHttpAnswer, InterruptedException;
  }

  /** One client at a time tries to learn a part, until one succeeds. */
  private final class LearnedPart<T> {
    volatile T value;

    T get(HttpTransport node, CalibrationStep<T> step) throws NoHttpAnswer, InterruptedException {
      if (value == null) {
        lock.lockInterruptibly();
        try {
          value = value == null ? node.calibrating(step) : value;
        } finally {
          lock.unlock();
        }
      }
      return value;
    }
  }

  HttpCalibration(HttpApi api) {
    this.api = api;
  }

  /**
   * @throws NoHttpAnswer if the node is not available yet
   * @throws BadAnswer if its answers can't be told apart
   */
  KeyAnswers keys(HttpTransport node, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    return keys.get(node, () -> learnKeys(node, remarks));
  }

  /** Like {@link #keys}. */
  CasAnswers cas(HttpTransport node, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    var _ = keys(node, remarks);
    if (cas == null) {
      if (!lock.tryLock()) {
        throw new NoHttpAnswer("compare-and-set is not calibrated yet", false);
      }
      try {
        cas =
            cas == null
                ? node.calibrating(() ->
                    onAnyNode(node, newKey("cas"), (owner, key) -> learnCas(owner, key, remarks)))
                : cas;
      } finally {
        lock.unlock();
      }
    }
    return cas;
  }

  /** Like {@link #keys}. It keeps failing if deletes have no effect. */
  DeleteAnswers deletes(HttpTransport node, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    var _ = keys(node, remarks);
    return deletes.get(
        node,
        () ->
            onAnyNode(
                node, keyPrefix + "-deleted", (owner, key) -> learnDeletes(owner, key, remarks)));
  }

  /** The answers to successful appends. Like {@link #deletes}. */
  AnswerShape appends(HttpTransport node, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    var _ = keys(node, remarks);
    return appends.get(
        node,
        () -> onAnyNode(node, newKey("append"), (owner, key) -> learnAppends(owner, key, remarks)));
  }

  /** Like {@link #keys}. A local read may answer in another form than an ordinary one. */
  KeyAnswers localReads(HttpTransport node, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    var _ = keys(node, remarks);
    return localReads.get(node, () -> learnLocalReads(node));
  }

  /** Tries each node in turn, because a shard may refuse the keys of other shards. */
  private static <T> T onAnyNode(HttpTransport first, String key, KeyExperiment<T> experiment)
      throws NoHttpAnswer, InterruptedException {
    return onAnyNode(new NodeTurns<>(first.withOtherNodes()), key, experiment);
  }

  /** Begins with the node that succeeded last, so that the next experiment skips the followers. */
  private static <T> T onAnyNode(
      NodeTurns<HttpTransport> nodes, String key, KeyExperiment<T> experiment)
      throws NoHttpAnswer, InterruptedException {
    List<T> results = new ArrayList<>();
    List<NoHttpAnswer> failures = new ArrayList<>();
    nodes.untilAnswered(
        node -> {
          try {
            return results.add(experiment.run(node, key));
          } catch (NoHttpAnswer e) {
            return !failures.add(e);
          }
        },
        // A request that may have arrived could hang or crash every node.
        count -> count < nodes.size() && !failures.getLast().mayHaveArrived());
    if (!results.isEmpty()) {
      return results.getFirst();
    }
    Map<String, String> errors = new LinkedHashMap<>();
    failures.forEach(
        e -> errors.putIfAbsent(e.getMessage().replaceAll("[\\d.:]{4,}", ""), e.getMessage()));
    throw new NoHttpAnswer(
        String.join("; on another node: ", errors.values()),
        false,
        failures.getLast().outcome(),
        failures.stream().allMatch(NoHttpAnswer::isDeclined));
  }

  private AnswerShape learnAppends(HttpTransport node, String key, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    List<HttpAnswer> samples = new ArrayList<>();
    while (samples.size() < SAMPLES) {
      String element = Long.toString(AppendedElements.FIRST + samples.size());
      HttpAnswer answer = requireSuccess(node.append(key, element));
      if (!awaitRead(node, key, read -> place.in(read).orElse("").contains(element))) {
        throw new NoHttpAnswer(
            element + " was appended, but a read gives " + node.read(key).shown(), false);
      }
      samples.add(answer);
    }
    remarks.accept("calibrated: an append succeeds with " + samples.getFirst().shown());
    return new AnswerShape(samples);
  }

  private KeyAnswers learnLocalReads(HttpTransport node) throws NoHttpAnswer, InterruptedException {
    HttpAnswer written = writes.getLast();
    HttpAnswer present = requireSuccess(node.readLocally(written.request().key()));
    Optional<ValuePlace> found = ValuePlace.of(written.request().value(), present, null);
    List<HttpAnswer> absent = new ArrayList<>();
    while (absent.size() < SAMPLES) {
      absent.add(node.readLocally(keyPrefix + "-absent" + absent.size()));
    }
    AnswerShape shape = new AnswerShape(absent);
    if (found.isEmpty()
        || shape.fits(present)
        || !absent.stream().allMatch(HttpCalibration::mayMeanAbsent)) {
      throw new NoHttpAnswer(
          "--local-read gives %s for the value %s, and %s for an absent key"
              .formatted(present.shown(), written.request().value(), shape.shown()),
          false);
    }
    return new KeyAnswers(keys.value.written, found.get(), shape, null, present);
  }

  private DeleteAnswers learnDeletes(HttpTransport node, String key, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    while (removals.size() < SAMPLES) {
      overwrite(node, key);
      if (api.versionAt() != null && !deletedVersions.add(version(node, key))) {
        node.delete(key);
        throw new NoHttpAnswer(
            "versions repeat after a delete, which would fool a compare-and-set", false);
      }
      HttpAnswer removal = requireSuccess(node.delete(key));
      if (!awaitRead(node, key, this::isAbsent)) {
        throw new NoHttpAnswer("a key is not absent after its delete: " + removal.shown(), false);
      }
      removals.add(removal);
      HttpAnswer again = node.delete(key);
      if (HttpStatus.answersRead(again.status()) || isAbsent(again)) {
        absentDeletes.add(again);
      }
    }
    remarks.accept("calibrated: a delete succeeds with " + removals.getLast().shown());
    return new DeleteAnswers(new AnswerShape(removals), new AnswerShape(absentDeletes));
  }

  private KeyAnswers learnKeys(HttpTransport node, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    if (!api.hasCommands()) {
      RequestTemplate.unknownPlaceholder(api.read().source() + api.write().source())
          .ifPresent(remarks);
    }
    api.dollarAdvice().forEach(remarks);
    NodeTurns<HttpTransport> nodes = new NodeTurns<>(node.withOtherNodes());
    while (writes.size() < SAMPLES) {
      // Creates a key, then overwrites it.
      writes.add(onAnyNode(nodes, keyPrefix + "-w" + writes.size() / 2, this::confirmWrite));
    }
    while (absentReads.size() < SAMPLES) {
      String value = newValue();
      absentReads.add(
          onAnyNode(nodes, newKey("absent"), (owner, key) -> confirmAbsence(owner, key, value)));
    }
    AnswerShape absent = new AnswerShape(absentReads);
    if (!absentReads.stream().allMatch(api::saysAbsent) && absent.fits(present)) {
      absentReads.clear();
      throw puzzle(
          present,
          "a key that nobody wrote is answered like one with a value ("
              + absent.shown()
              + "); the lab can't tell them apart, so it needs --client PROGRAM");
    }
    puzzles = 0;
    noteMessage(absentReads.getLast());
    String doubt =
        place instanceof ValuePlace.WholeBody && message != null && api.failure() == null
            ? "the body of a read is a value, but one before the test gave "
                + message.shown()
                + "; mark errors by --failure REGEX"
            : null;
    KeyAnswers learned = new KeyAnswers(new AnswerShape(writes), place, absent, doubt, present);
    remarks.accept(
        "calibrated: a write succeeds with %s; a value is %s; an absent key gives %s"
            .formatted(learned.written.shown(), place.shown(), absentReads.getLast().shown()));
    return learned;
  }

  /**
   * Reads a new key. An answer such as "400 wrong shard" looks like "400 no such key", so it is a
   * sample only if the node then stores and returns the value.
   */
  private HttpAnswer confirmAbsence(HttpTransport node, String key, String value)
      throws NoHttpAnswer, InterruptedException {
    HttpAnswer read = node.read(key);
    if (CommandStatus.isFailure(read.status()) && !read.isExplainedFailure()) {
      throw new NoHttpAnswer(
          "a read of an absent key gives only "
              + read.shown()
              + ", as an error might; let the command print a message for an absent key",
          false);
    } else if (!mayMeanAbsent(read) || place.in(read).equals(Optional.of(value))) {
      throw notYet(read);
    } else if (!api.saysAbsent(read)) {
      if (!isStored(node, requireSuccess(node.write(key, value)))) {
        noteMessage(read);
        throw notYet(read);
      }
    }
    return read;
  }

  private void noteMessage(HttpAnswer read) {
    String body = read.body().strip();
    if (read.isSuccess() && !body.matches("|null") && !StoredValues.isValue(body)) {
      message = read;
    }
  }

  private boolean isAbsent(HttpAnswer read) {
    return api.saysAbsent(read) || keys.value.isAbsent(api, read);
  }

  /** Some stores report an absent key as an error. Only its text tells it from other errors. */
  private static boolean mayMeanAbsent(HttpAnswer answer) {
    return HttpStatus.answersRead(answer.status())
        || answer.isExplainedFailure()
        || (Set.of(400, 410, 500).contains(answer.status()) && !answer.body().isBlank());
  }

  /** Only a write that was read back is a sample: a node may answer 200 "no leader" at first. */
  private HttpAnswer confirmWrite(HttpTransport node, String key)
      throws NoHttpAnswer, InterruptedException {
    String value = newValue();
    HttpAnswer write = requireSuccess(node.write(key, value));
    unconfirmed.put(value, write);
    HttpAnswer read = null;
    for (int i = 0; i < READ_BACK_TRIES; i++, Thread.sleep(READ_BACK_MILLIS)) {
      read = node.read(key);
      noteMessage(read);
      for (String written : read.isSuccess() ? unconfirmed.keySet() : Set.<String>of()) {
        Optional<ValuePlace> found = ValuePlace.of(written, read, api.valuePointer());
        if (found.isPresent()) {
          place = place == null ? found.get() : place;
          present = read;
          HttpAnswer confirmed = unconfirmed.get(written);
          unconfirmed.clear();
          return confirmed;
        }
      }
      if (looksRejected(write, read)) {
        break;
      }
    }
    if (place == null
        && read.isSuccess()
        && !api.isError(read)
        && !new AnswerShape(List.of(node.read(keyPrefix + "-absent"))).fits(read)) {
      throw puzzle(
          read,
          "the value "
              + value
              + " was written, but "
              + (api.valuePointer() == null ? "it is nowhere in" : "--value-at does not find it in")
              + " the answer to a read ("
              + read.shown()
              + "); check --read, --write and --value-at, or use --client PROGRAM");
    }
    throw new NoHttpAnswer(
        "the value " + value + " was written, but a read gives " + read.shown(), false);
  }

  private CasAnswers learnCas(HttpTransport node, String key, Consumer<String> remarks)
      throws NoHttpAnswer, InterruptedException {
    String value = newValue();
    HttpAnswer created = node.cas(key, "", "", value);
    if (created.isSuccess() && holds(node, key, value)) {
      createsKeys = true;
      swaps.add(created);
    } else { // Not every database takes an empty old value for an absent key.
      value = overwrite(node, key);
    }
    String outdated = version(node, key);
    if (api.versionAt() != null) {
      // Some stores know If-Match and ignore If-None-Match.
      String second = node.cas(key, "", "", newValue()).request().value();
      createsKeys &= !place.in(node.read(key)).equals(Optional.of(second));
      value = overwrite(node, key);
    }
    while (mismatches.size() < SAMPLES) {
      HttpAnswer mismatch = node.cas(key, newValue(), outdated, newValue());
      String unexpected = mismatch.request().value();
      HttpAnswer after = node.read(key);
      if (place.in(after).equals(Optional.of(unexpected))) {
        remarks.accept(
            "a compare-and-set with a wrong old value has written its new one; is --cas right?");
        return new CasAnswers(
            new AnswerShape(List.of(mismatch)),
            new AnswerShape(List.of()),
            true,
            "the compare-and-set request is conditional, but it ignored its condition before the"
                + " test; check --cas and --version-at");
      } else if (place.in(after).isEmpty() || api.isError(after)) {
        throw notYet(after); // Its answer to the update may have been an error, too.
      }
      mismatches.add(mismatch);
    }
    for (; swapsOfValues < SAMPLES; swapsOfValues++) {
      HttpAnswer swap = node.cas(key, value, version(node, key), newValue());
      requireFirstMatch(swap);
      value = requireSuccess(swap).request().value();
      if (!holds(node, key, value)) {
        throw puzzle(
            swap,
            "a compare-and-set with the right old value was answered "
                + swap.shown()
                + ", but a read does not return its new value; is --cas right?");
      }
      swaps.add(swap);
    }
    return casAnswers(remarks);
  }

  /** If the right condition never holds, the test would have no compare-and-set. */
  private void requireFirstMatch(HttpAnswer swap) throws NoHttpAnswer {
    if (swapsOfValues == 0 && HttpStatus.isConflict(swap.status())) {
      throw puzzle(
          swap,
          "a compare-and-set with the right old value was answered "
              + swap.shown()
              + (swap.request().version().startsWith("W/")
                  ? "; a weak ETag never satisfies If-Match, so --version-at needs a strong one"
                  : "; check --cas and --version-at"));
    }
  }

  /** Writes a new value, reads it back, and returns it. */
  private String overwrite(HttpTransport node, String key)
      throws NoHttpAnswer, InterruptedException {
    HttpAnswer written = requireSuccess(node.write(key, newValue()));
    if (!isStored(node, written)) {
      throw notYet(written);
    }
    return written.request().value();
  }

  /** Reads the version of a key that exists. Empty if a compare-and-set needs none. */
  private String version(HttpTransport node, String key) throws NoHttpAnswer, InterruptedException {
    if (api.versionAt() == null) {
      return "";
    }
    HttpAnswer read = requireSuccess(node.read(key));
    return read.field(api.versionAt())
        .orElseThrow(() ->
            puzzle(
                read,
                "--version-at %s is not in the answer to a read (%s; headers: %s)"
                    .formatted(
                        api.versionAt(),
                        read.shown(),
                        String.join(", ", read.headers().keySet()))));
  }

  private CasAnswers casAnswers(Consumer<String> remarks) {
    AnswerShape swapped = new AnswerShape(swaps);
    List<HttpAnswer> byBody = mismatches.stream().filter(HttpAnswer::isSuccess).toList();
    if (byBody.stream().anyMatch(answer -> api.isSuccess(answer, swapped))) {
      throw new BadAnswer(
          ("a compare-and-set that fails is answered like one that succeeds (%s, and %s); say by"
                  + " --success REGEX what marks a success")
              .formatted(byBody.getLast().shown(), swapped.shown()));
    }
    remarks.accept(
        "calibrated: a compare-and-set succeeds with %s, and fails with %s"
            .formatted(swapped.shown(), mismatches.getLast().shown()));
    // Stores use other statuses, such as 400 and 500, for all kinds of errors.
    List<HttpAnswer> definite =
        mismatches.stream()
            .filter(it ->
                it.isSuccess() || HttpStatus.isConflict(it.status()) || it.isExplainedFailure())
            .toList();
    return new CasAnswers(swapped, new AnswerShape(definite), createsKeys, null);
  }

  /** Reads a write back. Waits for a lagging copy, unless the node seems to have rejected it. */
  private boolean isStored(HttpTransport node, HttpAnswer write)
      throws NoHttpAnswer, InterruptedException {
    RequestValues sent = write.request();
    HttpAnswer read = node.read(sent.key());
    return place.in(read).equals(Optional.of(sent.value()))
        || (!looksRejected(write, read) && holds(node, sent.key(), sent.value()));
  }

  /**
   * Whether a write that a read did not return was a rejection with a successful status. Such an
   * answer lacks the mark of {@code --success}, or is a new message that the read got as well.
   */
  private boolean looksRejected(HttpAnswer write, HttpAnswer read) {
    return !api.isSuccess(write, new AnswerShape(writes))
        && (api.success() != null || (!write.body().isBlank() && write.body().equals(read.body())));
  }

  private boolean holds(HttpTransport node, String key, String value)
      throws NoHttpAnswer, InterruptedException {
    return awaitRead(node, key, read -> place.in(read).equals(Optional.of(value)));
  }

  private static boolean awaitRead(HttpTransport node, String key, Predicate<HttpAnswer> isExpected)
      throws NoHttpAnswer, InterruptedException {
    for (int i = 0; i < READ_BACK_TRIES; i++, Thread.sleep(READ_BACK_MILLIS)) {
      if (isExpected.test(node.read(key))) {
        return true;
      }
    }
    return false;
  }

  private String newKey(String purpose) {
    return keyPrefix + "-" + purpose + newValue().substring(2);
  }

  private String newValue() {
    return Integer.toString(++lastValue);
  }

  private HttpAnswer requireSuccess(HttpAnswer answer) throws NoHttpAnswer {
    if (!answer.isSuccess() || api.isError(answer)) {
      throw notYet(answer);
    }
    return answer;
  }

  private NoHttpAnswer notYet(HttpAnswer answer) {
    return new NoHttpAnswer(answer.shown(), false, ReplyOutcome.REJECTED, api.isRefusal(answer));
  }

  /** A buggy database may confuse the calibration once. The same confusion again is a refusal. */
  private NoHttpAnswer puzzle(HttpAnswer answer, String problem) {
    if (++puzzles >= MAX_PUZZLES) {
      throw new BadAnswer(problem);
    }
    return notYet(answer);
  }
}
