package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.verdict.Contract.ContractKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FindingTableTest {

  @Test
  void theManualHasEveryFindingWithItsKindStandingAndExcuse() throws IOException {
    Pattern key = Pattern.compile("`([a-z][a-z-]+)[`=]");
    List<String> documented =
        Files.readAllLines(Path.of("../../docs/results.md")).stream()
            .dropWhile(line -> !line.startsWith("| finding |"))
            .takeWhile(line -> line.startsWith("|"))
            .skip(2)
            .map(line -> line.split("\\s*\\|\\s*", -1))
            .map(cells ->
                String.join(
                    " ",
                    cells[1],
                    cells[2],
                    cells[3],
                    key.matcher(cells[5]).results().map(it -> it.group(1)).findFirst().orElse("")))
            .toList();
    assertThat(documented)
        .containsExactlyElementsOf(
            Stream.of(FindingType.values())
                .map(type ->
                    String.join(
                        " ",
                        "`" + type.label() + "`",
                        name(type.kind()),
                        name(type.standing()),
                        type.excuse().map(ContractKey::label).orElse("")))
                .toList());
  }

  private static String name(Enum<?> constant) {
    return EdnRecords.keyword(constant).name();
  }
}
