package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpId;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SetWorkloadTest {
  private static final Op ADD = Op.invoke(5, "add", 2L, 8L, 100);
  private static final Op READ = Op.invoke(5, "read", 2L, null, 100);

  private final Workload set = Workloads.named("set", 20);

  @Test
  void noElementIsAddedTwice() {
    System.out.println("seed 1");
    Random random = new Random(1);
    Set<Object> elements = new HashSet<>();
    int reads = 0;
    for (int i = 0; i < 10_000; i++) {
      Op op = set.next(3, random, i);
      assertThat(op.f()).isIn("read", "add");
      if (op.f().equals("read")) {
        reads++;
      } else {
        assertThat(elements.add(op.value())).isTrue();
      }
    }
    assertThat(reads).isBetween(3_300, 3_700);
    assertThat(set.finalReads(9, 0)).hasSize(170).allMatch(op -> op.f().equals("read"));
  }

  @Test
  void anAddReplacesTheSetByALargerOne() throws Exception {
    ScriptedDatabase database =
        new ScriptedDatabase(setRead("[1 2]"), executed(ReplyStatus.OK, null, 4));
    Op done = set.execute(ADD, database, () -> 200);
    assertThat(database.requests).containsExactly("get s2", "cas s2 [1 2] [1 2 8]");
    assertThat(done)
        .isEqualTo(
            ADD.ok(200)
                .withPosition(new ChainPosition(4, 1))
                .withId(new OpId("s", 4))
                .withNode("n3"));
  }

  @Test
  void theFirstAddCreatesTheSet() throws Exception {
    ScriptedDatabase database =
        new ScriptedDatabase(setRead(null), executed(ReplyStatus.OK, null, 4));
    assertThat(set.execute(ADD, database, () -> 200).type()).isEqualTo(OpType.OK);
    assertThat(database.requests).containsExactly("get s2", "cas s2 null [8]");
  }

  @Test
  void anAddRetriesWithTheSetThatItFound() throws Exception {
    ScriptedDatabase database =
        new ScriptedDatabase(
            setRead("[1]"),
            executed(ReplyStatus.MISMATCH, "[1 3]", 4),
            executed(ReplyStatus.MISMATCH, "[1 3 6]", 5),
            executed(ReplyStatus.OK, null, 6));
    Op done = set.execute(ADD, database, () -> 200);
    assertThat(database.requests)
        .containsExactly(
            "get s2", "cas s2 [1] [1 8]", "cas s2 [1 3] [1 3 8]", "cas s2 [1 3 6] [1 3 6 8]");
    assertThat(done.type()).isEqualTo(OpType.OK);
    assertThat(done.position()).isEqualTo(new ChainPosition(6, 1));
    assertThat(done.id()).isEqualTo(new OpId("s", 6));
  }

  @Test
  void anAddGivesUpAfterEightTries() throws Exception {
    Reply[] replies =
        Stream.concat(
                Stream.of(setRead(null)),
                Stream.generate(() -> executed(ReplyStatus.MISMATCH, "[1]", 9)).limit(8))
            .toArray(Reply[]::new);
    ScriptedDatabase database = new ScriptedDatabase(replies);
    Op done = set.execute(ADD, database, () -> 200);
    assertThat(database.requests).hasSize(9);
    assertThat(done.type()).isEqualTo(OpType.FAIL);
    assertThat(done.error()).isEqualTo("the set changed 8 times");
    assertThat(done.node()).isEqualTo("n3");
  }

  @Test
  void onlyALostReplyMakesAnAddIndeterminate() throws Exception {
    assertThat(add(failed(ReplyStatus.INDETERMINATE)).type())
        .as("nothing was written")
        .isEqualTo(OpType.FAIL);
    assertThat(add(failed(ReplyStatus.FAILED)).type()).isEqualTo(OpType.FAIL);
    assertThat(add(setRead(null), failed(ReplyStatus.FAILED)).type()).isEqualTo(OpType.FAIL);
    assertThat(add(setRead(null), failed(ReplyStatus.INDETERMINATE)).type()).isEqualTo(OpType.INFO);
    Op late =
        add(
            setRead(null),
            executed(ReplyStatus.MISMATCH, "[3]", 4),
            failed(ReplyStatus.INDETERMINATE));
    assertThat(late.type()).isEqualTo(OpType.INFO);
    assertThat(late.id()).isEqualTo(new OpId("s", 99));
    assertThat(late.error()).isEqualTo("timed out");
  }

  @Test
  void aReadSeesAllElements() throws Exception {
    assertThat(set.execute(READ, new ScriptedDatabase(setRead("[3 1 2]")), () -> 200).value())
        .isEqualTo(Set.of(1L, 2L, 3L));
    assertThat(set.execute(READ, new ScriptedDatabase(setRead(null)), () -> 200).value())
        .isEqualTo(Set.of());
    Op failed =
        set.execute(READ, new ScriptedDatabase(failed(ReplyStatus.INDETERMINATE)), () -> 200);
    assertThat(failed.type()).isEqualTo(OpType.FAIL);
    assertThat(failed.node()).isEqualTo("n3");
  }

  /** If the database applies a retry twice, the second one finds its own element. */
  @Test
  void anElementThatAFailedCasAddedIsNotAddedAgain() throws Exception {
    ScriptedDatabase database =
        new ScriptedDatabase(setRead("[1]"), executed(ReplyStatus.MISMATCH, "[1 8]", 4));
    Op done = set.execute(ADD, database, () -> 200);
    assertThat(database.requests).hasSize(2);
    assertThat(done.type()).isEqualTo(OpType.FAIL);
    assertThat(done.error())
        .isEqualTo("the compare-and-set had no effect, yet the set has the element");
    assertThat(done.id()).isEqualTo(new OpId("s", 4));
  }

  @Test
  void aCorruptSetIsReadAsAnElementThatNoClientAdded() throws Exception {
    for (String corrupt : List.of("{", "", "7", "nil")) {
      Op done = set.execute(READ, new ScriptedDatabase(setRead(corrupt)), () -> 200);
      assertThat(done.type()).isEqualTo(OpType.OK);
      assertThat(done.value()).isEqualTo(Set.of(corrupt));
    }
  }

  @Test
  void aDatabaseWithSetsUsesThem() throws Exception {
    assertThat(set.adaptTo(operation -> false)).isFalse();
    assertThat(set.adaptTo(set.trials()::contains)).isTrue();
    Database database =
        new ScriptedDatabase() {
          @Override
          public Reply call(String function, String key, String value) {
            return function.equals("members")
                ? new Reply(ReplyStatus.OK, "[1 2]", "")
                : new Reply(ReplyStatus.INDETERMINATE, null, function + " " + key + " " + value);
          }
        };
    assertThat(set.execute(ADD, database, () -> 200).error()).isEqualTo("add s2 8");
    assertThat(set.execute(READ, database, () -> 200).value()).isEqualTo(Set.of(1L, 2L));
  }

  @Test
  void workloadsAreFoundByName() {
    assertThat(new ArrayList<>(Workloads.NAMES))
        .allSatisfy(name -> assertThat(Workloads.named(name, 20).name()).isEqualTo(name));
    assertThatThrownBy(() -> Workloads.named("tree", 20))
        .hasMessage("unknown workload tree; there are: " + String.join(", ", Workloads.NAMES));
  }

  private Op add(Reply... replies) throws InterruptedException {
    return set.execute(ADD, new ScriptedDatabase(replies), () -> 200);
  }

  private static Reply setRead(String value) {
    return new Reply(ReplyStatus.OK, value, ChainPosition.read(3), null, "");
  }

  private static Reply executed(ReplyStatus status, String seen, long height) {
    return new Reply(status, seen, new ChainPosition(height, 1), new OpId("s", height), "");
  }

  private static Reply failed(ReplyStatus status) {
    return new Reply(status, null, null, new OpId("s", 99), "timed out");
  }
}
