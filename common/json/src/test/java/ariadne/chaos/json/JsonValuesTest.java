package ariadne.chaos.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonValuesTest {
  @Test
  void whatIsPrintedReadsBackTheSame() throws IOException {
    long seed = new Random().nextLong();
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int i = 0; i < 2000; i++) {
      Object value = value(random, 3);
      assertThat(JsonValues.read(JsonValues.print(value))).isEqualTo(value);
    }
  }

  @Test
  void anAbridgedValueHasEveryFieldAndTheStartOfEachStringAndArray() throws IOException {
    long seed = new Random().nextLong();
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int i = 0; i < 2000; i++) {
      Object value = value(random, 3);
      String text = JsonValues.print(value);
      assertThat(JsonValues.read(JsonValues.abridged(text, 4, 2).orElseThrow()))
          .isEqualTo(start(value));
      assertThat(JsonValues.abridged(text + " 1", 4, 2)).isEmpty();
      assertThat(JsonValues.abridged("[" + text, 4, 2)).isEmpty();
    }
  }

  private static Object start(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> fields = new LinkedHashMap<>();
      map.forEach((name, field) -> fields.put(name, start(field)));
      return fields;
    } else if (value instanceof List<?> list) {
      return list.stream().limit(2).map(JsonValuesTest::start).toList();
    }
    return value instanceof String text ? text.substring(0, Math.min(4, text.length())) : value;
  }

  @Test
  void aValueMayBeNestedAThousandDeep() throws IOException {
    String nested = "[".repeat(1000) + "]".repeat(1000);
    assertThat(JsonValues.print(JsonValues.read(nested))).isEqualTo(nested);
  }

  private static Object value(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 5 : 7)) {
      case 0 -> null;
      case 1 -> random.nextBoolean();
      case 2 -> random.nextLong() >> random.nextInt(64);
      case 3 -> new BigDecimal(random.nextInt() + ".25");
      case 4 -> text(random);
      case 5 -> {
        List<Object> list = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          list.add(value(random, depth - 1));
        }
        yield list;
      }
      default -> {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          map.put(text(random), value(random, depth - 1));
        }
        yield map;
      }
    };
  }

  private static String text(Random random) {
    return random
        .ints(random.nextInt(6), 0, 0x10ffff)
        .filter(each -> Character.getType(each) != Character.SURROGATE)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  @Test
  void numbersKeepTheirDigitsAndTheLastOfTwoEqualNamesCounts() throws IOException {
    String numbers = "[1,0.10000000000000000001,123456789012345678901234567890,1.0]";
    assertThat(JsonValues.print(JsonValues.read(numbers))).isEqualTo(numbers);
    assertThat(JsonValues.object("{\"a\":1,\"a\":2}")).isEqualTo(Map.of("a", 2L));
  }

  @Test
  void aLineThatIsNoJsonIsRefused() {
    for (String line : List.of("", "got here", "{\"a\":", "[1,]")) {
      assertThatThrownBy(() -> JsonValues.read(line)).as(line).isInstanceOf(IOException.class);
    }
  }
}
