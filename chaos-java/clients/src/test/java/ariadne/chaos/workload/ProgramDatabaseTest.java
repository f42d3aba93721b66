package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.history.ReplyOutcome;
import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The clients are shells. */
final class ProgramDatabaseTest {
  private static final String READY = "echo '{\"ready\":true}'; ";

  @TempDir private Path directory;

  private ProgramDatabase client(String script) {
    return new ProgramDatabase(
        script,
        Map.of("LAB_ADDRESS", "10.0.0.1:8080"),
        directory.resolve("client.log"),
        "n1",
        ProgramDatabase.ANSWER_MILLIS);
  }

  private Reply answered(String line) throws InterruptedException {
    try (ProgramDatabase client = client(READY + "read line; echo '" + line + "'; read line")) {
      return client.get("r1");
    }
  }

  @Test
  @Timeout(10)
  void aWriteFailsIfTheProgramIsNotReadyWithinItsLimit() throws Exception {
    try (ProgramDatabase client = client("read line").withReadyMillis(1)) {
      assertThat(client.put("r1", "1"))
          .isEqualTo(
              Reply.unanswered(
                  ReplyStatus.FAILED, ProgramDatabase.NOT_READY, ReplyOutcome.NOT_SENT));
    }
  }

  @Test
  void aLongErrorKeepsItsStartAndItsEnd() throws Exception {
    for (String status : List.of("fail", "unknown")) {
      assertThat(answered("{\"" + status + "\":\"503 " + "x".repeat(50_000) + " why\"}").reason())
          .hasSize(ErrorTexts.MAX_CHARS)
          .matches("503 x+ \\[...] x+ why");
    }
  }

  @Test
  void aProgramIsReusableOnlyAfterAnAnswerThatSaysSo() throws Exception {
    String answer = "read line; echo '{\"unknown\":\"timeout\"%s}'; ";
    String reusable = answer.formatted(",\"reusable\":true");
    try (Database client =
        new ClientTimeouts(
            client(READY + reusable + answer.formatted("") + reusable + "read line"), () -> 0)) {
      for (boolean isReusable : List.of(true, false, true, false)) { // In the end it exits.
        assertThat(client.put("r1", "1").status()).isEqualTo(ReplyStatus.INDETERMINATE);
        assertThat(client.isReusable()).isEqualTo(isReusable);
      }
    }
  }

