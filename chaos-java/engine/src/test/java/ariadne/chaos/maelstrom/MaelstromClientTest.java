package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.json.JsonValues;
import ariadne.chaos.workload.BadAnswer;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node is asked, and how its answers count. */
class MaelstromClientTest {
  private final List<String> problems = new ArrayList<>();
  private final MessageNetwork network =
      new MessageNetwork(random -> 0, new Random(1), problems::add);
  private final List<Map<String, Object>> requests = new ArrayList<>();
  private final MaelstromClient client =
      new MaelstromClient(
          new MessageClient(network, "c1"),
          "n1",
          50,
          new Acknowledged(),
          new CommittedOffsets(problems::add),
          problems::add);

  @AfterEach
  void close() {
    client.close();
    network.close();
  }

  private void nodeAnswers(Map<String, Object> answer) {
    network.connect(
        "n1",
        message -> {
          requests.add(message.body());
          network.send(message.answer(answer));
          return "";
        });
  }

  private static Map<String, Object> error(long code) {
    return Map.of("type", "error", "code", code, "text", "because");
  }

  @Test
  void keysAndValuesOfAStoreAreNumbers() throws Exception {
    nodeAnswers(Map.of("type", "read_ok", "value", 7L));
    assertThat(client.get("r12").value()).isEqualTo("7");
    assertThat(requests.getLast()).containsEntry("type", "read").containsEntry("key", 12L);
    client.cas("r12", "7", "8");
    assertThat(requests.getLast()).containsEntry("from", 7L).containsEntry("to", 8L);
  }

  @Test
  void anErrorSaysWhetherSomethingMayHaveHappened() throws Exception {
    nodeAnswers(error(20));
    assertThat(client.get("r1"))
        .extracting(Reply::status, Reply::value)
        .containsExactly(ReplyStatus.OK, null);
    assertThat(client.cas("r1", "1", "2").status()).isEqualTo(ReplyStatus.MISMATCH);
    nodeAnswers(error(22));
    assertThat(client.cas("r1", "1", "2").status()).isEqualTo(ReplyStatus.MISMATCH_VALUE_LOST);
    nodeAnswers(error(11));
    assertThat(client.put("r1", "1").status()).isEqualTo(ReplyStatus.FAILED);
    for (long code : new long[] {0, 13, 1000}) {
      nodeAnswers(error(code));
      assertThat(client.put("r1", "1").status()).isEqualTo(ReplyStatus.INDETERMINATE);
      assertThat(client.get("r1").status()).isEqualTo(ReplyStatus.FAILED);
    }
    nodeAnswers(Map.of("type", "error", "code", "ERR_ASSERTION")); // Of JavaScript.
    assertThat(client.put("r1", "1").status()).isEqualTo(ReplyStatus.INDETERMINATE);
  }

