package ariadne.receipt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The recordings of format 1 come from a cluster of three nodes that no longer exists. */
@Timeout(60)
class ReceiptTest {
  private static String recorded(String name) throws IOException {
    try (InputStream in = ReceiptTest.class.getResourceAsStream(name + "-1.txt")) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static List<VerifierKey> verify(String note) throws Exception {
    return Receipt.parse(note).verify(TrustedKeys.parse(recorded("keys")));
  }

  @Test
  void format1IsReadAndWritten() throws Exception {
    assertThat(verify(recorded("receipt"))).hasSize(3);
    assertThat(TrustedKeys.parse("# ours\n" + recorded("keys").replace("\n", " \r\n")).text())
        .isEqualTo(recorded("keys"));
    SigningKey key = SigningKey.parse(recorded("signing-key"));
    assertThat(key.secretText()).isEqualTo(recorded("signing-key"));
    Receipt receipt = Receipt.parse(recorded("receipt"));
    assertThat(receipt.signatures())
        .contains(new Receipt.NoteSignature(key.verifier(), key.sign(receipt.statement().text())));
  }

  @Test
  void aBareQuorumIsAcceptedButNoEditOrTruncationOfIt() throws Exception {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("ReceiptTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    String note = recorded("receipt").substring(0, recorded("receipt").lastIndexOf('—'));
    assertThat(verify(note)).hasSize(2);
    for (int i = 0; i < note.length(); i++) {
      char[] edited = note.toCharArray();
      edited[i] ^= (char) random.nextInt(1, 128);
      for (String wrong : List.of(new String(edited), note.substring(0, i))) {
        assertThatThrownBy(() -> verify(wrong), "%s", wrong).isInstanceOf(ReceiptException.class);
      }
    }
  }

  @Test
  void oneMemberIsNoQuorum() throws Exception {
    Receipt receipt = Receipt.parse(recorded("receipt"));
    Receipt twice =
        new Receipt(receipt.statement(), Collections.nCopies(2, receipt.signatures().getFirst()));
    assertThatThrownBy(() -> verify(twice.text())).hasMessageContaining("signed twice");
    String keys = recorded("keys");
    assertThatThrownBy(() -> TrustedKeys.parse(keys.replace("threshold 2", "threshold 1")))
        .hasMessageContaining("not a majority");
    assertThatThrownBy(() -> TrustedKeys.parse(keys.replaceFirst("(key .*\n)key .*\n", "$1$1")))
        .hasMessageContaining("twice");
  }
}
