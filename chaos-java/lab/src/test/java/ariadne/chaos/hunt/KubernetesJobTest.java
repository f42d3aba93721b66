package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import io.kubernetes.client.openapi.models.V1Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Kubernetes' own types read the manifest, and refuse whatever they don't know. */
final class KubernetesJobTest {
  private static final Path MANIFEST = Path.of("../examples/kubernetes/hunt.yaml");

  private static JsonElement json(String yaml) {
    return new Gson().toJsonTree(new Yaml().load(yaml));
  }

  @Test
  void eachPodTakesItsPartOfTheHunt() throws IOException {
    String text = Files.readString(MANIFEST);
    V1Job.validateJsonElement(json(text));
    Integer pods = V1Job.fromJson(json(text).toString()).getSpec().getCompletions();
    assertThat(text).contains("args: [\"" + pods + "\", hunt,");
  }

  @Test
  void aWrongWordWouldBeSeen() throws IOException {
    String text = Files.readString(MANIFEST);
    for (String word : new String[] {"completionMode", "restartPolicy", "mountPath", "cpu"}) {
      String wrong = text.replace(word + ":", word + "s:");
      if (word.equals("cpu")) {
        V1Job.validateJsonElement(json(wrong)); // Resources may have any name.
      } else {
        assertThatThrownBy(() -> V1Job.validateJsonElement(json(wrong)))
            .hasMessageContaining(word + "s");
      }
    }
  }

  /** Starts the entry point of the image, with a shell script in the place of the lab. */
  private static Process startPart(Path directory, String lab) throws IOException {
    Path program = Files.writeString(directory.resolve("ariadne"), "#!/bin/sh\n" + lab);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    ProcessBuilder builder =
        new ProcessBuilder(
            MANIFEST.resolveSibling("part").toAbsolutePath().toString(),
            "100",
            "hunt",
            "--target",
            "redis");
    builder.environment().merge("PATH", directory + ":", (path, first) -> first + path);
    builder.environment().putAll(Map.of("RESULTS", ".", "JOB_COMPLETION_INDEX", "2"));
    return builder.directory(directory.toFile()).start();
  }

  @ParameterizedTest
  @CsvSource({
    "exit 0, 0",
    "sleep 0.1; mkdir 2; touch 2/hunt.edn; exit 1, 0",
    "exit 1, 1",
    "mkdir 2; touch -d 2020-01-01T00:00:00 2/hunt.edn; exit 1, 1",
    "exit 254, 254"
  })
  void aFindingIsASuccessButAJvmThatCannotStartIsNot(
      String lab, int exitCode, @TempDir Path directory) throws Exception {
    assertThat(startPart(directory, lab).waitFor()).isEqualTo(exitCode);
  }

  @Test
  @Timeout(20)
  void theLabGetsSigtermAndTimeForItsReport(@TempDir Path directory) throws Exception {
    Process part =
        startPart(
            directory,
            "trap 'sleep 0.3; touch report; exit' TERM; sleep 0.2; echo $*; for i in $(seq 100); do"
                + " sleep 0.1; done");
    assertThat(part.inputReader().readLine())
        .isEqualTo("hunt --part 3/100 --store ./2 --target redis");
    part.destroy();
    assertThat(part.waitFor()).isEqualTo(143);
    assertThat(directory.resolve("report")).exists();
  }
}
