package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientKind;
import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.clients.SingleNodeSite;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.BadAnswer;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A store of files, whose CLI runs the file "fault" first. */
@Tag("slow")
class CommandClientTest {
  private static final String CLI =
      """
      . ./fault
      case $1 in
        get) if [ -e "$2" ]; then cat "$2"; else . ./absent; fi ;;
        put) printf %s "$3" >"$2"; echo "$4" >>ids; echo OK ;;
        cas) [ "$(cat "$2" 2>/dev/null)" = "$3" ] || { echo "Error: differs" >&2; exit 3; }
          printf %s "$4" >"$2"; echo OK ;;
      esac
      """;

  @TempDir private Path dir;
  private final List<String> remarks = new ArrayList<>();

  @BeforeEach
  void install() throws IOException {
    Files.writeString(dir.resolve("cli"), CLI);
    Files.writeString(dir.resolve("absent"), "echo \"Error: no key $2\" >&2; exit 1");
    fault("");
  }

  private void fault(String script) throws IOException {
    Files.writeString(dir.resolve("fault"), script);
  }

  private ClientFactory factory(String... options) {
    Map<String, String> properties =
        Map.of(
            "read", "sh cli get {key}",
            "write", "sh cli put {key} {value} {lab:client}:{lab:seq}",
            "cas", "sh cli cas {key} {old} {value}");
    return CommandLine.populateCommand(new HttpOptions(), options)
        .factory(
            "command",
            new ClientKind.ClientContext(properties::get, null, true, dir, Map.of(), dir::resolve));
  }

  private Database client(ClientFactory factory, long answerMillis) {
    return factory.connect(site(answerMillis));
  }

  private ClientSite site(long answerMillis) {
    return SingleNodeSite.of(
        "n1", "a:1", Map.of(), dir, answerMillis, Map.of(), () -> 0, remarks::add);
  }

  private Database calibrated(String... options) throws InterruptedException {
    Database client = client(factory(options), 20_000);
    assertThat(client.put("k", "1").status()).isEqualTo(ReplyStatus.OK);
    return client;
  }

  @ParameterizedTest
  @CsvSource({"echo no key $2 >&2; exit 1", "true", "echo '(nil)'", "echo not found >&2"})
  void calibrationLearnsTheOutputOfEachOutcome(String absent) throws Exception {
    Files.writeString(dir.resolve("absent"), absent);
    Database client = calibrated();
    assertThat(client.get("k").value()).isEqualTo("1");
    assertThat(client.get("other")).isEqualTo(new Database.Reply(ReplyStatus.OK, null, ""));
    assertThat(client.cas("k", "2", "3").status()).isEqualTo(ReplyStatus.MISMATCH_VALUE_LOST);
    assertThat(client.cas("k", "1", "3").status()).isEqualTo(ReplyStatus.OK);
    assertThat(remarks.getFirst()).startsWith("calibrated: a write succeeds with exit 0 OK;");
  }

