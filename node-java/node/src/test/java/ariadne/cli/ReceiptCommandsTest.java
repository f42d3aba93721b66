package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiptCommandsTest {
  private static final Path RECORDED = Path.of("../client/src/test/resources/ariadne/receipt");
  @TempDir Path dir;

  private int verify(String note, Charset charset) throws Exception {
    Path receipt = Files.write(dir.resolve("receipt"), note.getBytes(charset));
    Path keys =
        Files.writeString(
            dir.resolve("keys"), Files.readString(RECORDED.resolve("keys-1.txt")), charset);
    return Main.run(new String[] {"chain", "receipt", receipt.toString(), "--keys=" + keys});
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "US-ASCII"})
  void aReceiptInAnotherEncodingIsValidUnlessItWasEdited(Charset charset) throws Exception {
    String note = Files.readString(RECORDED.resolve("receipt-1.txt"));
    assertThat(verify(note, charset)).isEqualTo(Main.DONE);
    assertThat(verify(note.replace("key ", "key x"), charset)).isEqualTo(Main.NOT_DONE);
  }

  @Test
  void aReceiptThatIsNotTextIsBadInputRatherThanInvalid() throws Exception {
    String note = Files.readString(RECORDED.resolve("receipt-1.txt"));
    assertThat(verify(note, Charset.forName("windows-1252"))).isEqualTo(Main.BAD_INPUT);
  }
}