  @Test
  void aMissingAnswerLeavesAWriteOpen() throws Exception {
    network.connect("n1", message -> "");
    assertThat(client.call("broadcast", "m", "1").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(client.call("messages", "m", null).status()).isEqualTo(ReplyStatus.FAILED);
  }

  /** Programs compute which node has a log. */
  @Test
  void namesOfLogsAreNumbersAsText() throws Exception {
    nodeAnswers(Map.of("type", "send_ok", "offset", 1L));
    client.call("send", "g3", "5");
    assertThat(requests.getLast()).containsEntry("key", "3").containsEntry("msg", 5L);
  }

  /** As Maelstrom's clients, who ask where to begin, and say how far they got. */
  @Test
  void whoeverReadsALogCommitsHowFar() throws Exception {
    Map<String, Object> answer = new HashMap<>();
    answer.put("type", "poll_ok");
    answer.put("offsets", Map.of("3", 9L));
    answer.put("msgs", Map.of("3", List.of(List.of(4L, 5L), List.of(6L, 7L))));
    nodeAnswers(answer);
    assertThat(client.call("poll", "g3", "2").value()).isEqualTo("[[4 5] [6 7]]");
    assertThat(client.call("poll", "g3", "7").value()).isEqualTo("[[4 5] [6 7]]");
    assertThat(requests)
        .extracting(request -> request.get("type"))
        .containsExactly(
            "list_committed_offsets", "poll", "commit_offsets", "poll", "commit_offsets");
    assertThat(requests.get(0)).containsEntry("keys", List.of("3"));
    assertThat(requests.get(1)).containsEntry("offsets", Map.of("3", 2L));
    assertThat(requests.get(2)).containsEntry("offsets", Map.of("3", 6L));
    assertThat(problems)
        .contains(
            "Whoever reads on from the committed offset of a node misses elements: n1 listed 9 for"
                + " log 3, and clients had committed nothing");
  }

  @Test
  void withoutCommittedOffsetsNothingIsRead() throws Exception {
    nodeAnswers(error(10));
    assertThat(client.call("poll", "g3", "2").status()).isEqualTo(ReplyStatus.FAILED);
    assertThat(requests).hasSize(1);
  }

  /** Maelstrom refuses such answers; here they count, and are told. */
  @Test
  void answersOfAnotherFormAreTold() throws Exception {
    nodeAnswers(Map.of("type", "echo_ok", "echo", 1L));
    client.call("echo", "e", "1");
    assertThat(problems).isEmpty();
    nodeAnswers(Map.of("type", "broadcast_ok", "message", 1L, "body", 2L));
    assertThat(client.call("broadcast", "m", "1").status()).isEqualTo(ReplyStatus.OK);
    nodeAnswers(Map.of("type", "broadcast"));
    assertThat(client.call("broadcast", "m", "1").status()).isEqualTo(ReplyStatus.OK);
    assertThat(problems)
        .containsExactly(
            "Maelstrom refuses answers to broadcast with other fields than it knows: n1 sent body,"
                + " message",
            "Maelstrom refuses answers to broadcast of another type than broadcast_ok: n1 sent"
                + " \"broadcast\"");
  }

  @Test
  void aTransactionThatForgetsItsReadsIsTold() throws Exception {
    List<Object> write = List.of(Keyword.of("w"), 1L, 2L);
    List<Object> read = Arrays.asList(Keyword.of("r"), 1L, null);
    nodeAnswers(
        Map.of(
            "type", "txn_ok", "txn", List.of(List.of("w", 1L, 2L), Arrays.asList("r", 1L, null))));
    assertThat(client.transaction(List.of(write, read)).value()).isEqualTo("[nil]");
    assertThat(problems).singleElement().asString().contains("fill in the reads of txn_ok");
  }

  /** Go prints an empty slice as null. */
  @Test
  void noListIsAnEmptyOne() throws Exception {
    nodeAnswers(fields("{\"type\":\"read_ok\",\"messages\":null,\"value\":null}"));
    assertThat(client.call("messages", "m", null).value()).isEqualTo("[]");
    assertThat(client.call("members", "m", null).value()).isEqualTo("[]");
  }

  @Test
  void idsThatDifferStayDifferent() throws Exception {
    List<String> ids = new ArrayList<>();
    for (Object id : List.of("n1_1", "1", 1L, "true", true, List.of(1L), "[1]")) {
      nodeAnswers(Map.of("type", "generate_ok", "id", id));
      ids.add(client.call("generate", "i", null).value());
    }
    assertThat(ids).doesNotHaveDuplicates().startsWith("n1_1");
  }

  @Test
  void aTransactionReturnsWhatItsReadsSaw() throws Exception {
    nodeAnswers(
        Map.of(
            "type",
            "txn_ok",
            "txn",
            List.of(Arrays.asList("r", 1L, null), List.of("w", "1", 2L), List.of("r", "1", 2L))));
    Keyword read = Keyword.of("r");
    List<Object> first = Arrays.asList(read, 1L, null);
    assertThat(client.transaction(List.of(first, List.of(Keyword.of("w"), 1L, 2L), first)).value())
        .isEqualTo("[nil 2]");
    assertThat(requests.getLast().get("txn"))
        .isEqualTo(
            List.of(
                Arrays.asList("r", 1L, null), List.of("w", 1L, 2L), Arrays.asList("r", 1L, null)));
  }

  /** Some programs have no null. */
  @Test
  void zeroIsNoValueInARegister() throws Exception {
    List<Object> step = Arrays.asList("r", 1L, 0L);
    nodeAnswers(Map.of("type", "txn_ok", "txn", List.of(step)));
    assertThat(client.transaction(List.of(Arrays.asList(Keyword.of("r"), 1L, null))).value())
        .isEqualTo("[nil]");
    assertThat(problems)
        .containsExactly("n1 read 0 in a key without a value, which counts as null");
  }

  /** Nothing can be judged by them. Maelstrom refuses these answers, too. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "echo     | {'type':'echo_ok','text':1}                      | echo_ok lacks echo",
        "generate | {'type':'generate_ok','uuid':'a'}                | generate_ok lacks id",
        "messages | {'type':'read_ok','value':[1]}                   | read_ok lacks messages",
        "messages | {'type':'read_ok','messages':{'1':true}}         | messages of read_ok",
        "members  | {'type':'read_ok','value':7}                     | value of read_ok",
        "count    | {'type':'read_ok','value':null}                  | value of read_ok",
        "count    | {'type':'read_ok','value':'5'}                   | value of read_ok",
        "get      | {'type':'read_ok','val':5}                       | read_ok lacks value",
        "get      | {'type':'read_ok','value':[5]}                   | value of read_ok",
        "send     | {'type':'send_ok'}                               | send_ok lacks offset",
        "send     | {'type':'send_ok','offset':'1'}                  | offset of send_ok",
        "poll     | {'type':'list_committed_offsets_ok','msgs':{}}   | _ok lacks offsets",
        "poll     | {'type':'poll_ok','offsets':{'3':'1'}}           | offsets of list_committed",
        "poll     | {'type':'poll_ok','offsets':{},'msgs':[[0,1]]}   | msgs of poll_ok",
        "poll     | {'type':'poll_ok','offsets':{},'msgs':{'3':[5]}} | msgs of poll_ok",
        "put      | {'type':'error','text':'busy'}                   | error lacks code"
      })
  void anAnswerOfAnotherFormStopsTheTest(String function, String answer, String reason) {
    nodeAnswers(fields(answer.replace('\'', '"')));
    assertThatThrownBy(
            () -> {
              switch (function) {
                case "get" -> client.get("r1");
                case "put" -> client.put("r1", "2");
                default -> client.call(function, "g3", "2");
              }
            })
        .isInstanceOf(BadAnswer.class)
        .hasMessageContaining("n1 answered {")
        .hasMessageContaining(reason)
        .hasMessageContaining("; right is {");
  }

  private static Map<String, Object> fields(String json) {
    return JsonValues.object(json);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "[]",
        "['r',1,2]",
        "[['r',1,2]]",
        "[['append',1,[2]],['append',1,3]]",
        "[['r',2,[2]],['append',1,3]]",
        "[['r',1,2],['append',1,3]]",
        "[['r',1,['2']],['append',1,3]]",
        "[['r',1],['append',1,3]]",
        "[['r',1,[2]],['append',1,4]]"
      })
  void aTransactionRepeatsItsSteps(String done) {
    nodeAnswers(fields("{\"type\":\"txn_ok\",\"txn\":" + done.replace('\'', '"') + "}"));
    Object read = Arrays.asList(Keyword.of("r"), 1L, null);
    Object append = List.of(Keyword.of("append"), 1L, 3L);
    assertThatThrownBy(() -> client.transaction(List.of(read, append)))
        .isInstanceOf(BadAnswer.class)
        .hasMessageContaining("txn_ok must repeat the steps of txn");
  }

  /** Maelstrom waits on, as for an answer that comes too late. */
  @Test
  void anAnswerToNoRequestIsTold() {
    network.connect(
        "n1",
        message -> {
          network.send(
              MaelstromMessage.of("n1", "c1", Map.of("type", "write_ok", "in_reply_to", "1")));
          return "";
        });
    assertThatThrownBy(() -> client.put("r1", "2"))
        .isInstanceOf(BadAnswer.class)
        .hasMessageContaining("in_reply_to must be the msg_id of the request, 1");
  }

  /** Each answer may come twice, and each may be lost. */
  @Test
  void anAnswerToAnEarlierRequestIsOnlyTold() throws Exception {
    network.connect(
        "n1",
        message -> {
          network.send(
              MaelstromMessage.of("n1", "c1", Map.of("type", "write_ok", "in_reply_to", 1L)));
          return "";
        });
    assertThat(client.put("r1", "2").status()).isEqualTo(ReplyStatus.OK);
    assertThat(client.put("r1", "3").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(problems)
        .singleElement()
        .asString()
        .endsWith("in_reply_to must be the msg_id of the request, 2");
  }

  @Test
  void aMessageToNobodyIsTold() {
    network.send(MaelstromMessage.of("n1", "n9", Map.of()));
    network.send(MaelstromMessage.of("n1", "c9", Map.of())); // A client that has gone.
    assertThat(problems).containsExactly("n1 sent a message to n9, which does not exist");
  }

  @Test
  void onlyALogWithoutAcknowledgedElementsMayBeAbsent() throws Exception {
    nodeAnswers(Map.of("type", "send_ok", "offset", 0L));
    client.call("send", "g1", "7");
    nodeAnswers(error(20));
    assertThat(client.call("poll", "g2", "0")).isEqualTo(new Reply(ReplyStatus.OK, "[]", ""));
    assertThat(client.call("poll", "g1", "0").status()).isEqualTo(ReplyStatus.FAILED);
    nodeAnswers(error(11));
    assertThat(client.call("poll", "g2", "0").status()).isEqualTo(ReplyStatus.FAILED);
  }
}