  @ParameterizedTest
  @CsvSource({
    "echo Error: timeout >&2; exit 1",
    "echo Error: timeout >&2; exit 3",
    "echo \"Error: no key $2\" >&2; exit 2",
    "echo Error: differs >&2; exit 4",
    "echo connection refused >&2; exit 0",
    "exit 0",
    "exit 1",
    "exit 127",
    "echo OK; kill -9 $$",
    "echo OK; exit 1",
    "head -c 5000000 /dev/zero; exit"
  })
  void anyOtherOutcomeProvesNothing(String script) throws Exception {
    Database client = calibrated();
    client.cas("k", "1", "2");
    fault(script);
    assertThat(client.get("k").status()).isEqualTo(ReplyStatus.FAILED);
    assertThat(client.put("k", "3").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(client.cas("k", "2", "4").status()).isEqualTo(ReplyStatus.INDETERMINATE);
  }

  @ParameterizedTest
  @CsvSource({
    "not the leader, 1, FAILED",
    "not the leader, 0, FAILED",
    "timeout, 1, INDETERMINATE"
  })
  void onlyADeclaredRefusalHasFailed(String error, int code, ReplyStatus status) throws Exception {
    Database client = calibrated("--refusal", "not the leader");
    fault("echo " + error + "; exit " + code);
    assertThat(client.put("k", "2").status()).isEqualTo(status);
    assertThat(client.get("k").status()).isEqualTo(ReplyStatus.FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "returned error: 404, returned error: 503, OK",
    "$(date +%T.%N) $2 error 404, $(date +%T.%N) $2 error 503, OK",
    "no key (request $(wc -l <ids | tr 0-9 a-j)), connection refused, OK"
  })
  void anErrorWithTheExitCodeOfAnAbsentKeyIsAnError(
      String absent, String error, ReplyStatus whenAbsent) throws Exception {
    Files.writeString(dir.resolve("absent"), "echo \"" + absent + "\" >&2; exit 22");
    Database client = calibrated();
    assertThat(client.get("other").status()).isEqualTo(whenAbsent);
    fault("echo \"" + error + "\" >&2; exit 22");
    assertThat(client.get("k").status()).isEqualTo(ReplyStatus.FAILED);
  }

  /** Calibrates with this script as the failure without a node. */
  private ClientFactory afterFailure(String script, String... options) throws Exception {
    Files.writeString(dir.resolve("absent"), "true");
    ClientFactory factory = factory(options);
    fault(script);
    factory.calibrateFailures(() -> site(20_000));
    fault("");
    assertThat(client(factory, 20_000).put("k", "1").isFailure()).isFalse();
    assertThat(client(factory, 20_000).get("k").value()).isEqualTo("1");
    return factory;
  }

  @ParameterizedTest
  @CsvSource({"exit 0, --read", "echo OK; exit 0, --write", "exit 7, ''", "true, ''"})
  void aCommandThatHidesAFailureGetsAWarning(String script, String option) throws Exception {
    assertThat(afterFailure(script).answers().hiddenFailures().orElse("").split(" ", 2)[0])
        .isEqualTo(option);
  }

  @Test
  void aDeclaredSuccessIsNotDoubted() throws Exception {
    assertThat(afterFailure("echo OK; exit 0", "--success=OK").answers().hiddenFailures())
        .isEmpty();
  }

  @Test
  void aSuccessThatMayHideAFailureCountsOnceAReadConfirmsIt() throws Exception {
    ClientFactory factory = afterFailure("echo OK; exit 0");
    Database client = client(factory, 20_000);
    for (boolean isStored : List.of(true, false)) {
      fault(isStored ? "" : "[ $1 = get ] || { echo OK; exit 0; }");
      assertThat(client.put("k", isStored ? "2" : "3").isFailure()).isEqualTo(!isStored);
      AnswerRules rules = factory.answers();
      assertThat(rules.doubt(rules.rows().get(client.answerRow())).isEmpty()).isEqualTo(isStored);
    }
  }

  @Test
  void aSilentFailureNeverMeansAnAbsentKey() throws Exception {
    Files.writeString(dir.resolve("absent"), "exit 1");
    assertThat(client(factory(), 20_000).get("k").reason()).contains("print a message");
  }

  @Test
  void aTimeoutEndsEveryProcessOfTheCommand() throws Exception {
    ClientFactory factory = factory();
    client(factory, 20_000).put("k", "1");
    fault("(sleep 60 & echo $! >orphan); sleep 60 & echo $! >child; wait");
    assertThat(client(factory, 2_000).put("k", "2").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    boolean hasGroups = Files.exists(Path.of("/usr/bin/setsid"));
    for (String file : hasGroups ? List.of("child", "orphan") : List.of("child")) {
      long pid = Long.parseLong(Files.readString(dir.resolve(file)).strip());
      long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      while (ProcessHandle.of(pid).flatMap(it -> it.info().command()).isPresent()) {
        assertThat(System.nanoTime() - deadline).as(file).isNegative();
        Thread.sleep(20);
      }
    }
  }

  @Test
  void aClientNumbersItsRequestsAndTakesANewIdAfterAnError() throws Exception {
    ClientFactory factory = factory();
    client(factory, 20_000).put("k", "1");
    Files.delete(dir.resolve("ids"));
    Database client = client(factory, 20_000);
    client.put("k", "2");
    client.get("k");
    client.put("k", "3");
    client(factory, 20_000).put("k", "4");
    fault("exit 1");
    client.put("k", "5");
    fault("");
    client.put("k", "6");
    List<String[]> ids =
        Files.readAllLines(dir.resolve("ids")).stream().map(id -> id.split(":")).toList();
    assertThat(ids).extracting(id -> id[1]).containsExactly("1", "2", "1", "1");
    assertThat(ids.get(0)[0]).isEqualTo(ids.get(1)[0]);
    assertThat(ids.stream().map(id -> Integer.parseInt(id[0])).distinct()).hasSize(3);
  }

  @Test
  void aMissingProgramIsReportedAtOnce() {
    Database client = client(factory("--write", "./missing {key} {value}"), 20_000);
    assertThatThrownBy(() -> client.put("k", "1"))
        .isInstanceOf(BadAnswer.class)
        .hasMessageContaining("can't run \"./missing {key} {value}\": exit 127");
  }

  @ParameterizedTest
  @CsvSource({
    "--header=A: b, belong to --client http",
    "--read=kvctl get, with {key}",
    "--write=kvctl put {key}, and {value}",
    "--version-at=ETag, takes a JSON pointer"
  })
  void optionsThatCannotWorkAreRefused(String option, String message) {
    assertThatThrownBy(() -> factory(option)).hasMessageContaining(message);
  }
}