  @Test
  void eachAnswerHasAMeaning() throws Exception {
    assertThat(answered("{\"ok\":\"17\"}").value()).isEqualTo("17");
    assertThat(answered("{\"ok\":17}").value()).isEqualTo("17");
    assertThat(answered("{\"ok\":null}"))
        .isEqualTo(new Reply(ReplyStatus.OK, null, null, null, ""));
    assertThat(answered("{\"mismatch\":\"16\"}").status()).isEqualTo(ReplyStatus.MISMATCH);
    assertThat(answered("{\"fail\":\"no leader\"}")).isEqualTo(Reply.declined("no leader"));
    assertThat(answered("{\"unknown\":\"timeout\"}").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(answered("{\"unsupported\":true}").status()).isEqualTo(ReplyStatus.UNSUPPORTED);
    assertThatThrownBy(() -> answered("done"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("answered done to {\"f\":\"read\",\"key\":\"r1\"};");
  }

  /** Nobody wrote it, so it has no other form. */
  @Test
  void whatTheDatabaseMakesItselfStaysAsItIs() throws Exception {
    for (String id : List.of("a ;b", " 7")) {
      String answer = READY + "read line; echo '{\"ok\":\"" + id + "\"}'; read line";
      try (ProgramDatabase client = client(answer)) {
        Op asked = Op.invoke(1, "generate", null, null, 5);
        assertThat(new UniqueIdsWorkload().execute(asked, client, () -> 6).value()).isEqualTo(id);
      }
      try (ProgramDatabase client = client(answer)) {
        assertThat(client.call("revision", "w", null).value()).isEqualTo(id);
      }
    }
  }

  /** A print that ends its text with a new line is easily written twice. */
  @Test
  void blankLinesAreSkipped() throws Exception {
    String twice = "read line; echo '{\"ok\":\"5\"}'; echo; ";
    try (ProgramDatabase client = client("echo; " + READY + twice + twice + "read line")) {
      assertThat(client.get("r1").value()).isEqualTo("5");
      assertThat(client.get("r1").value()).isEqualTo("5");
      assertThat(client.lastExchange().request()).isEqualTo("{\"f\":\"read\",\"key\":\"r1\"}");
    }
  }

  @Test
  void theProgramGetsOneOperationPerLine() throws Exception {
    String echo =
        "while read -r line; do printf '{\"fail\":\"%s\"}\\n"
            + "' \"$(echo \"$line\" | tr '\"' .)\"; done";
    try (ProgramDatabase client = client(READY + echo)) {
      assertThat(client.put("r1", "5").reason()).isEqualTo("{.f.:.write.,.key.:.r1.,.value.:.5.}");
      assertThat(client.cas("r1", null, "6").reason())
          .isEqualTo("{.f.:.cas.,.key.:.r1.,.old.:null,.value.:.6.}");
    }
  }

  @Test
  void aTransactionRepeatsItsStepsWithWhatWasRead() throws Exception {
    List<?> steps = (List<?>) Edn.parse("[[:append 3 7] [:r 3 nil] [:r 4 nil]]");
    String done = "[[\"append\",3,7],[\"r\",3,[1,\"7\"]],[\"r\",4,null]]";
    String echo = READY + "read line; echo \"$line\" >&2; echo '{\"ok\":" + done + "}'; read line";
    try (ProgramDatabase client = client(echo)) {
      assertThat(client.transaction(steps)).isEqualTo(new Reply(ReplyStatus.OK, "[[1 7] nil]", ""));
    }
    assertThat(directory.resolve("client.log"))
        .hasContent("{\"f\":\"txn\",\"ops\":[[\"append\",3,7],[\"r\",3],[\"r\",4]]}");
    try (ProgramDatabase client = client(READY + "read line; echo '{\"ok\":[[1,7],null]}'")) {
      assertThatThrownBy(() -> client.transaction(steps))
          .isInstanceOf(BadInput.class)
          .hasMessageContaining("answered [[1 7] nil] to the transaction [[:append 3 7]");
    }
  }

  @Test
  void aTransferNamesBothAccounts() throws Exception {
    try (ProgramDatabase client =
        client(READY + "read line; echo \"$line\" >&2; echo '{\"fail\":\"too little\"}'")) {
      assertThat(client.transfer(0, 3, 5)).isEqualTo(Reply.declined("too little"));
    }
    assertThat(directory.resolve("client.log"))
        .hasContent("{\"f\":\"transfer\",\"from\":0,\"to\":3,\"amount\":5}");
  }

  /** Its write may have happened. The next operation gets a new process. */
  @Test
  void aProgramThatEndsLeavesAWriteIndeterminate() throws Exception {
    try (ProgramDatabase client = client(READY + "read line; exit 1")) {
      assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.INDETERMINATE);
      assertThat(client.get("r1").status()).isEqualTo(ReplyStatus.FAILED);
    }
  }

  @Test
  void aProgramThatIsNoClientIsBadInput() {
    assertThatThrownBy(() -> client("echo hello").get("r1"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("not: hello");
    assertThatThrownBy(() -> client("exit 3").get("r1"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("exited before it was ready");
  }

  @Test
  void aRejectedWriteAlwaysHasAnError() throws Exception {
    for (String answer : List.of("{\"fail\":\"\"}", "{\"fail\":null}", "{\"mismatch\":null}")) {
      try (ProgramDatabase client = client(READY + "read line; echo '" + answer + "'")) {
        Reply reply = client.put("r1", "5");
        assertThat(reply.status()).isEqualTo(ReplyStatus.FAILED);
        assertThat(reply.reason()).isNotEmpty();
      }
    }
  }

  @Test
  void corruptElementsLeaveTheirListReadable() throws Exception {
    assertThat(Edn.parse(answered("{\"ok\":[\"7\",\"\",\"1 2\",\"1;\",\"]\"]}").value()))
        .isEqualTo(List.of(7L, "", "1 2", "1;", "]"));
  }

  @Test
  void aScalarInPlaceOfAListIsADroppedAnswer() throws Exception {
    List<Object> elements = new ArrayList<>();
    assertThat(
            StoredValues.addElements(new ScriptedDatabase(), answered("{\"ok\":null}"), elements)
                .reason())
        .isEmpty();
    assertThat(
            StoredValues.addElements(new ScriptedDatabase(), answered("{\"ok\":\"q\"}"), elements)
                .reason())
        .isEqualTo("a malformed answer: q is not a list");
  }
}
