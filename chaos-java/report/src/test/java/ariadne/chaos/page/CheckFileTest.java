package ariadne.chaos.page;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.CheckSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckFileTest {
  @Test
  void pagesThatWereWrittenWithoutTheCheckerGetIt(@TempDir Path dir) throws IOException {
    String whole = CheckFile.of(null, new CheckSettings(null, null, false, null), "");
    String without = whole.replaceFirst("(id=\"checker\">)[^<]+", "$1");
    assertThat(without).hasSizeLessThan(whole.length());
    Path page = Files.writeString(dir.resolve("check.html"), without);
    Path list = Files.writeString(dir.resolve("list"), dir.resolve("deleted.html") + "\n" + page);
    CheckFile.complete(list);
    assertThat(page).hasContent(whole);
    assertThat(list).doesNotExist();
  }
}
