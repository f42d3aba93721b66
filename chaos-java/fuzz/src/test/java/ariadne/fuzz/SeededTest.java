package ariadne.fuzz;

import ariadne.testing.Scale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes each target for some rounds. An input that takes too long fails, too. */
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SeededTest {
  static Stream<Arguments> targets() {
    return Stream.of(
        Arguments.of(FuzzTargets.FRAME, 40_000),
        Arguments.of(FuzzTargets.TRANSACTION, 40_000),
        Arguments.of(FuzzTargets.STATE, 20_000),
        Arguments.of(FuzzTargets.STREAM, 5_000),
        Arguments.of(FuzzTargets.CONFIG, 2_000),
        Arguments.of(FuzzTargets.CLUSTER, 2_000),
        Arguments.of(FuzzTargets.LINE, 5_000),
        Arguments.of(FuzzTargets.EDN, 5_000),
        Arguments.of(FuzzTargets.HISTORY, 1_000),
        Arguments.of(FuzzTargets.VERDICT, 1_000));
  }

  @ParameterizedTest
  @MethodSource("targets")
  void noInputBreaksATarget(FuzzTarget target, int rounds) throws Exception {
    new FuzzRounds(target).run(Scale.rounds(rounds / 50));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("targets")
  void noInputBreaksATargetInMoreRounds(FuzzTarget target, int rounds) throws Exception {
    new FuzzRounds(target).run(rounds);
  }
}
