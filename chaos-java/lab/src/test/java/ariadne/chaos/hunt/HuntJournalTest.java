package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HuntJournalTest {
  private static final String WHOLE = "{:event \"round\", :cluster 1}\n";

  @TempDir private Path folder;

  /** A crash or a full disk can end the file at any byte, even within a character. */
  @Test
  void aHuntResumesAgainAndAgainAfterATornLastLine() throws IOException {
    byte[] journal =
        (WHOLE + "{:event \"begin\", :database \"Zürich\"}\n").getBytes(StandardCharsets.UTF_8);
    for (int length = WHOLE.length(); length <= journal.length; length++) {
      Files.write(folder.resolve(HuntJournal.NAME), Arrays.copyOf(journal, length));
      for (long rounds = 1; rounds <= 3; rounds++) {
        HuntJournal resumed = HuntJournal.open(folder);
        assertThat(resumed.record().numbers().rounds()).as("%d bytes", length).isEqualTo(rounds);
        assertThat(resumed.record().database())
            .isEqualTo(length >= journal.length - 1 ? "Zürich" : "");
        resumed.add(HuntLine.of(HuntLine.ROUND).with("cluster", 2L));
      }
    }
  }
}
