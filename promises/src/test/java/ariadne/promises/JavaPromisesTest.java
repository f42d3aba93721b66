package ariadne.promises;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Programs in Java compile and run as before. */
final class JavaPromisesTest {
  /** Names a type of which only the listed members are promised. A seal adds no others. */
  private static final String PARTLY = "partly ";

  @Test
  void typesHaveWhatProgramsUse() throws IOException, ClassNotFoundException {
    PromisedList list = new PromisedList("java.txt");
    List<String> types =
        list.lines().stream()
            .filter(line -> line.matches("(sealed )?(class|interface|record|enum) .*"))
            .map(line -> line.replaceFirst(".* ", ""))
            .toList();
    Set<String> offered = JavaSignatures.of(types, PromisedList.IS_SEALED_NOW);
    for (String line : list.lines()) {
      if (line.startsWith(PARTLY)) {
        offered.add(line);
        JavaSignatures.of(List.of(line.substring(PARTLY.length())), false).stream()
            .filter(list.lines()::contains)
            .forEach(offered::add);
      }
    }
    list.holds(offered);
  }
}
