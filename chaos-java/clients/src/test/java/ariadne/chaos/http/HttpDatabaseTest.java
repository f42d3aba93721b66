package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.ReplyOutcome;
import ariadne.command.BadInput;
import ariadne.testing.Scale;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpDatabaseTest {
  private MockStore store;

  @BeforeEach
  void serve() throws IOException {
    store = new MockStore();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private Database calibrated(String... options) throws InterruptedException {
    Database client = store.client(List.of(), options);
    assertThat(client.cas("first", null, "1").status()).isEqualTo(ReplyStatus.OK);
    return client;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200            | 200 VALUE                  | 200                | 412
          200 true       | 200 [{"Value":"BASE64"}]   | 404                | 200 false
          200 {"rows":1} | 200 {"values":[[VALUE]]}   | 200 {"values":[]}  | 200 {"rows":0}
          201 RANDOM     | 200 {"KEY":"VALUE"}        | 200 {"KEY":""}     | 409
          200 KEY=VALUE  | 200 KEY is VALUE (vCOUNT)  | 200 KEY not found  | 200 KEY is not that
          200 COUNT      | 200 "VALUE"                | 200 null           | 200 -1
          200 {"code":0} | 200 {"n":COUNT,"v":VALUE}  | 500 no such key    | 200 {"code":7}
          """)
  void theAnswersOfAStoreAreLearned(String written, String found, String absent, String mismatch)
      throws InterruptedException {
    store.written = written;
    store.found = found;
    store.absent = absent;
    store.mismatch = mismatch;
    Database client = calibrated();
    assertThat(client.get("r1")).isEqualTo(new Database.Reply(ReplyStatus.OK, null, ""));
    assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.OK);
    assertThat(client.cas("r1", "4", "6").status()).isEqualTo(ReplyStatus.MISMATCH_VALUE_LOST);
    assertThat(client.cas("r1", "5", "17").status()).isEqualTo(ReplyStatus.OK);
    assertThat(client.get("r1").value()).isEqualTo("17");
    assertThat(store.remarks).hasSize(2).allMatch(remark -> remark.startsWith("calibrated: "));
    assertThat(client.delete("r1").status()).isEqualTo(ReplyStatus.OK);
    assertThat(client.delete("r1").status()).isEqualTo(ReplyStatus.OK);
    assertThat(store.values).doesNotContainKey("r1");
    store.always = "200 busy";
    assertThat(client.delete("r1").status()).isEqualTo(ReplyStatus.INDETERMINATE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--write=POST /kv {key}={value}",
        "--write=PUT /kv?k={key} {value}",
        "--write=PUT /{key}/v {value}",
        "--delete=none"
      })
  void noDeleteIsGuessedUnlessThePathNamesTheKey(String option) throws InterruptedException {
    assertThat(store.client(List.of(), option).delete("r1").status())
        .isEqualTo(ReplyStatus.UNSUPPORTED);
    assertThat(store.request).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"OLD", "it was OLD.", "{\"previous\":\"OLD\"}", "{\"previous\":\"OLD64\"}"})
  void anOverwriteMayBeAnsweredWithThePreviousValue(String body) throws InterruptedException {
    store.written = "200 " + body;
    Database client = calibrated();
    for (String value : List.of("w1-aB3_x", "w22-Zq-", "[1 2]", "7", "8")) {
      assertThat(client.put("r1", value).status()).as(value).isEqualTo(ReplyStatus.OK);
    }
    store.always = "200 " + body.replaceAll("OLD(64)?", "busy");
    assertThat(client.put("r1", "9").status()).isEqualTo(ReplyStatus.INDETERMINATE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"error\":\"locked\"}",
        "{\"ok\":false,\"id\":\"x\"}",
        "{\"ok\":true,\"id\":\"x\",\"error\":1}",
        "busy",
        ""
      })
  void anAnswerUnlikeASuccessIsNone(String body) throws InterruptedException {
    store.written = "200 {\"ok\":true,\"id\":\"RANDOM\"}";
    store.found = "200 {\"v\":VALUE}";
    Database client = calibrated();
    store.always = "200 " + body;
    assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(client.rawAnswer()).isEqualTo(("HTTP 200 " + body).strip());
    assertThat(client.cas("r1", "5", "6").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(client.get("r1").status()).isEqualTo(ReplyStatus.FAILED);
  }

  @Test
  void theUserCanSayWhatASuccessIs() throws InterruptedException {
    store.written = "200 stored on alpha";
    Database client = calibrated("--success=^stored");
    store.written = "200 stored on beta";
    assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.OK);
  }

  @Test
  void anErrorOfAStartingNodeIsNotLearnedAsASuccess() throws InterruptedException {
    store.always = "200 no leader";
    Database client = store.client(List.of());
    assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.FAILED);
    store.always = null;
    assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.OK);
    store.always = "200 no leader";
    assertThat(client.put("r1", "6").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    client.get("r1");
    assertThat(client.doubt()).contains("HTTP 200 no leader");
  }

  @Test
  void answersThatCannotBeToldApartAreRefused() {
    store.mismatch = store.written;
    assertThatThrownBy(this::calibrated).hasMessageContaining("--success");
    store.found = "200 here it is";
    Database client = store.client(List.of());
    assertThatThrownBy(
            () -> {
              for (int tries = 0; tries < 3; tries++) {
                client.get("r1");
              }
            })
        .hasMessageContaining("nowhere in the answer to a read (HTTP 200 here it is)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{value}|5, text/plain",
        "{\"v\":{value}}|{\"v\":5}, application/json",
        "v={value}|v=5, application/x-www-form-urlencoded"
      })
  void aRequestHasItsHeadersAndATypeThatFitsItsBody(String body, String sent)
      throws InterruptedException {
    Database client =
        calibrated("--write=POST /kv/{key} " + body, "--header=Authorization: Bearer s3cret");
    client.put("r1", "5");
    assertThat(store.request).isEqualTo("POST /kv/r1 " + sent + ", Bearer s3cret");
    store.always = "401 s3cret has expired";
    assertThat(client.put("r1", "5").reason()).isEqualTo("HTTP 401 *** has expired");
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 307, 308})
  void redirectsLeadOnlyToNodesOfTheTest(int status) throws Exception {
    try (MockStore leader = new MockStore()) {
      store.always = status + " ";
      store.location = "http://" + leader.address();
      assertThat(store.client(List.of()).put("r1", "5").reason()).contains("no node of this test");
      assertThat(leader.request).isNull();
      assertThat(store.client(List.of(leader)).put("r1", "5").status()).isEqualTo(ReplyStatus.OK);
      assertThat(leader.values).containsEntry("r1", "5");
    }
  }

  @Test
  void anAnswerOverTheLimitIsUnknown() throws InterruptedException {
    Database client = calibrated();
    store.always = "200 " + "7".repeat((HttpTransport.MAX_ANSWER_MB << 20) + 1);
    assertThat(client.get("r1"))
        .isEqualTo(
            Database.Reply.unanswered(
                ReplyStatus.FAILED,
                "an answer is longer than the limit of 4 MB",
                ReplyOutcome.DROPPED));
    assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.INDETERMINATE);
  }

  /** A server that failed may have done the write all the same. */
  @ParameterizedTest
  @CsvSource({
    "200, OK, OK",
    "201, OK, OK",
    "202, INDETERMINATE, FAILED",
    "204, OK, OK",
    "206, INDETERMINATE, FAILED",
    "207, INDETERMINATE, FAILED",
    "302, INDETERMINATE, FAILED",
    "303, INDETERMINATE, FAILED",
    "307, FAILED, FAILED",
    "400, FAILED, FAILED",
    "404, FAILED, OK",
    "405, FAILED, FAILED",
    "408, INDETERMINATE, FAILED",
    "409, FAILED, FAILED",
    "412, FAILED, FAILED",
    "425, FAILED, FAILED",
    "429, FAILED, FAILED",
    "499, INDETERMINATE, FAILED",
    "501, FAILED, FAILED",
    "504, INDETERMINATE, FAILED",
    "500, INDETERMINATE, FAILED",
    "503, INDETERMINATE, FAILED"
  })
  void theStatusTellsWhatHappened(int code, ReplyStatus write, ReplyStatus read) throws Exception {
    Database client = calibrated();
    store.always = code + " ";
    assertThat(client.put("r1", "5").status()).isEqualTo(write);
    assertThat(client.get("r1").status()).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource({
    "429 etcdserver: mvcc: database space exceeded, INDETERMINATE",
    "400 leadership lost while committing log, INDETERMINATE",
    "409 the request timed out, INDETERMINATE",
    "429 too many requests, FAILED",
    "400 the leader refused the connection, FAILED"
  })
  void theTextOfARefusalMayLeaveAWriteOpen(String answer, ReplyStatus write) throws Exception {
    Database client = calibrated();
    store.always = answer;
    assertThat(client.put("r1", "5").status()).isEqualTo(write);
  }

  @Test
  void aWriteThatWasNeverSentFailed() throws Exception {
    Database client = store.client(List.of());
    store.close();
    assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.FAILED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--read=",
        "--read=GET",
        "--read=get /kv",
        "--read=GET kv",
        "--read=GET /a|b",
        "--header=x",
        "--header=Content-Length: h0st",
        "--header=a b: h0st",
        "--header=Host: h0st\r\nX: y",
        "--value-at=v",
        "--success=(",
        "--failure=(",
        "--delete=DELETE /",
        "--version-at=a b",
        "--cas=PUT /{key}?v={version}",
        "--tls-ca=none.pem",
        "--tls-ca=pom.xml",
        "--tls-cert=pom.xml",
        "--tls-key=pom.xml"
      })
  void aMalformedOptionIsRefused(String option) {
    assertThatThrownBy(() -> MockStore.factory(option))
        .isInstanceOf(BadInput.class)
        .hasMessageNotContaining("h0st");
  }

  @Test
  void anyBodyHasAShapeAndALineForPeople() {
    Random random = new Random(1);
    List<String> parts =
        List.of("{", "}", "[", "]", "\"", ":", ",", "1", "1e999", "null", "k", " ", "\033", "\\");
    for (int round = 0; round < Scale.rounds(1_000); round++) {
      String body =
          Stream.generate(() -> parts.get(random.nextInt(parts.size())))
              .limit(random.nextInt(9))
              .collect(Collectors.joining());
      HttpAnswer answer = new HttpAnswer(200, body, new RequestValues("k", "", "1"), Map.of());
      assertThat(
              new AnswerShape(List.of(answer))
                  .fits(new HttpAnswer(201, body + " ", answer.request(), Map.of())))
          .as(body)
          .isTrue();
      assertThat(answer.shown()).doesNotContain("\033");
      ValuePlace.of("1", answer, null)
          .ifPresent(place -> assertThat(place.in(answer)).contains("1"));
    }
  }

  @Test
  void ofAnErrorPageOnlyTheStartCountsButEveryFieldOfJsonDoes() {
    RequestValues request = new RequestValues("k", "", "");
    String filler = "word ".repeat(10_000);
    AnswerShape page =
        new AnswerShape(List.of(new HttpAnswer(500, "gone " + filler, request, Map.of())));
    assertThat(page.fits(new HttpAnswer(500, "gone " + filler + "x", request, Map.of()))).isTrue();
    assertThat(page.fits(new HttpAnswer(500, "busy " + filler, request, Map.of()))).isFalse();
    String json = "{\"trace\":\"" + filler + "\",\"error\":\"%s\"}";
    assertThat(
            new AnswerShape(List.of(new HttpAnswer(500, json.formatted("gone"), request, Map.of())))
                .fits(new HttpAnswer(500, json.formatted("busy"), request, Map.of())))
        .isFalse();
    String frames = "[" + "\"a frame\",".repeat(1_000) + "\"%s\"]";
    assertThat(
            new AnswerShape(
                    List.of(new HttpAnswer(500, frames.formatted("gone"), request, Map.of())))
                .fits(new HttpAnswer(500, frames.formatted("busy"), request, Map.of())))
        .isFalse();
  }

  @Test
  void theFragmentOfAPathIsNotSent() {
    assertThat(RequestTemplate.parse("GET /{key}?a#b").path(new RequestValues("k#", "", "")))
        .isEqualTo("/k%23?a");
  }

  /** Such an answer ends with its connection, so half of it looks like a whole one. */
  @ParameterizedTest
  @CsvSource({"0, OK", "1, FAILED"})
  void anAnswerWithoutALengthIsNoValueIfTheLabBrokeAConnection(long cuts, ReplyStatus status)
      throws Exception {
    AtomicLong breaks = new AtomicLong();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      FutureTask<Long> answer =
          new FutureTask<>(() -> {
            try (Socket socket = server.accept()) {
              assertThat(socket.getInputStream().read(new byte[1000])).isPositive();
              socket
                  .getOutputStream()
                  .write("HTTP/1.0 200 OK\r\n\r\n1".getBytes(StandardCharsets.UTF_8));
              return breaks.addAndGet(cuts);
            }
          });
      Thread.ofPlatform().daemon().start(answer);
      Database client =
          MockStore.clientOf("127.0.0.1:" + server.getLocalPort(), 20_000, breaks::get);
      assertThat(client.get("r1").status()).isEqualTo(status);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 7})
  void aStoreThatNeverAnswersManyUpdatesInARowIsCalibrated(int dropsEvery)
      throws InterruptedException {
    store.dropsEvery = dropsEvery;
    Database client = store.client(List.of());
    for (int tries = 0; tries < 20; tries++) {
      client.cas("first", null, "1");
    }
    assertThat(store.remarks)
        .anyMatch(remark -> remark.startsWith("calibrated: a compare-and-set"));
  }

  @ParameterizedTest
  @CsvSource({"ETag, PUT /{key} {value}", "/index, PUT /{key}?version={version} {value}"})
  void aCompareAndSetMayUseVersions(String place, String request) throws InterruptedException {
    store.found = "200 {\"v\":VALUE,\"index\":VERSION}";
    Database client = calibrated("--version-at=" + place, "--cas=" + request);
    assertThat(client.cas("first", "7", "2"))
        .isEqualTo(new Database.Reply(ReplyStatus.MISMATCH, "1", ""));
    assertThat(client.cas("first", "1", "2").status()).isEqualTo(ReplyStatus.OK);
    assertThat(client.doubt()).isNull();
    store.found = store.found.replace("VERSION", "1");
    assertThat(client.cas("first", "2", "3").status())
        .isEqualTo(place.equals("ETag") ? ReplyStatus.OK : ReplyStatus.FAILED);
  }

  @Test
  void conditionsThatTheStoreIgnoresAreNotReliedOn() throws InterruptedException {
    String[] options = {"--version-at=ETag", "--cas=PUT /{key} {value}"};
    store.ignored = Set.of("If-none-match");
    store.reusesVersions = true;
    Database client = store.client(List.of(), options);
    assertThat(client.cas("r1", null, "1").status()).isEqualTo(ReplyStatus.FAILED);
    assertThat(store.values).doesNotContainKey("r1");
    assertThat(client.delete("r1").reason()).contains("versions repeat");
    store.ignored = Set.of("If-match");
    assertThat(calibrated(options).doubt()).contains("ignored its condition");
  }

  @Test
  void anErrorWithStatus200IsDoubtedUntilTheUserMarksIt() throws InterruptedException {
    Database strict = calibrated();
    store.absent = "200 Error: no rows";
    Database guessing = store.client(List.of());
    Database told = store.client(List.of(), "--failure=^Error");
    assertThat(guessing.get("first").value()).isEqualTo("1");
    assertThat(guessing.doubt()).isNull();
    assertThat(told.get("r1")).isEqualTo(new Database.Reply(ReplyStatus.OK, null, ""));
    store.always = "200 Error: no leader";
    assertThat(guessing.get("first").value()).isEqualTo(strict.get("first").value());
    assertThat(guessing.doubt()).contains("--failure");
    assertThat(strict.doubt()).isNull();
    assertThat(told.get("first").status()).isEqualTo(ReplyStatus.FAILED);
    assertThat(told.put("first", "2").status()).isEqualTo(ReplyStatus.INDETERMINATE);
  }

  @Test
  void placeholdersMayBeEncodedInBase64() {
    RequestTemplate template =
        RequestTemplate.parse("POST /{key:base64} {\"v\":\"{value:base64}\"}");
    var values = new RequestValues("r1", "", "5");
    assertThat(template.path(values) + template.body(values)).isEqualTo("/cjE%3D{\"v\":\"NQ==\"}");
    assertThat(template.contentType()).contains("application/json");
  }

  @Test
  void placeholdersAreFilledInPathsAndHeaders() throws InterruptedException {
    Database client =
        calibrated(
            "--write=PUT /{key}?n={lab:seq} {value}", "--header=Authorization: {lab:client} {key}");
    client.put("k", "1");
    String first = store.request;
    assertThat(first).matches("PUT /k\\?n=\\d+ 1, .*, \\d{10} k");
    client.put("k", "1");
    assertThat(store.request).isNotEqualTo(first).endsWith(first.substring(first.indexOf(" 1,")));
  }

  @Test
  void anIndeterminateUpdateEndsTheClientIdEvenWithoutNumbers() throws InterruptedException {
    Database client = calibrated("--header=Authorization: {lab:client}");
    store.always = "503 leader lost";
    assertThat(client.put("k", "1").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    String first = store.request;
    client.put("k", "1");
    assertThat(store.request).isNotEqualTo(first);
  }

  @Test
  void anUnknownPlaceholderGetsAdvice() throws InterruptedException {
    calibrated("--read=GET /{key} {id}");
    assertThat(store.remarks).anyMatch(it -> it.matches("\\{id} is no placeholder.*lab:seq.*"));
  }

  @ParameterizedTest
  @CsvSource({"503 not the leader, FAILED", "503 leader lost, INDETERMINATE"})
  void aRefusalMayBeDeclared(String answer, ReplyStatus status) throws InterruptedException {
    Database client = calibrated("--refusal=not the leader");
    store.always = answer;
    assertThat(client.put("k", "1").status()).isEqualTo(status);
  }

  @Test
  void theHostHeaderNamesTheNode() throws InterruptedException {
    Database client = calibrated("--header=host: localhost:1");
    assertThat(store.hosts).containsExactly("localhost:1");
    store.always = "307 ";
    store.location = "http://localhost:1";
    assertThat(client.get("k").reason()).isEqualTo("more than 5 redirects");
  }

  @ParameterizedTest
  @CsvSource({"W/, a weak ETag", "gzip-, check --cas"})
  void aVersionThatNeverMatchesIsRefused(String prefix, String advice) throws InterruptedException {
    String[] options = {"--version-at=ETag", "--cas=PUT /{key} {value}"};
    store.etagPrefix = prefix;
    Database client = store.client(List.of(), options);
    client.cas("k", null, "1");
    client.cas("k", null, "1");
    assertThatThrownBy(() -> client.cas("k", null, "1"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(advice);
    store.comparesWeakly = true;
    assertThat(calibrated(options).cas("first", "1", "2").status()).isEqualTo(ReplyStatus.OK);
  }

  @Test
  void anUndecodableValueIsNotTakenForAnError() throws InterruptedException {
    store.found = "200 {\"v\":\"BASE64\"}";
    Database client = calibrated();
    store.always = "200 {\"v\":\"M!==\"}";
    assertThat(client.get("r1").value()).isEqualTo("not base64: M!==");
    store.always = "200 {\"v\":\"M\"==\"}";
    assertThat(client.get("r1").reason()).startsWith("a malformed answer");
    store.always = "200 [error] no leader";
    assertThat(client.get("r1").reason()).contains("HTTP 200 [error] no leader", "--failure");
  }
}
