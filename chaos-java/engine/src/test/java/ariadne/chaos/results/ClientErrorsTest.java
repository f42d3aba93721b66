package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.TestFixture;
import ariadne.checker.OperationCounts;
import ariadne.checker.history.Op;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClientErrorsTest {
  @Test
  void errorsThatDifferInNumbersAreCountedTogether() {
    Op call =
        TestFixture.valid().result(Path.of("")).recorded().ops().stream()
            .filter(Op::byClient)
            .findFirst()
            .orElseThrow();
    List<Op> ops =
        Stream.of("MOVED 1 n2", "MOVED 22 n3", "MOVED 22 n3", "timeout", "timeout", "reset")
            .map(error -> call.info(error, 1))
            .toList();
    ClientErrors errors = ClientErrors.of(ops, new OperationCounts.Count(5, 0, 6));
    assertThat(errors.lines())
        .containsExactly("3 like \"MOVED 22 n3\" (2 with this text)", "2 like \"timeout\"");
    assertThat(errors.areMajority()).isTrue();
    assertThat(ClientErrors.of(ops, new OperationCounts.Count(1, 5, 6)).areMajority())
        .as("a compare-and-set that finds another value has no error")
        .isFalse();
  }
}
