package ariadne.audit;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.Sha256Hasher;
import ariadne.paxos.Hash;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportRecordsTest {
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "D, 0, true",
    "D, 65536, true",
    "D, 65537, false",
    "C, 40, false",
    "C, 41, true",
    "C, 296, true",
    "C, 297, false",
    "S, 40, true",
    "E, 41, false",
    "R, 48, true",
    "R, 47, false",
    "X, 40, false"
  })
  void aLengthMustFitItsType(char type, int length, boolean fits) throws Exception {
    byte[] bytes =
        ByteBuffer.allocate(8 + length).position(3).put((byte) type).putInt(length).array();
    var records = new ExportRecords(SharedExportTest.rewrite(dir.resolve("file"), bytes));
    assertThat(records.at(3) != null).isEqualTo(fits);
    assertThat(records.at(0)).isNull();
  }

  @Test
  void aReadContinuesBeyondTheBuffer() throws Exception {
    ByteBuffer bytes = ByteBuffer.allocate(200_005);
    for (int at = 0; at < 200_000; at += 1000) {
      bytes.put(at, (byte) 'D').putInt(at + 1, 995);
    }
    Path file =
        SharedExportTest.rewrite(dir.resolve("file"), bytes.put(200_000, (byte) 'D').array());
    assertThat(new ExportRecords(file).endOfState(0)).hasValue(200_005);
  }

  @Test
  void aBlockMayFillAFrame() throws Exception {
    aLengthMustFitItsType('B', ExportedChain.MAX_RECORD_BYTES, true);
    aLengthMustFitItsType('B', ExportedChain.MAX_RECORD_BYTES + 1, false);
  }

  @Test
  void aRecordCountsOnlyAsItsOwnType() throws Exception {
    byte[] block = Sha256Hasher.encode(new Sha256Hasher().block(1, Hash.ZERO, List.of()));
    assertThat(new ExportRecords.ExportRecord('D', ByteBuffer.wrap(block), 0).block()).isNull();
    Path file = SharedExportTest.rewrite(dir.resolve("file"), new byte[] {'B', 0, 0, 0, 0});
    assertThat(new ExportRecords(file).endOfState(0)).isEmpty();
  }
}
