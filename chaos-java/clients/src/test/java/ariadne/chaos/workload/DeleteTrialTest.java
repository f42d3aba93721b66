package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.ReplyStatus;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class DeleteTrialTest {
  private static final String PROGRAM =
      """
      ok() { echo "{\\"ok\\":$1}"; }
      echo '{"ready":true}'
      while read -r line; do
        case $line in
          *'"write"'*) value=1; ok null ;;
          *'"read"'*) ok $value ;;
          *) eval "$OTHERWISE" ;;
        esac
      done
      """;

  @ParameterizedTest
  @CsvSource({
    "value=null; ok null, OK",
    "ok null, UNSUPPORTED",
    "exit 1, UNSUPPORTED",
    "echo unknown; echo operation, UNSUPPORTED"
  })
  void onlyADeleteThatRemovesTheKeyCounts(
      String otherwise, ReplyStatus status, @TempDir Path directory) throws InterruptedException {
    try (Database client =
        new ProgramDatabase(
            PROGRAM, Map.of("OTHERWISE", otherwise), directory.resolve("log"), "n1", 20_000)) {
      assertThat(DeleteTrial.OPERATION.ask(client).status()).isEqualTo(status);
      assertThat(client.put("r1", "1").status()).isEqualTo(ReplyStatus.OK);
      assertThat(client.get("r1").value()).isEqualTo("1");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "register, true, false",
    "register:deletes, false, false",
    "register:deletes, true, true"
  })
  void registersAreDeletedOnlyIfAskedAndPossible(String name, boolean canDelete, boolean deletes) {
    Workload workload = Workloads.named(name, 4);
    assertThat(workload.adaptTo(trial -> canDelete || !trial.isOptional())).isTrue();
    Random random = new Random(1);
    assertThat(
            Stream.generate(() -> workload.next(0, random, 0))
                .limit(500)
                .anyMatch(op -> op.f().equals("write") && op.value() == null))
        .isEqualTo(deletes);
  }
}
