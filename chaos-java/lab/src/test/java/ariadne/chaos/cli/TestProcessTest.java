package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The results of a test are its own, whatever else lies in the store. */
final class TestProcessTest {
  @TempDir Path place;
  private Path store;

  @BeforeEach
  void anotherTestIsTheLatest() throws IOException {
    store = Files.createDirectory(place.resolve("a store"));
    write("old");
    Files.createSymbolicLink(store.resolve("latest"), Path.of("old"));
  }

  private void write(String test) throws IOException {
    Files.writeString(
        Files.createDirectory(store.resolve(test)).resolve("results.edn"),
        "{:valid? true :summary \"Found by %s.\" :exercised {:words \"Much.\"}}".formatted(test));
  }

  /** A program in the place of {@code java}. */
  private Path java(String script) throws IOException {
    Path java = Files.writeString(place.resolve("java"), "#!/bin/sh\n" + script);
    assertThat(java.toFile().setExecutable(true)).isTrue();
    return java;
  }

  @Test
  void aJvmThatCannotStartHasNoVerdict() throws Exception {
    Path java = java("echo no memory\nexit 1\n");
    assertThatThrownBy(() -> run(java))
        .isInstanceOf(LabException.class)
        .hasMessageContainingAll("exit code 1", "no memory", "--nodes 3");
  }

  /** Two tests may run in one store, and the other one may end last. */
  @Test
  void theFolderIsThatOfTheTestItself() throws Exception {
    write("mine");
    Path java = java("printf %%s '%s/mine' >\"$ARIADNE_RESULT\"\nexit 1\n".formatted(store));
    TestProcess.TestResult result = run(java);
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.sentence()).isEqualTo("Found by mine. Much.");
    assertThat(result.directory()).isEqualTo(store.resolve("mine"));
  }

  private TestProcess.TestResult run(Path java) throws Exception {
    return TestProcess.run(new ProcessBuilder(java.toString()), "./ariadne test --nodes 3", store);
  }
}
