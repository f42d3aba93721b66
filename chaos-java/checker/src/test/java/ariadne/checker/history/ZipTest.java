package ariadne.checker.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A zip is read as the folder that it holds. */
class ZipTest {
  private static final String HISTORY =
      "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read %s\n";

  /** Only the entry {@code stale} has a violation. */
  private static byte[] zip(String stale, String... names) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (String name : names) {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(HISTORY.formatted(name.equals(stale) ? "nil" : "1").getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  private static CheckedFile check(byte[] zip) {
    return CheckedFile.of(zip, null, null);
  }

  @ParameterizedTest
  @CsvSource({
    "history.edn, independent/0/history.edn independent/1/history.edn",
    "t/run/history.edn, t/run/independent/0/history.edn t/run/history.txt t/README",
    "t\\history.edn, t\\independent\\0\\history.edn",
    "store/latest/history.edn, store/a/1/history.edn store/a/2/history.edn",
    "requests.log, __MACOSX/._requests.log logs/"
  })
  void theOrderOfTheEntriesDoesNotMatter(String whole, String others) throws IOException {
    for (String names : new String[] {whole + " " + others, others + " " + whole}) {
      CheckedFile checked = check(zip(whole, names.split(" ")));
      assertThat(checked.verdict()).isEqualTo("invalid");
      assertThat(checked.text()).contains("h, entry " + whole.replace('\\', '/') + "\n");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "a/history.edn b/history.edn, 'several tests, such as a/history.edn and b/history.edn'",
    "run/history.edn run2/x/history.txt, several tests",
    "independent/0/history.edn independent/1/history.edn, several tests",
    "xl/workbook.xml docProps/app.xml, save a spreadsheet as CSV"
  })
  void noHistoryIsChosenAtRandom(String names, String message) throws IOException {
    assertThat(check(zip("", names.split(" "))).refusal()).contains(message);
  }

  /** A program that writes to a pipe puts the sizes behind each entry, also a stored one. */
  @Test
  void theHeadersOfOtherEntriesAreNotRead() throws IOException {
    byte[] zip = zip("history.edn", "n1.log", "history.edn");
    zip[8] = ZipEntry.STORED;
    assertThat(check(zip).verdict()).isEqualTo("invalid");
  }

  @Test
  void aDamagedZipGetsNoVerdict() throws IOException {
    byte[] zip = zip("history.edn", "history.edn");
    assertThat(check(Arrays.copyOf(zip, zip.length - 30)).refusal()).contains("damaged");
    String changed = new String(zip, ISO_8859_1).replace(":ok :read nil", ":ok :read 1  ");
    assertThat(check(changed.getBytes(ISO_8859_1)).refusal()).contains("damaged");
  }
}
