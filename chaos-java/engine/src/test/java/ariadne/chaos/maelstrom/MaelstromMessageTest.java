package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node may print its message in any form that JSON has. */
class MaelstromMessageTest {
  private final List<String> surplus = new ArrayList<>();

  private MaelstromMessage read(String line) throws IOException {
    return MaelstromMessage.read("n1", line, surplus::add);
  }

  private static String line(MaelstromMessage message) {
    StringBuilder line = new StringBuilder();
    message.printTo(line, 7);
    return line.toString();
  }

  @Test
  void theBodyPassesThroughAsItIs() throws IOException {
    for (String body :
        List.of(
            "{}",
            "{ \"type\" : \"a\\\"}\" , \"x\" : [ {\"y\": 1.50e3} , null ] }",
            "{\"dest\":\"n9\",\"body\":{\"src\":\"c\"}}",
            "{\"text\":\"" + "\u00e9\ud83d\ude00".repeat(20_000) + "\"}")) {
      for (String line :
          List.of(
              "{\"src\":\"n1\",\"dest\":\"n2\",\"body\":" + body + "}",
              " { \"body\" : " + body + " , \"id\":3, \"dest\":\"n2\" , \"src\":\"n1\" } ")) {
        MaelstromMessage message = read(line);
        assertThat(message).isEqualTo(new MaelstromMessage("n1", "n1", "n2", body));
        assertThat(line(message))
            .isEqualTo("{\"id\":7,\"src\":\"n1\",\"dest\":\"n2\",\"body\":" + body + "}\n");
      }
    }
    assertThat(surplus).isEmpty();
  }

  @Test
  void aStrangeNameIsQuoted() throws IOException {
    String line = "{\"src\":\"a\\\"\\n\",\"dest\":\"\\u0001\",\"body\":{}}";
    assertThat(read(line(read(line)))).isEqualTo(read(line));
  }

  /** Two threads may print into one line. */
  @Test
  void theFirstMessageOfALineCounts() throws IOException {
    String first = "{\"src\":\"n1\",\"dest\":\"n2\",\"body\":{}}";
    for (String rest : List.of(first, "x", "{\"b\":", "}", " got here")) {
      surplus.clear();
      assertThat(read(first + rest)).as(rest).isEqualTo(read(first));
      assertThat(surplus).as(rest).containsExactly(MaelstromMessage.OTHER_MESSAGES);
    }
  }

  @Test
  void otherFieldsAreTold() throws IOException {
    read("{\"src\":\"n1\",\"type\":\"x\",\"dest\":\"n2\",\"body\":{}}");
    assertThat(surplus).containsExactly(MaelstromMessage.OTHER_FIELDS);
  }

  @Test
  void otherLinesAreNoMessages() throws IOException {
    for (String line :
        List.of("7", "[]", "\"n1\"", "{}", "{\"src\":\"n1\",\"dest\":2,\"body\":{}}")) {
      assertThat(read(line)).as(line).isNull();
    }
    for (String line : List.of("got here", "{\"src\":", "{\"src\":\"n1\",}")) {
      assertThatThrownBy(() -> read(line)).as(line).isInstanceOf(IOException.class);
    }
  }
}
