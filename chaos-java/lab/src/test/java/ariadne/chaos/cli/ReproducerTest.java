package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.TargetFolder;
import ariadne.chaos.replay.Measurement;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.ReplayOptions;
import ariadne.chaos.secrets.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReproducerTest {
  /** The sentence may end with what a node logged before it crashed. */
  @Test
  void aTextOfAnyWordsBecomesACommentOfAScript() {
    assertThat(Reproducer.comment("n2 ended by itself")).isEqualTo("# n2 ended by itself\n");
    String path = "/" + "d".repeat(150);
    String comment = Reproducer.comment("n2 can't open " + path + "  and ended");
    assertThat(comment.lines()).allMatch(line -> line.startsWith("# ") && line.length() <= 98);
    assertThat(comment.replace("\n", "").replace("# ", "")).contains(path);
  }

  @Test
  void theCopyOfATargetHasNoSecrets(@TempDir Path directory) throws Exception {
    Path folder = Files.createDirectory(directory.resolve("mine"));
    assertThat(Files.createFile(folder.resolve("start")).toFile().setExecutable(true)).isTrue();
    String url = "jdbc:h2:tcp://$LAB_ADDRESS/x;PASSWORD=zq8&zq8";
    Files.writeString(folder.resolve("target.properties"), "header=X-Api-Key: zq8\nclient=" + url);
    ReplayOptions options = ReplayOptions.of(List.of("--target", "mine"));
    Reproducer.write(
        new RegressionFile(List.of(), directory, options, "", Measurement.NONE, ""), "", directory);
    assertThat(directory.resolve("run")).content().contains("--target \"$dir/target\"");
    assertThat(directory.resolve("target/target.properties")).content().doesNotContain("zq8");
    assertThat(
            Secrets.reveal(TargetFolder.read(directory.resolve("target")).property("client", "")))
        .isEqualTo(url);
  }
}
