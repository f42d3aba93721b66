package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ariadne.chaos.report.CounterexampleDrawing.DrawnOperation;
import ariadne.chaos.report.DrawnMessage;
import ariadne.chaos.report.MessageDrawing;
import ariadne.chaos.report.OperationOutcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which messages explain that process 0 lacks the 44 that process 12 had sent to n3. */
class MessageExcerptTest {
  private final MessageJournal journal = new MessageJournal();
  private final long startNanos = System.nanoTime();

  private void send(String from, String to, String json, String lost) {
    journal.add(new MaelstromMessage(from, from, to, json)).end(lost);
  }

  private MessageDrawing around(Set<String> values) {
    long end = System.nanoTime() - startNanos;
    long later = end + 1_000_000_000;
    return new MessageExcerpt(journal, startNanos, Map.of("c7", 12L, "c9", 0L, "c8", 1L))
        .around(
            List.of(
                new DrawnOperation(
                    12, "n3", "broadcast 44", OperationOutcome.OK, 0, end, false, false),
                new DrawnOperation(
                    0, "n1", "read", OperationOutcome.OK, later, later, true, false)),
            values);
  }

  @Test
  void theRequestsAndWhatNamesTheirValuesAreShown() {
    send("c7", "n3", "{\"type\":\"broadcast\",\"message\":44,\"msg_id\":3}", "");
    send("n3", "c7", "{\"in_reply_to\":3,\"type\":\"broadcast_ok\"}", "");
    send("c8", "n2", "{\"type\":\"broadcast\",\"message\":45,\"msg_id\":44}", "");
    for (int i = 0; i < 3; i++) {
      send("n2", "n1", "{\"type\":\"gossip\",\"all\":[43, 44],\"msg_id\":" + i + "}", "the cut");
      send("n2", "n1", "{\"type\":\"gossip\",\"all\":[144,44.5],\"msg_id\":44}", "");
    }
    send("c0", "n1", "{\"type\":\"init\",\"x\":44}", "");
    assertThat(around(Set.of("44")).messages())
        .extracting(DrawnMessage::from, DrawnMessage::to, DrawnMessage::text, DrawnMessage::times)
        .containsExactly(
            tuple("process 12", "n3", "broadcast message: 44", 1),
            tuple("n3", "process 12", "broadcast_ok", 1),
            tuple("n2", "n1", "gossip all: [43, 44]", 3));
  }

  /** Some programs ask themselves as they ask others. */
  @Test
  void aNodeCanWriteToItself() {
    send("n3", "n3", "{\"type\":\"accept\",\"value\":44}", "");
    assertThat(around(Set.of("44")).messages()).hasSize(1);
  }

  @Test
  void ofTooManyTheLostOnesStay() {
    for (int i = 0; i < 100; i++) {
      send("n1", "n2", "{\"type\":\"gossip\",\"value\":44,\"i\":" + i + "}", i == 99 ? "cut" : "");
    }
    MessageDrawing drawing = around(Set.of("44"));
    assertThat(drawing.messages()).hasSize(MessageExcerpt.MOST_MESSAGES);
    assertThat(drawing.messages().getLast().lost()).isEqualTo("cut");
    assertThat(drawing.note()).isEqualTo("60 more are not shown.");
  }

  @Test
  void aLongBodyIsCut() {
    String json = "{\"type\":\"gossip\",\"all\":[" + "44,".repeat(5_000) + "44]}";
    send("n1", "n2", json, "");
    assertThat(around(Set.of("44")).messages().getFirst().text())
        .startsWith("gossip all: [44,44,")
        .endsWith(" ...")
        .hasSizeLessThan(MessageJournal.MOST_BODY_CHARS + 10);
  }

  @Test
  void onlyTheLastMessagesAreKept() {
    for (int i = 0; i < 100_010; i++) {
      send("n1", "n2", "{}", "");
    }
    assertThat(journal.entries()).hasSize(100_000);
    assertThat(around(Set.of()).note()).startsWith("Messages before 0.0 s are gone: only the last");
  }
}
