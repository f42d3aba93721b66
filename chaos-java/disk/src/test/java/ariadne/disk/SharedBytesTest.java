package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SharedBytesTest {
  @Test
  void equalPagesShareOneArray() {
    MemoryPage first = new MemoryPage(new byte[] {1, 2, 3});
    assertThat(new MemoryPage(new byte[] {1, 2, 3}).bytes).isSameAs(first.bytes);
  }

  @Test
  void arraysWithTheSameChecksumKeepTheirBytes() {
    byte[] first = SharedBytes.of(new byte[] {1}, 7);
    assertThat(SharedBytes.of(new byte[] {2}, 7)).containsExactly(2);
    assertThat(first).containsExactly(1);
  }
}
