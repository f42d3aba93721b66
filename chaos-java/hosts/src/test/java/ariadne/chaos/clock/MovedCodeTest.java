package ariadne.chaos.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Beginnings of functions at another place, and calls in a C library. */
final class MovedCodeTest {
  private static final int FROM = 0x100;
  private static final int TO = 0x900;

  private static ByteBuffer library(byte[] function) {
    return LibraryPatch.little(0x1000).put(FROM, function);
  }

  @Test
  void anAddressIsCountedFromTheNewPlace() {
    // endbr64; push %rbp; lea 0x20(%rip),%rax
    byte[] function = HexFormat.of().parseHex("f30f1efa55488d0520000000");
    ByteBuffer moved = ByteBuffer.wrap(MovedCode.beginning(library(function), FROM, TO));
    moved.order(ByteOrder.LITTLE_ENDIAN);
    assertThat(moved.capacity()).isEqualTo(5 + LibraryPatch.JUMP);
    assertThat(jumpsTo(moved, 5)).isEqualTo(FROM + 5);

    // mov %rsp,%rax; lea 0x20(%rip),%rax
    function = HexFormat.of().parseHex("4889e0488d0520000000");
    moved = ByteBuffer.wrap(MovedCode.beginning(library(function), FROM, TO));
    moved.order(ByteOrder.LITTLE_ENDIAN);
    assertThat(TO + function.length + moved.getInt(6)).isEqualTo(FROM + function.length + 0x20);
    assertThat(jumpsTo(moved, function.length)).isEqualTo(FROM + function.length);
  }

  private static int jumpsTo(ByteBuffer code, int at) {
    assertThat(code.get(at)).isEqualTo((byte) 0xe9);
    return TO + at + LibraryPatch.JUMP + code.getInt(at + 1);
  }

  @Test
  void unknownInstructionsStayWhereTheyAre() {
    assertThat(MovedCode.beginning(library(new byte[] {0x0f, 0x05}), FROM, TO)).isEmpty();
  }

  @Test
  void anyBytesAreMovedWholeOrNotAtAll() {
    long seed = new Random().nextLong();
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    byte[] known = {0x48, 0x41, 0x55, (byte) 0x89, (byte) 0xe5, (byte) 0x83, (byte) 0xc0, 0x0f, 5};
    for (int i = 0; i < 20_000; i++) {
      byte[] function = new byte[16];
      for (int at = 0; at < function.length; at++) {
        function[at] = random.nextInt(8) == 0 ? (byte) random.nextInt() : known[random.nextInt(9)];
      }
      byte[] moved = MovedCode.beginning(library(function), FROM, TO);
      if (moved.length > 0) {
        int length = moved.length - LibraryPatch.JUMP;
        ByteBuffer code = ByteBuffer.wrap(moved).order(ByteOrder.LITTLE_ENDIAN);
        assertThat(length).isBetween(LibraryPatch.JUMP, function.length);
        assertThat(jumpsTo(code, length)).isEqualTo(FROM + length);
      }
    }
  }

  @Test
  void waitsForEverAndFullLibrariesAreLeftAlone() {
    byte[] call = HexFormat.of().parseHex("b8ca0000000f05");
    byte[] code = new byte[4096];
    Arrays.fill(code, 0, 1000, (byte) 0x90);
    System.arraycopy(call, 0, code, 200, call.length);
    System.arraycopy(call, 0, code, 500, call.length);
    assertThat(TimedWaits.find(code).orElseThrow().places()).containsOnlyKeys(200, 500);
    System.arraycopy(HexFormat.of().parseHex("4531d2"), 0, code, 490, 3);
    assertThat(TimedWaits.find(code).orElseThrow().places()).containsOnlyKeys(200);
    Arrays.fill(code, 1000, 4096, (byte) 0x90);
    assertThat(TimedWaits.find(code)).isEqualTo(Optional.empty());
  }
}
