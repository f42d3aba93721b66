package ariadne.checker.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Key 0 is written at revisions 1 and 3, and deleted at revision 2. */
final class FeedCheckTest {
  private static final Map<String, String> WORDS =
      Map.of(
          "1",
          "[0 :event 1 0 10]",
          "2",
          "[0 :event 2 0 nil]",
          "3",
          "[0 :event 3 0 30]",
          "4",
          "[0 :event 4 0 40]",
          "progress",
          "[0 :progress 2]",
          "progress3",
          "[0 :progress 3]",
          "compacted",
          "[0 :compacted 3]");
  private final List<Op> ops = new ArrayList<>();

  @BeforeEach
  void changeThreeTimes() {
    call("change", "{:key 0 :value 10}", "{:revision 1}");
    call("change", "{:key 0 :value nil}", "{:revision 2}");
    call("change", "{:key 0 :value 30}", "{:revision 3}");
  }

  private Op begin(String f, String value) {
    ops.add(Op.invoke(ops.size(), f, null, Edn.parse(value), ops.size()));
    return ops.getLast();
  }

  private void call(String f, String value, String result) {
    ops.add(begin(f, value).ok(Edn.parse(result), ops.size()));
  }

  private void receive(String f, int from, String words) {
    call(
        f,
        "{:stream " + ops.size() + " :from [" + from + "]}",
        Stream.of(words.split(" ")).map(WORDS::get).collect(Collectors.joining(" ", "[", "]")));
  }

  private String anomalies() {
    return new FeedCheck()
        .anomalies(History.of(ops).ops()).stream()
            .map(it -> it.kind().label())
            .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource({
    "receive, 1, 1 2 progress 3, ''",
    "receive, 1, 1 progress 2, early progress",
    "receive, 1, 1 progress, early progress",
    "receive, 1, 1 progress compacted, early progress",
    "receive, 1, 1 2 progress, ''",
    "receive, 3, progress, ''",
    "receive, 9, compacted, wrong refusal",
    "receive, 1, 1 2 compacted, wrong refusal",
    "receive, 2, 3, missed delete",
    "receive, 2, progress 3, missed delete",
    "receive, 1, 3, missed write",
    "receive, 1, 3 1, missed write",
    "receive, 1, 1 progress 2 1, early progress",
    "receive, 1, 1 2 progress3 compacted, wrong refusal",
    "final-receive, 1, 1 progress, missed write",
    "receive, 1, 1 2 1 2, received twice",
    "receive, 9, 3, event before start",
    "receive, 3, 3 4, value from nowhere",
    "receive, 1, 1 2, ''",
    "final-receive, 1, 1 2, missed write",
    "final-receive, 1, 1 compacted, ''",
    "final-receive, 1, 1 2 3, ''"
  })
  void judgesAWatch(String f, int from, String messages, String expected) {
    receive(f, from, messages);
    assertThat(anomalies()).isEqualTo(expected);
  }

  @Test
  void reportsEachKindOnce() {
    receive("receive", 2, "3");
    receive("receive", 1, "1 3");
    receive("receive", 9, "3");
    assertThat(anomalies()).isEqualTo("missed delete, event before start");
    call("revision", "nil", "2");
    assertThat(anomalies()).isEqualTo("revision regression");
  }

  @ParameterizedTest
  @CsvSource({"false, ''", "true, value from nowhere"})
  void onlyAnIndeterminateChangeMayAppear(boolean failed, String expected) {
    Op change = begin("change", "{:key 0 :value 40}");
    ops.add(failed ? change.fail("rejected", 9) : change.info("timeout", 9));
    receive("receive", 3, "3 4");
    call("final-get", "{:key 0}", "{:key 0 :value 40}");
    assertThat(anomalies()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"30, ''", "10, stale read", "nil, stale read"})
  void aKeyEndsWithItsLastChange(String value, String expected) {
    call("final-get", "{:key 0}", "{:key 0 :value " + value + "}");
    assertThat(anomalies()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7",
        "[7]",
        "[[0]]",
        "[[0 :event 1]]",
        "[[1 :progress 1]]",
        "[[0 :progress nil]]",
        "[[0 7 1]]",
        "[[0 :progress 1 0 10]]",
        "[[-1 :progress 1]]"
      })
  void rejectsMalformedMessages(String messages) {
    call("receive", "{:stream 1 :from [1]}", messages);
    assertThatThrownBy(this::anomalies).isInstanceOf(BadHistoryException.class);
  }

  @ParameterizedTest
  @CsvSource({"compacted, true", "1 compacted, false"})
  void compactionsAloneProveNothing(String messages, boolean isUnknown) {
    receive("final-receive", 1, messages);
    assertThat(
            Checker.check(History.of(ops), SequentialModel.FEED, CheckBudget.ofSeconds(5))
                .verdict())
        .isInstanceOf(isUnknown ? Verdict.Unknown.class : Verdict.Valid.class);
  }

  @Test
  void aDeliveryProvesATimedOutWriteToLaterReads() {
    ops.add(begin("change", "{:key 0 :value 40}").info("timeout", 9));
    call("final-get", "{:key 0}", "{:key 0 :value 30}");
    receive("receive", 3, "3 4");
    assertThat(anomalies()).isEmpty();
    call("final-get", "{:key 0}", "{:key 0 :value 30}");
    assertThat(anomalies()).isEqualTo("stale read");
  }

  @ParameterizedTest
  @CsvSource({
    "revision, 5, ''",
    "revision, 4, revision regression",
    "change, {:revision 6}, ''",
    "change, {:revision 5}, revision regression",
    "change, {:revision 3}, revision regression"
  })
  void onlyAChangeNeedsANewRevision(String f, String result, String expected) {
    call("revision", "nil", "5");
    call(f, "{:key 0 :value 40}", result);
    assertThat(anomalies()).isEqualTo(expected);
  }

  @Test
  void aChangeThatNeverReturnedMayAppear() {
    begin("change", "{:key 0 :value 40}");
    receive("receive", 3, "3 4");
    assertThat(anomalies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"[[0 :progress 0] [0 :progress 1]]", "[[0 :progress 1] [0 :progress 0]]"})
  void theHighestProgressCounts(String messages) {
    call("receive", "{:stream 1 :from [1]}", messages);
    assertThat(new FeedCheck().check(null, History.of(ops).ops())).isPresent();
  }

  @Test
  void rejectsAChangeThatIsNotAMap() {
    call("change", "7", "{:revision 4}");
    assertThatThrownBy(this::anomalies).isInstanceOf(BadHistoryException.class);
  }

  @Test
  void operationsWithoutAnEffectAreIgnored() {
    ops.clear();
    ops.add(Op.nemesis("kill", "n1", 0));
    ops.add(begin("revision", "nil").info("timeout", ops.size()));
    ops.add(begin("revision", "nil").fail("rejected", ops.size()));
    call("change", "{:key 0 :value nil}", "{:revision nil}");
    call("final-receive", "{:stream 1 :from [1]}", "[]");
    assertThat(anomalies()).isEmpty();
  }

  @Test
  void progressPastATimedOutWriteIsEarlyOnceAnotherWatchDeliversIt() {
    ops.add(begin("change", "{:key 0 :value 40}").info("timeout", 9));
    call("final-receive", "{:stream 1 :from [4]}", "[[0 :progress 4]]");
    assertThat(anomalies()).isEmpty();
    receive("receive", 4, "4");
    assertThat(anomalies()).isEqualTo("early progress");
  }
}
