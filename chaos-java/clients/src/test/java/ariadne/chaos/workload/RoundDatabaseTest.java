package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.edn.Keyword;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RoundDatabaseTest {
  private final List<Object> sent = new ArrayList<>();

  private final Database client =
      new Database() {
        private Reply note(Object... what) {
          sent.add(List.of(what));
          return new Reply(ReplyStatus.OK, null, "");
        }

        @Override
        public Reply get(String key) {
          return note(key);
        }

        @Override
        public Reply put(String key, String value) {
          return note(key, value);
        }

        @Override
        public Reply cas(String key, String expected, String value) {
          return note(key, expected, value);
        }

        @Override
        public Reply call(String function, String key, String value) {
          return note(function, key, value);
        }

        @Override
        public Reply transaction(List<?> steps) {
          return note(steps);
        }

        @Override
        public Reply transfer(long from, long to, long amount) {
          return note(from, to, amount);
        }

        @Override
        public String node() {
          return "n1";
        }

        @Override
        public void close() {}
      };

  private void askAll(Database database) throws InterruptedException {
    Keyword write = Keyword.of("w");
    database.get("r7");
    database.put("r7", "1");
    database.cas("r7", "1", "2");
    database.call("add", "s7", "1");
    database.transaction(List.of(List.of(write, 7L, 1L), List.of(write, -2L, 1L)));
    database.transfer(7, 8, 5);
  }

  @Test
  void noRoundUsesTheKeysOfAnother() throws InterruptedException {
    for (int round = 0; round < 3; round++) {
      askAll(RoundDatabase.of(client, round));
    }
    assertThat(sent).doesNotHaveDuplicates().hasSize(18);
    Keyword write = Keyword.of("w");
    assertThat(sent)
        .contains(
            List.of("r7", "1"),
            List.of("round2-r7", "1"),
            List.of(List.of(List.of(write, 200_007L, 1L), List.of(write, -200_002L, 1L))),
            List.of(100_007L, 100_008L, 5L));
  }
}
