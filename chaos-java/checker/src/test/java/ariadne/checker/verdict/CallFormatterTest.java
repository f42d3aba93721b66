package ariadne.checker.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CallFormatterTest {
  /** A report prints the sentence beside a drawing whose arrow is rounded in the same way. */
  @Test
  void aSpanIsRoundedToTheNearestMillisecond() {
    assertThat(CallFormatter.span(0, 953_499_999)).isEqualTo("953 ms ");
    assertThat(CallFormatter.span(0, 953_500_000)).isEqualTo("954 ms ");
  }
}
