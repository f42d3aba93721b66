package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.workload.AppendedElements;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.OptionalTrials;
import ariadne.chaos.workload.TrialOperation;
import ariadne.command.BadInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OptionalRequestsTest {
  private static final String APPEND = "--append=PATCH /{key} {value}";
  private static final String LOCAL_READ = "--local-read=GET /{key}?local=1";

  private MockStore store;

  @BeforeEach
  void serve() throws IOException {
    store = new MockStore();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''  | 200               | 200 VALUE
          ' ' | 200 OLD           | 200 VALUE
          ' ;'| 200 ok            | 200 VALUE
          :   | 200 VALUE         | 200 VALUE
          ,   | 200 {"v":"VALUE"} | 200 {"v":"BASE64"}
          ;   | 200 COUNT         | 200 KEY is VALUE (vCOUNT)
          ,   | 200 [VALUE]       | 200 {"v":[VALUE]}
          """)
  void appendsWorkWithAnySeparatorAndAnswer(String separator, String written, String found)
      throws InterruptedException {
    store.appending = (old, more) -> old + separator + more;
    store.written = written;
    store.found = found;
    Database client = store.client(List.of(), APPEND);
    assertThat(OptionalTrials.APPEND.ask(client).status()).isEqualTo(ReplyStatus.OK);
    List<Long> sent = new ArrayList<>();
    for (long element = AppendedElements.FIRST + 95; sent.size() < 12; element++) {
      assertThat(client.append("a1", "" + element).status()).isEqualTo(ReplyStatus.OK);
      sent.add(element);
      assertThat(AppendedElements.in(client.get("a1").value())).isEqualTo(sent);
    }
    store.always = "200 no leader";
    assertThat(client.append("a1", "10000001").status()).isEqualTo(ReplyStatus.INDETERMINATE);
  }

  @Test
  void aRequestThatOverwritesIgnoresOrDeduplicatesIsNoAppend() throws InterruptedException {
    List<BinaryOperator<String>> others =
        List.of(
            (old, more) -> more,
            (old, more) -> old,
            (old, more) -> old.contains(more) ? old : old + more);
    for (BinaryOperator<String> other : others) {
      store.appending = other;
      Database.Reply reply = OptionalTrials.APPEND.ask(store.client(List.of(), APPEND));
      assertThat(reply.status()).isEqualTo(ReplyStatus.UNSUPPORTED);
      assertThat(reply.reason()).contains("a read gives");
    }
  }

  @Test
  void anUnavailableNodeSaysNothingAboutAppends() throws InterruptedException {
    store.always = "503 no leader";
    assertThat(OptionalTrials.APPEND.ask(store.client(List.of(), APPEND)).status())
        .isEqualTo(ReplyStatus.FAILED);
  }

  @Test
  void withoutItsOptionNoRequestIsGuessed() throws InterruptedException {
    for (TrialOperation trial : List.of(OptionalTrials.APPEND, OptionalTrials.LOCAL_READ)) {
      assertThat(trial.isNotOffered(trial.ask(store.client(List.of())))).isTrue();
    }
    assertThat(store.request).isNull();
  }

  @Test
  void aLocalReadMustShowTheValueButMayHaveItsOwnForm() throws InterruptedException {
    Database client = store.client(List.of(), LOCAL_READ);
    store.foundLocally = "200 usage";
    assertThat(OptionalTrials.LOCAL_READ.ask(client).reason())
        .contains("--local-read gives HTTP 200 usage");
    store.foundLocally = "200 {\"index\":COUNT,\"v\":VALUE}";
    store.values.put("r1", "5");
    Database local = client.localView().orElseThrow();
    assertThat(local.get("r1").value()).isEqualTo("5");
    assertThat(local.get("r2")).isEqualTo(new Database.Reply(ReplyStatus.OK, null, ""));
    assertThat(store.request).contains("?local");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--append=POST /{key}", "--append=POST /k {value}", "--local-read=GET /"})
  void aMissingPlaceholderIsBadInput(String option) {
    assertThatThrownBy(() -> MockStore.factory(option))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("takes a request with {key}");
  }
}
