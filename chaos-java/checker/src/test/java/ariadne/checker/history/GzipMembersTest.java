package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.testing.Scale;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class GzipMembersTest {
  private static byte[] unpacked(byte[] packed) throws IOException {
    return new GzipMembers(new ByteArrayInputStream(packed), "h.gz").readAllBytes();
  }

  @Test
  void reads_every_member_and_rejects_a_cut_or_an_appended_text() throws IOException {
    Random random = new Random(3);
    for (int i = 0; i < Scale.rounds(20); i++) {
      ByteArrayOutputStream plain = new ByteArrayOutputStream();
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      for (int members = 1 + random.nextInt(4); members > 0; members--) {
        byte[] part = new byte[random.nextInt(1 << random.nextInt(18))];
        random.nextBytes(part);
        plain.write(part);
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
          gzip.write(part);
        }
      }
      assertThat(Arrays.mismatch(unpacked(packed.toByteArray()), plain.toByteArray())).isNegative();
      byte[] cut = Arrays.copyOf(packed.toByteArray(), packed.size() - 1 - random.nextInt(9));
      assertThatThrownBy(() -> unpacked(cut)).hasMessageContaining("cut off or damaged");
      packed.write(new byte[] {'0', ' ', ':', 'o', 'k', ' ', ':', 'r', 'e', 'a', 'd', ' ', '1'});
      assertThatThrownBy(() -> unpacked(packed.toByteArray())).hasMessageContaining("damaged");
    }
  }
}
