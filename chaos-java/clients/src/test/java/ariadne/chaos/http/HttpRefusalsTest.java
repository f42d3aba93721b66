package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.DeleteTrial;
import ariadne.chaos.workload.OptionalTrials;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpRefusalsTest {
  private static final String APPEND = "--append=PATCH /{key} {value}";

  private MockStore store;

  @BeforeEach
  void serve() throws IOException {
    store = new MockStore();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private static List<Reply> updates(Database client) throws InterruptedException {
    return List.of(
        client.cas("r1", null, "1"),
        client.put("r1", "2"),
        client.delete("r1"),
        client.append("a1", "10000001"));
  }

  @ParameterizedTest
  @CsvSource({
    "--success=acks=[23], 200 acks=2, OK",
    "--success=acks=[23], 200 acks=1, INDETERMINATE",
    "--success=acks=[23], 503 acks=2, INDETERMINATE",
    "--failure=acks=1, 200 acks=2, OK",
    "--failure=acks=1, 200 acks=1, INDETERMINATE",
    "--failure=leader, 409 not the leader, FAILED",
    "--failure=unused, 409 not the leader, FAILED",
    "--failure=unused, 412 not the leader, FAILED"
  })
  void allUpdatesFollowOneRule(String option, String answer, ReplyStatus status)
      throws InterruptedException {
    store.written = "200 acks=3";
    store.deleted = store.written;
    Database client = store.client(List.of(), APPEND, option);
    assertThat(updates(client)).extracting(Reply::status).containsOnly(ReplyStatus.OK);
    store.always = answer;
    assertThat(updates(client))
        .containsOnly(new Reply(status, null, status == ReplyStatus.OK ? "" : "HTTP " + answer));
  }

  @Test
  void calibratedAnswersKeepTheirMeaningUnderThePatterns() throws InterruptedException {
    store.written = "200 stored";
    store.absent = "404 error: no key";
    store.mismatch = "409 error: it is VALUE";
    Database client = store.client(List.of(), APPEND, "--success=stored", "--failure=error");
    assertThat(updates(client)).extracting(Reply::status).containsOnly(ReplyStatus.OK);
    assertThat(client.delete("r1").status()).isEqualTo(ReplyStatus.OK);
    client.put("r1", "5");
    assertThat(client.cas("r1", "4", "6").status()).isEqualTo(ReplyStatus.MISMATCH_VALUE_LOST);
  }

  @ParameterizedTest
  @CsvSource({"409, FAILED", "409 not the leader, MISMATCH_VALUE_LOST", "412, MISMATCH_VALUE_LOST"})
  void aMismatchProvesNothingIfRefusalsLookTheSame(String refusal, ReplyStatus status)
      throws InterruptedException {
    Database client = store.client(List.of());
    client.cas("r1", null, "1");
    store.always = refusal;
    client.get("r1");
    store.always = null;
    assertThat(client.cas("r1", "4", "6").status()).isEqualTo(status);
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 409, 421, 500, 503})
  void shardsMayRefuseEachOthersKeys(int status) throws Exception {
    try (MockStore other = new MockStore()) {
      for (MockStore shard : List.of(store, other)) {
        shard.absent = "400 no such key";
        shard.always = status + " wrong shard";
      }
      store.refuses = key -> key.matches(".*[02468d]");
      other.refuses = store.refuses.negate();
      Database client = store.client(List.of(other), APPEND);
      assertThat(updates(client)).extracting(Reply::status).containsOnly(ReplyStatus.OK);
      assertThat(client.get("r3")).isEqualTo(new Reply(ReplyStatus.OK, null, ""));
      assertThat(client.get("r2").status()).isEqualTo(ReplyStatus.FAILED);
      assertThat(DeleteTrial.OPERATION.ask(client).status()).isEqualTo(ReplyStatus.OK);
      store.refuses = key -> key.matches("lab-append-[0-9]+");
      assertThat(OptionalTrials.APPEND.ask(client).status())
          .isIn(ReplyStatus.FAILED, ReplyStatus.INDETERMINATE);
    }
  }

  /** Each further read of a refused write would follow a pause. */
  @ParameterizedTest
  @CsvSource({
    "--success=acks=2, 200 not the leader RANDOM, 7",
    "--failure=unused, 200 not the leader, 7",
    "--failure=unused, 200 not the leader RANDOM, 16"
  })
  void calibrationAsksAFollowerOnlyOnce(String option, String refusal, int requests)
      throws Exception {
    try (MockStore leader = new MockStore()) {
      leader.written = "200 acks=2";
      leader.found = "200 {\"value\":\"VALUE\"}";
      leader.absent = "200 {\"value\":null}";
      store.always = refusal;
      store.client(List.of(leader), option).get("r1");
      assertThat(store.remarks).anyMatch(it -> it.startsWith("calibrated: a write succeeds"));
      assertThat(store.refused)
          .as("a write, its reads, an absent key, the get, and three that test its answer")
          .hasValue(requests);
    }
  }
}
